package org.logdiff.cli.output.json;

import java.nio.file.Path;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.format.layout.LogFileName;

/** The command of Kafka's own tool that shows a file, ready to be pasted into a shell. */
public final class DumpCommand {
  private DumpCommand() {}

  /** Empty for a file that the tool does not read. */
  public static Optional<String> of(Path file) {
    LogFileName name = LogFileName.parse(file.getFileName().toString());
    if (!name.isInUse()) {
      return Optional.empty(); // it goes by the end of the name
    }
    return switch (name.kind()) {
      case LOG ->
          Optional.of(
              "kafka-dump-log.sh --print-data-log --files " + PosixShell.word(file.toString()));
      case OFFSET_INDEX, TIME_INDEX, TRANSACTION_INDEX, PRODUCER_SNAPSHOT ->
          Optional.of("kafka-dump-log.sh --files " + PosixShell.word(file.toString()));
      default -> Optional.empty();
    };
  }
}
