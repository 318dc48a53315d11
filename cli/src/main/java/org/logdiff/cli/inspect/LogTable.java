package org.logdiff.cli.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.analysis.inspect.browse.StoredLogStarts;
import org.logdiff.analysis.inspect.browse.TransactionOutcomes;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.ShownBytes;
import org.logdiff.cli.output.text.Wrapping;
import org.logdiff.format.batch.Compression;
import org.logdiff.format.batch.ControlRecord;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordBatchHeader;

/** One line for each record, or for each batch, with the outcome of its transaction beside it. */
final class LogTable {
  private static final int LEAST_OFFSET_COLUMNS = 6;
  private static final int OUTCOME_COLUMNS = "committed".length();
  private static final int KEY_COLUMNS = "999 B #12345678".length();
  private static final String GAP = "  ";
  private static final String RECORD_HEADINGS = keyAndValue("KEY", "VALUE");
  private static final String BATCH_HEADINGS = batchCells("PRODUCER", "RECORDS", "BYTES", "CODEC");

  private final Page page;
  private final InspectionStyle style;
  private final RecordCells cells;
  private final TransactionOutcomes outcomes;
  private final StoredLogStarts logStarts;
  private final boolean isOfBatches;
  private final StringBuilder builder = new StringBuilder();
  private int offsetColumns;
  private boolean hasCut;
  private boolean isBelowStart;
  private boolean hasMarked;

  /** A batch of which no record has come yet. */
  private Item.Batch pending;

  LogTable(
      Page page,
      InspectionStyle style,
      ShownBytes bytes,
      TransactionOutcomes outcomes,
      boolean isOfBatches) {
    this.page = page;
    this.style = style;
    this.cells = new RecordCells(style, bytes);
    this.outcomes = outcomes;
    logStarts = new StoredLogStarts(outcomes.view());
    this.isOfBatches = isOfBatches;
  }

  /** The next row gets the headings above it. */
  void restart() {
    offsetColumns = 0;
  }

  void batch(Item.Batch item) throws IOException {
    flush();
    if (!isOfBatches) {
      pending = item;
      return;
    }
    RecordBatchHeader header = item.header();
    locate(item.file(), header.lastOffset());
    row(
        range(header),
        2 * Long.toString(header.lastOffset()).length() + 2,
        header.maxTimestamp(),
        header.isControl()
            ? item.marker().map(Enum::name).orElse(header.isEmpty() ? "emptied" : "control")
            : outcome(item.file(), item.position(), header),
        BATCH_HEADINGS,
        batchCells(
            header.hasProducerId() ? Long.toString(header.producerId()) : "",
            Integer.toString(header.recordsCount()),
            Integer.toString(header.sizeBytes()),
            Compression.of(header.compressionId()).map(Compression::kafkaName).orElse("?")));
  }

  void record(Item.LogRecord item) throws IOException {
    pending = null;
    Record record = item.record();
    locate(item.file(), record.offset());
    String offset = Long.toString(record.offset());
    Optional<ControlRecord.Type> marker =
        item.control().map(ControlRecord::type).filter(ControlRecord.Type::isEndTransaction);
    if (marker.isPresent()) {
      recordRow(
          offset, record.timestamp(), marker.get().name(), "producer " + item.batch().producerId());
    } else if (item.kind() == RecordKind.MARKER) {
      recordRow(
          offset,
          record.timestamp(),
          "",
          item.control().map(LogLines::control).orElse("an unreadable control record"));
    } else {
      String key = cells.key(item);
      recordRow(
          offset,
          record.timestamp(),
          outcome(item.file(), item.position(), item.batch()),
          key.isEmpty() ? cells.value(item) : keyAndValue(key, cells.value(item)));
    }
  }

  /** Shows a batch of which no record was shown. */
  void flush() throws IOException {
    if (pending != null) {
      Item.Batch item = pending;
      RecordBatchHeader header = item.header();
      pending = null;
      locate(item.file(), header.lastOffset());
      String what =
          header.isEmpty()
              ? (header.isControl() ? "empty control batch" : "empty batch")
              : item.isOversized() ? "batch too large to be decoded" : "batch with no record here";
      recordRow(
          range(header),
          header.maxTimestamp(),
          outcome(item.file(), item.position(), header),
          "(" + what + ")");
    }
  }

  void finished() throws IOException {
    flush();
    if (hasMarked) {
      page.heading(0, Style.FAINT, "An offset with * is below the log start offset.");
    }
    if (hasCut) {
      page.heading(
          0,
          Style.FAINT,
          "Lines that end in ~ are cut. --show-values, --long or a pipe shows them whole.");
    }
  }

  /** Before the row that ends at this offset. */
  private void locate(Path file, long offset) {
    isBelowStart = offset < logStarts.ofSegment(file).orElse(Long.MIN_VALUE);
    hasMarked |= isBelowStart;
  }

  private static String range(RecordBatchHeader header) {
    return header.baseOffset()
        + (header.lastOffset() > header.baseOffset() ? "-" + header.lastOffset() : "");
  }

  private String outcome(Path file, long position, RecordBatchHeader header) {
    return outcomes.of(file, position, header).map(Phrases::name).orElse("");
  }

  private void recordRow(String offsets, long timestampMs, String outcome, String rest)
      throws IOException {
    row(offsets, offsets.length() + 1, timestampMs, outcome, RECORD_HEADINGS, rest);
  }

  private void row(
      String offsets,
      int wantedColumns,
      long timestampMs,
      String outcome,
      String restHeading,
      String rest)
      throws IOException {
    if (offsetColumns == 0) {
      offsetColumns = Math.max(LEAST_OFFSET_COLUMNS + (isOfBatches ? 3 : 0), wantedColumns);
      page.row(
          Style.FAINT,
          line(isOfBatches ? "OFFSETS" : "OFFSET", GAP, "TIMESTAMP", "TXN", restHeading));
    }
    String line =
        line(
            offsets,
            isBelowStart ? "* " : GAP,
            timestampMs == -1 ? "" : Times.of(timestampMs),
            outcome,
            rest);
    boolean isWanted = isOfBatches || style.showsValues() || style.showsKeys();
    if (Printable.fits(line, page.tableWidth())) {
      page.row(
          outcome.equals("aborted")
              ? Style.FAINT
              : outcome.equals("open") ? Style.WARNING : Style.PLAIN,
          line);
    } else if (isWanted) {
      List<String> lines = Wrapping.keepingSpaces(line, page.tableWidth());
      page.row(Style.PLAIN, lines.get(0));
      page.spaced(
          offsetColumns + GAP.length(), "", line.substring(lines.get(0).length()).stripLeading());
    } else {
      hasCut = true;
      page.row(Style.PLAIN, Wrapping.ofOneWord(line, page.tableWidth() - 1).get(0) + "~");
    }
  }

  /** Only the rest comes from the evidence. The other cells are ASCII. */
  private String line(String offsets, String mark, String time, String outcome, String rest) {
    builder.setLength(0);
    fill(builder, offsets, offsetColumns).append(offsets).append(mark);
    fill(builder.append(time), time, Times.COLUMNS).append(GAP);
    fill(builder.append(outcome), outcome, OUTCOME_COLUMNS).append(GAP);
    return builder.append(page.shown(rest)).toString();
  }

  private static String batchCells(String producer, String records, String bytes, String codec) {
    StringBuilder cells = new StringBuilder(40);
    fill(cells, producer, 8).append(producer).append(' ');
    fill(cells, records, 7).append(records).append(' ');
    return fill(cells, bytes, 7).append(bytes).append(GAP).append(codec).toString();
  }

  /** Adds the spaces that a cell of ASCII leaves in its column. */
  private static StringBuilder fill(StringBuilder line, String cell, int columns) {
    return line.repeat(' ', Math.max(0, columns - cell.length()));
  }

  private static String keyAndValue(String key, String value) {
    String fill = " ".repeat(Math.max(0, KEY_COLUMNS - Printable.columns(key)));
    return key + fill + GAP + value;
  }
}
