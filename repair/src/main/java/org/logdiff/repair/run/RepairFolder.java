package org.logdiff.repair.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.live.file.DurableFiles;

/**
 * The one folder of a repair, for its backups, saved keys, change files and log. A later round
 * keeps the folder of the round whose changes it takes over.
 */
public final class RepairFolder {
  private static final String NOTE = "folder";
  private static final int LONGEST_TOPIC_CHARACTERS = 60;
  private static final int ID_CHARACTERS = 8;

  private final Run run;
  private String name;

  RepairFolder(Run run) {
    this.run = run;
    name = ownName(run.plan.origin());
  }

  /** As in {@code repair-orders-2026-11-30-3fa2c1d8}, with the first topic and the plan's id. */
  private static String ownName(RepairPlan.Origin origin) {
    Stream<String> topic =
        origin.topicIds().keySet().stream()
            .sorted()
            .limit(1)
            .map(each -> head(each, LONGEST_TOPIC_CHARACTERS));
    return Stream.of(
            Stream.of("repair"),
            topic,
            Stream.of(
                origin.madeAt().replaceFirst("T.*", ""), head(origin.planId(), ID_CHARACTERS)))
        .flatMap(each -> each)
        .filter(each -> !each.isEmpty())
        .collect(Collectors.joining("-"));
  }

  private static String head(String text, int characters) {
    return text.substring(0, Math.min(characters, text.length()));
  }

  /** Once the state is open. */
  void choose() throws IOException {
    Set<String> topics = run.plan.origin().topicIds().keySet();
    name =
        Stream.concat(
                run.notes().noted(NOTE).stream().map(Notes.Line::text),
                run.state().folders.lines().stream()
                    .filter(line -> topics.isEmpty() || topics.contains(line.topic()))
                    .map(line -> line.field(1)))
            .findFirst()
            .orElse(name);
    run.notes().markDone(NOTE + " " + name);
  }

  /** Before the first change of a topic, so that the notes show which round has begun. */
  void claim(Collection<String> topics) throws IOException {
    run.state()
        .folders
        .remember(
            1,
            topics.stream()
                .filter(topic -> !run.state().hasChangesIn(List.of(topic)))
                .map(topic -> Notes.Line.of(topic, name, run.plan.origin().planId()))
                .toList());
  }

  /** The topics in which no earlier round had left a change. */
  public List<String> topicsBegunByPlan() {
    return run.state().folders.lines().stream()
        .filter(line -> line.field(2).equals(run.plan.origin().planId()))
        .map(Notes.Line::topic)
        .toList();
  }

  /** BACKUP_DIR, or else the script's directory. */
  public Path parent() {
    return run.variables
        .get("BACKUP_DIR")
        .map(directory -> Path.of(directory).toAbsolutePath().normalize())
        .orElse(run.file.path().getParent());
  }

  /** It may not exist yet. */
  public Path path() {
    return parent().resolve(name);
  }

  public Path create() {
    try {
      if (!Files.isDirectory(parent())) {
        throw new NoSuchFileException(parent().toString());
      }
      return DurableFiles.createPrivateDirectory(path());
    } catch (IOException e) {
      throw cannotWrite(e);
    }
  }

  /**
   * A new directory, such as {@code backup} and then {@code backup-2}. The files that belong to a
   * directory have its name before a dot, so a name stays taken while one of those exists.
   */
  public Path newDirectory(String kind) {
    try (Stream<Path> entries = Files.list(create())) {
      Set<String> taken =
          entries
              .map(each -> each.getFileName().toString().replaceFirst("\\..*", ""))
              .collect(Collectors.toSet());
      String free = kind;
      for (int number = 2; taken.contains(free); number++) {
        free = kind + "-" + number;
      }
      return DurableFiles.createPrivateDirectory(path().resolve(free));
    } catch (IOException e) {
      throw cannotWrite(e);
    }
  }

  private Stop cannotWrite(IOException problem) {
    return new Stop(
        "no backup can be made in %s (%s). Set BACKUP_DIR to a directory with room for all replicas."
            .formatted(
                parent(),
                problem instanceof NoSuchFileException
                    ? "it does not exist"
                    : OutputFile.reason(problem)));
  }
}
