package org.logdiff.cli.shell;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.HeldReplicas.HeldReplica;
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
      "goto OFFSET",
      "       goto start | end",
      "       goto time TIME",
      "       goto mark MARK"
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  goto 4711",
      "  goto time 2026-11-30T21:41:21   the first record at or after that time (UTC)",
      "  goto mark here                  the place that was marked 'here'"
    })
final class GotoCommand extends ShowingCommand {
  @Parameters(index = "0", paramLabel = "WHERE", description = "An offset, or one of these words.")
  private String where;

  @Parameters(index = "1", arity = "0..1", paramLabel = "WHAT", description = "The time or mark.")
  private String what;

  GotoCommand(Session session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    boolean takesMore = where.equals("time") || where.equals("mark");
    if (takesMore != (what != null)) {
      throw problem(
          takesMore
              ? "goto " + where + " needs an argument"
              : "unexpected argument '" + what + "'");
    }
    Steps steps = new Steps(session());
    return switch (where) {
      case "start" -> steps.goTo(bound(LogExtent::startOffset, true));
      case "end" -> steps.goTo(bound(extent -> extent.endOffset() - 1, false));
      case "time" -> time(steps);
      case "mark" -> mark(steps);
      default -> steps.goTo(offset());
    };
  }

  /** Also the first of a range, as {@code around} and findings show it. */
  private long offset() {
    try {
      long offset = Long.parseLong(where.replaceFirst("(?<=[0-9])(-|\\.\\.)[0-9]+$", ""));
      if (offset < 0) {
        throw problem("'" + where + "' is not an offset; offsets begin at 0");
      }
      return offset;
    } catch (NumberFormatException e) {
      throw problem("'" + where + "' is neither an offset nor start, end, time or mark");
    }
  }

  private interface Bound {
    long of(LogExtent extent);
  }

  private long bound(Bound bound, boolean isLowest) throws NotHere, IOException {
    OptionalLong best = OptionalLong.empty();
    for (HeldReplica replica : session().replicas()) {
      Optional<LogExtent> extent = LogExtent.of(replica.directory(), replica.storedLogStart());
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

  private int time(Steps steps) throws NotHere, IOException {
    Instant moment;
    try {
      moment = new Moment().convert(what);
    } catch (TypeConversionException e) {
      throw problem(e.getMessage());
    }
    return steps.go(
        steps.nearest(false, log -> log.fromTime(moment.toEpochMilli())),
        "no record here is at or after " + moment);
  }

  private int mark(Steps steps) throws NotHere, IOException {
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
