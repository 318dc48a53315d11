package org.logdiff.cli.option;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.output.decode.RecordDecoder;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Where the schemas of keys and values come from. */
public final class SchemaOptions {
  public static final String SCHEMAS = "--schemas";
  private static final String KEY_MESSAGE = "--key-message";
  private static final String VALUE_MESSAGE = "--value-message";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = SCHEMAS,
      paramLabel = "PATH",
      description =
          "Decode with these schemas too: a _schemas partition, a folder of schema files, or a"
              + " Protobuf descriptor set. May be repeated. Default: the topic _schemas in the log dirs.")
  private List<Path> paths = new ArrayList<>();

  @Option(
      names = KEY_MESSAGE,
      paramLabel = "TYPE",
      description = "The Protobuf message type of keys that have no known schema id.")
  private String keyMessage;

  @Option(names = VALUE_MESSAGE, paramLabel = "TYPE", description = "The same for values.")
  private String valueMessage;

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
      return RecordDecoder.of(
          console.view(),
          evidence,
          paths,
          new RecordDecoder.MessageTypes(
              Optional.ofNullable(keyMessage), Optional.ofNullable(valueMessage)),
          warning -> console.advise("logdiff: " + warning));
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), e.getMessage());
    }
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
