package org.logdiff.brokers.trial;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.logdiff.brokers.trial.PrintedPlan.commands;
import static org.logdiff.brokers.trial.RepairTrial.expect;
import static org.logdiff.brokers.trial.WayBackHistory.MISSING;
import static org.logdiff.brokers.trial.WayBackHistory.REWRITTEN;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.drill.DrilledSteps;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Carries out the steps that write keys as they are printed. After a false statement or a wrong
 * table, it types the printed way back, and reads every key with each broker as the leader.
 *
 * <pre>WayBackTrial EMPTY_DIRECTORY [3.9.1]</pre>
 */
public final class WayBackTrial {
  private static final String DELETED_ROW = "deleted,deleted,";

  /** Broker 3 was down, but it has also won an unclean election. */
  private static final String FALSE_STATEMENT = " --away 3 --no-unclean-election";

  private static final String UNDO = "To undo the change of all keys: ";

  private final Path work;
  private final Stage stage;
  private final WayBackTopics topics;
  private final KafkaTools tools;
  private final String cluster;

  private WayBackTrial(Path work, Stage stage, WayBackTopics topics) throws Exception {
    this.work = work;
    this.stage = stage;
    this.topics = topics;
    cluster = "--bootstrap-server " + stage.bootstrapServers();
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    KafkaTools.writeScript(
        tools.directory().resolve("logdiff"),
        "exec '" + System.getProperty("logdiff.launcher") + "' \"$@\"\n");
    tools.speedUp();
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    try (Cluster cluster = new Cluster(work, SecuredRepairTrial.settings(release(arguments)))) {
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth());
          WayBackTopics topics = new WayBackTopics(stage)) {
        stage.awaitCluster();
        new WayBackHistory(stage, topics).play();
        WayBackTrial trial = new WayBackTrial(work, stage, topics);
        trial.undoScript();
        trial.undoPastedPlan();
        trial.undoWrongTable();
        trial.correctConsumers();
        trial.undoRemedyScript();
        trial.chooseValues();
        CleanerPasses.await(stage.bootstrapServers());
        for (String topic : topics.names()) {
          topics.expectRight(topic, "once the tombstones have expired");
        }
      }
    }
  }

  /** The release that the word after the directory names, or else the newest. */
  static String release(String[] arguments) {
    return arguments.length > 1 && arguments[1].matches("[\\d.]+")
        ? arguments[1]
        : KafkaRelease.current().version();
  }

  private PrintedPlan plan(String topic, String options) throws Exception {
    return new PrintedPlan(tools, stage.control(), topic, "-t " + topic + options, cluster);
  }

  private void undoPastedPlan() throws Exception {
    PrintedPlan plan = plan("pasted", FALSE_STATEMENT);
    plan.at("write-for-consumers", List.of("pasted"), plan::type).follow();
    expectHarm("pasted");
    changeKeys("pasted");
    plan.start(commands(plan.action("write-for-consumers"), "undoCommands").get(0)).ends(0, "");
    topics.expectRight("pasted", "after the undo");
    pass("one command undoes the rebuild and the tombstones of a pasted plan");
  }

  private void undoRemedyScript() throws Exception {
    PrintedPlan plan = plan("remedied", FALSE_STATEMENT + " --remedy-script remedy.sh");
    expect(
        true,
        plan.report().findValuesAsText("type").contains("write-tombstones"),
        "whether the plan offers the tombstones");
    String said = plan.start("bash remedy.sh \"$BOOTSTRAP_SERVER\"").ends(0, UNDO);
    DrilledSteps.carriedOut("write-tombstones");
    expectHarm("remedied");
    changeKeys("remedied");
    plan.start(after(UNDO, said)).ends(0, "");
    topics.expectRight("remedied", "after the undo");
    pass("one command undoes the tombstones of --remedy-script");
  }

  /** Compaction hides some deletions of the application before each undo. */
  private void undoScript() throws Exception {
    String topic = "scripted";
    PrintedPlan plan = plan(topic, FALSE_STATEMENT + " --plan-script plan.sh");
    Running script = plan.start("bash plan.sh --execute").untilOffer();
    script.type("yes");
    String undo = after(UNDO, script.ends(0, UNDO));
    expectHarm(topic);
    topics.write(topic, MISSING.subList(6, 8), null);
    compactDeletions(topic);
    changeKeys(topic);

    String withList = offeredWithList(plan, topic, undo, "deleted meanwhile");
    Map<String, String> existing = topics.truth(topic);
    list(plan, existing.keySet().stream().filter(key -> !WayBackTopics.isBinary(key)));
    plan.start(withList).ends(1, "the list cannot show whether");
    Map<String, String> withoutBinary = new TreeMap<>(existing);
    withoutBinary
        .keySet()
        .removeIf(key -> WayBackTopics.isBinary(key) && existing.get(key).equals("missing"));
    topics.expectServed(topic, withoutBinary, "after a list of the text keys");
    list(
        plan,
        existing.keySet().stream().map(key -> HexFormat.of().formatHex(key.getBytes(ISO_8859_1))));
    plan.start(withList).ends(0, "");
    topics.expectRight(topic, "after a list in hex");
    pass("with a list, the undo of a script brings back only the keys that exist");

    topics.write(topic, MISSING.subList(8, 10), null);
    compactDeletions(topic);
    Running again = plan.start("echo approve | " + undo);
    expect(
        true,
        again.status() != 2 && again.hasSaid("an earlier list"),
        "whether the list still counts");
    topics.expectRight(topic, "after a second undo");
    pass("a second undo revives no key, although compaction has removed the tombstones");
  }

  private void compactDeletions(String topic) throws Exception {
    topics.cleanAway(List.of(topic), each -> each.value() == null);
  }

  /** The undo must ask for an approval, and offer a command with a list. */
  private static String offeredWithList(PrintedPlan plan, String topic, String undo, String concern)
      throws Exception {
    return "echo approve | "
        + after("run this instead: ", plan.start(undo).ends(1, concern))
            .replace("TOPIC=FILE", topic + "=list");
  }

  private static void list(PrintedPlan plan, Stream<String> keys) throws Exception {
    Files.write(plan.directory.resolve("list"), Stream.concat(keys, Stream.of("END")).toList());
  }

  /**
   * The table deletes half of the keys that broker 3 has lost. The files prove the other deletions,
   * except on ZooKeeper, where the table has those keys too.
   */
  private void undoWrongTable() throws Exception {
    String topic = "decided";
    PrintedPlan plan = plan(topic, " --cannot-answer");
    plan.at("decide-keys", List.of(topic), action -> decide(plan, action, "-missing,", DELETED_ROW))
        .at(
            "write-keys",
            List.of(topic),
            action ->
                plan.start("echo approve | " + commands(action, "commands").get(0))
                    .ends(0, "20 values and 40 deletions written"))
        .follow();
    Map<String, String> wrong = new TreeMap<>(topics.truth(topic));
    wrong.keySet().removeIf(key -> key.endsWith("-missing"));
    topics.expectServed(topic, wrong, "after the wrong table");
    changeKeys(topic);
    String undo = commands(plan.action("write-keys"), "undoCommands").get(0);
    // On ZooKeeper no deletion is proven, so the undo has nothing to warn of.
    String withList =
        stage.release().needsZooKeeper()
            ? "echo approve | "
                + undo.replace("--put-back-all", "--put-back-all --decisions " + topic + "=list")
            : offeredWithList(plan, topic, undo, "has proven");
    list(plan, topics.truth(topic).keySet().stream().map(WayBackTopics::escaped));
    plan.start(withList).ends(0, "");
    topics.expectRight(topic, "after the undo");
    pass("the undo of a wrong table warns of the proven deletions, and a list leaves those alone");
  }

  /** Fills in the table. It deletes the keys whose rows have some text, and keeps the others. */
  private static void decide(PrintedPlan plan, JsonNode action, String... deleted)
      throws Exception {
    Files.write(
        plan.directory.resolve("decisions.csv"),
        Files.readAllLines(plan.writeTable(action)).stream()
            .map(row ->
                row.replaceFirst(
                    "^(k\\w+),(,.*,(keep[^,]*),)",
                    Stream.of(deleted).anyMatch(row::contains) ? "$1,delete$2" : "$1,$3$2"))
            .toList());
    plan.start(commands(action, "commands").get(1)).ends(0, "");
  }

  /** A consumer of each topic has filled its store while the wrong replica led. */
  private void correctConsumers() throws Exception {
    Map<String, Map<String, String>> stores = new LinkedHashMap<>();
    Map<String, Long> offsets = new LinkedHashMap<>();
    for (String topic : List.of("resent", "rewritten", "stuck")) {
      stores.put(topic, new TreeMap<>());
      offsets.put(topic, topics.read(topic, 0, stores.get(topic)));
      expect(
          false,
          stores.get(topic).equals(topics.truth(topic)),
          "whether the store of " + topic + " is right");
    }
    String options = "-k -t resent -t rewritten -t stuck";
    if (stage.release().needsZooKeeper()) {
      // Without a metadata log, the plan has complete commands only with the topics' description.
      tools.run(
          "kafka-topics.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" --describe >described.txt");
      options += " --config ../described.txt";
    }
    PrintedPlan plan =
        new PrintedPlan(
            tools, stage.control(), "consumers", options, "../kafka1 ../kafka2 ../kafka3");
    plan.at(
            "decide-keys",
            List.of("rewritten", "stuck"),
            action -> decide(plan, action, DELETED_ROW))
        .at(
            "write-for-consumers",
            List.of("rewritten", "stuck"),
            action ->
                plan.start("echo approve | " + commands(action, "commands").get(0)).ends(0, ""))
        .at(
            "restore-stuck-consumers",
            List.of("stuck"),
            action -> {
              stores.get("stuck").clear();
              offsets.put("stuck", 0L);
            })
        .at(
            "resend-keys",
            List.of("resent"),
            action ->
                topics.sendAgain("resent", savedKeys(plan, "disputed-values.jsonl", "resent")))
        .at(
            "check-rewritten-keys",
            List.of("rewritten"),
            action -> {
              List<String> named = new ArrayList<>();
              action.at("/targets/0/keys").forEach(key -> named.add(keyOf(key)));
              expect(REWRITTEN, named.stream().sorted().toList(), "the keys to check");
              topics.write("rewritten", named, "computed again");
            })
        .follow();
    for (String topic : stores.keySet()) {
      topics.read(topic, offsets.get(topic), stores.get(topic));
      expect(topics.truth(topic), stores.get(topic), "the store of " + topic);
      topics.expectRight(topic, "after the plan");
    }
    pass("the last steps correct the stores of three consumers");
  }

  /** A key that is muted would not be saved, so the plan leaves all keys to the team. */
  private void chooseValues() throws Exception {
    String topic = "chosen";
    String muted = MISSING.get(1);
    JsonNode findings = plan(topic, " -k").report().at("/partitions/0/findings");
    for (JsonNode finding : findings) {
      if (finding.at("/key/text").asText().equals(muted)) {
        Files.writeString(work.resolve("known"), finding.path("fingerprint").asText() + "\n");
      }
    }
    String options = "-t chosen --cannot-answer --known ../known";
    PrintedPlan plan = new PrintedPlan(tools, stage.control(), "muted", options, cluster);
    // On ZooKeeper no deletion is proven, so the team chooses for the deleted keys too.
    if (!stage.release().needsZooKeeper()) {
      plan.at(
          "write-tombstones",
          List.of(topic),
          action ->
              plan.start(
                      "logdiff DIR... %s --remedy-script remedy.sh >/dev/null || bash remedy.sh \"$BOOTSTRAP_SERVER\""
                          .formatted(options))
                  .ends(1, "20 deletions written"));
    }
    plan.at(
            "choose-values",
            List.of(topic),
            action -> {
              plan.start(
                      "logdiff DIR... " + options + " --disputed-keys keys.jsonl || test $? != 2")
                  .ends(0, "");
              topics.sendAgain(topic, savedKeys(plan, "keys.jsonl", topic));
              topics.sendAgain(topic, List.of(muted));
            })
        .follow();
    topics.expectRight(topic, "after the team's choice");
    pass("the team's values and the lost tombstones make all replicas right");
  }

  private void expectHarm(String topic) throws Exception {
    Map<String, String> left = new TreeMap<>(topics.truth(topic));
    left.keySet().removeAll(MISSING);
    topics.expectServed(topic, left, "after the false statement");
  }

  /**
   * The application deletes and rewrites a binary key and a text key that the repair has deleted.
   */
  private void changeKeys(String topic) throws Exception {
    topics.write(topic, MISSING.subList(0, 2), null);
    topics.write(topic, MISSING.subList(2, 4), "rewritten");
  }

  static String after(String words, String said) {
    return said.substring(said.indexOf(words) + words.length()).lines().findFirst().orElseThrow();
  }

  private static List<String> savedKeys(PrintedPlan plan, String file, String topic)
      throws Exception {
    List<String> keys = new ArrayList<>();
    for (String line : Files.readAllLines(plan.directory.resolve(file))) {
      JsonNode saved = new ObjectMapper().readTree(line);
      if (saved.path("topic").asText().equals(topic)) {
        keys.add(keyOf(saved.path("key")));
      }
    }
    return keys;
  }

  private static String keyOf(JsonNode key) {
    return key.has("base64")
        ? new String(Base64.getDecoder().decode(key.path("base64").asText()), ISO_8859_1)
        : key.path("text").asText();
  }

  private static void pass(String what) {
    System.out.println("PASSED: " + what);
  }
}
