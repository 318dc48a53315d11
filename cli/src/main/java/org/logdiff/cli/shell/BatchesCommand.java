package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.cli.console.PauseProgress;
import org.logdiff.cli.option.NearMiss;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.cli.option.ProducerArgument;
import org.logdiff.cli.shell.ListedRows.Window;
import org.logdiff.cli.shell.ReplicaLists.Form;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists batches from the current offset on, page by page, without moving. */
abstract class BatchesCommand extends SessionCommand {
  private static final int LINES_ON_UNKNOWN_SCREEN = 20;

  /** For the headings, the legend, the hints and the prompt, so that the pager need not stop. */
  private static final int OTHER_LINES = 6;

  /** {@code inspect} also names the directory and the segments. */
  private static final int OTHER_LINES_OF_ONE_REPLICA = 10;

  @Parameters(
      arity = "0..1",
      paramLabel = "COUNT",
      description = "How many. Default: a page on the screen, and all in a pipe or a file.")
  private Integer count;

  @Option(
      names = {"-b", "--back"},
      description = "List the previous page. Without a current offset, begin at the log's end.")
  private boolean isBack;

  @Option(
      names = {"-l", "--long"},
      description = "Show each replica's segment, file position, size, codec and leader epoch too.")
  private boolean isLong;

  @Option(
      names = "--differing",
      description = "Only where the replicas have different records. Compaction causes that too.")
  private boolean isOnlyDiffering;

  @Option(
      names = "--producer",
      paramLabel = "ID[/EPOCH]",
      description = "Only this producer id, and optionally only this epoch.")
  private String producer;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      split = ",",
      description = "Only these: marker, commit, abort; for 'batches' also data, empty.")
  private List<String> kinds = new ArrayList<>();

  @Option(
      names = "--offsets",
      paramLabel = "A..B",
      converter = OffsetSpan.Converter.class,
      description = "Only these offsets, both inclusive. Default: from the current offset on.")
  private OffsetSpan offsets;

  @Mixin private JsonOption json;

  private final LineRunner runner;
  private final boolean isOfMarkers;

  private BatchesCommand(ShellSession session, LineRunner runner, boolean isOfMarkers) {
    super(session);
    this.runner = runner;
    this.isOfMarkers = isOfMarkers;
  }

  @Command(
      name = "batches",
      description = {
        "Lists the batches from the current offset on.",
        "Repeat the command for the next page. On all brokers of a partition, the replicas are side by side. 'inspect --batches' has more filters, and 'next batch' moves."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "batches [COUNT] [OPTION...]")
  static final class All extends BatchesCommand {
    All(ShellSession session, LineRunner runner) {
      super(session, runner, false);
    }
  }

  @Command(
      name = "markers",
      description = {
        "Lists the transaction markers from the current offset on.",
        "Repeat the command for the next page. It compares the replicas first, and shows a lost marker as MISSING. 'batches' also shows the empty batches that removed markers have left."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "markers [COUNT] [OPTION...]")
  static final class Markers extends BatchesCommand {
    Markers(ShellSession session, LineRunner runner) {
      super(session, runner, true);
    }
  }

  @Override
  final int run() throws NotHere, IOException {
    try (PauseProgress progress = new PauseProgress(session().console())) {
      return list(progress);
    }
  }

  private int list(PauseProgress progress) throws NotHere, IOException {
    BatchFilter filter = filter();
    Form form = json.isGiven() ? Form.JSON : isLong ? Form.LONG : Form.SHORT;
    ReplicaLists lists = new ReplicaLists(session(), filter, progress);
    int most = most(form, lists.replicaCount());
    boolean isPage = most < Integer.MAX_VALUE;
    Optional<ShownPage> earlier =
        session().page().filter(page -> isPage && page.filter().equals(filter));
    Window window = earlier.map(page -> turned(page, form)).orElseGet(() -> fromHere(filter));
    boolean isFirstPage =
        window.offsets().first() <= Math.max(0, filter.span().first())
            && earlier.filter(page -> page.form() == form).isEmpty();
    if (isPage && count == null && form != Form.JSON) {
      most = lists.fitting(window, most, form, isBack);
    }
    if (isBack && isPage) {
      window = lists.lastOf(window, most);
    }
    boolean isInspected =
        form == Form.SHORT && lists.replicaCount() == 1 && filter.takesEveryBatch();
    int status =
        isInspected ? inspect(lists, window, most, progress) : lists.print(window, most, form);
    Optional<ShownPage> shown = lists.shown(window, form);
    if (isPage) {
      shown.ifPresent(session()::turnTo);
    }
    if (shown.isEmpty() && lists.hasReadAll() && (isPage || !isInspected)) {
      remark(nothing(filter, earlier.isPresent()));
    } else if (isPage && shown.isPresent()) {
      remark(
          isBack
              ? (lists.isFull() && lists.hasRows(shown.get().preceding())
                  ? "Repeat the command for the previous page, or leave out --back for the next."
                  : "The list begins here. Leave out --back for the next page.")
              : lists.isFull()
                  ? "Repeat the command for the next page"
                      + (isFirstPage ? "." : ", or add --back for the previous one.")
                  : "The list ends here."
                      + (isFirstPage ? "" : " Add --back for the previous page."));
    }
    long here = session().position().offset().orElse(0);
    if (offsets == null
        && here > 0
        && !isBack
        && earlier.isEmpty()
        && (!isPage || !filter.takesEveryBatch())) {
      session()
          .console()
          .advise(
              "The list begins at the current offset, %d. Add '--offsets 0..' for all."
                  .formatted(here));
    }
    return status;
  }

  private BatchFilter filter() {
    if (count != null && count < 1) {
      throw problem(count + " is not at least 1");
    }
    return new BatchFilter(
        isOfMarkers,
        Optional.ofNullable(offsets),
        Optional.ofNullable(producer).map(text -> ProducerArgument.parse(text, commandLine())),
        kinds.stream().map(this::kind).toList(),
        isOnlyDiffering);
  }

  private String kind(String typed) {
    List<String> known = isOfMarkers ? BatchFilter.KINDS_OF_MARKERS : BatchFilter.KINDS;
    return NearMiss.exactly(typed, known)
        .orElseThrow(() -> problem("--kind: " + NearMiss.refusal(typed, known)));
  }

  private int most(Form form, int replicas) {
    if (count != null) {
      return count;
    }
    if (!session().console().outIsTerminal() || session().isRedirected()) {
      return Integer.MAX_VALUE;
    }
    int rows = session().rows();
    int lines =
        rows == 0
            ? LINES_ON_UNKNOWN_SCREEN
            : rows - (replicas == 1 ? OTHER_LINES_OF_ONE_REPLICA : OTHER_LINES);
    return Math.max(1, form == Form.SHORT ? lines : lines / replicas);
  }

  /** Somebody who asks for another form wants to see the rows on the screen in that form. */
  private Window turned(ShownPage page, Form form) {
    return isBack ? page.preceding() : form == page.form() ? page.following() : page.again();
  }

  private Window fromHere(BatchFilter filter) {
    OptionalLong here = session().position().offset();
    if (offsets != null || here.isEmpty()) {
      return Window.of(filter.span());
    }
    return isBack
        ? new Window(
            new OffsetSpan(Long.MIN_VALUE, here.getAsLong()), row -> row.last() < here.getAsLong())
        : Window.of(new OffsetSpan(here.getAsLong(), Long.MAX_VALUE));
  }

  private String nothing(BatchFilter filter, boolean isTurned) {
    String sought = isOfMarkers ? "transaction marker" : "batch";
    if (isTurned) {
      return "The list has no " + (isBack ? "earlier " : "later ") + sought + ".";
    }
    return filter.takesEveryBatch()
        ? "No replica has a " + sought + " there."
        : "No " + sought + " there matches these options.";
  }

  /** A program that reads JSON must get nothing else. */
  private void remark(String sentence) {
    if (json.isGiven()) {
      session().console().advise(sentence);
    } else {
      session().say(sentence);
    }
  }

  /** The table of {@code inspect} has each transaction's outcome, and damage in its place. */
  private int inspect(ReplicaLists lists, Window window, int most, PauseProgress progress)
      throws NotHere {
    long first = window.offsets().first();
    long last = window.offsets().last();
    if (most < Integer.MAX_VALUE) {
      lists.pass(window, most);
      Optional<ShownPage> page = lists.shown(window, Form.SHORT);
      if (page.isEmpty() && lists.hasReadAll()) {
        return DONE;
      }
      first = page.map(shown -> shown.first().first()).orElse(first);
      last =
          page.filter(any -> isBack || lists.isFull())
              .map(shown -> shown.last().last())
              .orElse(last);
    }
    progress.close(); // the comparison and inspect show their own
    List<String> words = new ArrayList<>(List.of("inspect", "--batches"));
    if (isOfMarkers) {
      new Comparisons(session()).warnOfLostMarkers();
      words.add("--kind=marker,damaged");
    }
    String range = (first < 0 ? "" : first) + ".." + (last == Long.MAX_VALUE ? "" : last);
    if (!range.equals("..")) {
      words.add("--offsets=" + range);
    }
    words.add(session().place(session().replica()).toString());
    return runner.run(words);
  }
}
