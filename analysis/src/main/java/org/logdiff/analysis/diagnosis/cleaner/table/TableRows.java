package org.logdiff.analysis.diagnosis.cleaner.table;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.cleaner.Fate;
import org.logdiff.analysis.diagnosis.cleaner.Forecast;
import org.logdiff.analysis.diagnosis.cleaner.OffsetRuling;
import org.logdiff.analysis.diagnosis.cleaner.RecordType;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Column;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Row;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Section;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;

/**
 * Joins the replicas' forecasts into rows. A cleaner leaves no account of its work, so the rule
 * that removed a record is inferred here, from the other replicas and from the comparison's
 * findings.
 *
 * @param forecasts by offset, in the order of the columns
 */
record TableRows(
    PartitionReport report, List<Column> columns, List<Map<Long, Forecast>> forecasts) {

  Section of(ShownLoss loss, int mostRecordRows) {
    List<Long> offsets =
        loss.recordOffsets().stream().filter(offset -> belongsTo(loss, offset)).toList();
    List<Row> rows = new ArrayList<>();
    for (long offset :
        offsets.isEmpty() ? loss.recordOffsets().stream().limit(1).toList() : offsets) {
      append(rows, row(offset, replica -> pastOfRecord(loss, offset, replica)));
    }
    boolean hasMore =
        rows.size() > mostRecordRows || loss.recordCount() > loss.recordOffsets().size();
    return new Section(
        Optional.of(loss.finding()),
        loss.hasOtherCauses(),
        Stream.concat(rows.stream().limit(mostRecordRows), Stream.of(lostRecord(loss, offsets)))
            .toList(),
        hasMore);
  }

  /** For an offset that belongs to no loss. */
  Section of(long offset) {
    return new Section(
        Optional.empty(),
        false,
        List.of(
            row(offset, replica -> isOnlyCompacted(replica) ? pastByOthers(offset) : Fate.ABSENT)),
        false);
  }

  /** The range of a transaction can include the records of other producers. */
  private boolean belongsTo(ShownLoss loss, long offset) {
    return holders(offset)
        .anyMatch(held ->
            !loss.lack().isMarker()
                || loss.isReplaced(offset)
                || (!held.type().isMarker()
                    && Objects.equals(
                        held.transactionalProducerId(), loss.finding().producerId())));
  }

  private Stream<Forecast> holders(long offset) {
    return forecasts.stream().map(own -> own.get(offset)).filter(Forecast::isPresent);
  }

  private RecordType typeAt(long offset) {
    return holders(offset).map(Forecast::type).findFirst().orElse(RecordType.UNKNOWN);
  }

  private Row row(long offset, IntFunction<Fate> past) {
    return new Row(
        new OffsetRange(offset, offset),
        typeAt(offset),
        false,
        false,
        cells(Optional.of(offset), past));
  }

  /** A replica's own files go before any inference. */
  private List<OffsetRuling> cells(Optional<Long> offset, IntFunction<Fate> past) {
    return IntStream.range(0, columns.size())
        .mapToObj(replica ->
            offset
                .map(at -> forecasts.get(replica).get(at).ruling())
                .filter(own -> own.fate() != Fate.ABSENT)
                .orElseGet(() -> OffsetRuling.of(past.apply(replica))))
        .toList();
  }

  private static void append(List<Row> rows, Row row) {
    Row last = rows.isEmpty() ? null : rows.get(rows.size() - 1);
    if (last != null
        && last.offsets().last() + 1 == row.offsets().first()
        && last.type() == row.type()
        && last.cells().equals(row.cells())) {
      rows.set(
          rows.size() - 1,
          new Row(
              new OffsetRange(last.offsets().first(), row.offsets().last()),
              row.type(),
              false,
              false,
              row.cells()));
    } else {
      rows.add(row);
    }
  }

  private Fate pastOfRecord(ShownLoss loss, long offset, int replica) {
    boolean lacksIt = loss.lackedBy().contains(columns.get(replica).replica());
    if (loss.isReplaced(offset)) {
      return lacksIt ? Fate.REPLACED_BY_ABORTED : Fate.COMPACTED;
    }
    return switch (loss.lack()) {
      case TOMBSTONE -> Fate.DELETED_BY_TOMBSTONE;
      case ABORT -> lacksIt ? Fate.COMPACTED : Fate.REMOVED_AS_ABORTED;
      case COMMIT -> {
        if (lacksIt) {
          yield loss.finding().fault().event() == LifeEvent.MISLED_CLEANER
                  || loss.isAbortedOnAllReplicas()
                  || isKeptAsLatest(offset)
              ? Fate.TAKEN_FOR_ABORTED
              : Fate.COMPACTED;
        }
        yield typeAt(offset) == RecordType.VALUE ? Fate.REPLACED : Fate.COMPACTED;
      }
      case ANY_MARKER, RECORDS, NONE -> Fate.COMPACTED;
    };
  }

  private boolean isKeptAsLatest(long offset) {
    return holders(offset).anyMatch(held -> held.ruling().fate() == Fate.KEPT_AS_LATEST);
  }

  private Row lostRecord(ShownLoss loss, List<Long> records) {
    RecordType type =
        switch (loss.lack()) {
          case TOMBSTONE -> RecordType.TOMBSTONE;
          case COMMIT -> RecordType.COMMIT;
          case ABORT -> RecordType.ABORT;
          case ANY_MARKER, RECORDS, NONE -> RecordType.MARKER;
        };
    Optional<Long> offset = loss.exactOffset();
    IntFunction<Fate> past = replica -> pastOfLostRecord(loss, records, replica);
    List<OffsetRuling> cells = new ArrayList<>(cells(offset, past));
    boolean isOffsetSeen = offset.stream().flatMap(this::holders).findAny().isPresent();
    for (int replica = 0; replica < cells.size(); replica++) {
      if (cells.get(replica).fate() == Fate.MARKER_EMPTIED
          && past.apply(replica) == Fate.NEVER_RECEIVED) {
        cells.set(replica, OffsetRuling.of(Fate.RECEIVED_EMPTY));
      }
    }
    return new Row(loss.place().orElse(null), type, true, !isOffsetSeen, cells);
  }

  private Fate pastOfLostRecord(ShownLoss loss, List<Long> records, int replica) {
    Column column = columns.get(replica);
    OffsetRange place =
        loss.place().orElse(new OffsetRange(column.logStartOffset(), column.logStartOffset()));
    if (place.first() >= column.logEndOffset()) {
      return Fate.BEYOND_LOG_END;
    }
    if (loss.lackedBy().contains(column.replica())) {
      return switch (loss.finding().fault().event()) {
        case CRASH_RECOVERY -> Fate.MARKER_EXPIRED;
        case AWAY, MADE_ANEW, MISLED_CLEANER, NO_LEADER -> Fate.NEVER_RECEIVED;
        default -> Fate.ABSENT;
      };
    }
    if (place.last() < column.logStartOffset()) {
      return Fate.BELOW_LOG_START;
    }
    // A cleaner removes a tombstone or marker only after the records that it ends.
    boolean hasRecords =
        records.stream()
            .anyMatch(offset ->
                !loss.isReplaced(offset) && forecasts.get(replica).get(offset).isPresent());
    if (hasRecords || place.first() < column.logStartOffset()) {
      return Fate.ABSENT;
    }
    return loss.lack().isMarker() ? Fate.MARKER_EXPIRED : Fate.TOMBSTONE_EXPIRED;
  }

  /** Whether the comparison leaves compaction as the only reason for a replica's gaps. */
  private boolean isOnlyCompacted(int replica) {
    Column column = columns.get(replica);
    return column.nextPass() != CleanerTable.NextPass.NOT_COMPACTED
        && report.notExamined().stream().noneMatch(NotExamined::leavesVerdictOpen)
        && Stream.concat(report.findings().stream(), report.background().knownFindings().stream())
            .allMatch(finding ->
                ShownLoss.isMissed(finding)
                    ? !finding.replica().equals(column.replica())
                    : KindMeaning.of(finding) == KindMeaning.NONE
                        && finding.severity() != Severity.ERROR);
  }

  private Fate pastByOthers(long offset) {
    if (typeAt(offset).isMarker()) {
      return Fate.MARKER_EXPIRED;
    }
    if (report.verdictWithKnown() == Verdict.CONSISTENT
        && holders(offset).anyMatch(held -> held.ruling().fate() == Fate.WILL_GO_AS_ABORTED)) {
      return Fate.REMOVED_AS_ABORTED;
    }
    boolean isPlainValue =
        holders(offset)
            .anyMatch(held ->
                held.type() == RecordType.VALUE
                    && held.transactionalProducerId() == null
                    && (held.ruling().fate() == Fate.KEPT_AS_LATEST
                        || held.ruling().fate() == Fate.WILL_BE_REPLACED));
    return isPlainValue ? Fate.REPLACED : Fate.COMPACTED;
  }
}
