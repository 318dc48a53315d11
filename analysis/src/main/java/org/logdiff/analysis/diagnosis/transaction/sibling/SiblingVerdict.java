package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * How a transaction ended, by the markers in its other partitions (docs/internals/semantics.md,
 * "Siblings").
 *
 * <p>Protocol 2 shows in a COMMIT one epoch above data at e or e + 1, or in an ABORT one above data
 * at e together with data at e + 1, unless data of either epoch has a COMMIT of its own epoch.
 *
 * <p>For data at e under protocol 2, a marker at e + 1 proves the outcome, even if the marker's own
 * data is gone. Otherwise the outcome is inferred from the producer's first marker after the data,
 * in a transaction that was open at about that time, unless the keys speak against it. Markers of
 * both types show nothing.
 *
 * @param own the transaction's traces there that end with its marker; not empty
 * @param isProven by epochs; else only clocks say that they are of this transaction
 */
record SiblingVerdict(List<Trace> own, boolean isProven) {
  /**
   * Empty if the traces are silent, or contradict each other.
   *
   * @param lastMs timestamp of the last data that is asked about
   */
  static Optional<SiblingVerdict> of(
      List<Trace> traces, TopicPartition asking, short epoch, long lastMs) {
    boolean isProven = isOneTransaction(traces, epoch);
    List<Trace> others =
        traces.stream()
            .filter(trace -> trace.marker() != null && !trace.partition().equals(asking))
            .toList();
    // An ABORT made by hand has the epoch of its data, and so belongs to the next transaction.
    List<Trace> own =
        isProven
            ? others.stream()
                .filter(trace -> trace.hasMarkerOf(epoch + 1) && !trace.hasDataOf(epoch + 1))
                .toList()
            : byClocks(others, epoch, lastMs);
    return own.stream().map(trace -> trace.marker().isCommit()).distinct().count() == 1
        ? Optional.of(new SiblingVerdict(own, isProven))
        : Optional.empty();
  }

  /**
   * Whether the producer spoke protocol 2 at an epoch. A later epoch proves nothing: it may have
   * been upgraded since. A client of the older protocol can go on at the epoch of the ABORT that
   * timed it out.
   */
  static boolean isOneTransaction(List<Trace> traces, int epoch) {
    boolean goesOn = traces.stream().anyMatch(trace -> trace.hasDataOf(epoch + 1));
    return traces.stream()
            .noneMatch(trace -> trace.isCommittedAtOwn(epoch) || trace.isCommittedAtOwn(epoch + 1))
        && traces.stream()
            .filter(Trace::endsOneEpochAbove)
            .anyMatch(trace ->
                trace.marker().isCommit()
                    ? trace.hasDataOf(epoch) || trace.hasDataOf(epoch + 1)
                    : trace.hasDataOf(epoch) && goesOn);
  }

  /**
   * The producer's first marker after the data, if the transaction that it ends was open at about
   * that time.
   */
  private static List<Trace> byClocks(List<Trace> others, short epoch, long lastMs) {
    List<Trace> later =
        others.stream()
            .filter(trace -> lastMs >= 0 && trace.marker().timestampMs() >= lastMs)
            .toList();
    long endMs = later.stream().mapToLong(trace -> trace.marker().timestampMs()).min().orElse(0);
    return later.stream()
        .filter(trace ->
            trace.isAdjacent()
                && trace.hasDataOf(epoch)
                && trace.data().firstMs() - lastMs < endMs - trace.data().firstMs())
        .toList();
  }

  Trace.Marker marker() {
    return own.get(0).marker();
  }

  CoordinatorWord.Decision toDecision() {
    return new CoordinatorWord.Decision(
        marker().isCommit(),
        "%s has this producer's %s at offset %d, epoch %d, written at %s: %s"
            .formatted(
                Shown.partition(own.get(0).partition()),
                marker().kind(),
                marker().offset(),
                marker().epoch(),
                Instant.ofEpochMilli(marker().timestampMs()),
                isProven
                    ? "with transaction.version=2 that marker ends this transaction in all its partitions"
                    : "it is the first marker after the data"),
        isProven ? Confidence.DERIVED : Confidence.INFERRED,
        isProven
            ? List.of()
            : List.of(
                "the records' timestamps are their send times, and no other transaction of the"
                    + " producer ended in between"),
        List.of(marker().exhibit()),
        OptionalLong.empty(),
        OptionalLong.empty());
  }
}
