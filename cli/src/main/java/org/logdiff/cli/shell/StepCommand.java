package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.RecordKind;
import org.logdiff.cli.console.PauseProgress;
import org.logdiff.cli.option.OffsetSpan;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Goes some records, batches, markers, tombstones or losses forward or back. */
abstract class StepCommand extends ShowingCommand {
  /** All of them are shown, and so are held in memory. */
  private static final int MOST_RECORDS = 10_000;

  private static final String LOSS =
      "A loss is a marker or tombstone that a replica has missed. It may be in another partition.";

  static final List<String> UNITS = List.of("record", "batch", "marker", "tombstone", "loss");

  @Parameters(
      arity = "0..2",
      paramLabel = "STEP",
      description =
          "How many, and of what: record, batch, marker, tombstone or loss. Default: 1 record.")
  private List<String> words = new ArrayList<>();

  private final LineRunner runner;

  private final boolean isBackward;

  private StepCommand(ShellSession session, LineRunner runner, boolean isBackward) {
    super(session);
    this.runner = runner;
    this.isBackward = isBackward;
  }

  @Command(
      name = "next",
      description = {
        "Goes to the next record, batch, marker, tombstone or loss.",
        "An empty batch counts too. On all brokers of a partition, counts the offsets that any of"
            + " them has.",
        LOSS
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "next [COUNT] [record | batch | marker | tombstone | loss]")
  static final class Next extends StepCommand {
    Next(ShellSession session, LineRunner runner) {
      super(session, runner, false);
    }
  }

  @Command(
      name = "prev",
      description = {
        "Goes to the previous record, batch, marker, tombstone or loss.",
        "Without a current offset, begins at the end. On all brokers of a partition, counts the"
            + " offsets that any of them has.",
        LOSS
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "prev [COUNT] [record | batch | marker | tombstone | loss]")
  static final class Previous extends StepCommand {
    Previous(ShellSession session, LineRunner runner) {
      super(session, runner, true);
    }
  }

  @Override
  final int run() throws NotHere, IOException {
    List<String> numbers = words.stream().filter(word -> word.matches("[-+]?\\d{1,9}")).toList();
    List<String> units = words.stream().filter(word -> !numbers.contains(word)).toList();
    String unit =
        units.isEmpty() ? "record" : units.get(0).replaceFirst("(?<=ch|ss)es$|(?<!s)s$", "");
    if (numbers.size() > 1 || units.size() > 1 || !UNITS.contains(unit)) {
      throw problem(
          "'%s' is not a step; give a number, one of %s, or both"
              .formatted(String.join(" ", words), String.join(", ", UNITS)));
    }
    int count = numbers.isEmpty() ? 1 : Integer.parseInt(numbers.get(0));
    if (count < 1 || count > MOST_RECORDS) {
      throw problem(
          "%d is not between 1 and %d; 'goto +N' and 'goto -N' move by offsets"
              .formatted(count, MOST_RECORDS));
    }
    if (unit.equals("loss")) {
      new LossSteps(session(), isBackward).go(count);
      return DONE;
    }
    return unit.equals("record") ? byRecords(count) : by(unit, count);
  }

  /** Stops early at the end of the log, as a step over records does. */
  private int by(String unit, int count) throws NotHere, IOException {
    OptionalLong here = session().position().offset();
    Steps steps = new Steps(session());
    Optional<Steps.Found> reached = Optional.empty();
    for (int i = 0; i < count; i++) {
      long from =
          reached
              .map(found -> found.entry().offset())
              .orElse(here.orElse(isBackward ? Long.MAX_VALUE : -1));
      Optional<Steps.Found> next = steps.nearest(isBackward, log -> step(unit, log, from));
      if (next.isEmpty()) {
        break;
      }
      reached = next;
    }
    if (reached.isPresent() && unit.equals("batch") && session().replicas().size() > 1) {
      long offset = reached.get().entry().offset();
      session().see(reached.get().replica(), reached.get().entry());
      BatchFilter all =
          new BatchFilter(false, Optional.empty(), Optional.empty(), List.of(), false);
      try (PauseProgress progress = new PauseProgress(session().console())) {
        return new ReplicaLists(session(), all, progress)
            .print(
                ListedRows.Window.of(new OffsetSpan(offset, offset)),
                Integer.MAX_VALUE,
                ReplicaLists.Form.LONG);
      }
    }
    if (reached.isPresent() && unit.equals("batch")) {
      return ShowCommand.inspect(
          session(), runner, reached.get().entry().offset(), List.of("--batches"));
    }
    return steps.go(
        reached,
        "there is no "
            + unit
            + (here.isEmpty()
                ? " here"
                : (isBackward ? " before " : " after ") + here.getAsLong()));
  }

  private Optional<LogEntry> step(String unit, LogSteps log, long from) {
    return switch (unit) {
      case "marker" -> log.record(from, isBackward, RecordKind.MARKER);
      case "tombstone" -> log.record(from, isBackward, RecordKind.TOMBSTONE);
      default -> isBackward ? batchBefore(log, from) : batchAfter(log, from);
    };
  }

  /** The first entry of the first batch that begins after an offset. */
  private static Optional<LogEntry> batchAfter(LogSteps log, long offset) {
    return first(log.from(offset + 1, 1))
        .flatMap(entry ->
            entry.header().baseOffset() > offset
                ? Optional.of(entry)
                : first(log.from(entry.header().nextOffset(), 1)));
  }

  /** The first entry of the last batch that ends before an offset. */
  private static Optional<LogEntry> batchBefore(LogSteps log, long offset) {
    return first(log.below(offset, 1))
        .flatMap(entry ->
            entry.header().lastOffset() < offset
                ? Optional.of(entry)
                : first(log.below(entry.header().baseOffset(), 1)))
        .flatMap(entry -> first(log.from(entry.header().baseOffset(), 1)));
  }

  private static Optional<LogEntry> first(List<LogEntry> entries) {
    return entries.stream().findFirst();
  }

  private int byRecords(int count) throws NotHere, IOException {
    OptionalLong here = session().position().offset();
    Steps steps = new Steps(session());
    List<Steps.Found> passed =
        steps.several(
            isBackward,
            count,
            log ->
                isBackward
                    ? log.below(here.orElse(Long.MAX_VALUE), count)
                    : log.from(here.orElse(-1) + 1, count));
    return steps.go(
        passed,
        here.isEmpty()
            ? "nothing is here"
            : "there is nothing "
                + (isBackward ? "before " : "after ")
                + here.getAsLong()
                + " here");
  }
}
