package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decision;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.cli.output.decode.RecordDecoder;

/** Reads what the operator has given: tables, lists, and directories of both. */
public final class Answers {
  private static final Pattern WITH_TOPIC = Pattern.compile("([\\w.-]+)=(.+)");

  /**
   * @param skipped the files of a directory that have no topic's name
   */
  public record Read(List<FilledTable.Read> tables, List<KeyList.Read> lists, List<Path> skipped) {}

  /** Has a reason for each file that cannot be used. */
  public static final class Refused extends BadInput {
    private static final long serialVersionUID = 1L;
    private final transient List<String> reasons;

    private Refused(List<String> reasons) {
      super(String.join(" ", reasons));
      this.reasons = reasons;
    }

    public List<String> reasons() {
      return reasons;
    }
  }

  /** A file, and the topic that the operator has named for it. */
  private record Given(TextFile file, Optional<String> topic, Optional<Character> tableDelimiter) {}

  private final Decisions decisions;
  private final Path scratch;
  private final Set<String> topics = new TreeSet<>();
  private final List<Given> files = new ArrayList<>();
  private final List<Path> skipped = new ArrayList<>();
  private final Set<String> refusals = new LinkedHashSet<>();
  private final Set<String> listedTopics = new TreeSet<>();

  public Answers(Decisions decisions, List<String> answers, Path scratch) throws IOException {
    this.scratch = scratch;
    this.decisions = decisions;
    decisions.scope().values().forEach(each -> topics.add(each.topic()));
    for (String answer : answers) {
      Matcher named = WITH_TOPIC.matcher(answer);
      if (named.matches() && !Files.exists(Path.of(answer))) {
        add(path(named.group(2)), Optional.of(named.group(1)));
      } else if (Files.isDirectory(path(answer))) {
        addDirectory(path(answer));
      } else {
        add(path(answer), Optional.empty());
      }
    }

    // A table settles the lists before it, and must not hide one that came with it.
    files.sort(Comparator.comparing(each -> each.tableDelimiter().isEmpty()));
  }

  private void addDirectory(Path directory) throws IOException {
    int earlier = files.size() + refusals.size();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.sorted().toList()) {
        if (topicInName(entry).isPresent()) {
          add(entry, topicInName(entry));
        } else {
          skipped.add(entry);
        }
      }
    }
    if (files.size() + refusals.size() == earlier) {
      throw new BadInput(
          "No file in "
              + directory
              + " has the name of a topic with disputed keys, as in TOPIC.txt.");
    }
  }

  /** No shell has seen a path that was typed at the prompt. */
  private static Path path(String typed) {
    String bare = typed.replaceFirst("^(['\"])(.*)\\1$", "$2");
    return Path.of(
        bare.startsWith("~/") ? System.getProperty("user.home") + bare.substring(1) : bare);
  }

  private void add(Path path, Optional<String> topic) throws IOException {
    try {
      for (TextFile file :
          Workbook.isOne(path) ? Workbook.answersIn(path, scratch) : List.of(TextFile.of(path))) {
        files.add(new Given(file, topic, FilledTable.delimiterOf(file)));
      }
    } catch (BadInput e) {
      refusals.add(e.getMessage());
    }
  }

  private Optional<String> topicInName(Path file) {
    String name = file.getFileName().toString();
    return Stream.of(name, name.replaceFirst("\\.(txt|csv|tsv|keys|list|xlsx)$", ""))
        .filter(topics::contains)
        .findFirst();
  }

  /**
   * @param isWrittenSince whether the log has a newer record of a key than the saved file
   * @throws Refused after all files are read, so that one run names each that has to be corrected
   */
  public Read read(
      Optional<Copies> copies, RecordDecoder decoder, Predicate<SavedKey> isWrittenSince)
      throws IOException {
    Decision[] ofTables = new Decision[decisions.saved().size()];
    List<FilledTable.Read> tables = new ArrayList<>();
    List<KeyList.Read> lists = new ArrayList<>();
    for (Given given : files) {
      TextFile file = given.file();
      try {
        if (given.tableDelimiter().isPresent()) {
          tables.add(
              FilledTable.read(
                  file, given.tableDelimiter().get(), decisions, ofTables, copies, isWrittenSince));
          continue;
        }
        file.requireUnicode();
        Set<String> inRows = ListLayout.topicsIn(file, topics);
        for (String topic :
            given.topic().isEmpty() && !inRows.isEmpty() ? inRows : Set.of(topicOf(given))) {
          noteListOf(topic, file);
          List<ListLayout> layouts =
              ListLayout.of(file, Optional.of(topic).filter(any -> !inRows.isEmpty()));
          lists.add(new KeyList(topic, decisions, decoder, isWrittenSince).read(layouts, copies));
        }
      } catch (BadInput e) {
        refusals.add(e.getMessage());
      }
    }
    if (!refusals.isEmpty()) {
      throw new Refused(List.copyOf(refusals));
    }
    return new Read(tables, lists, skipped);
  }

  private void noteListOf(String topic, TextFile file) throws BadInput {
    if (!topics.contains(topic) || decisions.saved().size() == 0) {
      throw new BadInput(
          "%s cannot be used, because no key of %s is to be decided. If the repair may be done already, run this again without that list. Otherwise correct the topic."
              .formatted(file.path(), topic));
    } else if (!listedTopics.add(topic)) {
      throw new BadInput(
          "There are two lists of %s. Give only the one that is true today.".formatted(topic));
    }
  }

  private String topicOf(Given list) throws BadInput {
    List<String> asked =
        decisions.scope().values().stream()
            .filter(each ->
                each.correct().isEmpty() && each.acceptance().isEmpty() && !each.isOfFramework())
            .map(ScopedPartition::topic)
            .distinct()
            .toList();
    return list.topic()
        .or(() -> topicInName(list.file().path()))
        .or(() -> asked.stream().findFirst().filter(any -> asked.size() == 1))
        .or(() -> topics.stream().findFirst().filter(any -> topics.size() == 1))
        .orElseThrow(() ->
            new BadInput(
                "%s is not the table, and names no topic. Give a list as TOPIC=%1$s, for one of these topics: %s."
                    .formatted(list.file().path(), String.join(", ", topics))));
  }
}
