package org.logdiff.live.state;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.StoredVerdict.StoredFindings;

/** Keeps the time at which each error was first found, and the last errors that have ended. */
public final class ErrorHistory {
  private static final int MOST_ENDED = 20;

  /**
   * A group of errors that no longer counts.
   *
   * @param replica as in {@link StoredFindings#replica}
   * @param isTopicDeleted false if a comparison has proven the repair
   */
  public record Ended(
      TopicPartition partition,
      String id,
      String replica,
      int count,
      long firstFoundAtMs,
      long endedAtMs,
      boolean isTopicDeleted) {}

  /** The latest first. */
  final List<Ended> ended = new ArrayList<>();

  ErrorHistory() {}

  /**
   * Notes a change of a partition's findings. A later comparison can report the same fault with
   * another fingerprint, kind or blame, so errors that give way to new ones have not ended.
   *
   * @return the later verdict, whose findings have the times of those that they replace
   */
  StoredVerdict changed(TopicPartition name, StoredVerdict before, StoredVerdict after) {
    if (before.findings().isEmpty() || before.findings().equals(after.findings())) {
      return after;
    }
    List<StoredFindings> gone =
        before.errors().stream().filter(old -> !isIn(old, after.findings())).toList();
    if (after.errors().stream().allMatch(each -> isIn(each, before.findings()))) {
      gone.stream()
          .filter(old -> after.errors().stream().noneMatch(old::blamesSameAs))
          .forEach(old -> add(name, old, after.triedAtMs(), false));
    }
    return after.withEach(each ->
        each.withTimes(
            before.findings().stream()
                .filter(old ->
                    old.fingerprint().equals(each.fingerprint())
                        || (gone.contains(old) && old.blamesSameAs(each)))
                .mapToLong(StoredFindings::firstFoundAtMs)
                .reduce(each.firstFoundAtMs(), Math::min),
            each.logGoneAtMs()));
  }

  void topicDeleted(TopicPartition name, StoredVerdict verdict, long atMs) {
    verdict.errors().forEach(each -> add(name, each, atMs, true));
  }

  private static boolean isIn(StoredFindings one, List<StoredFindings> all) {
    return all.stream().anyMatch(each -> each.fingerprint().equals(one.fingerprint()));
  }

  private void add(TopicPartition name, StoredFindings errors, long atMs, boolean isTopicDeleted) {
    ended.add(
        0,
        new Ended(
            name,
            errors.id(),
            errors.replica(),
            errors.count(),
            errors.firstFoundAtMs(),
            atMs,
            isTopicDeleted));
    if (ended.size() > MOST_ENDED) {
      ended.remove(MOST_ENDED);
    }
  }
}
