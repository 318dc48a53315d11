package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.cli.manual.CompletionWords;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/** What an option or parameter can be, by its label. */
final class CandidateWords {
  private static final int MOST_OFFSETS = 12;

  private final ShellSession session;
  private final ShellTree tree;
  private final CandidateNames names;

  CandidateWords(ShellSession session, ShellTree tree) {
    this.session = session;
    this.tree = tree;
    names = new CandidateNames(session);
  }

  /**
   * Words that fit; they need not begin with what is typed already.
   *
   * @param label of the option's or parameter's value
   * @param word what is typed of it
   * @param before the words before it, the command's name first
   */
  List<String> of(String command, String label, String word, List<String> before) {
    return switch (label) {
      case "PLACE" -> places(word);
      case "FILE", "DIR", "PATH" ->
          Stream.concat(
                  paths(session.view(), word).stream(),
                  List.of("inspect", "check").contains(command) ? filesHere() : Stream.empty())
              .distinct()
              .toList();
      case "KIND" ->
          List.of("batches", "markers").contains(command)
              ? BatchFilter.KINDS
              : CompletionWords.of(label);
      case "T-P" -> session.holdings().partitions().stream().map(TopicPartition::toString).toList();
      case "GLOB" ->
          session.holdings().partitions().stream().map(TopicPartition::topic).distinct().toList();
      case "OFFSET" -> offsets();
      case "N" -> command.equals("clean") ? offsets() : List.of();
      case "WHERE" -> Stream.concat(GotoCommand.words().stream(), offsets().stream()).toList();
      case "WHAT" ->
          before.contains("mark") ? List.copyOf(session.record().marks().keySet()) : List.of();
      case "STEP" -> StepCommand.UNITS;
      case "SOUGHT" -> FindCommand.words();
      case "SETTING" -> SetCommand.names();
      case "CHOICE" -> SetCommand.choices(before.get(1));
      case "THING" -> ShowCommand.words();
      case "FINDING" -> findings();
      case "ID" ->
          before.getLast().equals("--transactional-id") ? names.transactionalIds() : List.of();
      case "KEY", "WORD" -> names.keysAndGroups();
      case "TEXT" -> before.getLast().equals("key") ? names.keysAndGroups() : List.of();
      case "COMMAND" -> tree.names();
      default -> CompletionWords.of(label);
    };
  }

  /** The current offset, and those to which the first findings lead. */
  private List<String> offsets() {
    Set<Long> offsets = new TreeSet<>();
    session.numbered().stream()
        .filter(numbered ->
            session
                .position()
                .partition()
                .map(p -> p.toString().equals(numbered.partition()))
                .orElse(true))
        .flatMapToLong(numbered ->
            LongStream.concat(
                FindingCommand.offset(numbered).stream(),
                numbered.citedOffsets().stream().limit(1).mapToLong(Long::longValue)))
        .distinct()
        .limit(MOST_OFFSETS)
        .forEach(offsets::add);
    session.position().offset().ifPresent(offsets::add);
    return offsets.stream().map(String::valueOf).toList();
  }

  private List<String> findings() {
    return session.numbered().stream()
        .map(numbered -> Integer.toString(numbered.number()))
        .toList();
  }

  private Stream<String> filesHere() {
    return session.holdings().at(session.position()).stream()
        .flatMap(replica -> session.places().files(replica).stream());
  }

  /** Files and directories, the latter with a slash. */
  private static List<String> paths(EvidenceView view, String word) {
    int slash = word.lastIndexOf('/');
    String prefix = word.substring(0, slash + 1);
    try {
      return view.list(Path.of(prefix.isEmpty() ? "." : prefix)).stream()
          .map(entry -> prefix + entry.name() + (entry.isDirectory() ? "/" : ""))
          .toList();
    } catch (IOException | InvalidPathException e) {
      return List.of(); // nothing is there to be named
    }
  }

  /** What can be entered from here, or from the place that is typed before the last slash. */
  private List<String> places(String word) {
    int slash = word.lastIndexOf('/');
    String prefix = word.substring(0, slash + 1);
    List<Position> from =
        prefix.isEmpty()
            ? List.of(session.position())
            : session.places().all(session.position(), prefix);
    List<String> entries = new ArrayList<>();
    from.forEach(position -> children(position, entries));
    if (prefix.isEmpty() && session.position().broker().isPresent()) {
      session.holdings().brokers().forEach(broker -> entries.add(broker + "/"));
    }
    if (prefix.isEmpty() && !word.isEmpty()) {
      session.holdings().partitions().forEach(partition -> entries.add(partition.toString()));
    }
    return entries.stream().map(name -> prefix + name).distinct().toList();
  }

  private void children(Position position, List<String> entries) {
    if (position.broker().isEmpty()) {
      session.holdings().brokers().forEach(broker -> entries.add(broker + "/"));
    }
    if (position.partition().isEmpty()) {
      session.holdings().held().replicas().stream()
          .filter(replica ->
              position.broker().map(session.holdings().placeOf(replica)::equals).orElse(true))
          .forEach(replica -> entries.add(replica.partition().toString()));
    } else if (position.broker().isPresent() && position.file().isEmpty()) {
      entries.addAll(session.places().files(position));
    }
  }
}
