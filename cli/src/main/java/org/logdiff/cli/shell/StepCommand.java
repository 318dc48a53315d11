package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Goes some records forward or back. */
abstract class StepCommand extends ShowingCommand {
  /** All of them are shown, and so are held in memory. */
  private static final int MOST_RECORDS = 10_000;

  @Parameters(arity = "0..1", paramLabel = "COUNT", description = "How many records. Default: 1.")
  private int count = 1;

  private final boolean isBackward;

  private StepCommand(Session session, boolean isBackward) {
    super(session);
    this.isBackward = isBackward;
  }

  @Command(
      name = "next",
      description = {
        "Goes to the next record, or several records on.",
        "An empty batch counts too. On all brokers of a partition, counts the offsets that any of"
            + " them has."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "next [COUNT]")
  static final class Next extends StepCommand {
    Next(Session session) {
      super(session, false);
    }
  }

  @Command(
      name = "prev",
      description = {
        "Goes to the previous record, or several records back.",
        "Without a current offset, begins at the end. On all brokers of a partition, counts the"
            + " offsets that any of them has."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "prev [COUNT]")
  static final class Previous extends StepCommand {
    Previous(Session session) {
      super(session, true);
    }
  }

  @Override
  final int run() throws NotHere, IOException {
    if (count < 1 || count > MOST_RECORDS) {
      throw problem(
          "%d is not between 1 and %d; 'goto +N' and 'goto -N' move by offsets"
              .formatted(count, MOST_RECORDS));
    }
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
