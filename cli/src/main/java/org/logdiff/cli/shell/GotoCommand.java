package org.logdiff.cli.shell;

import java.io.IOException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogExtent;
import org.logdiff.cli.option.Moment;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Goes to an offset. */
@Command(
    name = "goto",
    description = "Goes to an offset, a time, an end of the log, or a mark.",
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "goto OFFSET | +N | -N",
      "       goto start | end",
      "       goto [time] TIME",
      "       goto mark MARK"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  goto 4711",
      "  goto -10                       10 offsets back; at first, from the log's end",
      "  goto 2026-11-30 21:41:21 UTC   the first record at or after that time",
      "  goto 21:41:21                  the same on the day of the current record",
      "  goto mark here                 the place that was marked 'here'"
    })
final class GotoCommand extends ShowingCommand {
  private static final Pattern CLOCK =
      Pattern.compile("\\d\\d:\\d\\d(:\\d\\d(\\.\\d+)?)?(Z| UTC)?");

  @Parameters(index = "0", paramLabel = "WHERE", description = "An offset, or one of these words.")
  private String where;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "WHAT",
      description = "The time or mark.")
  private List<String> rest = new ArrayList<>();

  GotoCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    String what = String.join(" ", rest);
    Steps steps = new Steps(session());
    if (where.matches("\\d{4}-\\d\\d-\\d\\d.*|\\d\\d:\\d\\d.*")) {
      return time(steps, (where + " " + what).strip());
    }
    boolean takesMore = where.equals("time") || where.equals("mark");
    if (takesMore == rest.isEmpty()) {
      throw problem(
          takesMore
              ? "goto " + where + " needs an argument"
              : "unexpected argument '" + what + "'");
    }
    return switch (where) {
      case "start" -> steps.goTo(bound(LogExtent::startOffset, true));
      case "end" -> steps.goTo(bound(extent -> extent.endOffset() - 1, false));
      case "time" -> time(steps, what);
      case "mark" -> mark(steps, what);
      default -> steps.goTo(offset());
    };
  }

  /** Also the first of a range, as {@code around} and findings show it. */
  private long offset() throws NotHere, IOException {
    long number;
    try {
      number = Long.parseLong(where.replaceFirst("(?<=[0-9])(-|\\.\\.)[0-9]+$", ""));
    } catch (NumberFormatException e) {
      throw problem("'" + where + "' is neither an offset nor a time, nor start, end or mark");
    }
    return where.startsWith("-") || where.startsWith("+") ? moved(number) : number;
  }

  /** Without a current offset, -1 is the last record and +0 the first, as in kcat. */
  private long moved(long distance) throws NotHere, IOException {
    long start = bound(LogExtent::startOffset, true);
    long end = bound(LogExtent::endOffset, false);
    long from = session().position().offset().orElse(distance < 0 ? end : start);
    long possible = Math.max(start - from, Math.min(distance, end - 1 - from));
    return from + possible;
  }

  private interface Bound {
    long of(LogExtent extent);
  }

  private long bound(Bound bound, boolean isLowest) throws NotHere, IOException {
    OptionalLong best = OptionalLong.empty();
    for (HeldReplica replica : session().replicas()) {
      Optional<LogExtent> extent =
          LogExtent.of(session().view(), replica.directory(), replica.storedLogStart());
      if (extent.isPresent()) {
        long found = Math.max(0, bound.of(extent.get()));
        best =
            OptionalLong.of(
                isLowest
                    ? Math.min(best.orElse(found), found)
                    : Math.max(best.orElse(found), found));
      }
    }
    return best.orElseThrow(() -> new NotHere("there is no segment here"));
  }

  private int time(Steps steps, String text) throws NotHere, IOException {
    // Of a period such as 2026-11-30 21:41:21 to 21:41:27 UTC, the beginning is meant.
    String time = text.replaceFirst(" to .*|[,.;]$", "");
    Instant moment;
    try {
      moment = new Moment().convert(CLOCK.matcher(time).matches() ? day(steps) + " " + time : time);
    } catch (TypeConversionException e) {
      throw problem(e.getMessage());
    }
    long logStart =
        session().replicas().stream()
            .mapToLong(replica -> replica.storedLogStart().orElse(Long.MIN_VALUE))
            .min()
            .orElseThrow();
    return steps.go(
        steps.nearest(false, log -> log.fromTime(moment.toEpochMilli(), logStart)),
        "no record here is at or after " + moment);
  }

  /** The day of the current record, or else of the nearest one before it. */
  private LocalDate day(Steps steps) throws NotHere {
    long below = session().position().offset().orElse(Long.MAX_VALUE - 1) + 1;
    return steps
        .nearest(true, log -> log.below(below, 1).stream().findFirst())
        .map(found ->
            found.entry().item() instanceof Item.LogRecord item
                ? item.record().timestamp()
                : found.entry().header().maxTimestamp())
        .filter(ms -> ms >= 0)
        .map(ms -> LocalDate.ofInstant(Instant.ofEpochMilli(ms), ZoneOffset.UTC))
        .orElseThrow(() -> new NotHere("give the date too, as in: goto 2026-11-30 21:41:21"));
  }

  private int mark(Steps steps, String what) throws NotHere, IOException {
    Position marked =
        session()
            .record()
            .marked(what)
            .orElseThrow(() -> new NotHere("there is no mark '" + what + "'; mark lists them"));
    session().move(marked);
    return marked.offset().isPresent() ? steps.goTo(marked.offset().getAsLong()) : DONE;
  }

  /** Words that are no offsets. */
  static List<String> words() {
    return List.of("start", "end", "time", "mark");
  }
}
