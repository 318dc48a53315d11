package org.logdiff.cli.option;

import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.cli.file.InputFile;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.live.ClientSettings;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Which running cluster to fetch from. The names are those of Kafka's tools. */
public final class ClusterOptions {
  private static final int LONGEST_FILE_BYTES = 16 << 20;

  /** A setting's name that follows the byte order mark of UTF-8, or that is in UTF-16. */
  private static final String GARBLED_NAME = "(?s)\\xef\\xbb\\xbf[^#!].*|.*\\x00.*";

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description = "Fetch the replicas from a running cluster. It is only read.")
  private String brokers;

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "The client's properties, as for Kafka's tools: TLS and SASL.")
  private String brokersFile;

  @Option(
      names = "--class-path",
      paramLabel = "PATH",
      description = "Jars with login plug-ins, joined by a colon.")
  private String classPath;

  @Option(
      names = "--bootstrap-controller",
      paramLabel = "HOST:PORT",
      description = "Fetch the metadata log too, from the KRaft controllers.")
  private String controllers;

  @Option(
      names = "--controller-config",
      paramLabel = "FILE",
      description = "In place of --command-config, for the controllers.")
  private String controllersFile;

  @Option(
      names = "--no-coordinators",
      description = "Do not fetch __transaction_state and __consumer_offsets as evidence.")
  private boolean noCoordinators;

  @Option(
      names = "--estimate",
      description =
          "Only show how many partitions and bytes would be fetched, and the scratch space.")
  private boolean wantsEstimate;

  /**
   * Whether a cluster was named.
   *
   * @throws ParameterException if only options were given that need one
   */
  public boolean isGiven(CommandLine command) {
    if (brokers == null
        && (noCoordinators
            || wantsEstimate
            || Stream.of(brokersFile, classPath, controllers).anyMatch(value -> value != null))) {
      throw new ParameterException(
          command, "options for a running cluster need --bootstrap-server HOST:PORT");
    }
    if (controllersFile != null && controllers == null) {
      throw new ParameterException(command, "--controller-config goes with --bootstrap-controller");
    }
    return brokers != null;
  }

  /** The same brokers, for a fetch that has no use for the metadata log. */
  public ClusterOptions withoutControllers() {
    ClusterOptions options = new ClusterOptions();
    options.brokers = brokers;
    options.brokersFile = brokersFile;
    options.classPath = classPath;
    return options;
  }

  public boolean wantsEstimate() {
    return wantsEstimate;
  }

  public boolean wantsCoordinators() {
    return !noCoordinators;
  }

  public ClientSettings brokers(CommandLine command) {
    return settings(brokers, properties(command, "--command-config", brokersFile));
  }

  public Optional<ClientSettings> controllers(CommandLine command) {
    return Optional.ofNullable(controllers)
        .map(addresses ->
            settings(
                addresses,
                controllersFile == null
                    ? brokers(command).properties()
                    : properties(command, "--controller-config", controllersFile)));
  }

  private ClientSettings settings(String addresses, Map<String, String> properties) {
    return new ClientSettings(
        List.of(addresses.strip().split("\\s*,\\s*")),
        properties,
        Stream.ofNullable(classPath)
            .flatMap(all -> Stream.of(all.split(File.pathSeparator)))
            .filter(entry -> !entry.isEmpty())
            .map(Path::of)
            .toList());
  }

  private static Map<String, String> properties(CommandLine command, String option, String file) {
    Properties read = new Properties();
    try {
      if (file != null) {
        // As Utils.loadProps of Kafka 4.4.0 does: in ISO 8859-1, with no character changed.
        read.load(new ByteArrayInputStream(InputFile.readAll(Path.of(file), LONGEST_FILE_BYTES)));
      }
    } catch (IOException e) {
      throw new ParameterException(command, option + " " + file + ": " + OutputFile.reason(e));
    } catch (InvalidPathException e) {
      throw new ParameterException(command, option + ": '" + file + "' is no path");
    } catch (IllegalArgumentException e) {
      throw new ParameterException(
          command, option + " " + file + ": not a properties file; write each backslash twice");
    }
    Map<String, String> properties = new TreeMap<>();
    read.stringPropertyNames().forEach(name -> properties.put(name, read.getProperty(name)));
    if (properties.keySet().stream().anyMatch(name -> name.matches(GARBLED_NAME))) {
      command
          .getErr()
          .println(
              "logdiff: the file of "
                  + option
                  + " has a byte order mark or is in UTF-16, so a setting in it is ignored, as by Kafka's tools; save it as UTF-8 without that mark");
    }
    return properties;
  }
}
