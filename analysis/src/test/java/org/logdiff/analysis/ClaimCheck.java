package org.logdiff.analysis;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.ModelTransaction;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.report.Fault;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;

/**
 * Checks each tombstone and marker that an error calls missing against what the model's replica has
 * really fetched. {@link HarmCheck} only asks whether the right replica is blamed.
 */
final class ClaimCheck {
  /** How a finding can be inexact, the worst first. */
  enum Flaw {
    /** The replica did not miss what the finding names, and no alternative is true either. */
    NOT_MISSED,
    /** Only an alternative is true, and the finding's sentence does not mention it. */
    ONLY_AN_ALTERNATIVE_IS_TRUE,
    /** It was missed, but at none of the offsets that are given without an assumption. */
    WRONG_OFFSET,
    /** The sentence says "this or that", and the one that it calls less likely is true. */
    SECOND_OF_TWO
  }

  /** What a replica can have missed, with the word by which a finding's sentence names it. */
  private enum Missed {
    TOMBSTONE("tombstone"),
    ABORT("ABORT"),
    COMMIT("COMMIT"),
    ANY_MARKER("transaction marker");

    private final String word;

    Missed(String word) {
      this.word = word;
    }

    static Optional<Missed> of(FindingKind kind) {
      return switch (kind) {
        case LOST_TOMBSTONE, TOMBSTONE_GONE_BEFORE_CATCH_UP -> Optional.of(TOMBSTONE);
        case LOST_ABORT_MARKER -> Optional.of(ABORT);
        case LOST_COMMIT_MARKER -> Optional.of(COMMIT);
        case LOST_END_MARKER, MARKER_GONE_BEFORE_CATCH_UP -> Optional.of(ANY_MARKER);
        default -> Optional.empty();
      };
    }
  }

  private final Witnessed life;

  ClaimCheck(Witnessed life) {
    this.life = life;
  }

  /** How many errors of a partition name a tombstone or a marker. */
  static long claims(PartitionReport partition) {
    return partition.findings().stream().filter(ClaimCheck::isClaim).count();
  }

  private static boolean isClaim(Finding finding) {
    return finding.severity() == Severity.ERROR
        && finding.replica() != null
        && Missed.of(finding.kind()).isPresent();
  }

  /** For each inexact finding its flaw and its id; empty if all are exact. */
  List<String> flaws(PartitionReport partition) {
    return partition.findings().stream()
        .filter(ClaimCheck::isClaim)
        .flatMap(finding -> flaw(finding).map(flaw -> flaw + ": " + finding.kind().id()).stream())
        .toList();
  }

  private Optional<Flaw> flaw(Finding finding) {
    Set<Long> offsets = missed(finding);
    if (offsets.stream().anyMatch(offset -> isPossible(offset, finding))) {
      return Optional.empty();
    }
    List<Claim> alternatives =
        Claim.of(finding)
            .skip(1)
            .filter(claim ->
                claim.kind() != finding.kind() || !isOwn(finding, claim) || isOfRecovery(claim))
            .filter(claim -> isTrue(finding, claim))
            .toList();
    if (alternatives.stream().anyMatch(claim -> isInSentence(finding, claim))) {
      return Optional.of(Flaw.SECOND_OF_TWO);
    }
    return Optional.of(
        !alternatives.isEmpty()
            ? Flaw.ONLY_AN_ALTERNATIVE_IS_TRUE
            : offsets.isEmpty() ? Flaw.NOT_MISSED : Flaw.WRONG_OFFSET);
  }

  /** An assumption may narrow the finding's candidates, but not the range on the screen. */
  static boolean isPossible(long offset, Finding finding) {
    LossDetail.Offsets shown = finding.detail().loss().possible();
    if (shown != null && !shown.span().contains(offset)) {
      return false;
    }
    return isAmong(offset, finding.candidateOffsets())
        || finding.candidateOffsets().isEmpty()
        || (shown != null && finding.hasAssumedPlace());
  }

  private static boolean isOwn(Finding finding, Claim claim) {
    return claim.replica().equals(finding.replica());
  }

  private static boolean isOfRecovery(Claim claim) {
    return claim.faults().stream().anyMatch(fault -> fault.event() == LifeEvent.CRASH_RECOVERY);
  }

  private static boolean isInSentence(Finding finding, Claim claim) {
    if (isOfRecovery(claim)) {
      return finding.summary().contains("after a crash");
    }
    return isOwn(finding, claim)
        && Missed.of(claim.kind())
            .filter(what ->
                finding.summary().contains(what.word)
                    || (what != Missed.TOMBSTONE
                        && finding.summary().contains(Missed.ANY_MARKER.word)))
            .isPresent();
  }

  /** An unexplained loss is true of a replica that lacks a value which it should have. */
  private boolean isTrue(Finding finding, Claim claim) {
    return claim.kind() == FindingKind.UNEXPLAINED_LOSS
        ? life.aftermath().truth().consequences().stream()
            .anyMatch(each -> each.replica() == nodeId(claim))
        : !missed(finding, claim).isEmpty();
  }

  /** The offsets of the records that a finding's first cause names, and that were really missed. */
  Set<Long> missed(Finding finding) {
    return missed(
        finding,
        new Claim(finding.kind(), finding.replica(), Stream.ofNullable(finding.fault()).toList()));
  }

  /** The offsets of all tombstones or markers that fit a claim and that its replica lacks. */
  private Set<Long> missed(Finding finding, Claim claim) {
    Set<Long> offsets = new TreeSet<>();
    Missed.of(claim.kind())
        .map(what ->
            what == Missed.TOMBSTONE ? tombstones(finding, claim) : markers(finding, claim, what))
        .orElseGet(Stream::empty)
        .filter(offset ->
            isOfRecovery(claim)
                ? isUndone(nodeId(claim), offset)
                : !hasFetched(nodeId(claim), offset))
        .forEach(offsets::add);
    return offsets;
  }

  private boolean hasFetched(int nodeId, long offset) {
    return life.received().get(nodeId).contains(offset);
  }

  /**
   * Whether the replica fetched a marker, and has a transaction open that this marker had ended
   * there: the marker's own, or an earlier one of the producer.
   */
  private boolean isUndone(int nodeId, long offset) {
    return hasFetched(nodeId, offset)
        && life.aftermath().truth().losses().stream()
            .filter(loss -> loss.replica() == nodeId && loss.offset() <= offset)
            .flatMap(loss -> loss.transaction().stream())
            .anyMatch(open -> hasMarkerAt(open.producerId(), offset));
  }

  private boolean hasMarkerAt(long producerId, long offset) {
    return life.aftermath().transactions().stream()
        .anyMatch(each -> each.producerId() == producerId && each.endOffset().orElse(-1) == offset);
  }

  /** The committed tombstones above the values that the claim, or else its finding, is about. */
  private Stream<Long> tombstones(Finding finding, Claim claim) {
    List<OffsetRange> values =
        Stream.concat(claim.faults().stream(), Stream.ofNullable(finding.fault()))
            .map(Fault::records)
            .filter(records -> !records.isEmpty())
            .findFirst()
            .orElse(List.of());
    return records()
        .filter(value -> value.key() != null && isAmong(value.offset(), values))
        .flatMap(value ->
            records()
                .filter(later -> later.offset() > value.offset())
                .filter(later -> later.isTombstone() && value.key().equals(later.key())))
        .filter(this::isCommitted)
        .map(ModelRecord::offset);
  }

  private Stream<Long> markers(Finding finding, Claim claim, Missed what) {
    // A cause that lists several producers says that the marker was of one of them.
    Set<Long> producerIds =
        claim.faults().stream()
            .map(Fault::producerId)
            .filter(Objects::nonNull)
            .collect(Collectors.toCollection(TreeSet::new));
    if (producerIds.isEmpty()
        && finding.key() == null
        && isOwn(finding, claim)
        && finding.producerId() != null) {
      producerIds.add(finding.producerId());
    }
    return life.aftermath().transactions().stream()
        .filter(
            transaction -> producerIds.isEmpty() || producerIds.contains(transaction.producerId()))
        .filter(transaction -> hasEnded(transaction, what))
        .map(transaction -> transaction.endOffset().orElseThrow());
  }

  private static boolean hasEnded(ModelTransaction transaction, Missed what) {
    return transaction
        .outcome()
        .filter(
            end -> what == Missed.ANY_MARKER || (end == Outcome.ABORT) == (what == Missed.ABORT))
        .isPresent();
  }

  private boolean isCommitted(ModelRecord record) {
    return life.aftermath().transactions().stream()
        .filter(transaction -> !hasEnded(transaction, Missed.COMMIT))
        .flatMap(transaction -> transaction.batches().stream())
        .noneMatch(batch -> batch.records().contains(record));
  }

  private Stream<ModelRecord> records() {
    return life.written().stream().flatMap(batch -> batch.records().stream());
  }

  private static boolean isAmong(long offset, List<OffsetRange> ranges) {
    return ranges.stream().anyMatch(range -> range.contains(offset));
  }

  private static int nodeId(Claim claim) {
    return Integer.parseInt(claim.replica().substring("kafka".length()));
  }
}
