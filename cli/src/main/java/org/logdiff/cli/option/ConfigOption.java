package org.logdiff.cli.option;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.InvalidConfigException;
import org.logdiff.analysis.evidence.replica.identity.IdentitiesOnDisk;
import org.logdiff.analysis.evidence.replica.intake.ForeignDescription;
import org.logdiff.cli.file.InputText;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.format.disk.EvidenceView;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** Configuration that no log dir has: the same for every command that judges by it. */
public final class ConfigOption {
  private static final int LONGEST_FILE_BYTES = 16 << 20;

  @Option(
      names = {"-c", "--config"},
      paramLabel = "K=V",
      description =
          "A topic or broker setting, such as cleanup.policy=compact or segment.ms=24h; or a"
              + " file: server.properties, the output of kafka-configs.sh or kafka-topics.sh"
              + " --describe, or KafkaTopic resources. Only K=V with a topic-level name overrides"
              + " the topic's own setting, and TOPIC:K=V does so for one topic. May be repeated.")
  private List<String> config = new ArrayList<>();

  /** Empty until {@link #given} is called, which may be several times. */
  private final List<GivenConfig> handedOut = new ArrayList<>();

  /** After a command has run, names each {@code TOPIC:K=V} that it had no use for. */
  public static void reportUnused(CommandLine command) {
    for (Object mixin : command.getMixins().values()) {
      if (mixin instanceof ConfigOption option && !option.handedOut.isEmpty()) {
        List<String> unused = new ArrayList<>(option.handedOut.get(0).unusedTopics());
        option.handedOut.forEach(given -> unused.retainAll(given.unusedTopics()));
        for (String topic : unused) {
          command
              .getErr()
              .println(
                  "logdiff: --config: the settings for topic "
                      + topic
                      + " were not used; check the topic's name");
        }
      }
    }
  }

  /**
   * What was given, as far as it fits the replicas in some directories.
   *
   * @throws ParameterException as below, or if the ids in a file are not those of the replicas
   */
  public GivenConfig given(CommandLine command, EvidenceView view, List<List<Path>> directories) {
    ParseResult parsed = command.getParseResult();
    if (parsed.hasMatchedOption("--ignore-ids")) {
      return given(command).ignoringIds();
    }
    GivenConfig checked =
        given(command).checkedAgainst(IdentitiesOnDisk.ofArguments(view, directories));
    List<String> files = config.stream().filter(ConfigOption::isFile).toList();
    for (ForeignDescription each : checked.foreign()) {
      String message =
          parsed.hasMatchedOption("--redact")
              ? "--config: a description does not fit the replicas; a run without --redact says why"
              : "--config " + files.get(each.text()) + ": " + each.reason();
      if (each.isWrongFile()) {
        throw new ParameterException(
            command,
            message
                + ". Describe the cluster that these log dirs belong to, or leave the file out");
      }
      command
          .getErr()
          .println(
              "logdiff: "
                  + message
                  + (each.isWholeText()
                      ? ". The file was ignored"
                      : ". The description of that topic was ignored"));
    }
    return checked;
  }

  /**
   * What was given, for a command that gets its replicas later.
   *
   * @throws ParameterException if something of it is no setting, or a file cannot be read
   */
  public GivenConfig given(CommandLine command) {
    // The names in the notes have only letters, digits and punctuation.
    GivenConfig given =
        read(config, command, note -> command.getErr().println("logdiff: --config: " + note));
    handedOut.add(given);
    return given;
  }

  /** The same for values of the option that a report has recorded. */
  public static GivenConfig read(List<String> config, CommandLine command, Consumer<String> notes) {
    List<String> pairs = new ArrayList<>();
    List<String> texts = new ArrayList<>();
    String last = "";
    try {
      for (String each : config) {
        if (isFile(each)) {
          last = " " + each;
          texts.add(InputText.read(Path.of(each), LONGEST_FILE_BYTES));
          GivenConfig.of(List.of(), texts.subList(texts.size() - 1, texts.size()));
        } else if (!each.contains("=")) {
          throw new ParameterException(
              command, "--config " + each + ": no such file, and not of the form name=value");
        } else {
          pairs.add(each);
        }
      }
      last = "";
      GivenConfig given = GivenConfig.of(pairs, texts);
      given.notes().forEach(notes);
      return given;
    } catch (InvalidConfigException e) {
      throw new ParameterException(command, "--config" + last + ": " + e.getMessage());
    } catch (IOException e) {
      throw new ParameterException(command, "--config" + last + ": " + OutputFile.reason(e));
    }
  }

  private static boolean isFile(String text) {
    try {
      return Files.exists(Path.of(text));
    } catch (InvalidPathException e) {
      return false;
    }
  }
}
