package org.logdiff.cli.inspect;

import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.WholeBatch;
import org.logdiff.analysis.inspect.browse.LogSummaries;
import org.logdiff.analysis.inspect.browse.LogSummaries.Level;
import org.logdiff.analysis.inspect.browse.LogSummaries.Summary;
import org.logdiff.analysis.inspect.browse.LogTotals;
import org.logdiff.analysis.inspect.browse.LogTotals.Count;
import org.logdiff.analysis.inspect.browse.TransactionOutcomes;
import org.logdiff.cli.console.ItemRenderer;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.Columns;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;

/** An inspection as a summary of each segment, partition or topic. */
public final class InspectionSummary implements ItemRenderer {
  private static final int LABEL_COLUMNS = 14;

  private final Page page;
  private final LogSummaries summaries;
  private final List<Item.Note> notes = new ArrayList<>();
  private boolean hasFailed;

  public InspectionSummary(
      Appendable out, Paint paint, Printable printable, TransactionOutcomes outcomes) {
    page = new Page(out, paint, printable);
    summaries = new LogSummaries(outcomes);
  }

  @Override
  public void render(Item item) {
    if (item instanceof Item.Note note) {
      notes.add(note);
    } else {
      summaries.take(item);
    }
  }

  @Override
  public boolean takes(WholeBatch batch) {
    summaries.take(batch);
    return true;
  }

  @Override
  public void failed(String complaint) {
    hasFailed = true; // standard error has it
  }

  @Override
  public void finished() throws IOException {
    List<Summary> all = summaries.all();
    for (Summary summary : all) {
      page.blank();
      page.heading(0, Style.STRONG, Phrases.name(summary.level()) + " " + summary.name());
      page.path(2, "", summary.path().toString());
      facts(summary);
      if (summary.parts().size() > 1 && (summary.level() == Level.TOPIC || all.size() == 1)) {
        parts(summary);
      }
    }
    if (all.isEmpty() && !hasFailed) {
      page.paragraph(0, "No matching records: there is nothing to summarize.");
    }
    page.blank();
    for (Item.Note note : notes) {
      page.paragraph(0, "(" + note.file().getFileName() + ": " + note.text() + ")");
    }
  }

  private void facts(Summary summary) throws IOException {
    LogTotals totals = summary.totals();
    if (summary.level() == Level.TOPIC) {
      fact("partitions", Integer.toString(summary.parts().size()));
    } else {
      fact("offsets", offsets(totals));
    }
    fact(
        "times",
        totals.timestamps().getCount() == 0
            ? "none"
            : Times.of(totals.timestamps().getMin())
                + " to "
                + Times.of(totals.timestamps().getMax()));
    fact(
        "records",
        Figures.count(totals.records(), "record")
            + ", including "
            + Figures.count(totals.tombstones(), "tombstone")
            + some(totals, Count.OTHER_CONTROL_RECORDS, "control record", "control records"));
    unserved(summary);
    fact(
        "batches",
        Figures.count(totals.batchBytes().getCount(), "batch", "batches")
            + some(totals, Count.EMPTY_BATCHES, "is empty", "are empty"));
    fact(
        "transactions",
        totals.of(Count.COMMITS)
            + " COMMIT, "
            + totals.of(Count.ABORTS)
            + " ABORT, "
            + totals.of(Count.OPEN_TRANSACTIONS)
            + " open");
    fact("producers", totals.producers() + " with a producer id");
    if (totals.batchBytes().getCount() > 0) {
      fact(
          "codecs",
          totals.batchesByCodec().entrySet().stream()
              .map(codec -> codec.getKey() + " (" + codec.getValue() + ")")
              .collect(Collectors.joining(", ")));
      fact(
          "size",
          Figures.bytes(totals.batchBytes().getSum())
              + " in "
              + Figures.count(totals.of(Count.SEGMENTS), "segment")
              + "; the largest batch has "
              + Figures.bytes(totals.batchBytes().getMax()));
      fact(
          "uncompressed",
          "keys "
              + Figures.bytes(totals.keyBytes())
              + ", values "
              + Figures.bytes(totals.valueBytes().getSum())
              + "; the largest value has "
              + Figures.bytes(Math.max(0, totals.valueBytes().getMax())));
      if (totals.headerBytes().getSum() > 0) {
        fact(
            "headers",
            Figures.bytes(totals.headerBytes().getSum())
                + " uncompressed; the most in one record is "
                + Figures.bytes(totals.headerBytes().getMax()));
      }
    }
    if (totals.of(Count.UNREADABLE_BYTES) > 0) {
      fact(
          "unreadable",
          Figures.bytes(totals.of(Count.UNREADABLE_BYTES)) + "; --kind damaged shows where");
    }
  }

  private void unserved(Summary summary) throws IOException {
    Map<Count, String> kinds = new EnumMap<>(Count.class);
    kinds.put(
        Count.RECORDS_BELOW_LOG_START,
        "below the log start offset"
            + (summary.logStartOffset().isPresent()
                ? " (" + summary.logStartOffset().getAsLong() + ")"
                : ""));
    kinds.put(Count.ABORTED_RECORDS, "aborted");
    kinds.put(Count.UNDECIDED_RECORDS, "in a transaction with no known marker");
    LogTotals totals = summary.totals();
    kinds.keySet().removeIf(kind -> totals.of(kind) == 0);
    if (!kinds.isEmpty()) {
      long rest = totals.records() - kinds.keySet().stream().mapToLong(totals::of).sum();
      fact(
          "of these",
          Words.and(
                  kinds.entrySet().stream()
                      .map(kind ->
                          Figures.count(totals.of(kind.getKey()), "is ", "are ") + kind.getValue())
                      .toList())
              + ", which leaves "
              + Figures.count(rest, "record"));
    }
  }

  private static String some(LogTotals totals, Count what, String one, String many) {
    return totals.of(what) == 0 ? "" : "; " + Figures.count(totals.of(what), one, many);
  }

  private void fact(String label, String text) throws IOException {
    page.item(2, label + " ".repeat(LABEL_COLUMNS - label.length()), text);
  }

  private void parts(Summary whole) throws IOException {
    boolean isTopic = whole.level() == Level.TOPIC;
    Columns table =
        new Columns(
            "llrrrl",
            isTopic ? "PARTITION" : "SEGMENT",
            "OFFSETS",
            "RECORDS",
            "TOMBSTONES",
            "SIZE",
            "LATEST");
    for (Summary part : whole.parts()) {
      LogTotals totals = part.totals();
      table.add(
          isTopic
              ? part.name().substring(whole.name().length() + 1)
              : part.name().replaceFirst("^0+(?=\\d)", ""),
          offsets(totals),
          Long.toString(totals.records()),
          Long.toString(totals.tombstones()),
          Figures.bytes(totals.batchBytes().getSum()),
          totals.timestamps().getCount() == 0 ? "" : Times.of(totals.timestamps().getMax()));
    }
    page.blank();
    table.render(page, 2);
  }

  private static String offsets(LogTotals totals) {
    return totals.offsets().getCount() == 0
        ? "none"
        : totals.offsets().getMin() + "-" + totals.offsets().getMax();
  }
}
