package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.check.start.CheckedLog;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.privacy.Shown;

/**
 * Joins what the check and the comparison have found in one broker's logs to the findings of its
 * simulated start, so that each fault is reported once.
 */
final class ServedReplicas {
  private final EvidenceView view;
  private final Broker broker;
  private final ComparedReplicas compared;
  private final StartFacts facts;
  private final List<NotExamined> notes;
  private final List<StartReport.ReplicaError> errors;

  /** The errors that only the check has found, by partition. */
  private final Map<String, List<Finding>> ofCheck = new TreeMap<>();

  /** The findings of the comparison that a directory is a copy of another partition. */
  private final Map<String, List<Finding>> provenCopies;

  private final Set<String> unread = new HashSet<>();
  private boolean hasNotedPreallocatedSpace;

  ServedReplicas(
      EvidenceView view,
      Broker broker,
      ComparedReplicas compared,
      StartFacts facts,
      List<NotExamined> notes) {
    this.view = view;
    this.broker = broker;
    this.compared = compared;
    this.facts = facts;
    this.notes = notes;
    provenCopies = compared.copiesOn(Optional.ofNullable(broker.nodeId()));
    errors = new ArrayList<>(compared.errorsOf(Optional.ofNullable(broker.nodeId())));
  }

  /**
   * @param checked empty if the log's records were not read
   * @param isSettled whether the account shows that the log lacks only intended offsets
   */
  void add(ServedDamage damage, Optional<CheckedLog> checked, boolean isSettled)
      throws IOException {
    String partition = damage.log().partition().toString();
    if (checked.isEmpty()) {
      unread.add(partition);
      return;
    }
    Predicate<Finding> isExpired =
        finding ->
            finding.exhibits().stream()
                    .limit(1)
                    .anyMatch(exhibit -> isIn(exhibit.file(), damage.log().directory()))
                && ((finding.kind() == FindingKind.DAMAGED_BATCH
                        && damage.isInExpiredSegment(finding))
                    || (finding.kind() == FindingKind.MISSING_SEGMENT && isSettled));
    errors.removeIf(
        error -> error.partition().equals(partition) && isExpired.test(error.finding()));
    facts.drop(partition, isExpired);
    for (Finding finding : checked.get().findings()) {
      if (damage.remains(view, finding)
          && !isReported(partition, finding)
          && !compared.isEndedOnLongerLog(partition, finding, broker.nodeId())) {
        ofCheck.computeIfAbsent(partition, any -> new ArrayList<>()).add(finding);
      }
    }
    notes.addAll(checked.get().openTransactions());
    for (NotExamined note : checked.get().notes()) {
      if (note.leavesVerdictOpen()
          && !note.has(NotExamined.Cause.ABSENT_OFFSETS)
          && damage.log().hazards().isEmpty()) {
        notes.add(
            new NotExamined(
                broker.name(),
                note.what() + " of " + Shown.partition(partition),
                note.why(),
                true));
      } else if (note.has(NotExamined.Cause.PREALLOCATED_SPACE) && !hasNotedPreallocatedSpace) {
        hasNotedPreallocatedSpace = true;
        notes.add(new NotExamined(broker.name(), note.what(), note.why(), false));
      }
    }
  }

  private static boolean isIn(Path file, Path directory) {
    return file.toAbsolutePath().normalize().startsWith(directory.toAbsolutePath().normalize());
  }

  /** The comparison knows more about transactions than the check of one replica does. */
  private boolean isReported(String partition, Finding finding) {
    return errors.stream()
        .filter(error -> error.partition().equals(partition))
        .map(StartReport.ReplicaError::finding)
        .anyMatch(error ->
            error.kind() == FindingKind.DAMAGED_BATCH
                ? segmentOf(error) == segmentOf(finding)
                : finding.producerId() != null && KindTable.of(error).isLoss());
  }

  private static long segmentOf(Finding finding) {
    return finding.exhibits().isEmpty()
        ? -1
        : ServedDamage.offsetInName(finding.exhibits().get(0).file());
  }

  /**
   * Enters all findings into the facts for the plan.
   *
   * @param ofStart by the name of their directory
   * @return those of the start that no error of a replica explains
   */
  List<Finding> join(Map<String, List<Finding>> ofStart, Function<Finding, Broker> brokerOf) {
    List<Finding> all = new ArrayList<>();
    Set<String> partitions = new TreeSet<>(ofStart.keySet());
    partitions.addAll(ofCheck.keySet());
    for (String partition : partitions) {
      List<Finding> checked = ofCheck.getOrDefault(partition, List.of());
      List<Finding> damage = new ArrayList<>(checked);
      errors.stream()
          .filter(error -> error.partition().equals(partition))
          .forEach(error -> damage.add(error.finding()));
      damage.addAll(provenCopies.getOrDefault(partition, List.of()));
      List<Finding> own =
          ofStart.getOrDefault(partition, List.of()).stream()
              .filter(finding -> !isExplainedBy(view, damage, finding))
              .filter(finding -> !compared.allLack(partition, finding.detail().hazard()))
              .map(finding -> qualified(finding, partition, damage))
              .toList();
      all.addAll(own);
      List<Finding> both = Stream.concat(own.stream(), checked.stream()).toList();
      if (!both.isEmpty()) {
        facts.add(partition, own.isEmpty() ? broker : brokerOf.apply(own.get(0)), both);
      }
      for (Finding finding : checked) {
        errors.add(compared.errorOf(partition, finding, broker.nodeId()));
      }
    }
    return all;
  }

  /** The account takes damage at the end of a segment for a gap, and only doubts a copy. */
  private static boolean isExplainedBy(EvidenceView view, List<Finding> damage, Finding finding) {
    Hazard hazard = finding.detail().hazard();
    if (finding.kind() == FindingKind.FILES_DISAGREE
        && hazard.invariant() == Invariant.SEGMENT_ORDER) {
      return damage.stream().anyMatch(error -> error.detail().files().doSegmentsOverlap());
    }
    if (hazard != null && hazard.cause() == Hazard.Cause.OTHER_PARTITIONS_LOG) {
      return damage.stream()
          .anyMatch(
              error -> error.detail().divergence().is(DivergenceFacts.Type.OTHER_PARTITIONS_LOG));
    }
    return hazard != null
        && hazard.cause() == Hazard.Cause.MISSING_SEGMENTS
        && damage.stream()
            .anyMatch(error ->
                error.kind() == FindingKind.DAMAGED_BATCH
                    && segmentOf(error) <= hazard.offsets().first()
                    && isLastBefore(view, error.exhibits().get(0).file(), hazard));
  }

  private static boolean isLastBefore(EvidenceView view, Path segment, Hazard gap) {
    try {
      return PartitionDirectory.list(view, gap.path().getParent()).stream()
          .flatMap(listing -> listing.segments().stream())
          .map(SegmentFiles::baseOffset)
          .noneMatch(
              base -> ServedDamage.offsetInName(segment) < base && base <= gap.offsets().first());
    } catch (IOException e) {
      return false; // then both findings stand
    }
  }

  /**
   * An index that reaches beyond the log makes the follower's appends fail ({@code
   * OffsetIndex.append}, Kafka 4.4.0).
   */
  private Finding qualified(Finding finding, String partition, List<Finding> damage) {
    if (finding.kind() != FindingKind.HIGH_WATERMARK_BEYOND_LOG_END
        && finding.kind() != FindingKind.RECOVERY_POINT_BEYOND_LOG_END) {
      return finding;
    }
    if (damage.stream().anyMatch(error -> error.kind() == FindingKind.OFFSET_INDEX_WRONG_ENTRY)) {
      return finding.withSummary(finding.summary() + " only after its offset index is rebuilt");
    }
    return unread.contains(partition)
        ? finding.withSummary(finding.summary() + " if its indexes are intact")
        : finding;
  }

  List<StartReport.ReplicaError> errors() {
    return errors;
  }
}
