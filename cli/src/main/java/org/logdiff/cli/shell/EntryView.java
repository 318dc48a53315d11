package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.analysis.inspect.browse.TransactionOutcomes;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.inspect.Decoder;
import org.logdiff.cli.inspect.InspectionStyle;
import org.logdiff.cli.inspect.InspectionText;
import org.logdiff.cli.inspect.RecordCells;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.ShownBytes;

/** Shows where a step has led. */
final class EntryView {
  private static final int CUT_BYTES = 256;
  private static final int ROWS_BESIDE = 3;

  private final ShellSession session;

  EntryView(ShellSession session) {
    this.session = session;
  }

  /**
   * Entries of one replica; of a partition on all brokers, what all of them have there.
   *
   * @param passed in the order in which the step has passed them
   */
  void show(List<LogEntry> passed) throws NotHere, IOException {
    long here = passed.get(passed.size() - 1).offset();
    if (session.position().broker().isEmpty() && session.replicas().size() > 1) {
      int behind = Math.max(ROWS_BESIDE, passed.size() - 1);
      boolean isBackward = here < passed.get(0).offset();
      around(here, isBackward ? ROWS_BESIDE : behind, isBackward ? behind : ROWS_BESIDE);
      return;
    }
    InspectionText text =
        text()
            .asTable(
                new TransactionOutcomes(session.view(), session.console()::wantsResults), false);
    for (LogEntry entry :
        passed.stream().sorted(Comparator.comparingLong(LogEntry::offset)).toList()) {
      text.render(entry.item() instanceof Item.LogRecord record ? decoded(record) : entry.item());
    }
    text.finished();
  }

  /** Damage. */
  void show(Item item) throws IOException {
    text().render(item);
  }

  /** What all replicas of the partition have around an offset. */
  void around(long offset, int before, int after) throws NotHere, IOException {
    show(session.around(offset, before, after), List.of());
  }

  void show(Neighbourhood found, List<MissingMarker> missing) throws IOException {
    session.complainOfUnread(found.failures());
    Printable printable = session.console().printable();
    RecordCells cells = new RecordCells(style(), new ShownBytes(printable, CUT_BYTES));
    new NeighbourhoodText(
            new Page(session.console().out(), session.paint(), printable),
            record -> content(decoded(record), cells),
            session.columns(),
            missing)
        .render(found);
  }

  private NeighbourhoodText.Content content(Item.LogRecord record, RecordCells cells) {
    Settings settings = session.settings();
    boolean isInternal = record.reading().isPresent();
    boolean isValueWanted = settings.showsValues() || isInternal;
    return new NeighbourhoodText.Content(
        cells.key(record),
        record.kind() == RecordKind.TOMBSTONE && !isInternal && record.record().headers().isEmpty()
            ? ""
            : cells.value(record),
        settings.showsKeys() || isInternal,
        isValueWanted);
  }

  /** The record as {@code inspect --decode} would have read it with the session's decoding. */
  private Item.LogRecord decoded(Item.LogRecord item) {
    Decoder decoding = session.settings().decoding();
    if (decoding.isAutomatic() || item.control().isPresent()) {
      return item;
    }
    return new Item.LogRecord(
        item.file(),
        item.position(),
        item.batch(),
        item.record(),
        item.kind(),
        item.control(),
        Optional.empty(),
        item.record().value().flatMap(decoding::decode),
        item.explained(),
        item.layout());
  }

  private InspectionText text() {
    return new InspectionText(
        session.console().out(), session.paint(), session.console().printable(), style());
  }

  private InspectionStyle style() {
    Settings settings = session.settings();
    return new InspectionStyle(
        settings.showsKeys(),
        settings.showsValues(),
        settings.decoding().isAutomatic() || settings.decoding() == Decoder.STRING,
        CUT_BYTES,
        settings.atMs(),
        false,
        settings.decoder());
  }
}
