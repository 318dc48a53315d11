package org.logdiff.cli.option;

import java.util.Optional;
import org.logdiff.analysis.evidence.replica.StatedBrokers;
import org.logdiff.format.disk.EvidenceView;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/**
 * The answer to whether the brokers were running during the copy. A command has only to name this
 * as a mixin: the answer is applied before it runs.
 */
public final class BrokersWereOption {
  public static final String NAME = "--brokers-were";

  @Option(
      names = NAME,
      paramLabel = "STATE",
      converter = StateWord.class,
      description =
          "State that the brokers were running or down when they were copied. It counts only where the files do not prove the state.")
  private String state;

  static final class StateWord implements CommandLine.ITypeConverter<String> {
    @Override
    public String convert(String word) {
      if (!word.equals("running") && !word.equals("down")) {
        throw new CommandLine.TypeConversionException("expected running or down");
      }
      return word;
    }
  }

  /** Makes the answer of a command line count for the files of a view. */
  public static void apply(CommandLine.ParseResult command, EvidenceView view) {
    StatedBrokers.of(view)
        .set(
            Optional.ofNullable(command.<String>matchedOptionValue(NAME, null))
                .map("running"::equals));
  }
}
