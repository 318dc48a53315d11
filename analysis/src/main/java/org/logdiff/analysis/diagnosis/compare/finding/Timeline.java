package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.RecentAnswers;
import org.logdiff.analysis.diagnosis.transaction.TransactionEnd;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator.Located;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * When a marker or a tombstone was written, and from when on it could be removed: the clauses of a
 * sentence, each with how it is known. What is not known is left out.
 */
final class Timeline {
  /** The keys of one loss share most of their times. */
  private static final RecentAnswers<Long, String> TIMES =
      new RecentAnswers<>(ms -> Instant.ofEpochMilli(ms).toString());

  private final PartitionContext context;

  Timeline(PartitionContext context) {
    this.context = context;
  }

  /**
   * Of a transaction's end.
   *
   * @param offset where the end was; null if that is not known
   */
  List<TimelineEntry> ofMarker(MarkerLoss loss, Long offset) throws IOException {
    Optional<TransactionEnd> end =
        loss.transaction()
            .end()
            .filter(e -> offset != null && offset == e.offset() && e.timestamp() >= 0);
    if (end.isEmpty()) {
      List<TimelineEntry> decided =
          loss.part().decision().map(Timeline::ofDecision).orElse(List.of());
      List<OffsetRange> candidates = loss.candidates().ranges();
      long last = offset != null ? offset : candidates.get(candidates.size() - 1).last();
      return decided.isEmpty()
          ? ofGone("the transaction marker", loss.replica(), loss.part().lastOffset(), last)
          : decided;
    }
    String what = end.get().kind().map(kind -> "the " + kind).orElse("the transaction marker");
    return ofRecord(what, end.get().offset(), end.get().timestamp(), end.get().fullMask());
  }

  /** Of a transaction's end of which only the coordinator tells. */
  static List<TimelineEntry> ofDecision(CoordinatorWord.Decision decision) {
    if (decision.decidedMs().isEmpty()) {
      return List.of();
    }
    String written =
        decision.completedMs().isPresent()
            ? " and its markers were written by " + time(decision.completedMs().getAsLong())
            : "";
    return List.of(
        new TimelineEntry(
            decision.confidence(),
            "the transaction's outcome was decided at "
                + time(decision.decidedMs().getAsLong())
                + written
                + ", by its coordinator's clock",
            "section 6",
            decision.decidedMs().getAsLong()));
  }

  /**
   * Of a record that nobody has any more: by what was written before and after it.
   *
   * @param what as in {@code the tombstone}
   * @param replica one that has what was written before
   * @param before an offset below it
   * @param last the highest offset that it can have had
   */
  List<TimelineEntry> ofGone(String what, int replica, long before, long last) throws IOException {
    BatchLocator locator = new BatchLocator();
    Optional<RecordBatchHeader> earlier =
        locator.holding(context.replicas().get(replica), before).map(Located::header);
    Optional<RecordBatchHeader> later = Optional.empty();
    for (Replica each : context.replicas()) {
      Optional<RecordBatchHeader> next =
          locator.firstEndingAtOrAbove(each, last + 1).map(Located::header);
      if (next.isPresent()
          && (later.isEmpty() || next.get().baseOffset() < later.get().baseOffset())) {
        later = next;
      }
    }
    if (earlier.isEmpty() || later.isEmpty()) {
      return List.of();
    }
    long fromMs = earlier.get().maxTimestamp();
    long untilMs = later.get().maxTimestamp();
    if (fromMs < 0 || untilMs < fromMs) {
      return List.of(); // other clocks, or none
    }
    return List.of(
        new TimelineEntry(
            Confidence.INFERRED,
            what
                + " was written between "
                + time(fromMs)
                + " and "
                + time(untilMs)
                + ", by the timestamps at offsets "
                + before
                + " and "
                + Math.max(last + 1, later.get().baseOffset()),
            null,
            fromMs,
            untilMs));
  }

  /**
   * Of a record that is still to be seen somewhere.
   *
   * @param what as in {@code the ABORT}
   * @param writtenMs its timestamp, milliseconds
   * @param holders replicas that still have it whole
   */
  List<TimelineEntry> ofRecord(String what, long offset, long writtenMs, int holders)
      throws IOException {
    List<TimelineEntry> clauses = new ArrayList<>();
    clauses.add(
        new TimelineEntry(
            Confidence.OBSERVED,
            what
                + " at offset "
                + offset
                + " was written at "
                + time(writtenMs)
                + ", by its timestamp",
            null,
            writtenMs));
    OptionalLong retentionMs = context.cluster().deleteRetentionMs(writtenMs);
    if (retentionMs.isPresent() && retentionMs.getAsLong() <= Long.MAX_VALUE - writtenMs) {
      clauses.add(
          new TimelineEntry(
              Confidence.DERIVED,
              "it could be removed from "
                  + time(writtenMs + retentionMs.getAsLong())
                  + " on at the earliest (delete.retention.ms="
                  + retentionMs.getAsLong()
                  + ")",
              "section 2",
              writtenMs + retentionMs.getAsLong()));
    }
    horizons(offset, holders)
        .forEach((horizonMs, mask) ->
            clauses.add(
                new TimelineEntry(
                    Confidence.OBSERVED,
                    context.names(mask) + " may remove it from " + time(horizonMs) + " on",
                    "section 2",
                    horizonMs)));
    return clauses;
  }

  /** The delete horizons that an offset's batch has, and on which replicas. */
  private Map<Long, Integer> horizons(long offset, int holders) throws IOException {
    Map<Long, Integer> horizons = new TreeMap<>();
    for (int r = 0; r < context.replicas().size(); r++) {
      if ((holders & 1 << r) != 0) {
        Optional<Located> batch = new BatchLocator().holding(context.replicas().get(r), offset);
        OptionalLong horizonMs =
            batch.map(b -> b.header().deleteHorizonMs()).orElse(OptionalLong.empty());
        if (horizonMs.isPresent()) {
          horizons.merge(horizonMs.getAsLong(), 1 << r, (a, b) -> a | b);
        }
      }
    }
    return horizons;
  }

  private static String time(long ms) {
    return TIMES.to(ms);
  }
}
