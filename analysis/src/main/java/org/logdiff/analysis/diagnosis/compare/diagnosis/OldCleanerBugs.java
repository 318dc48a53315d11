package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.scan.MarkerKeys;
import org.logdiff.analysis.diagnosis.transaction.AbortIndex;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;

/**
 * Which of the cleaner's old bugs the picture of a lost marker fits (docs/internals/semantics.md,
 * section 3). None can have been at work where the producer speaks protocol 2, which only brokers
 * from 4.0 on do, or where the topic was in KRaft's metadata already when the data was written,
 * which is for production from 3.3 on.
 *
 * <ul>
 *   <li>KAFKA-8351. Fits if: a segment begins, on any replica, between the data and the marker's
 *       place.
 *   <li>KAFKA-13727. Fits if: it may be an ABORT; and the replica has an ABORT with data that its
 *       index does not know, or its cleaner's checkpoint lies within a segment.
 *   <li>KAFKA-14055. Fits if: the replica has a record with the key of a marker of that kind, above
 *       the lowest candidate.
 * </ul>
 *
 * <p>On all replicas at once such a bug leaves the transaction open on all (table 5.2, "open on
 * all"), and nothing differs.
 */
public final class OldCleanerBugs {
  private final PartitionContext context;
  private final PartitionTransactions transactions;
  private final List<ProducerEvent> events;
  private final MarkerKeys markerKeys;
  private final Map<Integer, Long> abortsWithoutEntry = new HashMap<>();

  /**
   * @param events by offset
   */
  public OldCleanerBugs(
      PartitionContext context,
      PartitionTransactions transactions,
      List<ProducerEvent> events,
      MarkerKeys markerKeys) {
    this.context = context;
    this.transactions = transactions;
    this.events = events;
    this.markerKeys = markerKeys;
  }

  /**
   * A bug that may have been at work.
   *
   * @param sign what on the disks fits
   */
  public record Suspicion(CleanerBug bug, String sign) {
    public Step step(String replica) {
      return new Step(
          Confidence.INFERRED,
          "the evidence also fits "
              + bug.id()
              + ", fixed in "
              + bug.fixedIn()
              + ": "
              + bug.what()
              + "; "
              + sign
              + ". In that case "
              + replica
              + " did receive the marker",
          "law M");
    }

    public Reading reading(FindingKind kind, String replica) {
      return new Reading(
              kind,
              List.of(
                  "the cleaner of "
                      + replica
                      + " removed the marker itself, and that broker lacks the fix for "
                      + bug.id()))
          .by(LifeEvent.CLEANER_BUG, List.of());
    }
  }

  /**
   * The bugs that can have taken a marker from a replica.
   *
   * @param candidates where the marker was
   * @param isCommit empty if that is open
   */
  public List<Suspicion> of(
      int replica, TransactionPart part, List<OffsetRange> candidates, Optional<Boolean> isCommit) {
    List<Suspicion> suspicions = new ArrayList<>();
    if (candidates.isEmpty()
        || transactions.ledger().speaksProtocol2(part.producerId(), part.producerEpoch())
        || context.cluster().isOfKRaftSince(lastTimestamp(part))) {
      return suspicions;
    }
    long first = candidates.get(0).first();
    long last = candidates.get(candidates.size() - 1).last();
    forgotten(replica, part, last).ifPresent(suspicions::add);
    if (!isCommit.orElse(false)) {
      notIndexed(replica, last).ifPresent(suspicions::add);
    }
    superseded(replica, first, isCommit).ifPresent(suspicions::add);
    return suspicions;
  }

  private static long lastTimestamp(TransactionPart part) {
    return part.data().get(part.data().size() - 1).lastTimestamp();
  }

  /** Replicas roll their segments alike, and cleaning joins small ones; so any may show it. */
  private Optional<Suspicion> forgotten(int r, TransactionPart part, long lastCandidate) {
    List<Replica> replicas = new ArrayList<>(context.replicas());
    replicas.add(0, replicas.remove(r));
    for (Replica replica : replicas) {
      OptionalLong boundary =
          replica.segments().stream()
              .mapToLong(Segment::baseOffset)
              .filter(base -> base > part.lastOffset() && base <= lastCandidate)
              .filter(replica::isSegmentBase)
              .findFirst();
      if (boundary.isPresent()) {
        return Optional.of(
            new Suspicion(
                CleanerBug.KAFKA_8351,
                "on "
                    + replica.name()
                    + " a segment begins at offset "
                    + boundary.getAsLong()
                    + ", between the data and the marker"));
      }
    }
    return Optional.empty();
  }

  private Optional<Suspicion> notIndexed(int r, long lastCandidate) {
    Replica replica = context.replicas().get(r);
    long abort = abortsWithoutEntry.computeIfAbsent(r, this::abortWithoutEntry);
    if (abort >= 0) {
      return Optional.of(
          new Suspicion(
              CleanerBug.KAFKA_13727,
              "the .txnindex of "
                  + replica.name()
                  + " has no entry for the transaction aborted at offset "
                  + abort));
    }
    long cleanedTo = replica.cleanedTo().orElse(-1);
    boolean isWithinSegment =
        cleanedTo > replica.logStartOffset()
            && cleanedTo < replica.logEndOffset()
            && replica.segments().stream().noneMatch(s -> s.baseOffset() == cleanedTo);
    return isWithinSegment && lastCandidate < replica.logEndOffset()
        ? Optional.of(
            new Suspicion(
                CleanerBug.KAFKA_13727,
                "the cleaner of "
                    + replica.name()
                    + " last stopped at offset "
                    + cleanedTo
                    + ", in the middle of a segment"))
        : Optional.empty();
  }

  /** An ABORT with data before it, on a replica whose index does not know it; -1 for none. */
  private long abortWithoutEntry(int r) {
    if (!context.replicas().get(r).inventory().knows(EvidenceKind.TRANSACTION_INDEXES)) {
      return -1;
    }
    AbortIndex index = new AbortIndex(context.replicas().get(r).abortedEntries());
    Map<Long, Long> open = new TreeMap<>();
    for (ProducerEvent event : events) {
      if ((event.mask() & 1 << r) == 0) {
        continue;
      }
      if (event.kind() == ProducerEvent.Kind.DATA) {
        open.putIfAbsent(event.producerId(), event.firstOffset());
      } else if (event.kind().isEnd()) {
        boolean hadData = open.remove(event.producerId()) != null;
        if (hadData
            && event.kind() == ProducerEvent.Kind.ABORT
            && index.entryOf(event.producerId(), event.firstOffset()).isEmpty()) {
          return event.firstOffset();
        }
      }
    }
    return -1;
  }

  private Optional<Suspicion> superseded(int r, long firstCandidate, Optional<Boolean> isCommit) {
    for (boolean ofCommit : new boolean[] {true, false}) {
      long record = markerKeys.last(ofCommit, r);
      if (isCommit.orElse(ofCommit) == ofCommit && record > firstCandidate) {
        return Optional.of(
            new Suspicion(
                CleanerBug.KAFKA_14055,
                context.name(r)
                    + " has such a record, with the key of "
                    + (ofCommit ? "a COMMIT" : "an ABORT")
                    + ", at offset "
                    + record));
      }
    }
    return Optional.empty();
  }
}
