package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.text.Phrases;

/** Reads what the operator has given: tables, lists, and directories of both. */
final class Answers {
  private static final Pattern WITH_TOPIC = Pattern.compile("([\\w.-]+)=(.+)");

  /** A file, and the topic that the operator has named for it. */
  private record Given(TextFile file, Optional<String> topic, Optional<Character> tableDelimiter) {}

  private final Decisions decisions;
  private final Set<String> topics = new TreeSet<>();
  private final List<Given> files = new ArrayList<>();

  Answers(Decisions decisions, List<String> answers) throws IOException {
    this.decisions = decisions;
    decisions.scope().values().forEach(each -> topics.add(each.topic()));
    for (String answer : answers) {
      Matcher named = WITH_TOPIC.matcher(answer);
      if (named.matches() && !Files.exists(Path.of(answer))) {
        add(path(named.group(2)), Optional.of(named.group(1)));
      } else if (Files.isDirectory(path(answer))) {
        try (Stream<Path> entries = Files.list(path(answer))) {
          for (Path entry : entries.sorted().toList()) {
            if (topicInName(entry).isPresent()) {
              add(entry, topicInName(entry));
            }
          }
        }
      } else {
        add(path(answer), Optional.empty());
      }
    }
    if (files.isEmpty() && !answers.isEmpty()) {
      throw new BadInput(
          "No file in "
              + answers.get(0)
              + " has the name of a topic with disputed keys, as in TOPIC.txt.");
    }
    // A table is the more exact answer, so it is read last.
    files.sort(Comparator.comparing(each -> each.tableDelimiter().isPresent()));
  }

  /** No shell has seen a path that was typed at the prompt. */
  private static Path path(String typed) {
    String bare = typed.replaceFirst("^(['\"])(.*)\\1$", "$2");
    return Path.of(
        bare.startsWith("~/") ? System.getProperty("user.home") + bare.substring(1) : bare);
  }

  private void add(Path path, Optional<String> topic) throws IOException {
    TextFile file = TextFile.of(path);
    files.add(new Given(file, topic, FilledTable.delimiterOf(file)));
  }

  private Optional<String> topicInName(Path file) {
    String name = file.getFileName().toString();
    return Stream.of(name, name.replaceFirst("\\.(txt|csv|tsv|keys|list)$", ""))
        .filter(topics::contains)
        .findFirst();
  }

  boolean hasList() {
    return files.stream().anyMatch(each -> each.tableDelimiter().isEmpty());
  }

  /** Returns the sentences that say what each file has decided. */
  List<String> apply(Copies copies, RecordDecoder decoder, Path missingFile) throws IOException {
    List<String> sentences = new ArrayList<>();
    for (Given given : files) {
      TextFile file = given.file();
      if (given.tableDelimiter().isPresent()) {
        long count = FilledTable.read(file, given.tableDelimiter().get(), decisions);
        sentences.add(file.path() + " decides " + Phrases.count(count, "key", "keys") + ".");
        continue;
      }
      Set<String> inRows = ListLayout.topicsIn(file, topics);
      for (String topic :
          given.topic().isEmpty() && !inRows.isEmpty() ? inRows : Set.of(topicOf(given))) {
        if (topics.contains(topic)) {
          List<ListLayout> layouts =
              ListLayout.of(file, Optional.of(topic).filter(any -> !inRows.isEmpty()));
          sentences.addAll(
              new KeyList(topic, decisions, decoder).decide(layouts, copies, missingFile));
        } else {
          sentences.add(
              file.path() + " is not used, because no key of " + topic + " is to be decided.");
        }
      }
    }
    return sentences;
  }

  private String topicOf(Given list) throws BadInput {
    return list.topic()
        .or(() -> topicInName(list.file().path()))
        .or(() -> topics.stream().findFirst().filter(any -> topics.size() == 1))
        .orElseThrow(
            () ->
                new BadInput(
                    "%s is not the table, and names no topic. Give a list as TOPIC=%1$s, for one of these topics: %s."
                        .formatted(list.file().path(), String.join(", ", topics))));
  }
}
