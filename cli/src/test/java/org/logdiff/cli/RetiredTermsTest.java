package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * logdiff prints Kafka's terms, not words of its own. This reads every sentence in the sources, so
 * it also covers those that no sample makes the program print.
 */
class RetiredTermsTest {
  private static final Pattern RETIRED =
      Pattern.compile(
          "(?i)\\b(stor(y|ies)|likeliest|(other|another|first|second) reading|witness(es)?|exhibits?"
              + "|lineages?|part(ing|ed)|reigns?|gravestones?|end markers?|key map|protocol 2"
              + "|older protocol|(is|was|were|been) away|stop(ped)? in order|standstill|stands? still"
              + "|stop the clock|sound|heal(s|ed)?|stronger than|are wild|alive again)\\b");

  /** As in "law V, 5.1 d". The JSON field {@code rule} has these, and no text. */
  private static final Pattern CITATION =
      Pattern.compile("\\b([Ll]aw [A-Z]|section \\d|[Rr]ow [a-z]|5\\.[1-7] [a-z])\\b");

  /** People type what is printed, so a step prints the command that it means. */
  private static final Pattern EDIT_OF_COMMAND =
      Pattern.compile(
          "(?i)\\b(leave (it |such a partition |[^.\"]{0,40}partitions? [^.\"]{0,20})?out\\b|out of this step|omit|add --[a-z-]+"
              + "|give\\b[^.]{0,90}(instead|in place of)|in its place in|correct the list)");

  /** Comments are matched so that the quotes in them are passed over. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)/\\*.*?\\*/|//[^\\n]*|'(?:\\\\.|[^'\\\\])'|\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\\\n])*+\"");

  @Test
  void noSentenceInTheSourcesHasOne() throws IOException {
    List<String> found = new ArrayList<>();
    int sentences = 0;
    for (String module : List.of("format", "analysis", "live", "cli")) {
      for (Path file : files(Path.of(module, "src", "main", "java"))) {
        Matcher token = TOKEN.matcher(Files.readString(file).replaceAll("\"\\s+\\+ \"", ""));
        while (token.find()) {
          // A single word is the name of a JSON field or of a CSS class.
          if (token.group().startsWith("\"") && token.group().contains(" ")) {
            sentences++;
            note(RETIRED, file, token.group(), found);
          }
        }
      }
    }
    assertTrue(sentences > 1000, sentences + " sentences");
    assertEquals(List.of(), found);
  }

  @Test
  void noStepHasTheReaderEditItsCommands() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file :
        files(Path.of("analysis/src/main/java/org/logdiff/analysis/advice/plan/words"))) {
      TOKEN
          .matcher(Files.readString(file).replaceAll("\"\\s+\\+ \"", ""))
          .results()
          .filter(token -> token.group().startsWith("\""))
          .forEach(token -> note(EDIT_OF_COMMAND, file, token.group(), found));
    }

    // This option is the operator's answer, which no command may contain.
    assertEquals(List.of("QuestionWords.java: Add --no-unclean-election"), found);
  }

  @Test
  void noTranscriptHasOneOrCitesARule() throws IOException {
    List<String> found = new ArrayList<>();
    for (String folder : List.of("transcripts", "shell")) {
      for (Path file : files(Golden.RESOURCES.resolve(folder))) {
        String text = Files.readString(file);
        // JSON has these words as names of fields.
        String command = text.lines().findFirst().orElse("");
        if (file.toString().endsWith(".txt") && !command.contains("--json")) {
          noteAll(file, text, found);
        }
      }
    }
    assertEquals(List.of(), found);
  }

  /** The names of samples are paths, and stay. */
  private static void noteAll(Path file, String text, List<String> found) {
    String words =
        text.replaceAll("\\S*-(gravestone|tv\\d)\\S*|samples/\\S+", "").replaceAll("\\s+", " ");
    note(RETIRED, file, words, found);
    note(CITATION, file, words, found);
  }

  private static void note(Pattern terms, Path file, String text, List<String> found) {
    terms
        .matcher(text)
        .results()
        .forEach(term -> found.add(file.getFileName() + ": " + term.group()));
  }

  private static List<Path> files(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
