package org.logdiff.brokers.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartitionInfo;
import org.logdiff.brokers.server.Server;

/**
 * Carries out the steps of one answer to the letter. It runs every command, and starts, stops or
 * waits where a step has such an operation. It reads no sentence, and knows nothing of the mishap.
 */
final class PlanFollower {

  /**
   * The true answers to a plan's question: mishaps happen to broker 1, and no election is unclean.
   */
  private static final Map<String, String> ANSWERS =
      Map.of(
          " --away BROKERS",
          " --away 1 --no-unclean-election",
          " ANSWER",
          " --no-unclean-election");

  private final Scene scene;
  private final Site cluster;
  private final Operator operator;

  /** Of the present step: whether the operator has done any of it, and has left any of it out. */
  private boolean hasActed;

  private boolean hasSkipped;

  PlanFollower(Scene scene, Operator operator) {
    this.scene = scene;
    this.operator = operator;
    cluster = scene.cluster;
  }

  void follow(List<Step> steps) throws Exception {
    for (Step step : steps) {
      if (!operator.isDone(step)) {
        scene.terminal.note("step: " + step.title());
        hasActed = false;
        hasSkipped = false;
        follow(step);
        if (hasActed && !hasSkipped && scene.carriedOut.add(step.type())) {
          scene.terminal.note("has carried out " + step.type());
        }
        operator.markDone(step);
      }
    }
  }

  /** The owner's true answer for each key that the files do not decide. */
  private void decideKeys(Step step) throws IOException {
    Set<String> hidden =
        scene.ledger.entries().stream()
            .filter(entry -> entry.fate() == Ledger.Fate.HIDDEN)
            .map(Ledger.Entry::key)
            .collect(Collectors.toSet());
    List<String> rows = new ArrayList<>(List.of("id,decision"));
    for (String line : Files.readAllLines(cluster.directory.resolve("disputed-values.jsonl"))) {
      JsonNode key = new ObjectMapper().readTree(line);
      if (step.partitions().contains(key.path("topic").asText() + "-" + key.path("partition"))
          && !key.at("/proposal/proven").asBoolean()) {
        rows.add(
            key.path("id").asText()
                + (hidden.contains(key.at("/key/text").asText()) ? ",delete" : ",keep"));
      }
    }
    Files.write(cluster.directory.resolve("decisions.csv"), rows);
  }

  private void follow(Step step) throws Exception {
    if (!step.has("stop")) {
      doByHand(step);
    }
    decideFirst(step);
    List<Step.Instruction> instructions = step.instructions();
    // A step that only keeps a broker stopped may have no instruction.
    for (int i = 0; i < Math.max(1, instructions.size()) && !operator.isDone(step); i++) {
      List<Step.Operation> operations = step.operationsAt(i);
      for (Step.Operation operation : operations) {
        carryOut(step, operation);
      }
      for (String command :
          i < instructions.size() ? instructions.get(i).commands() : List.<String>of()) {
        run(step, instructions.get(i), operations, command);
      }
    }

    decideLast(step);
  }

  private void doByHand(Step step) throws Exception {
    Scene.Act byHand = scene.byHand.remove(step.type());
    if (byHand != null) {
      scene.terminal.note("does that by hand");
      byHand.run();
      hasActed = true;
      operator.forgetAnswers();
    }
  }

  /** What the operator does at the beginning of the steps that leave a choice. */
  private void decideFirst(Step step) throws Exception {
    if (step.type().equals("produce-records")) {
      // Producing takes a running broker, so the operator goes by "May I start this broker?".
      operator.startStoppedBrokers();
    }
    if (step.isForUnplannedStart() && cluster.running().isEmpty()) {
      // The plan takes the other brokers for running, and leaves their start to logdiff start.
      for (Server peer : cluster.peers()) {
        if (!operator.keptStopped.contains(peer)) {
          operator.mayIStart(peer);
        }
      }
    }
    if (List.of("raise-retention", "turn-retention-off").contains(step.type())
        && cluster.running().isEmpty()
        && !scene.isExpiryIntended) {
      cluster.broker.settings.put(BrokerSettings.FIRST_CHECK, "3600000");
    }
  }

  /** These steps end with the offer to give their findings to {@code --known}. */
  private void decideLast(Step step) throws Exception {
    if (step.type().equals("restore-missing-files")
        || (step.type().equals("raise-retention")
            && (scene.isExpiryIntended || cluster.running().isEmpty()))) {
      operator.acceptLosses(brokerOf(step), step.partitions());
    }
  }

  private void carryOut(Step step, Step.Operation operation) throws Exception {
    List<Server> brokers = brokersOf(step, operation.nodes());
    hasActed |= operation.type().startsWith("start") && !cluster.running().containsAll(brokers);
    switch (operation.type()) {
      case "keep-stopped" -> operator.keptStopped.addAll(brokers);
      case "stop" -> {
        stop(step, brokers);
        doByHand(step);
      }
      case "start" -> operator.startUnlessRefused(brokers);
      case "start-in-order" -> {
        for (Server broker : brokers) {
          operator.startUnlessRefused(List.of(broker));
        }
      }
      case "start-when-safe" -> {
        if (operation.nodes().has("listed") && !step.type().equals("move-leadership")) {
          operator.mayIStart(brokers.get(0));
        } else {
          operator.startUnlessRefused(
              brokers); // the plan has examined them, and must not be refused
        }
      }
      case "wait-until-in-isr", "wait-until-observer" ->
          cluster.awaitCaughtUp(step.type().equals("start-broker") ? List.of() : step.partitions());
      case "wait-until-out-of-isr-and-elr" -> {
        awaitOutOfIsr(step, brokers.get(0));
        if (cluster.setup.zooKeeper()) {
          // The saved description may still have the broker in the ISR.
          scene.terminal.describeTopics();
        }
      }
      case "simulate-start", "wait-until-running", "wait-until-directory-dropped" -> {
        // These are done with the instruction's commands.
      }
      default -> throw new IllegalStateException("unknown operation: " + operation.type());
    }
  }

  private void stop(Step step, List<Server> brokers) throws Exception {
    if (brokers.stream().anyMatch(Server::isRunning)) {
      cluster.awaitInSync();
      scene.terminal.note("stops " + brokers.stream().map(Server::name).toList());
      if (step.type().equals("speed-up-cleaner")
          && !brokers.get(0).endsAfterSignal(Duration.ofMinutes(1))) {
        scene.terminal.note("kills it after a minute");
        cluster.crash(brokers.get(0));
      }
      cluster.stop(brokers);
      operator.forgetAnswers();
    }
  }

  private void awaitOutOfIsr(Step step, Server broker) throws Exception {
    cluster.await(
        broker.name() + " has left the ISR and the ELR",
        () ->
            cluster.partitions().entrySet().stream()
                .filter(each -> step.partitions().contains(each.getKey().toString()))
                .noneMatch(each -> canBeElected(broker, each.getValue())));
  }

  private static boolean canBeElected(Server broker, TopicPartitionInfo partition) {
    return Site.ids(partition.isr()).contains(broker.id)
        || (partition.elr() != null && Site.ids(partition.elr()).contains(broker.id));
  }

  /** In a drill, a replica or a controller can be on any broker. */
  private List<Server> brokersOf(Step step, JsonNode nodes) {
    return switch (nodes.path("scope").asText()) {
      case "" -> List.of(brokerOf(step));
      case "listed" ->
          nodes
              .path("listed")
              .valueStream()
              .map(node -> broker(node.path("nodeId").asInt(-1)))
              .toList();
      case "all", "replicas" -> cluster.brokers;
      case "running" -> cluster.brokers.stream().filter(Server::isRunning).toList();
      case "stopped" -> cluster.brokers.stream().filter(each -> !each.isRunning()).toList();
      case "stopped-and-not-kept" ->
          cluster.brokers.stream()
              .filter(each -> !each.isRunning() && !operator.keptStopped.contains(each))
              .toList();
      default -> throw new IllegalStateException("unknown nodes: " + nodes);
    };
  }

  private Server brokerOf(Step step) {
    return broker(step.nodeId());
  }

  /**
   * A broker whose id the evidence does not show, or shows wrongly, is the one that the mishap has
   * hit.
   */
  private Server broker(int nodeId) {
    return cluster.brokers.stream()
        .filter(each -> each.id == nodeId)
        .findAny()
        .orElse(cluster.broker);
  }

  private static Optional<Step.Operation> find(List<Step.Operation> operations, String type) {
    return operations.stream().filter(operation -> operation.type().equals(type)).findFirst();
  }

  /**
   * @param operations those of the command's instruction
   */
  private void run(
      Step step, Step.Instruction instruction, List<Step.Operation> operations, String command)
      throws Exception {
    if (command.startsWith("logdiff start")) {
      if (command.contains(" --known ")) {
        operator.mute(command.replaceFirst(".* --known ", ""));
      }
      ANSWERS.forEach((placeholder, answer) -> {
        if (command.endsWith(placeholder)) {
          operator.answer(answer);
        }
      });
      // A question repeats the operator's own command, which is for the step's broker.
      JsonNode nodes =
          find(operations, "simulate-start").map(Step.Operation::nodes).orElse(instruction.hosts());
      for (Server broker : brokersOf(step, nodes)) {
        simulateAsPrinted(broker, command);
        if (!step.type().equals("start-in-order")) { // that checks each broker when its turn comes
          checkStart(broker, step.type().equals("rebuild-on-disk") ? step.partitions() : List.of());
        }
      }
    } else if (command.contains("BROKER_LOG_DIRS")) {
      for (Server broker : brokersOf(step, instruction.hosts())) {
        runOnHost(broker, broker.logDirs().get(0), command);
      }
    } else if (command.contains("BROKER_LOG_DIR")) {
      List<Server> brokers = brokersOf(step, instruction.hosts());
      List<Path> logDirs = logDirsFor(brokers, step, instruction, command);
      for (Server broker : brokers) {
        for (Path logDir : broker.logDirs()) {
          if (logDirs.contains(logDir)) {
            runOnHost(broker, logDir, command);
          }
        }
      }
    } else if (find(operations, "wait-until-running").isPresent() && cluster.running().isEmpty()) {
      operator.afterNextStart(() -> runOnce(command, Map.of()));
    } else if (command.contains("BOOTSTRAP_SERVER") && cluster.running().isEmpty()) {
      scene.terminal.note("no broker runs for: " + command);
      hasSkipped = true;
      scene.expect(
          command.contains("--describe") || step.type().equals("turn-retention-off"),
          "the plan needs a running broker, and has not said to start one: " + step.title());
    } else if (find(operations, "wait-until-directory-dropped").isPresent()) {
      cluster.await(
          "this prints nothing: " + command,
          () -> scene.terminal.run(command, Map.of()).printed().isBlank());
    } else if (step.type().equals("export-instead") && command.contains(" --topic ")) {
      exportWholeTopic(command);
    } else if (step.type().equals("produce-records") && isProducedAlready(command)) {
      scene.terminal.note("another plan has produced these records");
    } else if (command.contains(" --decisions ")) {
      if (step.type().equals("decide-keys")) {
        decideKeys(step);
      }
      // The table has no control rows, so the change needs an approval.
      runOnce("echo approve | " + command, Map.of());
    } else if (command.contains("${PARTITIONS")) {
      // "Give it as many partitions as it had."
      String topic = command.replaceFirst(".* --topic (\\S+) .*", "$1");
      runOnce(
          command, Map.of("PARTITIONS", Integer.toString(scene.ledger.partitionsOf(topic).size())));
    } else {
      // A plan that repeats the operator's command also repeats the --json of the terminal.
      runOnce(
          answered(command)
              .replace(
                  "DIR DIR...",
                  command.contains("--disputed-keys")
                      ? operator.lastEvidence()
                      : operator.allLogDirs())
              .replace("export DIR...", "export " + operator.allLogDirs())
              .replaceFirst(" --json \\S+", ""),
          Map.of());
    }
  }

  /** "Skip this step if another plan has produced these records already." */
  private boolean isProducedAlready(String command) {
    return scene.carriedOut.contains("create-topic")
        && command.contains("kafka-console-producer")
        && !operator.produced.add(command.replaceAll("\\S*/", ""));
  }

  /** The command with the true answer in place of a question's placeholder. */
  private static String answered(String command) {
    return ANSWERS.entrySet().stream()
        .filter(answer -> command.endsWith(answer.getKey()))
        .map(answer -> command.replace(answer.getKey(), answer.getValue()))
        .findFirst()
        .orElse(command);
  }

  /** Adds the {@code -delete} directories that the command lacks. A topic is exported only once. */
  private void exportWholeTopic(String command) throws Exception {
    String topic = command.replaceFirst(".* --topic (\\S+) .*", "$1");
    if (!operator.exportedTopics.add(topic)) {
      return;
    }
    StringBuilder whole = new StringBuilder(command);
    for (Server broker : cluster.brokers) {
      for (Path entry : LogFiles.entries(broker)) {
        if (entry.getFileName().toString().matches(Pattern.quote(topic) + "-\\d+\\..*-delete")
            && !command.contains(entry + " ")
            && !command.contains(entry.getParent() + " ")) {
          whole.append(' ').append(entry);
        }
      }
    }
    runOnce(whole.toString(), Map.of());
  }

  /**
   * Runs the runbook's form of the command, which has all log dirs and the other brokers.
   *
   * @param expected partitions about which the step says that there will be findings
   */
  private void checkStart(Server broker, List<String> expected) throws Exception {
    if (!broker.isRunning()) {
      Answer answer = operator.askStart(broker);
      boolean isExpected =
          !expected.isEmpty()
              && answer.steps().stream().allMatch(step -> expected.containsAll(step.partitions()));
      if (answer.status() != 0 && !isExpected && operator.isNews(answer)) {
        operator.follow(answer);
      }
    }
  }

  /**
   * The log dir that the instruction names, else those that hold what the command names, or else a
   * partition of the step. If it names nothing, it is meant for all.
   */
  private List<Path> logDirsFor(
      List<Server> brokers, Step step, Step.Instruction instruction, String command)
      throws IOException {
    if (!instruction.logDir().isEmpty()) {
      return List.of(cluster.directory.resolve(instruction.logDir()));
    }
    List<Path> entries = new ArrayList<>();
    for (Server broker : brokers) {
      entries.addAll(LogFiles.entries(broker));
    }
    for (String words : List.of(command, String.join(" ", step.partitions()))) {
      for (boolean isExact : List.of(true, false)) {
        List<Path> named =
            entries.stream().filter(entry -> isNamed(entry, words, isExact)).toList();
        // A backup also reads meta.properties, which every log dir has.
        List<Path> directories = named.stream().filter(Files::isDirectory).toList();
        if (!named.isEmpty()) {
          return (directories.isEmpty() ? named : directories)
              .stream().map(Path::getParent).toList();
        }
      }
    }
    return brokers.stream().flatMap(broker -> broker.logDirs().stream()).toList();
  }

  /**
   * @param isExact if not, the name of a partition also stands for a directory that is set aside
   */
  private static boolean isNamed(Path entry, String words, boolean isExact) {
    String own = entry.getFileName().toString();
    String name = isExact ? own : LogFiles.partitionOf(entry).map(Object::toString).orElse(own);
    return !name.endsWith("-checkpoint")
        && Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?!\\.?\\w)")
            .matcher(words)
            .find();
  }

  private void runOnHost(Server broker, Path logDir, String command) throws Exception {
    Map<String, String> variables = variablesOn(broker, logDir);
    if (scene.isNextCopyCut && command.matches(".*\\bcp .*salvaged.*")) {
      scene.isNextCopyCut = false;
      // No file can grow beyond 1 KiB. The operator then makes room, and runs the command again.
      scene.expect(
          scene.terminal.run("ulimit -f 1; " + command, variables).status() != 0,
          "the command that copies the directory ends with 0 on a full disk");
    }
    runOnce(
        command.replace(
            " --not-on OTHER_DIR...", operator.beside(broker).replace("--beside", "--not-on")),
        variables);
  }

  private Map<String, String> variablesOn(Server broker, Path logDir) throws IOException {
    return Map.of(
        "BROKER_LOG_DIR", logDir.toString(),
        "BROKER_LOG_DIRS",
            broker.logDirs().stream().map(Path::toString).collect(Collectors.joining(",")),
        "BROKER_USER", Files.getOwner(logDir).getName(),
        "OTHER_LOG_DIRS", operator.otherLogDirs(broker),
        "SERVER_PROPERTIES", broker.settingsFile().toString());
  }

  /**
   * The printed simulation must give a verdict, although the operator goes by the runbook's form.
   */
  private void simulateAsPrinted(Server broker, String command) throws Exception {
    if (!broker.isRunning()
        && command.contains("BROKER_LOG_DIRS")
        && !(command.contains("BOOTSTRAP_SERVER") && cluster.running().isEmpty())
        && operator.typed.add(command)) {
      Terminal.Result result =
          scene.terminal.run(command, variablesOn(broker, broker.logDirs().get(0)));
      scene.expect(
          result.status() != 2 && !result.answers().isEmpty(),
          "a command of the plan fails: " + command + "\n" + result.firstLine());
    }
  }

  private void runOnce(String printed, Map<String, String> variables) throws Exception {
    // As the export itself advises when it refuses records with headers.
    String command =
        printed.contains("--as kcat")
            ? printed.replace("--as kcat", "--as " + operator.formFor(printed))
            : printed;
    operator.forgetAnswers();
    Terminal.Result result = scene.terminal.run(command, variables);
    hasActed = true;
    // The exit statuses 1 and 3 of logdiff are verdicts, but those of its scripts are failures.
    if (result.status() != 0
        && (result.answers().isEmpty() || command.startsWith("bash ") || result.status() == 2)) {
      throw new IllegalStateException(
          "a command of the plan fails: " + command + "\n" + result.firstLine());
    }
    if (command.matches(
        "(: .* && )?kafka-(reassign-partitions|topics).sh .*--(execute|create) .*")) {
      cluster.awaitInSync();
    }
    for (Answer answer : result.answers()) {
      scene.warnings.read(answer);
      if (command.startsWith("logdiff txns --bootstrap-server") && command.contains(" -p ")) {
        scene.expect(
            answer.steps().stream().anyMatch(step -> step.type().equals("abort-transaction")),
            "the running cluster does not confirm the abort");
      }
      if (answer.isOf("salvage")
          || answer.isOf("export")
          || answer.isOf("topic-export")
          // An abort asks the running cluster only to confirm itself.
          || ((command + " ").contains(" --plan ")
              && !answer.isOf("survey")
              && !answer.isOf("transactions"))) {
        operator.follow(answer);
      }
    }
  }
}
