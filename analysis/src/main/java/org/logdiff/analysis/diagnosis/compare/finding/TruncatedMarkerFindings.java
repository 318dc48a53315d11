package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/**
 * A new leader lacked a transaction's marker, so all replicas truncated the marker. But some
 * cleaners had already removed the transaction's data, and the transaction is open only on the
 * other replicas. The repair is that of a missed marker.
 */
record TruncatedMarkerFindings(
    PartitionContext context, PartitionTransactions transactions, InheritedLosses open) {
  boolean appliesTo(LostOnAll loss) {
    return loss.isOpen() && !withoutData(loss).isEmpty();
  }

  /** Data that damage or a missing segment may hide was not removed by a cleaner. */
  private List<Integer> withoutData(LostOnAll loss) {
    long offset = loss.offsets().last();
    int holders =
        transactions
            .ledger()
            .partOf(loss.producerId(), offset)
            .map(TransactionPart::holders)
            .orElse(-1);
    return IntStream.range(0, context.replicas().size())
        .filter(r ->
            (holders & 1 << r) == 0
                && context.ranges().get(r).covers(offset)
                && !context.ranges().get(r).mayHide(offset, offset)
                && !isOpenOn(r, loss))
        .boxed()
        .toList();
  }

  private boolean isOpenOn(int replica, LostOnAll loss) {
    return open.openOn(replica, loss.producerId()).stream()
        .anyMatch(each -> each.firstOffset() <= loss.offsets().last());
  }

  /** One finding for each replica that has the transaction open. */
  List<Finding> of(LostOnAll loss) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (int r = 0; r < context.replicas().size(); r++) {
      if (isOpenOn(r, loss)) {
        findings.add(finding(loss, r));
      }
    }
    return findings;
  }

  private Finding finding(LostOnAll loss, int r) throws IOException {
    Replica replica = context.replicas().get(r);
    FindingKind kind =
        loss.isCommit() == null ? FindingKind.LOST_END_MARKER : MarkerKinds.lost(loss.isCommit());
    List<String> others = withoutData(loss).stream().map(context::name).toList();
    List<Step> steps = new ArrayList<>(loss.proof().steps());
    steps.add(
        new Step(
            Confidence.INFERRED,
            "the data is gone on "
                + Words.and(others)
                + ", and no cleaner removes open data; so the marker was written, and was truncated in a change of leader",
            null));
    Exhibits exhibits =
        new Exhibits().batch(replica, loss.offsets().first(), "data of the transaction");
    loss.proof().exhibits().forEach(exhibits::add);

    return new FindingBuilder(
            kind,
            context.fingerprint(kind, replica, loss.offsets().first()),
            replica.name(),
            "%s lacks %s for %s, producer %d, which was truncated in a change of leader"
                .formatted(
                    replica.name(),
                    MarkerKinds.marker(KindTable.of(kind).lack()),
                    Offsets.named(loss.offsets()),
                    loss.producerId()))
        .confidence(Confidence.INFERRED)
        .event(LifeEvent.TAIL_CUT_OFF)
        .records(List.of(loss.offsets()))
        .producerId(loss.producerId())
        .reasoning(steps)
        .assumptions(loss.proof().assumptions())
        .effects(List.of(MarkerEffects.pinned(context, r)))
        .exhibits(exhibits.toList())
        .causes(Boolean.FALSE.equals(loss.isCommit()) ? List.of() : readings(kind, others))
        .detail(
            loss.isProven()
                ? FindingDetail.of(it -> it.blame = Blame.EVERY_CAUSE)
                : FindingDetail.NONE)
        .build();
  }

  /** After a COMMIT, the stuck replica can have the only copy of the values. */
  private static List<Reading> readings(FindingKind kind, List<String> others) {
    return Stream.concat(
            Stream.of(
                new Reading(kind, List.of("no other replica needs the transaction's records"))),
            others.stream()
                .map(other ->
                    new Reading(
                        FindingKind.UNEXPLAINED_LOSS,
                        other,
                        List.of(
                            "the transaction was committed, and "
                                + other
                                + " compacted its records away because of later ones, which were then truncated"))))
        .map(reading -> reading.by(LifeEvent.TAIL_CUT_OFF, List.of()))
        .toList();
  }
}
