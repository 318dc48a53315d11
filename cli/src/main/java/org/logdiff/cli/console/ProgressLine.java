package org.logdiff.cli.console;

import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import me.tongfei.progressbar.ProgressBar;
import me.tongfei.progressbar.ProgressBarBuilder;
import me.tongfei.progressbar.ProgressBarConsumer;
import me.tongfei.progressbar.ProgressBarStyle;
import me.tongfei.progressbar.ProgressState;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.PartitionReport;

/**
 * One line on a terminal that shows how far the work has come, drawn only if the work takes a
 * while, and wiped at the end. Steps that run side by side are added up.
 */
public final class ProgressLine implements Progress, AutoCloseable {
  private static final Duration PATIENCE = Duration.ofSeconds(1);
  private static final int REDRAW_MS = 200;
  private static final int WIDTH = 79;
  private static final int LONGEST_STEP = 18;
  private static final long MEBIBYTE = 1 << 20;

  /** The bar counts as full from here on, since a pass need not read every planned byte. */
  private static final double FULL = 0.99;

  private record Step(long bytesDone, long bytesTotal) {}

  private final boolean drawn;
  private final Writer terminal;
  private final Printable printable;
  private final Interruption interruption;
  private final long startNanos = System.nanoTime();
  private final Map<String, Step> steps = new ConcurrentHashMap<>();
  private EarlyNotices notices = EarlyNotices.none();

  /** Null unless partitions are compared. */
  private volatile ComparedShare share;

  private ProgressBar bar;
  private boolean hasOwnLine;
  private String plannedEnding = "";
  private long plannedBytes;
  private long redrawnNanos = startNanos;

  ProgressLine(boolean drawn, Writer terminal, Printable printable, Interruption interruption) {
    this.drawn = drawn;
    this.terminal = terminal;
    this.printable = printable;
    this.interruption = interruption;
  }

  /** Sets the notices, before the work begins. They are printed without a terminal too. */
  public void use(EarlyNotices early) {
    notices = early;
  }

  @Override
  public void found(PartitionReport partition) {
    notices.add(partition);
    printDueNotices();
  }

  private void printDueNotices() {
    notices.takeDue().forEach(this::print);
  }

  /** Wipes the progress, which the next step draws again below this line. */
  private synchronized void print(String line) {
    close();
    try {
      terminal.write(printable.text(line) + "\n");
      terminal.flush();
    } catch (IOException e) {
      // the report says the same
    }
  }

  /** Whether there is a terminal to draw on. */
  public boolean isDrawn() {
    return drawn;
  }

  /**
   * Takes note of progress.
   *
   * @throws Interruption.Interrupted if the user has asked for an end
   */
  @Override
  public void advanced(String step, long bytesDone, long bytesTotal) {
    interruption.check();
    printDueNotices();
    if (!drawn) {
      return;
    }
    ComparedShare compared = share;
    if (compared != null) {
      compared.advanced(step, bytesDone, bytesTotal);
    }
    steps.merge(
        step,
        new Step(bytesDone, bytesTotal),
        (known, now) -> now.bytesDone() > known.bytesDone() ? now : known);
    if (isDue()) {
      draw(step, () -> inWords(step, bytesDone / MEBIBYTE, bytesTotal / MEBIBYTE, "MiB"));
    }
  }

  /**
   * @throws Interruption.Interrupted if the user has asked for an end
   */
  @Override
  public void counted(String step, long done, long total, String unit) {
    interruption.check();
    printDueNotices();
    if (drawn && isDue()) {
      draw(step, () -> inWords(step, done, total, unit));
    }
  }

  /** For a search whose end is not known. It leaves an interruption to the caller. */
  void read(long bytes) {
    if (drawn && isDue()) {
      draw("", () -> "reading, " + Figures.number(bytes / MEBIBYTE) + " MiB so far");
    }
  }

  /** As in {@code foo-0: finding the causes, 1200 of 18,420 keys}. */
  public static String inWords(String step, long done, long total, String unit) {
    return "%s, %s of %s %s"
        .formatted(step, Figures.number(Math.min(done, total)), Figures.number(total), unit);
  }

  /**
   * Other steps then show by their names only, so that the bar never goes back. When all planned
   * bytes are read, each step that is left shows its own progress in the bar's place.
   */
  @Override
  public synchronized void planned(String stepEnding, LongSupplier bytesTotal) {
    notices.planned(bytesTotal);
    if (drawn) {
      plannedEnding = stepEnding;
      share = null;
      plannedBytes = bytesTotal.getAsLong();
    }
  }

  @Override
  public synchronized void plannedInPasses(String stepEnding, LongSupplier bytesTotal) {
    planned(stepEnding, bytesTotal);
    share = new ComparedShare(stepEnding);
  }

  @Override
  public synchronized void compared(String partition) {
    if (share != null) {
      share.compared(partition);
    }
  }

  private synchronized boolean isDue() {
    long now = System.nanoTime();
    boolean isDue =
        now - startNanos >= PATIENCE.toNanos() && now - redrawnNanos >= REDRAW_MS * 1_000_000L;
    redrawnNanos = isDue ? now : redrawnNanos;
    return isDue;
  }

  private synchronized void draw(String step, Supplier<String> ownProgress) {
    Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
    List<Step> counted =
        steps.entrySet().stream()
            .filter(each -> each.getKey().endsWith(plannedEnding))
            .map(Map.Entry::getValue)
            .toList();
    long bytesDone = counted.stream().mapToLong(Step::bytesDone).sum();
    long bytesTotal = Math.max(plannedBytes, counted.stream().mapToLong(Step::bytesTotal).sum());
    boolean isOnBar =
        share != null
            ? share.isMovedBy(step)
            : steps.containsKey(step) && step.endsWith(plannedEnding);
    if (!isOnBar && bytesDone >= bytesTotal * FULL) {
      closeBar();
      new Line().accept(ending(printable.text(ownProgress.get())));
      hasOwnLine = true;
      return;
    }
    long bytesRead = bytesDone;
    if (share != null) {
      bytesRead = steps.values().stream().mapToLong(Step::bytesDone).sum();
      bytesDone = Math.min(share.doneBytes(), bytesTotal);
    }
    if (bar == null) {
      bar = newBar(bytesDone, bytesTotal, elapsed);
    }
    bar.maxHint(bytesTotal);
    bar.stepTo(bytesDone);
    bar.setExtraMessage(" " + rate(bytesRead, elapsed) + " " + shortened(printable.text(step)));
  }

  /** A topic's name can be longer than the line, and the numbers come last. */
  private static String ending(String line) {
    return line.length() <= WIDTH ? line : "..." + line.substring(line.length() - WIDTH + 3);
  }

  /** The library's own counts in whole seconds. */
  private static String rate(long bytesDone, Duration elapsed) {
    return bytesDone / MEBIBYTE * 1000 / Math.max(1, elapsed.toMillis()) + " MiB/s";
  }

  /** What is left of the line is for the bar. */
  private static String shortened(String step) {
    return step.length() <= LONGEST_STEP ? step : step.substring(0, LONGEST_STEP - 3) + "...";
  }

  private ProgressBar newBar(long bytesDone, long bytesTotal, Duration elapsed) {
    return new ProgressBarBuilder()
        .setTaskName("")
        .setStyle(ProgressBarStyle.ASCII)
        .setUnit(" MiB", MEBIBYTE)
        .setInitialMax(bytesTotal)
        .startsFrom(bytesDone, elapsed)
        .setEtaFunction(ProgressLine::left)
        .setUpdateIntervalMillis(REDRAW_MS)
        .setConsumer(new Line())
        .clearDisplayOnFinish()
        .build();
  }

  private static Optional<Duration> left(ProgressState state) {
    long done = state.getCurrent();
    if (done <= 0 || state.getMax() < done) {
      return Optional.empty();
    }
    double share = (double) (state.getMax() - done) / done;
    return Optional.of(Duration.ofMillis((long) (state.getTotalElapsed().toMillis() * share)));
  }

  @Override
  public synchronized void close() {
    closeBar();
    if (hasOwnLine) {
      new Line().clear();
      hasOwnLine = false;
    }
  }

  private void closeBar() {
    if (bar != null) {
      bar.close();
      bar = null;
    }
  }

  /** Overwrites one line again and again. */
  private final class Line implements ProgressBarConsumer {
    @Override
    public int getMaxRenderedLength() {
      return WIDTH;
    }

    @Override
    public void accept(String rendered) {
      String line = rendered.strip();
      show("\r" + line + " ".repeat(Math.max(0, WIDTH - Printable.columns(line))) + "\r");
    }

    @Override
    public void clear() {
      show("\r" + " ".repeat(WIDTH) + "\r");
    }

    @Override
    public void close() {
      // the terminal stays open
    }

    private void show(String text) {
      try {
        // Without autowrap it stays one line in a window that is made narrower.
        terminal.write(printable.screenColumns() > 0 ? "\033[?7l" + text + "\033[?7h" : text);
        terminal.flush();
      } catch (IOException e) {
        // progress is not worth a complaint
      }
    }
  }
}
