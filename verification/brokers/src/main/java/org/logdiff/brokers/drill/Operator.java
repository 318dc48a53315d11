package org.logdiff.brokers.drill;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.server.Server;

/**
 * Somebody who knows {@code docs/04-incidents.md} and nothing else. Each entry of the runbook is a
 * method here, which asks logdiff and hands the answer to a {@link PlanFollower}.
 */
final class Operator {
  private static final Set<String> REPEATED = Set.of("keep-stopped", "start-broker", "compare");
  private static final String ACCEPTED = "accepted-losses.known";
  private static final Pattern MOVED_FOLDER = Pattern.compile("((.+)-(\\d+))\\.\\w+");

  private final Scene scene;
  private final Site cluster;

  /** The gist of each answer whose plan has been followed, or is being followed. */
  private final Set<Set<String>> known = new HashSet<>();

  /** The actions that have been carried out, which a later plan may have again. */
  private final Set<List<Object>> done = new HashSet<>();

  private final Map<Server, Answer> startAnswers = new HashMap<>();

  /** The arguments of the runs that have examined the brokers' present files. */
  private boolean hasAskedCluster;

  private final Set<String> questions = new LinkedHashSet<>();

  private boolean hasAskedStart;

  private final List<Scene.Act> afterNextStart = new ArrayList<>();

  /** The brokers that a plan has said to leave stopped, until a step starts them by name. */
  final Set<Server> keptStopped = new HashSet<>();

  /** The deleted topics that have been exported with all their partitions. */
  final Set<String> exportedTopics = new HashSet<>();

  /**
   * The commands that have produced records of a recreated topic, without the folders of their
   * files.
   */
  final Set<String> produced = new HashSet<>();

  /** The simulations of a start that have been typed as a plan prints them. */
  final Set<String> typed = new HashSet<>();

  private final Set<String> knownFiles = new LinkedHashSet<>();
  private String answerOptions = "";

  /** The folders into which a plan has moved deleted segments whose records may be needed. */
  private final Map<Path, TopicPartition> movedForRoom = new TreeMap<>();

  Operator(Scene scene) {
    this.scene = scene;
    cluster = scene.cluster;
  }

  /** "Deleted keys are back", for all partitions. */
  void deletedKeysAreBack() throws Exception {
    follow(ask(allLogDirs() + topicsFile() + " --plan"));
  }

  /** The same entry, without any copies. */
  void compareRunningCluster(String topic) throws Exception {
    follow(ask("--bootstrap-server \"$BOOTSTRAP_SERVER\" --topic " + topic + " --plan"));
  }

  /** What the printed plan has where its JSON has a placeholder for the evidence. */
  String lastEvidence() throws IOException {
    return hasAskedCluster ? "--bootstrap-server \"$BOOTSTRAP_SERVER\"" : allLogDirs();
  }

  /** The same entry, if no broker runs that could describe the topics. */
  void clusterIsDown() throws Exception {
    follow(ask(allLogDirs() + " --plan"));
  }

  /** "A topic was deleted by mistake". The seed chooses between its two ways. */
  void topicWasDeleted(String topic) throws Exception {
    if (cluster.broker.isRunning() && cluster.admin().listTopics().names().get().contains(topic)) {
      return; // the plan for the other mishap has brought it back
    }
    String moved = foldersWithMoved(topic);
    if (scene.random.nextBoolean() || !moved.isEmpty()) {
      export(topic, allLogDirs() + moved);
    } else {
      salvage(scene.ledger.partitionsOf(topic), "");
    }
  }

  /** The same entry, by the way that needs no downtime. */
  void topicWasDeletedAndNoBrokerMayStop(String topic) throws Exception {
    export(topic, allLogDirs());
  }

  /** "Add the folders that you moved the directories to", as another plan may have had done. */
  private String foldersWithMoved(String topic) throws IOException {
    Path backup = Files.createDirectories(cluster.directory.resolve("backup"));
    try (Stream<Path> entries = Files.walk(backup, 2)) {
      return entries
          .filter(entry -> entry.getFileName().toString().matches(topic + "-\\d+\\..*-delete"))
          .map(entry -> " " + entry.getParent())
          .distinct()
          .collect(Collectors.joining());
    }
  }

  /** The same entry, if the topic has been created again: only the old directories are given. */
  void topicWasCreatedAgain(String topic) throws Exception {
    String logDirs = cluster.setup.jbod() ? "kafka1/*/" : "kafka1/";
    if (scene.random.nextBoolean()) {
      export(topic, logDirs + topic + "-*-delete");
    } else {
      salvage(scene.ledger.partitionsOf(topic), partition -> logDirs + partition + ".*-delete", "");
    }
  }

  private void export(String topic, String directories) throws Exception {
    follow(
        ask(
            "export %s --topic %s --skip-open --as %s --out %2$s-export/"
                .formatted(directories, topic, formFor(topic))));
  }

  /**
   * "Retention was lowered by mistake". The seed lets some operators go by "May I start this
   * broker?" instead, as somebody would who has not looked for that entry.
   *
   * @param putBack sets the retention back, which takes a running broker
   */
  void retentionWasLowered(String topic, Scene.Act putBack) throws Exception {
    if (cluster.running().isEmpty()) {
      afterNextStart.add(putBack);
    } else {
      putBack.run();
    }
    if (!cluster.broker.isRunning() && scene.random.nextBoolean()) {
      salvage(scene.ledger.partitionsOf(topic), " --with-deleted");
    }
  }

  /** As the plan of {@code usage --make-room} says of the files that it has moved. */
  void exportMovedSegments() throws Exception {
    for (Map.Entry<Path, TopicPartition> moved : movedForRoom.entrySet()) {
      exportDeletedSegments(moved.getKey().toString(), moved.getValue());
    }
  }

  /** The way back from a lowered retention that gives the records new offsets. */
  void exportDeletedSegments(TopicPartition partition) throws Exception {
    exportDeletedSegments(logDirs(cluster.broker), partition);
  }

  private void exportDeletedSegments(String directories, TopicPartition partition)
      throws Exception {
    follow(
        ask(
            "export %s -p %s --with-deleted --as %s --out %2$s-export/"
                .formatted(directories, partition, formFor(partition.topic()))));
  }

  /** The way back that keeps their offsets. */
  void salvageDeletedSegments(TopicPartition partition) throws Exception {
    follow(
        ask(
            "salvage %s -p %s --with-deleted --out salvaged/%2$s%s"
                .formatted(logDirs(cluster.broker), partition, beside(cluster.broker))));
  }

  /** kcat, unless it is not installed or these words name the topic that has headers. */
  String formFor(String topics) throws Exception {
    return !topics.contains(PreparedClusters.ORDERS.topic())
            && scene.terminal.run("command -v kcat", Map.of()).status() == 0
        ? "kcat"
        : "console-producer";
  }

  /** "A disk is filling up", while the broker runs. */
  Answer diskFills(String topic) throws Exception {
    return diskFills(cluster.broker, "--topic " + topic);
  }

  Answer diskFills(Server broker, String options) throws Exception {
    return follow(ask("usage " + ownFiles(broker) + " " + options + " --plan"));
  }

  /** "Is this broker's data intact?" */
  void checkBroker() throws Exception {
    checkBroker(cluster.broker);
  }

  void checkBroker(Server broker) throws Exception {
    follow(ask("check " + ownFiles(broker) + " --plan"));
  }

  /** "A broker was down for days". */
  void brokerWasDownForDays() throws Exception {
    follow(ask("risk " + allLogDirs() + " --plan"));
  }

  /** Repeats each question about the brokers' files, and returns the ids of the steps. */
  Set<String> stepsStillAdvised() throws Exception {
    List<String> again = new ArrayList<>(questions);
    if (hasAskedStart) {
      again.add(startCommand(cluster.broker));
    }
    Set<String> advised = new HashSet<>();
    for (String question : again) {
      ask(question).steps().forEach(step -> advised.add(step.type()));
    }
    return advised;
  }

  /** "A disk is filling up", if the broker cannot start. */
  Answer diskIsFull() throws Exception {
    Answer answer = follow(ask("usage " + ownFiles(cluster.broker) + " --make-room --plan"));
    try (Stream<Path> entries = Files.walk(cluster.directory.resolve("backup"), 2)) {
      for (Path file : entries.filter(each -> each.toString().endsWith(".log.deleted")).toList()) {
        Matcher name = MOVED_FOLDER.matcher(file.getParent().getFileName().toString());
        if (name.matches()
            && answer
                .text()
                .lines()
                .anyMatch(line ->
                    line.contains("- " + name.group(1) + ": ")
                        && line.contains("their only copy"))) {
          movedForRoom.put(
              file.getParent(), new TopicPartition(name.group(2), Integer.parseInt(name.group(3))));
        }
      }
    }
    return answer;
  }

  /** As {@code docs/reference/salvage.md} begins. */
  void salvage(TopicPartition partition) throws Exception {
    salvage(List.of(partition), "");
  }

  private void salvage(List<TopicPartition> partitions, String options) throws Exception {
    salvage(partitions, partition -> logDirs(cluster.broker), options);
  }

  /** Salvages all partitions first, and takes each step for all of them before the next. */
  private void salvage(
      List<TopicPartition> partitions, Function<TopicPartition, String> source, String options)
      throws Exception {
    Server broker = cluster.broker;
    boolean avoidsDowntime = scene.random.nextBoolean();
    List<List<Step>> plans = new ArrayList<>();
    for (TopicPartition partition : partitions) {
      Answer answer =
          ask(
              "salvage %s -p %s%s --out salvaged/%2$s%s"
                  .formatted(source.apply(partition), partition, options, beside(broker)));
      List<Step> withoutDowntime = answer.stepsWithoutDowntime();
      plans.add(avoidsDowntime && !withoutDowntime.isEmpty() ? withoutDowntime : answer.steps());
    }
    Set<Step> steps = new LinkedHashSet<>();
    for (int i = 0; i < plans.stream().mapToInt(List::size).max().orElse(0); i++) {
      for (List<Step> plan : plans) {
        if (i < plan.size()) {
          steps.add(plan.get(i));
        }
      }
    }
    new PlanFollower(scene, this).follow(List.copyOf(steps));
  }

  /** "May I start this broker?" for each that is stopped, the controller first. */
  void startStoppedBrokers() throws Exception {
    for (Server broker : cluster.peers()) {
      mayIStart(broker);
    }
    mayIStart(cluster.broker);
  }

  /**
   * "May I start this broker?" Follows the plans until the broker runs. If the plans lead nowhere,
   * that is a failure, and the broker is started to see what happens.
   */
  void mayIStart(Server broker) throws Exception {
    while (!broker.isRunning()) {
      Answer answer = askStart(broker);
      if (isNews(answer)) {
        follow(answer);
      } else if (answer.allowsStart()) {
        start(List.of(broker));
      } else {
        scene.failures.add(
            "the plan is carried out, and start still does not let the broker start");
        start(List.of(broker));
      }
    }
  }

  Answer askStart(Server broker) throws Exception {
    if (!startAnswers.containsKey(broker)) {
      startAnswers.put(broker, ask(startCommand(broker)));
    }
    return startAnswers.get(broker);
  }

  /** To be called when files or servers change, after which start has to be asked again. */
  void forgetAnswers() {
    startAnswers.clear();
  }

  /** The arguments that the runbook gives for {@code start}. */
  private String startCommand(Server broker) throws IOException {
    String release = broker.release().version().substring(0, 3);
    return "start "
        + ownFiles(broker)
        + beside(broker)
        + (release.equals(cluster.setup.release()) ? "" : " --release " + release)
        + knownOption()
        + answerOptions
        + " --plan";
  }

  private String knownOption() {
    List<String> files = new ArrayList<>(knownFiles);
    if (Files.exists(cluster.directory.resolve(ACCEPTED))) {
      files.add(ACCEPTED);
    }
    return switch (files.size()) {
      case 0 -> "";
      case 1 -> " --known " + files.get(0);
      default -> " --known <(cat " + String.join(" ", files) + ")";
    };
  }

  /** Keeps the file that a plan gives to {@code --known} for each later {@code start}. */
  void mute(String file) {
    knownFiles.add(file);
    forgetAnswers();
  }

  /** Keeps the answer to a plan's question for each later {@code start}. */
  void answer(String options) {
    answerOptions = options;
    forgetAnswers();
  }

  /** Mutes the findings that {@code start} still has for these partitions. */
  void acceptLosses(Server broker, List<String> partitions) throws Exception {
    Set<String> lost = askStart(broker).findingsOf(partitions);
    if (!lost.isEmpty()) {
      scene.terminal.note("accepts " + lost.size() + " losses");
      Files.write(cluster.directory.resolve(ACCEPTED), lost, CREATE, APPEND);
      forgetAnswers();
    }
  }

  /** Whether the operator has not yet followed an answer with just these findings. */
  boolean isNews(Answer answer) {
    return !known.contains(gist(answer));
  }

  /** Whether another plan has had the same action, and it was carried out there. */
  boolean isDone(Step step) {
    return done.contains(identity(step));
  }

  void markDone(Step step) {
    if (step.isAction() && !REPEATED.contains(step.type())) {
      done.add(identity(step));
    }
  }

  private static List<Object> identity(Step step) {
    return List.of(step.type(), step.nodeId(), step.partitions());
  }

  private static Set<String> gist(Answer answer) {
    Set<String> gist = new HashSet<>(answer.findings());
    if (gist.isEmpty()) {
      answer.steps().forEach(step -> gist.add(step.title()));
    }
    // The start of another broker can have the same findings, and a question of its own.
    answer.steps().stream().map(Step::type).filter("decide"::equals).forEach(gist::add);
    return gist;
  }

  Answer follow(Answer answer) throws Exception {
    known.add(gist(answer));
    new PlanFollower(scene, this).follow(answer.steps(scene.alternatives));
    return answer;
  }

  /**
   * Starts the brokers as a step says, except those for which {@code start} says DO NOT START. A
   * plan that contradicts that answer has failed.
   */
  void startUnlessRefused(List<Server> brokers) throws Exception {
    List<Server> allowed = new ArrayList<>();
    for (Server broker : brokers) {
      if (!broker.isRunning() && askStart(broker).text().contains("DO NOT START")) {
        scene.failures.add("a step starts " + broker.name() + ", although start says DO NOT START");
      } else {
        allowed.add(broker);
      }
    }
    start(allowed);
  }

  void afterNextStart(Scene.Act act) {
    afterNextStart.add(act);
  }

  private void start(List<Server> brokers) throws Exception {
    // A broker cannot join the cluster while the only controller is stopped.
    for (Server peer : cluster.setup.zooKeeper() ? List.<Server>of() : cluster.peers()) {
      if (!brokers.stream().allMatch(Server::isRunning) && !brokers.contains(peer)) {
        mayIStart(peer);
      }
    }
    List<Server> stopped = brokers.stream().filter(broker -> !broker.isRunning()).toList();
    if (!stopped.isEmpty()) {
      scene.terminal.note("starts " + stopped.stream().map(Server::name).toList());
      if (stopped.contains(cluster.broker)) {
        scene.warnings.close();
      }
      forgetAnswers();
      keptStopped.removeAll(stopped);
      cluster.start(stopped);
      for (Scene.Act act : afterNextStart) {
        act.run();
      }
      afterNextStart.clear();
    }
  }

  Answer ask(String arguments) throws Exception {
    Terminal.Result result = scene.terminal.run("logdiff " + arguments, Map.of());
    if (result.answers().isEmpty()) {
      throw new IllegalStateException("logdiff gives no answer: " + result.firstLine());
    }
    hasAskedCluster = arguments.startsWith("--bootstrap-server ");
    hasAskedStart |= arguments.startsWith("start ");
    if (arguments.matches("(usage |check |risk |txns )?(kafka\\d|--bootstrap-server ).*")) {
      questions.add(arguments);
    }
    scene.warnings.read(result.answers().get(0));
    return result.answers().get(0);
  }

  private String ownFiles(Server broker) throws IOException {
    return logDirs(broker) + " --config " + broker.settingsFile().getFileName() + topicsFile();
  }

  /** The runbook's entry for ZooKeeper. */
  private String topicsFile() {
    return cluster.setup.zooKeeper() ? " --config topics.txt" : "";
  }

  String beside(Server broker) {
    return cluster.peers().isEmpty() ? "" : " --beside " + otherLogDirs(broker);
  }

  String otherLogDirs(Server broker) {
    return cluster.brokers.stream()
        .filter(other -> other != broker)
        .map(this::logDirs)
        .collect(Collectors.joining(" "));
  }

  String allLogDirs() {
    return cluster.brokers.stream().map(this::logDirs).collect(Collectors.joining(" "));
  }

  /** With commas, or with spaces as a wildcard gives them. */
  String logDirs(Server broker) {
    return broker.logDirs().stream()
        .map(cluster.directory::relativize)
        .map(Path::toString)
        .collect(Collectors.joining(scene.random.nextBoolean() ? "," : " "));
  }
}
