package org.logdiff.repair.run;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.live.file.DurableFiles;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.writer.KeyWriter;

/** What the steps of one run of a script share. */
public final class Run implements Closeable {
  public final PlanFile file;
  public final Arguments arguments;
  public final Variables variables;
  public final Console console;
  public final Outside outside;
  public final RepairLog log = new RepairLog();
  public final Operator operator;
  public final Waits waits;
  public final Picture picture = new Picture(this);
  public final Changes changes = new Changes(this);

  public final IsrWatch isrs = new IsrWatch(this);
  public final RepairFolder folder;
  private final List<Path> temporary = new ArrayList<>();

  /** A topic that vanishes is taken out of it. */
  public RepairPlan plan;

  private Cluster cluster;
  private State state;
  private PlanNotes notes;
  private volatile StateLock lock;

  public Run(
      PlanFile file, Arguments arguments, Variables variables, Console console, Outside outside)
      throws IOException {
    this.file = file;
    this.arguments = arguments;
    this.variables = variables;
    this.console = console;
    this.outside = outside;
    plan = file.plan();
    folder = new RepairFolder(this);
    operator = new Operator(console, log, arguments.acts());
    waits = new Waits(operator, outside, variables.longWait());
    use(new State(Files.createDirectory(work("no-state"))));
    picture.expectOnly(plan.origin().topicIds());
  }

  private void use(State opened) {
    state = opened;
    notes = new PlanNotes(state, plan.origin().planId(), acts());
  }

  /** False for a dry run. */
  public boolean acts() {
    return arguments.acts();
  }

  /** Checks that this is the cluster whose replicas were compared. */
  public void connect() {
    cluster = outside.connect(address().settings(console), variables.readTimeout());
    String planned = plan.origin().clusterId();
    if (!planned.equals(RepairPlan.UNKNOWN) && !planned.equals(cluster.id())) {
      throw new Stop(
          "%s is of cluster %s, but the replicas were of cluster %s."
              .formatted(address().server(), cluster.id(), planned));
    }
    log.add("cluster", cluster.id() + " at " + address().server());
  }

  /** Takes over what earlier runs on this cluster have left. */
  public void openState() throws IOException {
    Path kept = variables.stateDirectory(cluster.id());
    if (acts()) {
      try {
        DurableFiles.createDirectories(kept);
        lock = StateLock.take(kept);
      } catch (IOException e) {
        throw new Stop(
            "%s cannot be written (%s). Set STATE_DIR to a directory that can."
                .formatted(kept, OutputFile.reason(e)));
      }
    }
    State opened = acts() ? new State(kept) : State.copyOf(kept, work("state"));
    opened.takeOver(cluster.id(), kept);
    use(opened);
    folder.choose();
    if (acts()) {
      openLog(kept);
    }
  }

  /**
   * From now on, each look stops if a topic of the plan or of the notes has vanished.
   *
   * @param visible the topics that this client can see
   */
  public void expectTopics(Set<String> visible) {
    picture.expectOnly(plan.origin().topicIds());
    Map<String, String> noted = state.topicIds();
    picture.include(noted.keySet());
    noted.forEach((topic, id) -> {
      if (visible.contains(topic) && !id.equals(RepairPlan.UNKNOWN)) {
        picture.expect(topic, id);
      }
    });
  }

  /** A script that only writes tombstones keeps its notes with its other files. */
  public void openOwnState() throws IOException {
    use(new State(DurableFiles.createPrivateDirectory(folder.create().resolve("state"))));
    log.writeTo(folder.path().resolve(RepairLog.NAME));
  }

  /** A full or read-only disk must not keep a run from undoing its changes. */
  private void openLog(Path stateDirectory) throws IOException {
    try {
      log.writeTo(folder.create().resolve(RepairLog.NAME));
    } catch (IOException | Stop _) {
      log.writeTo(stateDirectory.resolve(RepairLog.NAME));
    }
  }

  public String hostName() {
    return variables.get("HOSTNAME").orElse("host");
  }

  /** Notes the partitions of this plan, before its first change. */
  public void rememberRepair() throws IOException {
    folder.claim(plan.origin().topicIds().keySet());
    state.topics.remember(
        1,
        plan.origin().topicIds().keySet().stream()
            .map(topic -> Notes.Line.of(topic, picture.topics().get(topic).id()))
            .toList());
    state.repairing.remember(2, plan.rounds().repaired().stream().map(Notes.Line::of).toList());
    Map<TopicPartition, List<Integer>> lists = new LinkedHashMap<>();
    for (TopicPartition partition : state.repairing.partitions()) {
      picture
          .find(partition)
          .filter(now -> !now.isBeingReassigned())
          .ifPresent(now -> lists.put(partition, now.replicas()));
    }
    state.replicas.rememberLists(lists);
  }

  /** What the plan has noted holds only for the file that its own run has saved. */
  public void forgetPlan() {
    notes = new PlanNotes(state, "none", acts());
  }

  public Address address() {
    return arguments.address().orElseThrow();
  }

  public Cluster cluster() {
    return cluster;
  }

  public State state() {
    return state;
  }

  public PlanNotes notes() {
    return notes;
  }

  public boolean hasLock() {
    return lock != null;
  }

  /** A file that is removed when the run ends. */
  public Path work(String name) {
    return file.work().resolve(name);
  }

  /** Has a directory removed when the run ends. */
  public Path removedAtEnd(Path directory) {
    temporary.add(directory);
    return directory;
  }

  /** The writer, with the journal in which it notes its records. */
  public KeyWriter writer(Path journal) {
    return new KeyWriter(
        cluster.leaders(),
        journal,
        variables.readTimeout(),
        variables.longWait(),
        operator::say,
        change -> log.add("change", change));
  }

  /** This script's command for the same cluster, with other options. */
  public String command(List<String> options) {
    return Stream.of(List.of("bash", file.name(), "--execute"), options, address().operands())
        .flatMap(List::stream)
        .map(PosixShell::word)
        .collect(Collectors.joining(" "));
  }

  /** The beginning of a command that changes the settings of one of the topics or brokers. */
  public String kafkaConfigs(String entityType, Object name) {
    return "kafka-configs.sh --bootstrap-server %s%s --alter --entity-type %s --entity-name %s"
        .formatted(
            PosixShell.word(address().server()),
            address()
                .propertiesFile()
                .map(each -> " --command-config " + PosixShell.word(each))
                .orElse(""),
            entityType,
            name);
  }

  public void releaseLock() throws IOException {
    if (lock != null) {
      lock.release();
    }
  }

  @Override
  public void close() throws IOException {
    isrs.close();
    temporary.forEach(TemporaryFiles::remove);
    if (cluster != null) {
      cluster.close();
    }
  }
}
