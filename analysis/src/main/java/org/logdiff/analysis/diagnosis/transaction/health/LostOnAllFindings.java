package org.logdiff.analysis.diagnosis.transaction.health;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.walk.ProducerKeys;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.Bytes;

/**
 * Makes the findings about markers that all replicas lack, the same for every command.
 *
 * @param topicId null if unknown
 * @param replicas those that were given
 */
public record LostOnAllFindings(String partition, String topicId, List<Replica> replicas) {
  /** Of one transaction. Beyond so many keys, the count is a lower bound. */
  private static final int MOST_KEYS = 100_000;

  /**
   * @param outlooks of the open transactions, which decide whether such a loss counts
   */
  public List<Finding> of(List<LostOnAll> losses, List<Outlook> outlooks) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (LostOnAll loss : losses) {
      if (!loss.isOpen() && loss.isProven()) {
        Lack next = loss.nextMarker().isCommit() ? Lack.COMMIT : Lack.ABORT;
        findings.add(
            finding(
                loss, loss.offsets().first(), FindingDetail.of(it -> it.marker.replacedBy = next)));
      }
    }
    for (Outlook outlook : outlooks) {
      for (LostOnAll loss : outlook.lostOnAll()) {
        findings.add(finding(loss, outlook.data().firstOffset(), outlook.detail(false, true)));
      }
    }
    return findings;
  }

  /**
   * @param startOffset where the broker takes the transaction to begin
   */
  private Finding finding(LostOnAll loss, long startOffset, FindingDetail detail)
      throws IOException {
    FindingKind kind =
        loss.isHarmless()
            ? FindingKind.HARMLESS_MARKER_LOSS
            : FindingKind.MARKER_LOST_ON_ALL_REPLICAS;
    Replica holder = replicas.get(0);
    Set<Bytes> keys = Set.of();
    List<String> withRecords = new ArrayList<>();
    for (Replica replica : replicas) {
      Set<Bytes> own = loss.isDataGone() ? Set.of() : keysOf(loss, replica);
      if (!own.isEmpty()) {
        withRecords.add(replica.name());
      }
      if (own.size() > keys.size()) {
        holder = replica;
        keys = own;
      }
    }
    Exhibits exhibits = new Exhibits();
    if (!loss.isDataGone()) {
      exhibits.batch(holder, loss.offsets().first(), "data of the transaction");
    }
    if (!loss.isOpen() && loss.nextMarker().offset() >= 0) {
      exhibits.batch(
          holder, loss.nextMarker().offset(), "the marker that ends the transaction instead");
    }
    loss.proof().exhibits().forEach(exhibits::add);
    return new FindingBuilder(
            kind,
            Fingerprint.of(
                kind,
                partition,
                topicId,
                loss.isDataGone() ? "producer " + loss.producerId() : "",
                null,
                loss.hasNoPlaceInLog() ? loss.completedMs() : loss.offsets().last()),
            null,
            loss.summary())
        .confidence(
            loss.isOpen() || !loss.proof().assumptions().isEmpty()
                ? Confidence.INFERRED
                : Confidence.DERIVED)
        .among(
            loss.isDataGone() ? null : startOffset,
            List.of(loss.isDataGone() ? loss.offsets() : new OffsetRange(startOffset, startOffset)))
        .event(loss.event())
        .records(loss.isDataGone() ? List.of() : List.of(loss.offsets()))
        .producerId(loss.producerId())
        .reasoning(
            Stream.concat(
                    loss.proof().steps().stream(),
                    Stream.of(new Step(Confidence.INFERRED, loss.cause(), null)))
                .toList())
        .assumptions(
            Stream.concat(
                    loss.proof().assumptions().stream(),
                    Stream.of(ClockSkew.WITHIN_MARGIN)
                        .filter(any ->
                            loss.isOpen()
                                && (!loss.isProven() || loss.proof().assumptions().isEmpty())))
                .distinct()
                .toList())
        .effects(List.of(effect(loss, withRecords)))
        .exhibits(exhibits.toList())
        .detail(
            detail
                .with(it -> {
                  it.open.provisos = loss.provisos();
                  it.marker.isTransactionGone = loss.isDataGone();
                  it.marker.beginsBelowLogStart |= loss.offsets().first() < loss.logStartOffset();
                  it.marker.endsBelowLogStart = loss.isBelowLogStart();
                  if (loss.isCommit() != null) {
                    it.marker.lackedByAll = loss.isCommit() ? Lack.COMMIT : Lack.ABORT;
                  }
                })
                .with(
                    LossDetail.NONE
                        .withTransactionalId(loss.transactionalId())
                        .with(LossDetail.Keys.of(keys.stream(), keys.size() < MOST_KEYS)))
                .citing(loss.proof().citations()))
        .build();
  }

  /** The losses that get a finding. */
  public static Stream<LostOnAll> confirmed(List<LostOnAll> losses, List<Outlook> outlooks) {
    return Stream.concat(
        losses.stream().filter(each -> !each.isOpen() && each.isProven()),
        outlooks.stream().flatMap(each -> each.lostOnAll().stream()));
  }

  /** The notes about open data whose transaction may be complete, and that gets no finding. */
  public static List<NotExamined> unconfirmed(
      String partition, List<LostOnAll> losses, List<Outlook> outlooks) {
    // A broker forgets an open transaction if it starts without a snapshot above the log start.
    Stream<NotExamined> forgotten =
        losses.stream()
            .filter(loss ->
                loss.isOpen()
                    && loss.isProven()
                    && loss.isBelowLogStart()
                    && Boolean.TRUE.equals(loss.isCommit()))
            .filter(loss ->
                outlooks.stream().noneMatch(each -> each.data().producerId() == loss.producerId()))
            .map(loss ->
                LostOnAll.question(
                    partition,
                    loss.producerId(),
                    loss.offsets(),
                    "the committed records were deleted while they still lacked their marker, so ask the application's team to check for missing records"));
    return Stream.concat(forgotten, perhapsStuck(partition, losses, outlooks)).toList();
  }

  /**
   * The notes about further data that is open since an outage, and that the coordinator's entry is
   * too old to judge. The comparison has a finding for such data.
   */
  public static List<NotExamined> unattributed(
      String partition, List<LostOnAll> losses, List<Outlook> outlooks) {
    return losses.stream()
        .filter(loss -> loss.isOpen() && loss.question(partition).isEmpty())
        .filter(loss -> outlooks.stream().anyMatch(each -> isUnattributed(each, loss)))
        .map(loss ->
            LostOnAll.question(
                partition,
                loss.producerId(),
                loss.offsets(),
                "the records are still open after a change of leader, and the copy of __transaction_state may be older than they are. Before the producer goes on, run logdiff txns --open with --bootstrap-server, and follow its plan"))
        .toList();
  }

  private static boolean isUnattributed(Outlook outlook, LostOnAll loss) {
    return outlook.data().producerId() == loss.producerId()
        && outlook.reason() == Outlook.Reason.ENTRY_OLDER
        && outlook.mayBeJoined()
        && !leavesOpen(outlook, loss);
  }

  private static Stream<NotExamined> perhapsStuck(
      String partition, List<LostOnAll> losses, List<Outlook> outlooks) {
    return losses.stream()
        .filter(LostOnAll::isOpen)
        .filter(loss -> outlooks.stream().anyMatch(each -> leavesOpen(each, loss)))
        .map(loss ->
            LostOnAll.question(
                partition,
                loss.producerId(),
                loss.offsets(),
                (loss.completedMs() == null
                        ? "the coordinator runs no such transaction"
                        : "the coordinator has completed the transaction")
                    + ", and the leader has changed. Either this copy is older than the marker, or consumers are stuck. Before the producer goes on, run logdiff txns --open on all brokers, best with --bootstrap-server, and follow its plan"));
  }

  private static boolean leavesOpen(Outlook outlook, LostOnAll loss) {
    if (outlook.data().producerId() != loss.producerId()) {
      return false;
    }
    if (outlook.reason() == Outlook.Reason.ENTRY_OLDER) {
      // Without the metadata log, a completed transaction and a skipped leader epoch are all there
      // is.
      return loss.event() == LifeEvent.NO_LEADER
          || (loss.doubt() == LostOnAll.Doubt.MAY_BE_LATE_DATA && loss.ifLogIsNewer() != null);
    }
    return loss.completedMs() != null
        && (outlook.lostOnAll().isEmpty()
            ? outlook.reason() == Outlook.Reason.ENDED_AFTER_COPY
            : outlook.lostOnAll().stream().noneMatch(loss::isSame));
  }

  /** The sentence about the cause, of a finding that this class has made. */
  public static String causeOf(Finding finding) {
    return finding.reasoning().get(finding.reasoning().size() - 1).statement();
  }

  /** A cleaner that had the marker before it was truncated has removed the aborted records. */
  private Effect effect(LostOnAll loss, List<String> withRecords) {
    List<String> names =
        loss.served() == Outcomes.Outcome.COMMITTED && !withRecords.isEmpty()
            ? withRecords
            : replicas.stream().map(Replica::name).toList();
    return new Effect(
        Words.and(names),
        "read_committed",
        loss.effect(),
        names,
        loss.isOpen()
            ? new Effect.Seen(Effect.Kind.STUCK, loss.offsets().first())
            : new Effect.Seen(
                loss.nextMarker().isCommit() ? Effect.Kind.DATA_SERVED : Effect.Kind.DATA_HIDDEN,
                -1,
                loss.isCommit(),
                null));
  }

  private static Set<Bytes> keysOf(LostOnAll loss, Replica replica) throws IOException {
    Set<Bytes> keys = new LinkedHashSet<>();
    ProducerKeys.read(
        replica, loss.producerId(), loss.offsets(), keys::add, () -> keys.size() < MOST_KEYS);
    return keys;
  }
}
