package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists batches from the current offset on, without moving. */
abstract class BatchesCommand extends SessionCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "COUNT",
      description = "How many of each replica. Default: 20.")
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
        "'inspect --batches' has more filters, and 'next batch' moves."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "batches [COUNT]")
  static final class All extends BatchesCommand {
    All(Session session, LineRunner runner) {
      super(session, runner, "batches");
    }
  }

  @Command(
      name = "markers",
      description = {
        "Lists the transaction markers from the current offset on.",
        "'batches' also shows the empty batches that removed markers have left."
      },
      synopsisHeading = "Usage: ",
      customSynopsis = "markers [COUNT]")
  static final class Markers extends BatchesCommand {
    Markers(Session session, LineRunner runner) {
      super(session, runner, "markers", "--kind=marker,damaged");
    }
  }

  @Override
  final int run() throws NotHere {
    if (count < 1) {
      throw problem(count + " is not at least 1");
    }
    List<String> words = new ArrayList<>(List.of("inspect", "--batches", "--limit=" + count));
    words.addAll(filter);
    OptionalLong here = session().position().offset();
    here.ifPresent(offset -> words.add("--offsets=" + offset + ".."));
    session().replicas().forEach(replica -> words.add(session().place(replica).toString()));
    int status = runner.run(words);
    session()
        .say(
            "Up to %d of each replica are listed, from %s. '%s N' lists N."
                .formatted(
                    count, here.isPresent() ? "offset " + here.getAsLong() : "the start", name));
    return status;
  }
}
