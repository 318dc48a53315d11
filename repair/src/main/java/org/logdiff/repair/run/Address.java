package org.logdiff.repair.run;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.live.ClientSettings;
import picocli.CommandLine;

/**
 * How to reach the cluster, in the form of logdiff's options.
 *
 * @param fetchOptions may name login plug-ins
 */
public record Address(String server, Optional<String> propertiesFile, List<String> fetchOptions) {
  /** What {@code HOST:PORT [CLIENT.PROPERTIES]} and the variables give. Empty without a server. */
  public static Optional<Address> of(List<String> operands, Variables variables) {
    Optional<String> properties = operand(operands, 1).or(() -> variables.get("COMMAND_CONFIG"));
    return operand(operands, 0)
        .or(() -> variables.get("BOOTSTRAP_SERVER"))
        .map(server -> new Address(server, properties, variables.fetchOptions()));
  }

  private static Optional<String> operand(List<String> operands, int index) {
    return operands.stream().skip(index).findFirst().filter(word -> !word.isEmpty());
  }

  public List<String> options() {
    List<String> options = new ArrayList<>(List.of("--bootstrap-server", server));
    propertiesFile.ifPresent(file -> options.addAll(List.of("--command-config", file)));
    options.addAll(fetchOptions);
    return options;
  }

  /** As a script takes them. */
  public List<String> operands() {
    return Stream.concat(Stream.of(server), propertiesFile.stream()).toList();
  }

  /** Reads the properties as {@code logdiff --bootstrap-server} does. */
  public ClientSettings settings(Console console) {
    if (!server.matches(".*:\\d+\\s*")) {
      throw new Stop(server + " lacks a port. Give a broker as HOST:PORT.");
    }
    ClusterOptions cluster = new ClusterOptions();
    CommandLine parser =
        new CommandLine(cluster)
            .setExpandAtFiles(false)
            .setUnmatchedArgumentsAllowed(true)
            .setErr(new PrintWriter(console.err(), true));
    try {
      parser.parseArgs(options().toArray(String[]::new));
      return cluster.brokers(parser);
    } catch (CommandLine.ParameterException e) {
      throw new Stop(e.getMessage().replace("--command-config ", "cannot read ") + ".");
    }
  }
}
