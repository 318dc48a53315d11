package org.logdiff.brokers.drill;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartitionInfo;
import org.logdiff.brokers.server.Server;

/**
 * Carries out the steps of one answer to the letter. It runs every command, and starts, stops or
 * waits where a sentence says so. It knows nothing of the mishap.
 */
final class PlanFollower {
  private static final Pattern STOP =
      Pattern.compile(
          "^(Stop (kafka\\d|broker|every broker|the broker|all )|Check that [^(]* is stopped)");
  private static final Pattern START =
      Pattern.compile(
          "(^Start|[Tt]hen start|, and start) (kafka\\d|broker \\d|it\\b|the broker|the stopped|the voters)");
  private static final Pattern BROKER = Pattern.compile("(?:start|then) (?:broker |kafka)(\\d)");
  private static final Pattern RESTART =
      Pattern.compile("^Restart (kafka\\d|broker \\d|the broker)");
  private static final Pattern WAIT_FOR_ISR =
      Pattern.compile("[Ww]ait until .*(in the ISR|caught up)");

  /** A sentence for a case that a drill never is in. */
  private static final Pattern NOT_FOR_NOW =
      Pattern.compile("^(If the deletion was meant|Then start it as it is|Otherwise)");

  private static final Pattern ALL_BROKERS =
      Pattern.compile(
          "\\b(each|every broker|the brokers|all nodes|these brokers|stopped brokers)\\b");

  /** The options that answer a plan's question. The likeliest answer is true in every drill. */
  private static final Pattern ANSWER = Pattern.compile("( --no-unclean-election| --away \\S+)+");

  private static final Pattern NAMED_LOG_DIR =
      Pattern.compile("log dir that was read as (\\S+)\\.");

  private final Scene scene;
  private final Cluster cluster;
  private final Operator operator;

  PlanFollower(Scene scene, Operator operator) {
    this.scene = scene;
    this.operator = operator;
    cluster = scene.cluster;
  }

  void follow(List<Step> steps) throws Exception {
    for (Step step : steps) {
      if (!operator.isDone(step)) {
        scene.terminal.note("step: " + step.title());
        follow(step);
        operator.markDone(step);
      }
    }
  }

  private void follow(Step step) throws Exception {
    Scene.Act byHand = scene.byHand.remove(step.type());
    if (byHand != null) {
      scene.terminal.note("does that by hand");
      byHand.run();
      operator.forgetAnswers();
    }
    if (step.type().equals("keep-stopped")) {
      operator.keptStopped.addAll(brokersOf(step, step.title()));
      return;
    }
    if (step.type().equals("start-in-order")) {
      Matcher named = BROKER.matcher(step.title());
      while (named.find()) {
        operator.startUnlessRefused(
            List.of(cluster.brokers.get(Integer.parseInt(named.group(1)) - 1)));
      }
      return;
    }
    if (step.title().matches("Leave .* stopped, .*")) {
      operator.keptStopped.addAll(brokersOf(step, step.title()));
    }
    if (step.title().startsWith("Produce the records")) {
      // Producing takes a running broker, so the operator goes by "May I start this broker?".
      operator.startStoppedBrokers();
    }
    boolean startsLast = START.matcher(step.title()).find() && !step.title().startsWith("Start");
    if (!startsLast && !step.type().equals("start-broker")) {
      obey(step, step.title());
    }
    for (Step.Instruction instruction : step.instructions()) {
      // "See that the start is safe, then start the broker" comes before its command.
      boolean checksFirst =
          instruction.commands().stream().anyMatch(command -> command.startsWith("logdiff start"));
      if (!checksFirst) {
        obey(step, instruction);
      }
      for (String command : instruction.commands()) {
        run(step, instruction, command);
      }
      if (operator.isDone(step)) {
        return; // the check has led to a plan that had this action too
      }
      if (checksFirst) {
        obey(step, instruction);
      }
    }
    if (startsLast) {
      obey(step, step.title().substring(step.title().indexOf(',') + 1));
    }
  }

  private void obey(Step step, Step.Instruction instruction) throws Exception {
    for (String sentence : instruction.sentences()) {
      obey(step, sentence);
    }
  }

  private void obey(Step step, String sentence) throws Exception {
    if (NOT_FOR_NOW.matcher(sentence).find()) {
      return;
    }
    if (sentence.contains(BrokerSettings.FIRST_CHECK + "=3600000")
        && cluster.running().isEmpty()
        && !scene.isExpiryIntended) {
      cluster.broker.settings.put(BrokerSettings.FIRST_CHECK, "3600000");
    }
    if (sentence.startsWith("Start the broker only when logdiff start")) {
      operator.mayIStart(brokersOf(step, sentence).get(0));
      return;
    }
    if (sentence.startsWith("To accept the loss")
        || (sentence.startsWith("If the deletion is intended") && scene.isExpiryIntended)
        || (sentence.startsWith("The simulation does not consider that delay")
            && cluster.running().isEmpty())) {
      operator.acceptLosses(brokersOf(step, sentence).get(0), step.partitions());
      return;
    }
    List<Server> brokers = new ArrayList<>(brokersOf(step, sentence));
    boolean restarts = RESTART.matcher(sentence).find();
    if ((restarts || STOP.matcher(sentence).find())
        && brokers.stream().anyMatch(Server::isRunning)) {
      cluster.awaitInSync();
      scene.terminal.note("stops " + brokers.stream().map(Server::name).toList());
      cluster.stop(brokers);
      operator.forgetAnswers();
    }
    if (sentence.contains("has left both the ISR and the ELR")) {
      awaitOutOfIsr(step, brokers.get(0));
      if (cluster.setup.zooKeeper()) {
        scene.terminal
            .describeTopics(); // the saved description may still have the broker in the ISR
      }
    }
    if (restarts || START.matcher(sentence).find()) {
      if (sentence.matches(".*none that th(is|e) plan keeps stopped.*")) {
        brokers.removeAll(operator.keptStopped);
      }
      operator.startUnlessRefused(brokers);
    }
    if (WAIT_FOR_ISR.matcher(sentence).find()) {
      cluster.awaitInSync();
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
    return Cluster.ids(partition.isr()).contains(broker.id)
        || (partition.elr() != null && Cluster.ids(partition.elr()).contains(broker.id));
  }

  /** Those that the words name, else the one that the step is about, else broker 1. */
  private List<Server> brokersOf(Step step, String words) {
    List<Server> named =
        cluster.brokers.stream()
            .filter(each -> Pattern.compile("(kafka|[Bb]roker )" + each.id).matcher(words).find())
            .toList();
    if (!named.isEmpty()) {
      return named;
    }
    if (ALL_BROKERS.matcher(words).find()) {
      return cluster.brokers;
    }
    return List.of(step.nodeId() > 0 ? cluster.brokers.get(step.nodeId() - 1) : cluster.broker);
  }

  private void run(Step step, Step.Instruction instruction, String command) throws Exception {
    if (command.startsWith("logdiff start")) {
      if (command.contains(" --known ")) {
        operator.mute(command.replaceFirst(".* --known ", ""));
      }
      Matcher answer = ANSWER.matcher(command);
      if (answer.find()) {
        operator.answer(answer.group());
      }
      boolean isForAll = instruction.text().matches(".*\\b[Cc]heck each.*");
      List<Server> checked =
          new ArrayList<>(isForAll ? cluster.brokers : brokersOf(step, step.title()));
      if (instruction.text().contains("each of the other brokers")) {
        checked.removeAll(operator.keptStopped);
      }
      for (Server broker : checked) {
        checkStart(
            broker,
            instruction.text().contains("about others than") ? step.partitions() : List.of());
      }
    } else if (command.contains("BROKER_LOG_DIRS")) {
      Server broker = brokersOf(step, step.title()).get(0);
      runOnHost(broker, broker.logDirs().get(0), instruction, command);
    } else if (command.contains("BROKER_LOG_DIR")) {
      List<Server> brokers = brokersOf(step, instruction.text());
      List<Path> logDirs = logDirsFor(brokers, step, instruction, command);
      for (Server broker : brokers) {
        for (Path logDir : broker.logDirs()) {
          if (logDirs.contains(logDir)) {
            runOnHost(broker, logDir, instruction, command);
          }
        }
      }
    } else if (instruction.text().contains("as soon as a broker runs")
        && cluster.running().isEmpty()) {
      operator.afterNextStart(() -> runOnce(command, Map.of()));
    } else if (command.contains("BOOTSTRAP_SERVER") && cluster.running().isEmpty()) {
      scene.terminal.note("no broker runs for: " + command);
      scene.expect(
          command.contains("--describe") || instruction.text().startsWith("If a broker is running"),
          "the plan needs a running broker, and has not said to start one: " + step.title());
    } else if (instruction.text().contains("Wait until this prints nothing")) {
      cluster.await(
          "this prints nothing: " + command,
          () -> scene.terminal.run(command, Map.of()).printed().isBlank());
    } else if (instruction.text().contains("Add the old directories")) {
      exportWholeTopic(command);
    } else if (command.contains("${PARTITIONS")) {
      // "Give it as many partitions as it had."
      String topic = command.replaceFirst(".* --topic (\\S+) .*", "$1");
      runOnce(
          command, Map.of("PARTITIONS", Integer.toString(scene.ledger.partitionsOf(topic).size())));
    } else {
      // A plan that repeats the operator's command also repeats the --json of the terminal.
      runOnce(
          command.replace("DIR DIR...", operator.allLogDirs()).replaceFirst(" --json \\S+", ""),
          Map.of());
    }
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
    Matcher named = NAMED_LOG_DIR.matcher(instruction.text());
    if (named.find()) {
      return List.of(cluster.directory.resolve(named.group(1)));
    }
    List<Path> entries = new ArrayList<>();
    for (Server broker : brokers) {
      entries.addAll(LogFiles.entries(broker));
    }
    for (String words : List.of(command, String.join(" ", step.partitions()), step.title())) {
      for (boolean isExact : List.of(true, false)) {
        List<Path> holders =
            entries.stream()
                .filter(entry -> isNamed(entry, words, isExact))
                .map(Path::getParent)
                .toList();
        if (!holders.isEmpty()) {
          return holders;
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

  private void runOnHost(Server broker, Path logDir, Step.Instruction instruction, String command)
      throws Exception {
    Map<String, String> variables = new HashMap<>();
    variables.put("BROKER_LOG_DIR", logDir.toString());
    variables.put(
        "BROKER_LOG_DIRS",
        broker.logDirs().stream().map(Path::toString).collect(Collectors.joining(",")));
    if (scene.isNextCopyCut && command.matches(".*\\bcp .*salvaged.*")) {
      scene.isNextCopyCut = false;
      // No file can grow beyond 1 KiB. The operator then makes room, and runs the command again.
      scene.expect(
          scene.terminal.run("ulimit -f 1; " + command, variables).status() != 0,
          "the command that copies the directory ends with 0 on a full disk");
    }
    boolean wantsOthers = command.startsWith("logdiff") && instruction.text().contains("--beside");
    runOnce(command + (wantsOthers ? operator.beside(broker) : ""), variables);
  }

  private void runOnce(String printed, Map<String, String> variables) throws Exception {
    // "If the records have headers, use --as console-producer."
    String command =
        printed.contains("--as kcat")
            ? printed.replace("--as kcat", "--as " + operator.formFor(printed))
            : printed;
    operator.forgetAnswers();
    Terminal.Result result = scene.terminal.run(command, variables);
    // The exit statuses 1 and 3 of logdiff are verdicts.
    if (result.status() != 0 && (result.answers().isEmpty() || result.status() == 2)) {
      throw new IllegalStateException(
          "a command of the plan fails: " + command + "\n" + result.firstLine());
    }
    if (command.matches("kafka-(reassign-partitions|topics).sh .*--(execute|create) .*")) {
      cluster.awaitInSync();
    }
    for (Answer answer : result.answers()) {
      scene.warnings.read(answer);
      if (answer.isOf("salvage")
          || answer.isOf("export")
          || answer.isOf("topic-export")
          || command.contains(" --plan")) {
        operator.follow(answer);
      }
    }
  }
}
