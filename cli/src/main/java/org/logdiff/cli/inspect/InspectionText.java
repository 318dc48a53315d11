package org.logdiff.cli.inspect;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.inspect.FileKind;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.browse.TransactionOutcomes;
import org.logdiff.cli.console.ItemRenderer;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.ShownBytes;
import org.logdiff.cli.output.text.Wrapping;
import org.logdiff.format.Damage;
import org.logdiff.format.FieldBytes;
import org.logdiff.format.snapshot.ProducerEntry;

/** What an inspection finds, for people, at 80 columns. */
public final class InspectionText implements ItemRenderer {
  private static final int ENTRY_INDENT = 2;
  private static final int HEX_INDENT = 6;

  private final Page page;
  private final InspectionStyle style;
  private final HexLines hex;
  private final LogLines logLines;
  private final ShownBytes bytes;

  /** Null for the long form. */
  private LogTable table;

  /** Indexes and snapshots of the directory that the table does not name. */
  private int unnamedFiles;

  private Path directory;
  private boolean isInFile;
  private boolean isInLog;
  private boolean isAnythingFound;
  private boolean hasFailed;

  /** A directory that nothing was told of yet. */
  private Item.DirectoryStart pending;

  public InspectionText(Appendable out, Paint paint, Printable printable, InspectionStyle style) {
    this.page = new Page(out, paint, printable);
    this.hex = new HexLines(page, HEX_INDENT);
    this.style = style;
    this.bytes = new ShownBytes(printable, style.cut());
    this.logLines = new LogLines(page, style, bytes);
  }

  /** The same with one line for each record, or for each batch. */
  public InspectionText asTable(TransactionOutcomes outcomes, boolean isOfBatches) {
    table = new LogTable(page, style, bytes, outcomes, isOfBatches);
    return this;
  }

  @Override
  public void failed(String complaint) {
    hasFailed = true; // standard error has it
  }

  @Override
  public void render(Item item) throws IOException {
    if (table != null && !(item instanceof Item.LogRecord)) {
      table.flush();
    }
    if (item instanceof Item.DirectoryStart found) {
      countUnnamed();
      startPending();
      pending = found;
      return;
    }
    isAnythingFound = true;
    if (pending != null) {
      start(pending);
      pending = null;
    }
    content(item);
  }

  /** Of a directory that has nothing of what is looked for, not even the name is wanted. */
  private void startPending() throws IOException {
    if (pending != null && !style.isSearch()) {
      start(pending);
    }
  }

  @Override
  public void finished() throws IOException {
    if (table != null) {
      table.finished();
    }
    countUnnamed();
    startPending();
    if (style.isSearch() && !isAnythingFound && !hasFailed) {
      page.paragraph(0, "No matching records.");
    }
  }

  private void countUnnamed() throws IOException {
    if (unnamedFiles > 0) {
      page.blank();
      page.paragraph(
          0,
          "("
              + Figures.count(
                  unnamedFiles, "index or snapshot file is", "index and snapshot files are")
              + " not shown without --all-files)");
      unnamedFiles = 0;
    }
  }

  private void content(Item item) throws IOException {
    switch (item) {
      case Item.LogRecord found when table != null -> table.record(found);
      case Item.Batch found when table != null -> table.batch(found);
      case Item.Listed found when table != null && found.kind() != FileKind.UNRECOGNISED ->
          unnamedFiles++;
      case Item.LogRecord found -> logLines.record(found);
      case Item.Batch found -> logLines.batch(found);
      case Item.BatchTrouble found ->
          page.item(ENTRY_INDENT, "! ", "the rest of the batch cannot be read: " + found.trouble());
      case Item.Damaged found -> {
        damaged(found.damage());
        hex.render(found.layout(), style.showsKeys(), style.showsValues());
      }
      case Item.Note found -> page.item(ENTRY_INDENT, "", "(" + found.text() + ")");
      case Item.FileStart found -> start(found);
      case Item.Listed found -> {
        endFile();
        listed(name(found.file()), size(found.kind().words(), found.sizeBytes()));
      }
      case Item.ListedPartition found -> {
        endFile();
        listed(
            found.partition(),
            Figures.count(found.segments(), "segment") + ", " + found.sizeBytes() + " bytes");
      }
      default -> entry(item);
    }
  }

  private void endFile() {
    if (isInFile) {
      page.blank();
      isInFile = false;
    }
  }

  private void start(Item.DirectoryStart item) throws IOException {
    directory = item.file();
    if (table != null) {
      table.restart();
    }
    isInFile = false;
    page.blank();
    page.heading(0, Style.STRONG, item.file().toString());
    if (item.partition().isPresent()) {
      page.paragraph(
          ENTRY_INDENT,
          "partition "
              + item.partition().get()
              + item.state().map(state -> ", a " + state + " directory").orElse(""));
    }
    page.blank();
  }

  private void start(Item.FileStart item) throws IOException {
    boolean isLog = item.kind() == FileKind.LOG;
    if (table == null || !isLog || !isInLog) {
      page.blank();
    }
    isInLog = isLog;
    listed(
        name(item.file()),
        size(item.kind().words(), item.sizeBytes())
            + (item.isByContent() ? ", recognised by its content" : ""));
    isInFile = true;
  }

  /** A name and what it is, on two lines if they are long. */
  private void listed(String name, String what) throws IOException {
    if (Printable.columns(page.shown(name)) + what.length() + 2 <= page.width()) {
      page.item(0, name + ": ", what);
    } else {
      page.path(0, "", name + ":");
      page.paragraph(ENTRY_INDENT, what);
    }
  }

  private String name(Path file) {
    return Objects.equals(directory, file.getParent())
        ? file.getFileName().toString()
        : file.toString();
  }

  private static String size(String what, long bytes) {
    return what + ", " + Figures.count(bytes, "byte");
  }

  private void damaged(Damage damage) throws IOException {
    for (String line :
        Wrapping.of(
            page.shown(
                "! damaged: "
                    + Phrases.name(damage.kind())
                    + ", "
                    + Figures.count(damage.length(), "byte")
                    + " at position "
                    + damage.position()
                    + "; "
                    + damage.field()
                    + ": stored "
                    + damage.stored()
                    + ", expected "
                    + damage.expected()),
            page.width() - ENTRY_INDENT)) {
      page.row(List.of(Page.Piece.plain("  "), new Page.Piece(Style.BAD, line)));
    }
  }

  private void entry(Item item) throws IOException {
    page.item(ENTRY_INDENT, "", text(item));
    hex.render(layout(item), style.showsKeys(), style.showsValues());
  }

  private static List<FieldBytes> layout(Item item) {
    return switch (item) {
      case Item.OffsetEntry found -> found.layout();
      case Item.TimeEntry found -> found.layout();
      case Item.AbortedTransaction found -> found.layout();
      case Item.Snapshot found -> found.layout();
      case Item.UnrecognisedBatch found -> found.layout();
      case Item.Producer found -> found.layout();
      default -> List.of();
    };
  }

  private static String text(Item item) {
    return switch (item) {
      case Item.OffsetEntry found ->
          at(found.offset(), found.relativeOffset()) + ", position " + found.logPosition();
      case Item.TimeEntry found ->
          Times.of(found.timestamp()) + ", " + at(found.offset(), found.relativeOffset());
      case Item.AbortedTransaction found ->
          "producer "
              + found.entry().producerId()
              + ", offsets "
              + found.entry().firstOffset()
              + ".."
              + found.entry().lastOffset()
              + ", last stable offset "
              + found.entry().lastStableOffset()
              + ", version "
              + found.entry().version();
      case Item.UnrecognisedTransaction found ->
          "an entry of version "
              + found.version()
              + ", which Kafka 4.4 does not know, at position "
              + found.position();
      case Item.Snapshot found ->
          "version "
              + found.version()
              + ", crc "
              + found.crc()
              + ", "
              + Figures.count(found.producers(), "producer")
              + (found.offset().isPresent() ? ", at offset " + found.offset().getAsLong() : "");
      case Item.Producer found -> producer(found.entry());
      case Item.LeaderEpoch found ->
          "epoch " + found.epoch() + " from offset " + found.startOffset();
      case Item.Checkpoint found -> found.topic() + "-" + found.partition() + ": " + found.offset();
      case Item.Property found -> found.name() + " = " + found.value();
      case Item.Preallocated found ->
          found.length() + " bytes of zeros from position " + found.position() + ", preallocated";
      case Item.UnrecognisedBatch found ->
          "a batch of magic "
              + found.magic()
              + ", which Kafka 4.4 does not know: "
              + found.length()
              + " bytes at position "
              + found.position();
      default -> throw new IllegalArgumentException(item + " is no entry of a file");
    };
  }

  private static String at(java.util.OptionalLong offset, int relativeOffset) {
    return offset.isPresent()
        ? "offset " + offset.getAsLong()
        : "relative offset " + relativeOffset;
  }

  private static String producer(ProducerEntry entry) {
    String text =
        "producer "
            + entry.producerId()
            + " epoch "
            + entry.epoch()
            + ", coordinator epoch "
            + entry.coordinatorEpoch()
            + ", "
            + (entry.hasOpenTransaction()
                ? "transaction open from " + entry.currentTxnFirstOffset()
                : "no open transaction")
            + ", last timestamp "
            + Times.of(entry.timestamp());
    return entry.hasData()
        ? text
            + ", sequences "
            + (entry.lastSequence() - entry.offsetDelta())
            + ".."
            + entry.lastSequence()
            + " at offsets "
            + (entry.lastOffset() - entry.offsetDelta())
            + ".."
            + entry.lastOffset()
        : text;
  }
}
