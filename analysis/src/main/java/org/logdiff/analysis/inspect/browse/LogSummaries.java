package org.logdiff.analysis.inspect.browse;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.inspect.FileKind;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.analysis.inspect.WholeBatch;
import org.logdiff.analysis.inspect.browse.LogTotals.Count;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.RecordHeader;

/** Adds up the items of an inspection for each segment, partition and topic. */
public final class LogSummaries {
  /**
   * A segment, a partition, or the partitions of a topic in one log dir.
   *
   * @param path of the segment, the partition's directory or the log dir
   * @param parts the segments of a partition, or the partitions of a topic
   * @param logStartOffset as its log dir has stored it; empty for a topic
   */
  public record Summary(
      Level level,
      String name,
      Path path,
      LogTotals totals,
      List<Summary> parts,
      OptionalLong logStartOffset) {}

  /** What is summed up. */
  public enum Level {
    SEGMENT,
    PARTITION,
    TOPIC
  }

  private final TransactionOutcomes outcomes;
  private final RecordCursor records = new RecordCursor();
  private final List<Summary> found = new ArrayList<>();
  private final Map<Long, Item.Batch> lastOfProducers = new HashMap<>();
  private final SortedMap<Path, LogTotals> segments = new TreeMap<>();
  private Item.DirectoryStart directory;
  private LogTotals current;
  private final StoredLogStarts logStarts;
  private OptionalLong logStart = OptionalLong.empty();

  public LogSummaries(TransactionOutcomes outcomes) {
    this.outcomes = outcomes;
    logStarts = new StoredLogStarts(outcomes.view());
  }

  public void take(Item item) {
    switch (item) {
      case Item.DirectoryStart start -> {
        endLog();
        directory = start.partition().isPresent() ? start : null;
      }
      case Item.FileStart start -> start(start);
      case Item _ when current != null -> content(item);
      default -> {}
    }
  }

  public void take(WholeBatch batch) {
    content(batch.item());
    records.open(batch.bytes(), 0);
    long all = 0;
    long below = 0;
    while (records.next()) {
      current.addRecord(
          records.timestamp(), records.keyLength(), records.valueLength(), records.headersLength());
      all++;
      below += records.offset() < logStart.orElse(0) ? 1 : 0;
    }
    countUnserved(batch.item().file(), batch.item().position(), batch.item().header(), all, below);
    if (records.trouble() != null) {
      current.add(Count.UNREADABLE_BYTES, batch.bytes().length);
    }
  }

  private void countUnserved(
      Path file, long position, RecordBatchHeader batch, long all, long belowStart) {
    if (belowStart > 0) {
      current.add(Count.RECORDS_BELOW_LOG_START, belowStart);
    }
    outcomes
        .of(file, position, batch)
        .filter(outcome -> outcome != TransactionOutcomes.Outcome.COMMITTED)
        .ifPresent(outcome ->
            current.add(
                outcome == TransactionOutcomes.Outcome.ABORTED
                    ? Count.ABORTED_RECORDS
                    : Count.UNDECIDED_RECORDS,
                all - belowStart));
  }

  private void start(Item.FileStart file) {
    if (directory == null || !directory.file().equals(file.file().getParent())) {
      endLog();
    }
    current = null;
    if (file.kind() == FileKind.LOG || file.kind() == FileKind.KRAFT_SNAPSHOT) {
      current = new LogTotals();
      logStart =
          file.kind() == FileKind.LOG ? logStarts.ofSegment(file.file()) : OptionalLong.empty();
      current.add(Count.SEGMENTS, 1);
      segments.put(file.file(), current);
    }
  }

  private void content(Item item) {
    switch (item) {
      case Item.Batch batch -> {
        current.add(batch.header());
        if (batch.isOversized()) {
          current.add(Count.UNREADABLE_BYTES, batch.header().sizeBytes());
        }
        if (batch.header().isTransactional() && !batch.header().isControl()) {
          lastOfProducers.merge(
              batch.header().producerId(),
              batch,
              (a, b) -> a.header().baseOffset() > b.header().baseOffset() ? a : b);
        }
      }
      case Item.LogRecord found -> record(found);
      case Item.Damaged damaged -> current.add(Count.UNREADABLE_BYTES, damaged.damage().length());
      case Item.BatchTrouble trouble ->
          current.add(Count.UNREADABLE_BYTES, trouble.header().sizeBytes());
      case Item.UnrecognisedBatch unknown -> current.add(Count.UNREADABLE_BYTES, unknown.length());
      default -> {}
    }
  }

  private void record(Item.LogRecord item) {
    Record record = item.record();
    if (item.kind() != RecordKind.MARKER) {
      countUnserved(
          item.file(),
          item.position(),
          item.batch(),
          1,
          record.offset() < logStart.orElse(0) ? 1 : 0);
      current.addRecord(
          record.timestamp(),
          record.key().map(Bytes::length).orElse(-1),
          record.value().map(Bytes::length).orElse(-1),
          record.headers().stream().mapToInt(RecordHeader::storedBytes).sum());
      return;
    }
    current.addTime(record.timestamp());
    ControlRecord.Type type =
        item.control().map(ControlRecord::type).orElse(ControlRecord.Type.UNKNOWN);
    if (type.isEndTransaction()) {
      current.add(type.commitsTransaction() ? Count.COMMITS : Count.ABORTS, 1);
    } else {
      current.add(Count.OTHER_CONTROL_RECORDS, 1);
    }
  }

  private void endLog() {
    lastOfProducers.values().stream()
        .sorted(Comparator.comparingLong(batch -> batch.header().baseOffset()))
        .filter(batch ->
            outcomes.of(batch.file(), batch.position(), batch.header()).orElseThrow()
                == TransactionOutcomes.Outcome.OPEN)
        .forEach(batch -> segments.get(batch.file()).add(Count.OPEN_TRANSACTIONS, 1));
    List<Summary> parts = new ArrayList<>();
    segments.forEach((file, totals) ->
        parts.add(
            new Summary(
                Level.SEGMENT, file.getFileName().toString(), file, totals, List.of(), logStart)));
    if (directory == null) {
      found.addAll(parts);
    } else if (!parts.isEmpty()) {
      found.add(sum(Level.PARTITION, directory.partition().orElseThrow(), directory.file(), parts));
    }
    segments.clear();
    lastOfProducers.clear();
    directory = null;
    current = null;
  }

  private static Summary sum(Level level, String name, Path path, List<Summary> parts) {
    LogTotals totals = new LogTotals();
    parts.forEach(part -> totals.add(part.totals()));
    return new Summary(
        level,
        name,
        path,
        totals,
        parts,
        level == Level.TOPIC ? OptionalLong.empty() : parts.get(0).logStartOffset());
  }

  /** In the order in which they came; partitions of one topic in one log dir as that topic. */
  public List<Summary> all() {
    endLog();
    Map<List<Object>, List<Summary>> topics = new LinkedHashMap<>();
    for (Summary summary : found) {
      // A directory that is stray, future or to be deleted is no part of its topic.
      boolean isOfTopic =
          summary.level() == Level.PARTITION && summary.path().endsWith(summary.name());
      List<Object> key =
          isOfTopic
              ? List.of(
                  summary.name().substring(0, summary.name().lastIndexOf('-')),
                  summary.path().resolveSibling(""))
              : List.of(summary.path());
      topics.computeIfAbsent(key, none -> new ArrayList<>()).add(summary);
    }
    List<Summary> all = new ArrayList<>();
    topics.forEach((key, parts) ->
        all.add(
            parts.size() == 1 || key.size() == 1
                ? parts.get(0)
                : sum(Level.TOPIC, (String) key.get(0), (Path) key.get(1), parts)));
    return all;
  }
}
