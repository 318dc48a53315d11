package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.scan.LeftRecordsScan;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.diagnosis.compare.scan.Suspects;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.HashRange;
import org.logdiff.analysis.evidence.replica.key.KeyNotes;
import org.logdiff.analysis.evidence.replica.key.KeyTable;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.key.TouchedKeyFilter;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;

/**
 * Sifts all keys that a difference touches, millions of them, for those whose latest records need a
 * cause.
 */
public final class KeySieve {
  private final ScanRequest request;

  private final ParallelWalk walk;
  private final KeyTable table;
  private final KeyNotes notedKeys;
  private final Survey survey;
  private final List<ReplicaRange> ranges;
  private final PartitionTransactions transactions;
  private final KeyViews views;
  private final Suspects suspects;
  private final UnsupersededRecords unsuperseded;
  private boolean areAllRecordsNoted;

  KeySieve(
      ScanRequest request,
      ParallelWalk walk,
      KeyTable table,
      KeyNotes notedKeys,
      Survey survey,
      List<ReplicaRange> ranges,
      PartitionTransactions transactions,
      long[] lastStableOffsets,
      UnsupersededRecords unsuperseded) {
    this.unsuperseded = unsuperseded;
    this.request = request;

    this.walk = walk;
    this.table = table;
    this.notedKeys = notedKeys;
    this.survey = survey;
    this.ranges = ranges;
    this.transactions = transactions;
    long stable = Arrays.stream(lastStableOffsets).max().orElseThrow();
    boolean isHeldBack = ranges.stream().anyMatch(range -> range.end() > stable);
    views =
        new KeyViews(
            ranges,
            transactions,
            survey.hasTransactions(),
            isHeldBack ? stable : Long.MAX_VALUE,
            unsuperseded.mappedEnd());
    suspects = new Suspects(ranges, views.countOfLatest(), request.memory());
  }

  /** Filled by {@link #sift}. The caller closes them. */
  Suspects suspects() {
    return suspects;
  }

  void sift() throws IOException {
    if (!differInAbortedRecordsOnly()) {
      if (notedKeys.isKept()) {
        judgeNotedKeys();
      }
      if (!notedKeys.isKept()) {
        judgeKeysOfTable();
      }
    }
    if (survey.hasAmbiguousNotes || suspectsIfNoOtherKeyDiffers().isPresent()) {
      notedKeys.close();
    }
    table.close();
    suspects.finish();
  }

  /**
   * The suspects, if their states are what consumers get, and no other key can differ for
   * consumers. That takes logs without transactions, in which a replica differs from the others
   * only by records that it is known to lack.
   */
  public Optional<Suspects> suspectsIfNoOtherKeyDiffers() {
    boolean holds =
        !survey.hasTransactions()
            && !survey.hasUnequalRecords
            && !suspects.doesOtherKeyDiffer()
            && IntStream.range(0, ranges.size()).allMatch(this::isKnownThroughout);
    return holds ? Optional.of(suspects) : Optional.empty();
  }

  /**
   * An offset below which no replica serves a value although it covers the tombstone that is the
   * key's latest record; 0 if the sieve cannot say. It is still known after the keys are released.
   */
  public long lostTombstonesFrom() {
    return suspectsIfNoOtherKeyDiffers().map(Suspects::lowestTombstoneOffset).orElse(0L);
  }

  private boolean isKnownThroughout(int r) {
    Replica replica = survey.replicas.get(r);
    ReplicaRange range = ranges.get(r);
    return survey.unknown[r].isEmpty()
        && !range.partsAtEnd()
        && range.start() >= replica.logStartOffset()
        && range.end() <= replica.logEndOffset();
  }

  /**
   * The notes of all records, unless they did not fit or were released. Reads the records that the
   * sieve did not need.
   *
   * @throws IOException if the disk fails or a file shrinks while it is read
   */
  public Optional<KeyNotes> notesOfAllRecords() throws IOException {
    if (notedKeys.isKept() && !areAllRecordsNoted) {
      try {
        noteLeftRecords(TouchedKeyFilter.NONE);
      } finally {
        table.close();
      }
    }
    return notedKeys.isKept() ? Optional.of(notedKeys) : Optional.empty();
  }

  /**
   * Whether all that any replica lacks is aborted, and all else is beyond doubt. Then each record
   * that counts is on every replica that covers its offset, and no row of 5.1 finds fault with
   * that: the logs need not be read again.
   */
  private boolean differInAbortedRecordsOnly() {
    return !survey.lacksNonTransactional
        && !transactions.hasOpenQuestions()
        && transactions.disputed().isEmpty()
        && survey.conflicts.listed().isEmpty()
        && Arrays.stream(survey.unknown).allMatch(OffsetRanges::isEmpty)
        && ranges.stream().allMatch(range -> range.unknown().isEmpty())
        && survey.lackedTransactional.stream().allMatch(this::isAborted);
  }

  private boolean isAborted(ProducerEvent batch) {
    return transactions.of(batch.producerId(), batch.firstOffset()) == Outcomes.Outcome.ABORTED;
  }

  /** By what is noted of them, and what the first pass has left; unless this is too much. */
  private void judgeNotedKeys() throws IOException {
    if (notedKeys.added() == 0) {
      return;
    }

    noteLeftRecords(survey.leavesMuch() ? TouchedKeyFilter.of(notedKeys) : TouchedKeyFilter.NONE);
    if (notedKeys.isKept()) {
      notedKeys.forEach(views, visitors());
    }
  }

  /** One for each thread. */
  private List<KeyTable.Visitor> visitors() {
    int latest = views.countOfLatest();
    return Collections.nCopies(
        request.threads(),
        (hash, states) -> {
          suspects.judge(hash, states);
          if (latest < states.length) {
            unsuperseded.judge(states, latest);
          }
        });
  }

  private void noteLeftRecords(TouchedKeyFilter wanted) throws IOException {
    if (!survey.leavingRecords.isEmpty()) {
      walk.walkSome(
          survey.leavingRecords,
          () -> new LeftRecordsScan(survey, notedKeys, wanted),
          scan -> {},
          request.progress().apply("comparing the latest value of each key"));
    }
    areAllRecordsNoted = wanted == TouchedKeyFilter.NONE;
  }

  /** In as many rounds as the table's budget wants. */
  private void judgeKeysOfTable() throws IOException {
    Deque<HashRange> postponed = new ArrayDeque<>();

    for (int round = 1; ; round++) {
      if (!table.isEmpty()) {
        table.giveStates(views.count(), request.threads());
        TouchedKeyFilter touched = TouchedKeyFilter.of(table);
        walk.walk(
            () -> new KeyStateScan(table, touched, views),
            scan -> {},
            request
                .progress()
                .apply(inRound(round, postponed) + "comparing the latest value of each key"));
        table.forEach(visitors());
      }
      postponed.addAll(table.postponed());
      if (postponed.isEmpty()) {
        return;
      }
      table.restart(postponed.poll());
      walk.walk(
          () -> survey.newScanOfKeys(notedKeys),
          survey::drop,
          request.progress().apply(inRound(round + 1, postponed) + "comparing"));
    }
  }

  /** Tells how many rounds there are, if it is more than one; there may be more than are known. */
  private String inRound(int round, Deque<HashRange> postponed) {
    int known = round + postponed.size() + table.postponed().size();
    return known == 1 ? "" : "round %d/%d: ".formatted(round, known);
  }
}
