package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Differences;
import org.logdiff.analysis.advice.repair.Sight;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.script.Listing;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;

/**
 * Backs the replicas up, and compares that backup. The plan says what was approved, and only the
 * backup says what is true, so no replica is dropped and no key is written without a current look.
 * A look counts for this run, and only until one of its replicas leaves the ISR.
 */
final class Look {
  private final Run run;
  private final Backups backups;
  private final Fetches fetches;
  private final Pause pause;
  private final Approved approved;
  private final Map<TopicPartition, Seen> seen = new HashMap<>();

  /** A backup, and what it shows of one partition. */
  record Seen(Path backup, Sight sight) {}

  /** The replicas differ in a way that the plan has not seen. */
  static final class Outdated extends RuntimeException {
    private final transient List<String> reasons;

    private Outdated(List<String> reasons) {
      this.reasons = reasons;
    }

    List<String> reasons() {
      return reasons;
    }
  }

  Look(Run run, Backups backups, Fetches fetches, Pause pause) {
    this.run = run;
    this.backups = backups;
    this.fetches = fetches;
    this.pause = pause;
    approved = new Approved(run);
  }

  /**
   * Looks at those of the partitions that have no current look. A dry run looks at nothing.
   *
   * @throws Outdated if the plan does not fit what the backup shows
   */
  void at(Collection<TopicPartition> partitions) throws IOException {
    if (!run.acts() || partitions.isEmpty()) {
      return;
    }
    run.picture.look();
    List<TopicPartition> due = Lists.those(partitions, each -> !isCurrent(each));
    List<TopicPartition> again =
        Lists.those(
            due, each -> seen.containsKey(each) && !seen.get(each).sight().brokers().isEmpty());
    if (!again.isEmpty()) {
      run.operator.say(
          "The ISR of %s has changed since the backup, so the script looks at the replicas again."
              .formatted(Lists.names(again)));
    }
    if (!due.isEmpty()) {
      pause.check();
      examine(backups.backUp(due).directory(), due);
    }
  }

  private boolean isCurrent(TopicPartition partition) {
    return seen.containsKey(partition)
        && fetches.isCurrent(partition, seen.get(partition).backup());
  }

  /** Empty unless one backup has all replicas of these partitions. */
  Optional<Path> wholeBackupOf(List<TopicPartition> partitions) throws IOException {
    if (backups.having(partitions).isEmpty() && !partitions.stream().allMatch(this::isCurrent)) {
      if (run.acts()) {
        examine(backups.backUp(partitions).directory(), partitions);
      } else {
        backups.backUp(partitions);
      }
    }
    return backups.having(partitions);
  }

  /** After {@link #at}. */
  Seen of(TopicPartition partition) {
    return seen.get(partition);
  }

  /**
   * Whether the leadership may move only after a look. A source can have missed a tombstone only if
   * it was away for delete.retention.ms, and a younger plan ends the harm without delay.
   */
  boolean mustPrecedeMove(TopicPartition partition) {
    String seenAt = run.plan.origin().seenAt();
    return seenAt.isEmpty()
        || Duration.between(Instant.parse(seenAt), Instant.now()).toMillis()
            >= Long.parseLong(
                run.picture
                    .topics()
                    .get(partition.topic())
                    .settings()
                    .getOrDefault("delete.retention.ms", "86400000"));
  }

  /** Whether the backup would show the faults for which the plan repairs it, and has none. */
  boolean isSound(TopicPartition partition) {
    RepairPlan.Reason reason = run.plan.rebuilds().get(partition);
    Sight sight = seen.containsKey(partition) ? seen.get(partition).sight() : null;
    return sight != null
        && reason != null
        && reason.showInFetch()
        && sight.isDetermined()
        && !sight.differs()
        && sight.brokers().containsAll(run.picture.today(partition).replicas());
  }

  private void examine(Path backup, List<TopicPartition> partitions) throws IOException {
    List<String> reasons = new ArrayList<>();
    Map<TopicPartition, Seen> found = new HashMap<>();
    try (EvidenceView view = run.console.view().newRun()) {
      Copies copies = FreshCopies.in(view, backup);
      Map<TopicPartition, Sight> sights = sightsOf(copies, backup, partitions);
      for (TopicPartition partition : partitions) {
        Sight sight = sights.get(partition);
        found.put(partition, new Seen(backup, sight));
        sight.news().forEach(news -> reasons.add(inWords(partition, news)));
        for (int source :
            Lists.those(approved.unchangedSourcesOf(partition), sight.brokers()::contains)) {
          gainedValues(copies, partition, source)
              .ifPresent(news -> reasons.add(inWords(partition, news)));
        }
      }
    }
    if (!reasons.isEmpty()) {
      reasons.forEach(reason -> run.log.add("look", reason.strip()));
      throw new Outdated(reasons);
    }
    run.log.add("look", "the backup of " + Lists.names(partitions) + " fits the plan");
    seen.putAll(found);
  }

  private Optional<Differences.News> gainedValues(
      Copies copies, TopicPartition partition, int source) throws IOException {
    try {
      return approved.differencesOf(partition).gainedValues(copies, partition.toString(), source);
    } catch (BadInput _) {
      return Optional.empty(); // the comparison has a finding for a batch that cannot be read
    }
  }

  /** The operator's statements are left out, because they are about the time before the plan. */
  private Map<TopicPartition, Sight> sightsOf(
      Copies copies, Path backup, List<TopicPartition> partitions) throws IOException {
    Map<TopicPartition, Sight> sights = new HashMap<>();
    partitions.forEach(each ->
        sights.put(each, Sight.ofUncompared(copies.wholeCopiesOf(each.toString()).keySet())));
    List<TopicPartition> compared =
        Lists.those(partitions, each -> sights.get(each).brokers().size() > 1);
    if (compared.isEmpty()) {
      return sights;
    }
    Result<ComparisonReport> result =
        FreshCopies.compare(
            copies.view(),
            compared.stream().map(Object::toString).toList(),
            FreshCopies.logDirs(backup),
            run.arguments.memoryBytes());
    Set<String> known = Set.copyOf(Files.readAllLines(run.file.list(Listing.KNOWN_FINDINGS)));
    if (!known.isEmpty()) {
      result = Comparison.resultOf(copies.view(), result.report().without(known));
    }
    for (PartitionReport report : result.report().partitions()) {
      TopicPartition partition = new TopicPartition(report.topic(), report.number());
      if (compared.contains(partition)) {
        sights.put(
            partition,
            Sight.of(
                approved.of(partition),
                result.partition(report.partition()).assessment(),
                report.verdict()));
      }
    }
    return sights;
  }

  private static String inWords(TopicPartition partition, Differences.News news) {
    return "  "
        + partition
        + ": "
        + switch (news) {
          case Differences.News.LackedValues(int broker, long count, long firstOffset) ->
              "broker %s lacks %s that another replica serves, from offset %s on."
                  .formatted(broker, Figures.count(count, "value"), firstOffset);
          case Differences.News.GainedValues(int broker, long count, long firstOffset) ->
              "broker %s serves %s that only other replicas had, from offset %s on."
                  .formatted(broker, Figures.count(count, "value"), firstOffset);
          case Differences.News.Fault(int broker, String kind) ->
              "broker %s has the finding %s.".formatted(broker, kind);
        };
  }
}
