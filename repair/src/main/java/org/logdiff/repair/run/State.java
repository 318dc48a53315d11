package org.logdiff.repair.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.logdiff.cli.compare.script.RepairPlan;

/**
 * The state directory. All scripts for one cluster share it, also those of earlier releases, so
 * that the last round of a repair can undo what the first has changed. Beside these files, it has
 * the owners' answers about each file of saved values, in {@code decisions.*}.
 */
public final class State {
  private static final String PARTITION = "\\S+ \\d{1,9}";
  private static final String IDS = " \\d{1,9}(,\\d{1,9})*";
  private static final String ANY = ".*";

  public final Path directory;

  /** PLAN_ID and then what {@link PlanNotes} says. */
  final Notes done;

  /** TOPIC TOPIC_ID, for the topics in the other files. */
  public final Notes topics;

  /** TOPIC PARTITION, which must be consistent before anything is undone. */
  public final Notes repairing;

  /** TOPIC PARTITION REPLICAS, as they were before the leadership was first moved. */
  public final Notes order;

  /** TOPIC PARTITION REPLICAS, of which the repair must leave as many. */
  public final Notes replicas;

  /** TOPIC, whose compaction a script has paused. */
  public final Notes paused;

  /** TOPIC NAMESPACE NAME EARLIER_ANNOTATION, for each KafkaTopic that was paused. */
  public final Notes resources;

  /** topics|brokers NAME SETTING EARLIER_VALUE, for each throttle that is set. */
  public final Notes throttle;

  /** PLAN_ID CHECKSUM BYTES FILE, for saved values. A plan's last row counts. */
  public final Notes values;

  /** The path of each journal of the writer. */
  public final Notes journals;

  /** TOPIC PARTITION TOPIC_ID BROKER SOURCES REPLICAS DONE_ROW, while a broker is taken out. */
  public final Notes rebuild;

  /**
   * TOPIC PARTITION SOURCES PAUSED|LIFTED BACKUP, for what the replicas must be proven to serve.
   */
  public final Notes unproven;

  /** TOPIC FOLDER PLAN_ID, of the round that has made the topic's first change. */
  public final Notes folders;

  /** TOPIC PARTITION BROKER, which takes the place of the broker in {@link #rebuild}. */
  public final Notes spares;

  /** TOPIC PARTITION OFFSET, as they were when the last copies began. */
  public final Notes highWatermarks;

  /** TOPIC EARLIER_VALUE, whose unclean elections are switched off during a copy. */
  public final Notes unclean;

  /** TOPIC PARTITION REPLICAS, for each order that has replaced the one in {@link #order}. */
  public final Notes moved;

  /**
   * topics|brokers NAME SETTING VALUES, which scripts have put in the place of {@link #throttle}.
   */
  public final Notes throttled;

  private final Notes cluster;

  State(Path directory) throws IOException {
    this.directory = directory;
    done = notes("done", ANY);
    topics = notes("topics", "\\S+ \\S+");
    repairing = notes("repairing", PARTITION);
    order = notes("order", PARTITION + IDS);
    replicas = notes("replicas", PARTITION + IDS);
    paused = notes("paused", "\\S+");
    resources = notes("resources", "\\S+ \\S+ \\S+.*");
    throttle = notes("throttle", "(topics \\S+|brokers \\d{1,9}) \\S+.*");
    values = notes("values", "\\S+ \\d+ \\d+ .+");
    journals = notes("journals", ANY);
    rebuild = notes("rebuild", PARTITION + " \\S+ \\d{1,9}" + IDS + IDS + " .+");
    unproven = notes("unproven", PARTITION + IDS + " \\w+ .+");
    folders = notes("folders", "\\S+ [\\w.-]+ \\S+");
    spares = notes("spares", PARTITION + " \\d{1,9}");
    highWatermarks = notes("high-watermarks", PARTITION + " \\d{1,18}");
    unclean = notes("unclean", "\\S+.*");
    moved = notes("moved", PARTITION + IDS);
    throttled = notes("throttled", "(topics \\S+|brokers \\d{1,9}) \\S+.*");
    cluster = notes("cluster", "\\S+");
  }

  private Notes notes(String name, String form) throws IOException {
    return new Notes(directory.resolve(name), form);
  }

  /** A dry run works on a copy. */
  static State copyOf(Path kept, Path copy) throws IOException {
    if (Files.isDirectory(kept)) {
      PathUtils.copyDirectory(kept, copy);
    }
    return new State(Files.createDirectories(copy));
  }

  /**
   * @param shown the directory as the operator knows it
   */
  void takeOver(String clusterId, Path shown) throws IOException {
    if (!topics.isEmpty() && !cluster.topics().equals(List.of(clusterId))) {
      throw new Stop(
          shown + " holds unfinished work on another cluster. Set STATE_DIR to another directory.");
    }
    cluster.replace(List.of(Notes.Line.of(clusterId)));
    // The scripts of early releases note the replicas only in these two files.
    replicas.remember(2, order.lines());
    replicas.remember(
        2,
        rebuild.lines().stream()
            .map(line -> Notes.Line.of(line.partition(), line.field(5)))
            .toList());
  }

  /** The files whose rows begin with a topic. The ids come last, for a run that is killed. */
  private List<Notes> byTopic() {
    return List.of(
        spares,
        highWatermarks,
        unclean,
        moved,
        repairing,
        order,
        replicas,
        paused,
        resources,
        unproven,
        folders,
        rebuild,
        topics);
  }

  /** The topics that the notes name, each with its id or {@link RepairPlan#UNKNOWN}. */
  public Map<String, String> topicIds() {
    Map<String, String> ids = new LinkedHashMap<>();
    topics.lines().forEach(line -> ids.put(line.topic(), line.field(1)));
    rebuild.lines().forEach(line -> ids.putIfAbsent(line.topic(), line.field(2)));
    byTopic().stream()
        .flatMap(each -> each.topics().stream())
        .forEach(topic -> ids.putIfAbsent(topic, RepairPlan.UNKNOWN));
    throttle.lines().stream()
        .filter(line -> line.field(0).equals("topics"))
        .forEach(line -> ids.putIfAbsent(line.field(1), RepairPlan.UNKNOWN));
    return ids;
  }

  /** What was noted for a vanished topic says nothing about a new topic of the same name. */
  public void forgetTopics(Collection<String> vanished) throws IOException {
    done.forget(line -> vanished.contains(line.field(2)) && line.field(3).matches("\\d+"));
    for (Notes each : List.of(throttle, throttled)) {
      each.forget(line -> line.field(0).equals("topics") && vanished.contains(line.field(1)));
    }
    for (Notes each : byTopic()) {
      each.forgetTopics(vanished);
    }
  }

  /** Whether some round has left a change in one of these topics. */
  public boolean hasChangesIn(Collection<String> visible) {
    return Stream.of(unproven, order, paused, resources, unclean)
        .flatMap(each -> each.topics().stream())
        .anyMatch(visible::contains);
  }

  /** Whether the broker of the interrupted rebuild has deleted its directories. */
  public boolean isDropped() {
    return Files.exists(directory.resolve("dropped"));
  }

  public void setDropped(boolean isDropped) throws IOException {
    if (isDropped) {
      Files.write(directory.resolve("dropped"), new byte[0]);
    } else {
      Files.deleteIfExists(directory.resolve("dropped"));
    }
  }

  /** Release 0.6.0 had this one journal. */
  public Path firstJournal() {
    return directory.resolve("writer");
  }

  public List<Path> allJournals() {
    return Stream.concat(
            Stream.of(firstJournal()), journals.lines().stream().map(line -> Path.of(line.text())))
        .distinct()
        .toList();
  }

  public void rememberJournal(Path journal) throws IOException {
    journals.add(Lists.except(List.of(new Notes.Line(journal.toString())), journals.lines()));
  }
}
