package org.logdiff.cli.option;

import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The partition of a command that takes only one. */
public final class OnePartitionOptions {
  @Option(
      names = {"-p", "--partition"},
      preprocessor = PartitionNames.LeadingHyphen.class,
      paramLabel = "T-P",
      description =
          "The partition: foo-0, foo:0, or 0 with --topic foo. Needed unless DIR holds only one,"
              + " internal topics aside.")
  private String partition;

  @Option(
      names = {"-t", "--topic"},
      preprocessor = PartitionNames.LeadingHyphen.class,
      paramLabel = "TOPIC",
      description = "The topic, if --partition is only a number.")
  private String topic;

  /**
   * As in {@code foo-0}; empty if none was named.
   *
   * @throws ParameterException if the options name something else than one partition
   */
  public Optional<String> given(CommandLine command) {
    return read(partition, topic, command);
  }

  /** The same for a command that describes these options itself; null for one that is absent. */
  public static Optional<String> read(String partition, String topic, CommandLine command) {
    PartitionSelection named =
        PartitionNames.read(
            Stream.ofNullable(partition).toList(), Stream.ofNullable(topic).toList(), command);
    if (named.partitions().size() > 1 || !named.topicGlobs().isEmpty()) {
      throw new ParameterException(
          command,
          "%s takes one partition: write --partition foo-0, or --topic foo --partition 0"
              .formatted(command.getCommandName()));
    }
    return named.partitions().stream().findFirst();
  }
}
