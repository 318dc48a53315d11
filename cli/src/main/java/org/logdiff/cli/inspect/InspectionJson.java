package org.logdiff.cli.inspect;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.WholeBatch;
import org.logdiff.analysis.inspect.browse.LogSummaries;
import org.logdiff.cli.console.ItemRenderer;
import org.logdiff.cli.console.Utf8Writer;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.json.ToolJson;

/**
 * What an inspection finds, as JSON lines: one object each, the first says what follows. To put
 * them into words takes longer than to read them, so that the threads of the JVM's common pool do
 * it, stretch by stretch; they are written in their order.
 */
public final class InspectionJson implements ItemRenderer {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  static final String SCHEMA = "logdiff-inspection/1";

  /** So much of a log is worth handing to another thread. */
  private static final int STRETCH_BYTES = 128 << 10;

  /** Stretches that are read ahead of the one to be written next. */
  private static final int MOST_AHEAD =
      Math.min(8, 2 * ForkJoinPool.getCommonPoolParallelism() + 2);

  private final Utf8Writer out;
  private final ShownParts shown;
  private final DecodedForm form;
  private final long atMs;
  private final RecordDecoder decoder;
  private final Deque<ForkJoinTask<ItemLines>> ahead = new ArrayDeque<>();
  private final Deque<ItemLines> free = new ArrayDeque<>();
  private ItemLines current;

  /** Null unless the totals are asked for. */
  private LogSummaries summaries;

  /**
   * @param form of what decoders give
   * @param atMs when delete horizons are looked at
   */
  public InspectionJson(
      Utf8Writer out, ShownParts shown, DecodedForm form, long atMs, RecordDecoder decoder) {
    this.decoder = decoder;
    this.out = out;
    this.shown = shown;
    this.form = form;
    this.atMs = atMs;
    this.current = new ItemLines(shown, form, atMs, decoder);
  }

  /** The object of one item's line, without keys and values. */
  public static Object ofHidden(Item item, long atMs) {
    return item instanceof Item.Batch batch
        ? LogItemJson.BatchJson.of(batch, atMs)
        : new ItemLines(
                new ShownParts(false, false), DecodedForm.PLAIN_TEXT, atMs, RecordDecoder.NONE)
            .json(item);
  }

  /** Ends the output with a line of totals for each topic, partition and segment. */
  public void endWith(LogSummaries totals) {
    summaries = totals;
  }

  /** Writes the first line. */
  public void start(ToolJson tool) throws IOException {
    current.add(new FileItemJson.StartJson(/* type= */ "inspection", SCHEMA, tool));
  }

  @Override
  public void failed(String complaint) throws IOException {
    current.add(new FileItemJson.FailureJson(/* type= */ "failure", /* text= */ complaint));
  }

  @Override
  public void render(Item item) throws IOException {
    if (summaries != null) {
      summaries.take(item);
    }
    current.add(item);
    handOver();
  }

  /** Renders a batch and all of its records. */
  @Override
  public boolean takes(WholeBatch batch) throws IOException {
    if (summaries != null) {
      summaries.take(batch);
    }
    current.add(batch);
    handOver();
    return true;
  }

  private void handOver() throws IOException {
    if (current.sizeBytes() < STRETCH_BYTES) {
      return;
    }
    ForkJoinTask<ItemLines> task = ForkJoinTask.adapt(current::prepared);
    if (ahead.size() < MOST_AHEAD) {
      ForkJoinPool.commonPool().submit(task);
    } else {
      task.invoke(); // the others have enough to do
    }
    ahead.add(task);
    while (ahead.size() > 2 * MOST_AHEAD || !ahead.isEmpty() && ahead.peek().isDone()) {
      writeNext();
    }
    current = free.isEmpty() ? new ItemLines(shown, form, atMs, decoder) : free.pop();
  }

  private void writeNext() throws IOException {
    ItemLines next = ahead.remove().join();
    next.writeTo(out);
    free.push(next);
  }

  @Override
  public void finished() throws IOException {
    while (!ahead.isEmpty()) {
      writeNext();
    }
    if (summaries != null) {
      summaries.all().forEach(this::addWithParts);
    }
    current.writeTo(out);
  }

  private void addWithParts(LogSummaries.Summary summary) {
    current.add(LogSummaryJson.of(summary));
    summary.parts().forEach(this::addWithParts);
  }
}
