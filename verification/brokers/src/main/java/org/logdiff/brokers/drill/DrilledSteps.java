package org.logdiff.brokers.drill;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says for each step that changes something where it is carried out on real brokers. A drill or a
 * trial fails unless it has carried out all steps of its row. A drill also fails if logdiff still
 * advises one of them in the end.
 */
public final class DrilledSteps {
  /** Where a step has no command, the mishap does what the step's sentences say. */
  private static final Map<String, List<String>> DRILLS =
      rows(
          """
          4.4/follower-stuck-at-damage@1      salvage replace-directory
          4.4/topic-deleted@1                 start-replaced-brokers
          4.4/deletion-timer-runs@1           save-deleted-topic create-topic produce-records
          4.4/deleted-before-restart@1        save-discarded-directories recreate-topics
          4.4/retention-lowered@1             restore-deleted-segments
          4.4/stray-directory@1               restore-stray-directory
          4.4/segment-touched@1               move-empty-segment
          4.4/segments-linked@1               separate-linked-files
          4.4/log-start-forgotten@1           find-wrong-file
          4.4-jbod/disk-dropped@1             restore-missing-files
          4.4-jbod/log-dirs-littered@1        move-foreign-directory move-mac-files move-checkpoint
          4.4-jbod/log-dirs-littered@1        write-partition-metadata move-duplicate-directory
          4.4-jbod/log-dirs-littered@1        move-future-directory move-quorum-state move-metadata-snapshot
          4.4-jbod/log-dirs-littered@1        start-broker
          4.4/derived-files-wrong@1           rebuild-indexes rebuild-leader-epochs move-producer-snapshot
          4.4/derived-files-wrong@1           compact-schemas-topic
          4.4/disk-full@1                     make-room
          4.4/retention-overdue@1             restart-for-retention
          4.4/cleaner-throttled@1             speed-up-cleaner
          4.4/cleaner-failed@1                check-cleaner raise-record-limit
          4.4-tiered/uploads-switched-off@1   enable-uploads
          4.4/stopped-with-wrong-replica@1    move-leadership pause-compaction rebuild-on-disk
          4.4/stopped-with-wrong-replica@1    resume-compaction restore-preferred-leaders
          4.4/marker-lost-on-all-replicas@1   release-consumers
          4.4/markers-replaced@1              check-later-marker
          4.4/diverged-in-the-middle@1        choose-replica
          4.4/offsets-partitions-added@1      commit-offsets-again
          4.4-jbod/node-misconfigured@1       format-new-disk remove-directory-id correct-log-start
          4.4-jbod/node-misconfigured@1       write-meta-properties correct-properties restore-node-id
          4.4/high-watermark-stuck@1          advance-high-watermark
          4.4/disk-fills-slowly@1             lower-dirty-ratio drop-compaction-lag roll-for-compaction
          4.4/disk-fills-slowly@1             write-to-roll limit-compaction-lag move-foreign-files
          4.4/disk-fills-slowly@1             delete-records enable-deletion
          4.4/running-with-wrong-replica@1    rebuild-by-reassignment check-consumer-groups
          4.4/running-with-wrong-replica@1    write-for-consumers widen-isr
          4.4-jbod/move-throttled@1           finish-log-dir-move
          4.4/power-failure@1                 elect-complete-replica
          4.4/power-failure-on-both@1         copy-log-tails
          4.4/stopped-with-uncommitted-tail@1 start-in-order
          4.4/follower-falls-behind@1         catch-up finish-purge
          4.4/retention-lowered-thrice@1      move-deleted-segments turn-retention-off raise-retention
          4.4/wrong-files-restored@1          restore-segment-from-backup move-directory-of-other-topic
          4.4/wrong-files-restored@1          write-cluster-id
          4.4/metadata-files-damaged@1        replace-metadata-snapshot replace-metadata-log restore-quorum
          4.4/stopped-during-transaction@1    start-leaders-first
          4.4/careless-maintenance@1          use-last-release find-missing-segments move-bootstrap-checkpoint
          4.4/careless-maintenance@1          check-stray-directories restore-permissions
          4.4/housekeeping-switched-off@1     enable-cleaner resume-metadata-snapshots
          4.4-tiered/local-segments-stay@1    resume-uploads limit-local-bytes correct-producer-clock
          4.4/cleanup-policy-differs@1        equalize-retention
          4.4/offsets-under-retention@1       compact-state-topic
          3.9/segment-bytes-lowered@1         raise-segment-bytes
          3.9/log-end-compacted-away@1        append-record
          3.9-zk/migration-skipped@1          migrate-first
          """);

  private static final Map<String, List<String>> TRIALS =
      rows(
          """
          skipped-markers hold-producer
          wrong-outcomes  abort-transaction commit-transaction stop-producer
          way-back        write-keys write-tombstones choose-values resend-keys
          way-back        restore-stuck-consumers check-rewritten-keys
          applications    restart-connect-workers restore-streams-stores
          usage-remedies  divide-retention-bytes roll-for-retention enlarge-offset-map
          usage-remedies  move-stray-directories
          misleading-replicas reset-cleaner-checkpoint
          lost-disks      move-clean-shutdown-file replace-voter
          oversized-batch raise-max-message-bytes
          open-transactions correct-wrong-outcomes ask-coordinator wait-for-transaction
          open-transactions keep-committed-transaction ask-about-lost-records find-outcome
          open-transactions restore-isr check-coordinator decide-before-coordinator
          open-transactions commit-before-coordinator commit-later-transaction keep-shared-producer
          """);

  /** These need software that the drills do not have. */
  public static final List<String> NEVER_RUN =
      List.of(
          "pause-reconciliation",
          "resume-reconciliation",
          "restart-schema-registry",
          "finish-two-phase-commit");

  private static final Set<String> CARRIED_OUT_BY_TRIAL = ConcurrentHashMap.newKeySet();

  private DrilledSteps() {}

  private static Map<String, List<String>> rows(String table) {
    Map<String, List<String>> rows = new LinkedHashMap<>();
    for (String line : table.lines().toList()) {
      List<String> words = List.of(line.split(" +", -1));
      rows.computeIfAbsent(words.get(0), any -> new ArrayList<>())
          .addAll(words.subList(1, words.size()));
    }
    return rows;
  }

  /** The steps that a drill or a trial carries out. */
  public static Set<String> drilled() {
    return Stream.of(DRILLS, TRIALS)
        .flatMap(rows -> rows.values().stream())
        .flatMap(List::stream)
        .collect(Collectors.toSet());
  }

  static Set<String> drills() {
    return DRILLS.keySet();
  }

  static Set<String> trials() {
    return TRIALS.keySet();
  }

  /** A trial calls this when it has done what a step of a printed plan says. */
  public static void carriedOut(String step) {
    CARRIED_OUT_BY_TRIAL.add(step);
  }

  /** The steps of a trial's row that it has not carried out. */
  static List<String> leftOutBy(String trial) {
    return TRIALS.getOrDefault(trial, List.of()).stream()
        .filter(step -> !CARRIED_OUT_BY_TRIAL.contains(step))
        .toList();
  }

  static List<String> of(String drill) {
    return DRILLS.getOrDefault(drill, List.of());
  }
}
