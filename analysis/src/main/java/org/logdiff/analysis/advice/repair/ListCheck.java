package org.logdiff.analysis.advice.repair;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.format.privacy.Shown;

/** Tests a list of the keys that exist in one topic, and takes it as an answer. */
public final class ListCheck {
  private static final int LEAST_FOREIGN_KEYS = 10;
  private static final String IF_LIST_IS_TRUE =
      AnswerCheck.SOURCE_IS_AHEAD
          + " Look these keys up there. If the list is true, let the connector catch up, or fill in the table, which the script writes when it runs without this list.";

  /**
   * @param listedUnchanged how many disputed keys it has that nobody has written since
   * @param listedDeletions how many keys it has whose deletion is proposed
   * @param isTooLong whether it is much longer than the topic, as a larger table would be
   * @param isLikeReplica whether it has just the disputed keys of one replica of each partition
   * @param repeatsLikeLog whether it also repeats keys, and only those with several records
   */
  public record Result(
      String topic,
      AnswerCheck controls,
      long listed,
      long absent,
      long listedUnchanged,
      long proposedDeletions,
      long listedDeletions,
      long entries,
      long keysOfTopic,
      boolean isTooLong,
      boolean isLikeReplica,
      boolean repeatsLikeLog) {}

  private final String topic;
  private final Decisions decisions;
  private final ControlKeys controls;
  private final AnswerCheck check = new AnswerCheck();
  private final BitSet listed = new BitSet();
  private final BitSet absent = new BitSet();
  private final Map<String, Set<String>> likeReplicas = new HashMap<>();
  private final Predicate<SavedKey> isWrittenSince;
  private long listedUnchanged;
  private boolean repeatsRewrittenKey;
  private boolean repeatsOtherKey;
  private long proposedDeletions;
  private long listedDeletions;

  public ListCheck(
      String topic,
      Decisions decisions,
      Optional<Copies> copies,
      Predicate<SavedKey> isWrittenSince)
      throws IOException {
    this.isWrittenSince = isWrittenSince;
    this.topic = topic;
    this.decisions = decisions;
    if (copies.isEmpty()) {
      throw new BadInput(
          "A list must be checked against the topic's other keys, which the script fetches with logdiff. Set LOGDIFF, or use the table.");
    }
    controls = ControlKeys.of(topic, decisions, copies.get(), any -> true, false);
    if (controls(true).isEmpty()) {
      throw new BadInput(
          "A list of %s cannot be checked, because no undisputed key has existed ever since the comparison. Use the table."
              .formatted(Shown.topic(topic)));
    }
  }

  public List<ControlKeys.Control> controls(boolean isLive) {
    return controls.all().stream().filter(each -> each.isLive() == isLive).toList();
  }

  public void addControl(
      ControlKeys.Control control, boolean isListed, boolean isRepeated, String key) {
    check.add(control.isLive(), isListed, key);
    repeatsRewrittenKey |= isRepeated && control.isRewritten();
    repeatsOtherKey |= isRepeated && !control.isRewritten();
  }

  /** A disputed key that is not added is one about which the list is unclear. */
  public void add(SavedKey key, boolean isListed) {
    (isListed ? listed : absent).set(key.number());
    if (isWrittenSince.test(key)) {
      return; // the export may be from before or after that record
    }
    listedUnchanged += isListed ? 1 : 0;
    if (decisions.proposal(key).filter(Decision::deletes).isPresent()) {
      proposedDeletions++;
      listedDeletions += isListed ? 1 : 0;
    }
    Set<String> alike =
        likeReplicas.computeIfAbsent(
            key.partitionName(),
            any ->
                key.versions().stream()
                    .map(SavedKey.Version::replica)
                    .collect(Collectors.toCollection(HashSet::new)));
    for (SavedKey.Version each : key.versions()) {
      if (!each.isOpen() && each.value().isPresent() != isListed) {
        alike.remove(each.replica());
      }
    }
  }

  /** Refuses the list, or lets it replace what earlier lists said. */
  public Result take(Path file, long entries) throws IOException {
    refuseIfWrong(file);
    long keysOfTopic = controls.estimatedKeysOfTopic();
    boolean isTooLong = entries - keysOfTopic >= Math.max(LEAST_FOREIGN_KEYS, keysOfTopic / 4);
    // That alone is no reason for doubt: after a single cause, the true list is like a replica.
    boolean isLikeReplica =
        !likeReplicas.isEmpty() && likeReplicas.values().stream().noneMatch(Set::isEmpty);
    boolean repeatsLikeLog = isLikeReplica && repeatsRewrittenKey && !repeatsOtherKey;
    if (isTooLong || repeatsLikeLog) {
      check.doubt();
    }
    decisions
        .saved()
        .forEachOf(
            topic,
            key -> {
              if (decisions.partitionOf(key) != null) {
                decisions.takeListed(
                    key,
                    Optional.of(listed.get(key.number()))
                        .filter(isListed -> isListed || absent.get(key.number())),
                    check.standing());
              }
            });
    return new Result(
        topic,
        check,
        listed.cardinality(),
        absent.cardinality(),
        listedUnchanged,
        proposedDeletions,
        listedDeletions,
        entries,
        keysOfTopic,
        isTooLong,
        isLikeReplica,
        repeatsLikeLog);
  }

  private void refuseIfWrong(Path file) throws BadInput {
    AnswerCheck.Side live = check.live();
    AnswerCheck.Side deleted = check.deleted();
    if (live.wrong() > 0) {
      throw new BadInput(
          "%s lacks %s of %s keys that every replica of %s has, such as %s. So it may lack live keys that are disputed too. Perhaps it is cut short, older than the comparison or changed by a spreadsheet: then export it again. %s"
              .formatted(
                  Shown.path(file),
                  live.wrong(),
                  live.wrong() + live.right(),
                  Shown.topic(topic),
                  live.examples(),
                  IF_LIST_IS_TRUE));
    } else if (deleted.wrong() > 0) {
      throw new BadInput(
          "%s has %s of %s keys that every replica of %s has deleted, such as %s. So it may have deleted keys that are disputed too. Perhaps it has soft-deleted rows, is older than the comparison, or is of another table: then export only the rows that exist today. %s"
              .formatted(
                  Shown.path(file),
                  deleted.wrong(),
                  deleted.wrong() + deleted.right(),
                  Shown.topic(topic),
                  deleted.examples(),
                  IF_LIST_IS_TRUE));
    }
  }
}
