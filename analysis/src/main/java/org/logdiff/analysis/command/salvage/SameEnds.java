package org.logdiff.analysis.command.salvage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.command.export.IntactBatch;
import org.logdiff.analysis.command.export.LatestRecords;
import org.logdiff.analysis.command.export.LogOutcome;
import org.logdiff.analysis.command.export.LogWalk;
import org.logdiff.analysis.command.export.OtherReplica;
import org.logdiff.analysis.command.export.Piece;
import org.logdiff.analysis.command.export.Seeker;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;

/**
 * Whether every key and every transaction ends in a salvaged log as it does on another replica.
 * Each has compacted by itself, so the other's batches may bring back a value whose tombstone is
 * gone here, or lack a tombstone whose value is still here; and likewise with markers.
 */
final class SameEnds {

  private SameEnds() {}

  /** The first difference, in words; empty without any. */
  static Optional<String> difference(Draft draft, OtherReplica other) throws IOException {
    Optional<String> ofTransactions = ofTransactions(draft, other);
    return ofTransactions.isPresent() || !draft.given.mayBeCompacted()
        ? ofTransactions
        : ofKeys(draft, other);
  }

  private static Optional<String> ofTransactions(Draft draft, OtherReplica other)
      throws IOException {
    Seeker seeker = new Seeker(other.given());
    Set<Long> openOnBoth = new HashSet<>();
    Piece.Source log = draft.walk();
    for (Piece piece = log.next(); piece != null; piece = log.next()) {
      if (piece instanceof IntactBatch batch
          && batch.header.isTransactional()
          && !batch.header.isControl()
          && !batch.header.isEmpty()
          && other.covers(batch.firstOffset())
          && seeker.reaching(batch.firstOffset()) instanceof IntactBatch there
          && there.firstOffset() == batch.firstOffset()) {
        LogOutcome ours = draft.outcomes.of(batch.header);
        LogOutcome theirs = other.outcomes().of(there.header);
        boolean differs =
            ours != theirs
                && (theirs == LogOutcome.COMMITTED || theirs == LogOutcome.ABORTED)
                && ours != LogOutcome.UNKNOWN
                && (ours != LogOutcome.OPEN
                    || (openOnBoth.add(batch.header.producerId())
                        && endsBelow(other, batch.header, draft.endOffset)));
        if (differs) {
          return Optional.of(
              "the transaction at offset %d would be %s here, and is %s there"
                  .formatted(batch.firstOffset(), word(ours), word(theirs)));
        }
      }
    }
    return Optional.empty();
  }

  private static String word(LogOutcome outcome) {
    return outcome.name().toLowerCase(Locale.ROOT);
  }

  private static boolean endsBelow(OtherReplica other, RecordBatchHeader data, long endOffset)
      throws IOException {
    RecordCursor records = new RecordCursor();
    LogWalk walk = new LogWalk(other.given(), false).skipTo(data.baseOffset());
    for (Piece piece = walk.next();
        piece != null && piece.firstOffset() < endOffset;
        piece = walk.next()) {
      if (piece instanceof IntactBatch batch
          && batch.firstOffset() > data.baseOffset()
          && batch.header.producerId() == data.producerId()
          && batch.marker(records).isPresent()) {
        return true;
      }
    }
    return false;
  }

  private static Optional<String> ofKeys(Draft draft, OtherReplica other) throws IOException {
    long start = draft.given.replica().logStartOffset();
    try (LatestRecords ours = LatestRecords.of(draft.walk(), draft.outcomes, start)) {
      List<Long> here = new ArrayList<>();
      LatestRecords.eachCommitted(
          draft.walk(),
          draft.outcomes,
          start,
          record -> {
            if (here.isEmpty()
                && endsOtherwise(record, ours, other.latest())
                && other.covers(record.offset())
                && !other.outcomes().isUnendedAround(record.offset())) {
              here.add(record.offset());
            }
          });
      if (!here.isEmpty()) {
        return Optional.of(words(here.get(0), "here", "there"));
      }
      List<Long> there = new ArrayList<>();
      LatestRecords.eachCommitted(
          new LogWalk(other.given(), false),
          other.outcomes(),
          other.given().replica().logStartOffset(),
          record -> {
            if (there.isEmpty()
                && endsOtherwise(record, other.latest(), ours)
                && record.offset() < other.sharedEndOffset()
                && draft.covers(record.offset())
                && !draft.outcomes.isUnendedAround(record.offset())) {
              there.add(record.offset());
            }
          });
      return there.stream().findFirst().map(offset -> words(offset, "there", "here"));
    }
  }

  private static String words(long offset, String on, String notOn) {
    return "a key would end with the record at offset %d %s, and not %s"
        .formatted(offset, on, notOn);
  }

  /** Whether a record is its key's last on one side, and the other side stops short of it. */
  private static boolean endsOtherwise(
      RecordCursor record, LatestRecords itsSide, LatestRecords otherSide) {
    return itsSide.offsetOf(record) == record.offset()
        && otherSide.offsetOf(record) < record.offset()
        && (record.hasValue() || otherSide.hasValue(record));
  }
}
