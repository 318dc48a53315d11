package org.logdiff.analysis.finding;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.diagnosis.Difference;
import org.logdiff.analysis.evidence.KeyEvaluation;
import org.logdiff.analysis.evidence.PartitionContext;
import org.logdiff.analysis.evidence.PartitionTransactions;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/**
 * Values that some replicas have and others lack, where it cannot be told who is right: each side
 * would be at fault in a history that explains the files as well as the other.
 */
final class DisputedValues {
  private final PartitionContext context;
  private final PartitionTransactions transactions;

  DisputedValues(PartitionContext context, PartitionTransactions transactions) {
    this.context = context;
    this.transactions = transactions;
  }

  Finding finding(Difference value, List<Reading> readings) throws IOException {
    KeyEvaluation key = value.key();
    long offset = value.offset();
    int holders = key.history.at(offset).mask();
    int losers = losers(holders, offset);
    int holder = Integer.numberOfTrailingZeros(holders);
    int loser = Integer.numberOfTrailingZeros(losers);
    boolean mayBeCutOff =
        readings.stream()
            .flatMap(reading -> reading.faults().stream())
            .anyMatch(fault -> fault.event() == LifeEvent.TAIL_CUT_OFF);
    return new FindingBuilder(
            FindingKind.DISPUTED_VALUE,
            Fingerprint.of(FindingKind.DISPUTED_VALUE, context, null, key.history.hash, offset),
            null,
            context.names(holders)
                + (Integer.bitCount(holders) == 1 ? " has" : " have")
                + " a value at "
                + offset
                + " that "
                + context.names(losers)
                + (Integer.bitCount(losers) == 1 ? " lacks" : " lack")
                + "; who is right cannot be told from these files")
        .confidence(Confidence.INFERRED)
        .at(offset)
        .key(new KeyEvidence(key.history.key()))
        .producerId(key.producerAt(offset))
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    context.names(holders) + " has a value of the key at " + offset,
                    null),
                new Step(
                    Confidence.OBSERVED,
                    context.names(losers)
                        + (Integer.bitCount(losers) == 1 ? " covers" : " cover")
                        + " that offset and "
                        + (Integer.bitCount(losers) == 1 ? "has" : "have")
                        + " no later value of the key",
                    null)))
        .effects(new KeyView(key, context, transactions).effects())
        .remedy(
            List.of(
                "Keep full copies of all replicas as they are before you change anything.",
                "Rebuild no replica from another, and write no deletion again, until it is decided.",
                "Ask the application that wrote the key whether it was deleted."
                    + (mayBeCutOff
                        ? " __cluster_metadata-0, or the controller's log, tells whether an election was unclean."
                        : "")))
        .exhibits(exhibits(holder, loser, offset))
        .readings(readings)
        .picture(
            new Pictures(context)
                .record(offset, holders, "value of the key", true)
                .next(offset)
                .toPicture())
        .build();
  }

  private int losers(int holders, long offset) {
    int losers = 0;
    for (int r = 0; r < context.replicas().size(); r++) {
      boolean lacksIt = (holders & 1 << r) == 0 && context.ranges().get(r).covers(offset);
      losers |= lacksIt ? 1 << r : 0;
    }
    return losers;
  }

  private List<Exhibit> exhibits(int holder, int loser, long offset) throws IOException {
    Replica without = context.replicas().get(loser);
    return new Exhibits()
        .batch(context.replicas().get(holder), offset, "the value that is disputed")
        .absence(without, offset, "goes on here without it")
        .toList();
  }
}
