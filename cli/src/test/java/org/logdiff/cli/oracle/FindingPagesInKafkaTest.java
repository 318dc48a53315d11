package org.logdiff.cli.oracle;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.samples.Samples;

/**
 * What the pages of findings tell a reader to look for in the output of Kafka's dump tool is there,
 * with just the commands that the page gives.
 */
@ResourceLock(Resources.SYSTEM_OUT)
@ResourceLock(Resources.SYSTEM_ERR)
class FindingPagesInKafkaTest {
  /** Between them they have what pages speak of: ABORTs, open transactions, records without key. */
  private static final List<String> SAMPLES =
      List.of(
          "healthy/kafka2",
          "lost-commit-marker-tv2-stopped-cleaned/kafka2",
          "lost-tombstone/kafka3",
          "not-compacted/kafka1");

  private static final Pattern COMMAND = Pattern.compile("kafka-dump-log\\.sh (.*)");
  private static final Pattern FILES = Pattern.compile("--files (\\S+)");
  private static final Pattern GREP = Pattern.compile("grep (?:-n )?'([^']*)'");

  /** A field of the tool's output, by itself or with a value, as pages quote it. */
  private static final Pattern FIELD =
      Pattern.compile("`((?:[a-z]+[A-Z][a-zA-Z]*|count|isvalid|crc)(?:: [^`]*)?)`");

  @TempDir static Path evidence;

  @BeforeAll
  static void copy() throws IOException {
    for (String sample : SAMPLES) {
      Path copy = evidence.resolve(sample.replace('/', '-'));
      KafkaDump.copy(Samples.directory().resolve(sample), copy);
    }
    Path damaged = Files.createDirectories(evidence.resolve("damaged/foo-0"));
    byte[] log =
        Files.readAllBytes(
            Samples.directory().resolve("lost-tombstone/kafka1/foo-0/00000000000000000000.log"));
    log[17] ^= 1; // the checksum itself, so that the tool goes on to the records
    Files.write(damaged.resolve("00000000000000000000.log"), log);
  }

  @ParameterizedTest
  @EnumSource
  void whatToLookForIsThere(FindingKind kind) throws IOException {
    String page = Files.readString(Path.of("docs", "findings", kind.id() + ".md"));
    String section = page.substring(page.indexOf("## Confirm by hand"), page.indexOf("## Caution"));
    String shown = shown(section);
    List<String> missing =
        FIELD
            .matcher(section)
            .results()
            .map(field -> field.group(1))
            .filter(field -> !isIn(shown, field))
            .toList();
    assertTrue(missing.isEmpty(), () -> missing + " is not in the output of the page's commands");
  }

  /** By itself a field has any value; in payloads it stands as in JSON. */
  private static boolean isIn(String shown, String field) {
    return field.contains(": ")
        ? shown.contains(field)
        : shown.contains(field + ": ") || shown.contains('"' + field + "\":");
  }

  /** What all commands of the section print together. */
  private static String shown(String section) throws IOException {
    String commands = section.replaceAll("(?m)(\\\\|\\|)\\n +", "$1 ").replace("\\ ", "");
    StringBuilder shown = new StringBuilder();
    for (MatchResult command : COMMAND.matcher(commands).results().toList()) {
      String printed = run(command.group(1));
      assertFalse(printed.isBlank(), () -> "nothing is shown by " + command.group());
      shown.append(printed);
    }
    return shown.toString();
  }

  private static String run(String command) throws IOException {
    String[] pipe = command.split(" *\\| *", 2);
    Matcher files = FILES.matcher(pipe[0]);
    assertTrue(files.find(), command);
    List<String> arguments = new ArrayList<>(Arrays.asList(pipe[0].strip().split(" +")));
    String named = files.group(1);
    if (likeIt(named).isEmpty()) {
      return "no sample has such a file";
    }
    arguments.set(arguments.indexOf(named), likeIt(named));
    String printed = KafkaDump.printed(arguments);
    Matcher grep = GREP.matcher(pipe.length > 1 ? pipe[1] : "");
    if (!grep.find()) {
      return printed;
    }
    Pattern sought = Pattern.compile(grep.group(1).replace(": N ", ": [0-9]+ "));
    return printed
        .lines()
        .filter(line -> sought.matcher(line).find())
        .collect(Collectors.joining("\n"));
  }

  /** All files of the evidence that are of the same kind. */
  private static String likeIt(String named) throws IOException {
    String suffix = named.substring(named.lastIndexOf('.'));
    String topic =
        Stream.of("__transaction_state", "__cluster_metadata")
            .filter(named::startsWith)
            .findFirst()
            .orElse(suffix.equals(".checkpoint") ? "__cluster_metadata" : "foo");
    try (Stream<Path> all = Files.walk(evidence)) {
      return all.filter(file -> file.getFileName().toString().endsWith(suffix))
          .filter(file -> file.getParent().getFileName().toString().startsWith(topic))
          .map(Path::toString)
          .sorted()
          .collect(Collectors.joining(","));
    }
  }
}
