package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.logdiff.analysis.repair.AnswerCheck;
import org.logdiff.analysis.repair.BadInput;
import org.logdiff.analysis.repair.ControlKeys;
import org.logdiff.analysis.repair.Copies;
import org.logdiff.analysis.repair.Decision;
import org.logdiff.analysis.repair.Decisions;
import org.logdiff.analysis.repair.SavedKey;
import org.logdiff.cli.decide.ListEntries.Answer;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.text.Phrases;

/** Reads what the owner's list of the keys that exist says about the keys of one topic. */
final class KeyList {
  private final String topic;
  private final Decisions decisions;
  private final RecordDecoder decoder;
  private final List<ListEntries> columns = new ArrayList<>();
  private final Map<String, Long> undecidedByReason = new TreeMap<>();
  private final AnswerCheck check = new AnswerCheck();
  private boolean isLikeLeader = true;
  private long proposedDeletions;
  private long listedDeletions;
  private long kept;
  private long deleted;

  KeyList(String topic, Decisions decisions, RecordDecoder decoder) {
    this.topic = topic;
    this.decisions = decisions;
    this.decoder = decoder;
  }

  /** Returns the sentences that say what the list has decided. */
  List<String> decide(List<ListLayout> layouts, FreshCopies fresh) throws IOException {
    Copies copies =
        fresh
            .ifPossible()
            .orElseThrow(
                () ->
                    new BadInput(
                        "A list must be checked against the topic's other keys, which the script fetches with logdiff. Set LOGDIFF, or use the table."));
    ControlKeys controls = ControlKeys.of(topic, decisions, copies, any -> true, false);
    List<KnownKey> undisputed = known(controls, true);
    List<KnownKey> gone = known(controls, false);
    if (undisputed.isEmpty()) {
      throw new BadInput(
          "A list of "
              + topic
              + " cannot be checked, because no undisputed key has existed ever since the comparison. Use the table.");
    }
    for (ListColumn column : ListColumn.find(layouts, topic, undisputed)) {
      columns.add(new ListEntries(column, undisputed, gone));
    }
    forEachKey((key, known) -> columns.forEach(column -> column.add(known)));
    for (ListEntries column : columns) {
      column.read();
    }
    undisputed.stream()
        .filter(columns.get(0)::has)
        .forEach(key -> check.add(true, true, key.shown()));
    gone.forEach(
        key ->
            check.add(false, columns.stream().allMatch(each -> each.hasDeleted(key)), key.shown()));
    if (check.hasFailed()) {
      throw new BadInput(
          "%s has %s of %s keys that every replica of %s has deleted, such as %s. So it may have deleted keys that are disputed too. It has soft-deleted rows, is older than the comparison, or is of another table. Export only the rows that exist today."
              .formatted(
                  layouts.get(0).file().path(),
                  check.deleted().wrong(),
                  gone.size(),
                  topic,
                  check.deleted().example()));
    }
    long entries = columns.get(0).entryCount();
    boolean isTooLong = check.weighLength(entries, controls.estimatedKeysOfTopic());
    forEachKey(this::decide);
    List<String> sentences = sentences();
    if (isTooLong) {
      sentences.add(
          "  It has %s entries, but the topic has only about %s keys. It may be of another table, or have soft-deleted rows."
              .formatted(entries, controls.estimatedKeysOfTopic()));
    }
    return sentences;
  }

  private List<KnownKey> known(ControlKeys controls, boolean isLive) {
    return controls.all().stream()
        .filter(each -> each.isLive() == isLive)
        .map(each -> KnownKey.of(decoder, topic, each.key(), each.headers()))
        .toList();
  }

  private List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "The list of %s was checked against %s live and %s deleted keys. It has %s of the disputed keys, and lacks %s."
            .formatted(topic, check.live().right(), check.deleted().right(), kept, deleted));
    if (check.live().right() < AnswerCheck.LEAST_CONTROLS) {
      sentences.add("  With so few live keys, it could not be checked for completeness.");
    }
    if (listedDeletions > 0) {
      sentences.add(
          "  It contradicts the comparison: it has %s of the %s that seem to be deleted.%s"
              .formatted(
                  listedDeletions,
                  ChangeText.keys(proposedDeletions),
                  check.deleted().right() < AnswerCheck.LEAST_CONTROLS
                      ? " Make sure that it has no soft-deleted rows, which could not be checked."
                      : ""));
    }
    if (isLikeLeader && kept + deleted > 0) {
      sentences.add(
          "  It agrees with the leader on every key. If it was read from the topic, or from a store that the topic fills, it proves nothing.");
    }
    undecidedByReason.forEach(
        (reason, count) ->
            sentences.add(
                "  It cannot decide " + Phrases.count(count, "key", "keys") + " " + reason));
    return sentences;
  }

  private void forEachKey(BiConsumer<SavedKey, KnownKey> into) throws IOException {
    decisions
        .saved()
        .forEachOf(
            topic,
            key -> {
              if (decisions.scope().containsKey(key.partitionName())) {
                into.accept(key, KnownKey.of(decoder, topic, key.key(), key.newestHeaders()));
              }
            });
  }

  private void decide(SavedKey key, KnownKey known) {

    List<Answer> answers = columns.stream().map(each -> each.about(known)).distinct().toList();
    Answer answer = answers.size() == 1 ? answers.get(0) : Answer.UNCLEAR;
    boolean isListed = answer == Answer.LISTED;
    boolean isClear = isListed || answer == Answer.ABSENT;
    decisions.takeListed(key, isClear ? Optional.of(isListed) : Optional.empty(), check);
    if (!isClear) {
      undecidedByReason.merge(reason(answer), 1L, Long::sum);
      return;
    }
    kept += isListed ? 1 : 0;
    deleted += isListed ? 0 : 1;
    if (decisions.proposal(key).filter(Decision::deletes).isPresent()) {
      proposedDeletions++;
      listedDeletions += isListed ? 1 : 0;
    }
    isLikeLeader &=
        key.servedBy(Set.of(decisions.partitionOf(key).leader()))
            .filter(served -> served.deletes() != isListed)
            .isPresent();
  }

  private static String reason(Answer answer) {
    return answer == Answer.BEHIND_THE_END
        ? "that a cut at its end could have removed. If the list is whole, add a last line END."
        : "that it may have in another spelling or column.";
  }
}
