package org.logdiff.cli.shell;

import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the bytes at an offset. */
@Command(
    name = "hex",
    description = {
      "Shows the bytes at an offset, and their fields.",
      "Covers the batch and the record, like inspect with --offsets and --hex."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "hex [OFFSET]")
final class HexCommand extends ShowingCommand {
  @Parameters(arity = "0..1", paramLabel = "OFFSET", description = "Default: where you are.")
  private Long offset;

  private final LineRunner runner;

  HexCommand(ShellSession session, LineRunner runner) {
    super(session);
    this.runner = runner;
  }

  @Override
  int run() throws NotHere {
    return ShowCommand.inspect(session(), runner, offset, List.of("--hex"));
  }
}
