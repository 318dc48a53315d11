package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists batches from the current offset on, without moving. */
abstract class BatchesCommand extends SessionCommand {
  @Parameters(arity = "0..1", paramLabel = "COUNT", description = "How many. Default: 20.")
  private int count = 20;

  private final LineRunner runner;
  private final String name;
  private final List<String> filter;

  private BatchesCommand(Session session, LineRunner runner, String name, String... filter) {
    super(session);
    this.runner = runner;
    this.name = name;
    this.filter = List.of(filter);
  }

  @Command(
      name = "batches",
      description = {
        "Lists the batches from the current offset on.",
        "On all brokers of a partition, the replicas are side by side. 'inspect --batches' has more filters, and 'next batch' moves."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "batches [COUNT]")
  static final class All extends BatchesCommand {
    All(Session session, LineRunner runner) {
      super(session, runner, "batches");
    }

    @Override
    int sideBySide(long from, int most) throws NotHere, IOException {
      return new ReplicaLists(session()).batches(from, most);
    }
  }

  @Command(
      name = "markers",
      description = {
        "Lists the transaction markers from the current offset on.",
        "It compares the replicas first, and shows a lost marker as MISSING. 'batches' also shows the empty batches that removed markers have left."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "markers [COUNT]")
  static final class Markers extends BatchesCommand {
    Markers(Session session, LineRunner runner) {
      super(session, runner, "markers", "--kind=marker,damaged");
    }

    @Override
    int sideBySide(long from, int most) throws NotHere, IOException {
      return new ReplicaLists(session()).markers(from, most);
    }

    @Override
    int ofOneReplica(OptionalLong here) throws NotHere {
      new Comparisons(session()).warnOfLostMarkers();
      return super.ofOneReplica(here);
    }
  }

  /** Returns the exit status. */
  abstract int sideBySide(long from, int most) throws NotHere, IOException;

  @Override
  final int run() throws NotHere, IOException {
    if (count < 1) {
      throw problem(count + " is not at least 1");
    }
    OptionalLong here = session().position().offset();
    int status =
        session().replicas().size() > 1 ? sideBySide(here.orElse(0), count) : ofOneReplica(here);
    session()
        .say(
            "Up to %d are listed, from %s. '%s N' lists N."
                .formatted(
                    count, here.isPresent() ? "offset " + here.getAsLong() : "the start", name));
    return status;
  }

  int ofOneReplica(OptionalLong here) throws NotHere {
    List<String> words = new ArrayList<>(List.of("inspect", "--batches", "--limit=" + count));
    words.addAll(filter);
    here.ifPresent(offset -> words.add("--offsets=" + offset + ".."));
    words.add(session().place(session().replica()).toString());
    return runner.run(words);
  }
}
