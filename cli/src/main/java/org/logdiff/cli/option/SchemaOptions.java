package org.logdiff.cli.option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.decode.SchemaSources;
import org.logdiff.live.ClientSettings;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Where the schemas of keys and values come from. */
public final class SchemaOptions {
  public static final String SCHEMAS = "--schemas";
  public static final String SCHEMAS_IN_EVIDENCE = "--schemas-in-evidence";
  private static final String KEY_MESSAGE = "--key-message";
  private static final String VALUE_MESSAGE = "--value-message";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = SCHEMAS,
      paramLabel = "PATH",
      description =
          "Decode with these schemas too: a _schemas partition, a folder of schema files, a .proto"
              + " file or a descriptor set. May be repeated. Default: the topic _schemas.")
  private List<Path> paths = new ArrayList<>();

  @Option(
      names = KEY_MESSAGE,
      paramLabel = "TYPE",
      description = "The Protobuf message type of keys that have no known schema id.")
  private String keyMessage;

  @Option(names = VALUE_MESSAGE, paramLabel = "TYPE", description = "The same for values.")
  private String valueMessage;

  /** Apart from {@link #SCHEMAS}, because the user has not chosen these for the topic. */
  @Option(
      names = SCHEMAS_IN_EVIDENCE,
      hidden = true,
      description = "From the shell: a replica of _schemas in its log dirs.")
  private List<Path> inEvidence = new ArrayList<>();

  private RecordDecoder handedOut = RecordDecoder.NONE;

  /** After a command has run, says if it had no use for the given schemas. */
  public static void reportUnused(CommandLine command) {
    for (Object mixin : command.getMixins().values()) {
      if (mixin instanceof SchemaOptions options
          && !options.paths.isEmpty()
          && !options.handedOut.hasUsedGivenSchemas()
          && !command.getCommandName().equals("shell")) {
        command.getErr().println("logdiff: --schemas was not used: " + options.whyUnused(command));
      }
    }
  }

  private String whyUnused(CommandLine run) {
    if (handedOut == RecordDecoder.NONE) {
      return "these options decode no key or value; see --decode";
    }
    boolean mayDecode =
        Stream.of("--show-keys", "--show-values", "--reveal", "--decode", "--key", "--grep")
                .anyMatch(option -> run.getParseResult().hasMatchedOption(option))
            || run.getCommandName().equals("key");
    return mayDecode
        ? "no key or value that was shown or searched needed one of the given schemas"
        : "keys and values are decoded only if they are shown; see --show-keys";
  }

  public boolean isGiven() {
    return !paths.isEmpty() || keyMessage != null || valueMessage != null;
  }

  /**
   * @param evidence the directories in which to look for {@code _schemas}
   * @throws ParameterException if the given schemas cannot be used
   */
  public RecordDecoder decoder(Console console, List<List<Path>> evidence) {
    return decoder(console, () -> evidence);
  }

  /** The same for directories that are only worked out if a record needs a schema. */
  public RecordDecoder decoder(Console console, Supplier<List<List<Path>>> evidence) {
    try {
      handedOut =
          RecordDecoder.of(
              console.view(),
              new SchemaSources(
                  paths,
                  () -> Stream.concat(evidence.get().stream(), Stream.of(inEvidence)).toList(),
                  cluster()),
              new RecordDecoder.MessageTypes(
                  Optional.ofNullable(keyMessage), Optional.ofNullable(valueMessage)),
              warning -> console.advise("logdiff: " + warning));
      return handedOut;
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), e.getMessage());
    }
  }

  /** The running cluster that the same command reads, if there is one. */
  private Optional<Supplier<ClientSettings>> cluster() {
    CommandLine run = command.commandLine();
    for (Object mixin : run.getMixins().values()) {
      if (mixin instanceof ClusterOptions cluster && cluster.isGiven(run)) {
        return Optional.of(() -> cluster.brokers(run));
      }
    }
    return Optional.empty();
  }

  /** One word for each of these options, for a script that may run in another directory. */
  public List<String> absoluteArguments() {
    List<String> words = new ArrayList<>();
    paths.forEach(path -> words.add(SCHEMAS + "=" + path.toAbsolutePath()));
    Optional.ofNullable(keyMessage).ifPresent(type -> words.add(KEY_MESSAGE + "=" + type));
    Optional.ofNullable(valueMessage).ifPresent(type -> words.add(VALUE_MESSAGE + "=" + type));
    return words;
  }

  /** These options as words for another command line. */
  public List<String> arguments() {
    List<String> words = new ArrayList<>();
    paths.forEach(path -> words.addAll(List.of(SCHEMAS, path.toString())));
    if (keyMessage != null) {
      words.addAll(List.of(KEY_MESSAGE, keyMessage));
    }
    if (valueMessage != null) {
      words.addAll(List.of(VALUE_MESSAGE, valueMessage));
    }
    return words;
  }
}
