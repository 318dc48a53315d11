package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.SecuredListener;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Gives a plan's script the mistakes of a hurried operator, and true answers, on a cluster with
 * SASL_SSL and ACLs.
 *
 * <pre>MistakesTrial EMPTY_DIRECTORY [3.9.1] [changing] [customers] [later] [raced]</pre>
 */
public final class MistakesTrial {
  /** Finds what a script says about an answer that it does not simply take. */
  public static final Pattern WARNING =
      Pattern.compile(
          "contradicts|could not be checked|proves nothing|cannot decide|needs an approval|undecided|would stop|For [\\d,]+ keys?,");

  private static final Map<String, Integer> DELETED_KEYS =
      Map.of("changing", 90, "customers", 90, "later", 20, "raced", 12_000);
  private static final int TRUE_ANSWERS = 10;
  private static final List<Long> NONE_WRONG = List.of(0L, 0L, 0L);

  /** The id, the cells up to the key, the key, and the decision for the first value. */
  private static final Pattern ROW =
      Pattern.compile("(?m)^(k\\w+),(,[^,]*,\\w+,0,(\\d+)),[^,]*,(keep[^,]*),.*");

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final TwoCauses topics;
  private String topic;

  private MistakesTrial(Path work, Stage stage, SecuredListener secured, TwoCauses topics)
      throws Exception {
    this.work = work;
    this.stage = stage;
    this.topics = topics;
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    tools.logIn(secured.bootstrapServers(), secured.properties());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    stage.control().allow(SecuredListener.USER, AclOperation.ALTER, null);
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath();
    Map<String, Integer> chosen = new TreeMap<>(DELETED_KEYS);
    if (Stream.of(arguments).anyMatch(chosen::containsKey)) {
      chosen.keySet().retainAll(List.of(arguments));
    }
    try (Cluster cluster =
        new Cluster(work, SecuredRepairTrial.settings(WayBackTrial.release(arguments)))) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      SecuredListener secured = new SecuredListener(cluster, work);
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
        TwoCauses topics = new TwoCauses(stage, chosen);
        // After both causes no key has a proposal, so even a true answer needs an approval.
        topics.provoke(Set.of("changing"));
        MistakesTrial trial = new MistakesTrial(work, stage, secured, topics);
        for (String name : chosen.keySet()) {
          trial.run(name);
        }
      }
    }
  }

  private void run(String name) throws Exception {
    topic = name;
    for (AclOperation each :
        List.of(AclOperation.READ, AclOperation.WRITE, AclOperation.ALTER_CONFIGS)) {
      stage.control().allow(SecuredListener.USER, each, topic);
    }
    tools.set("STATE_DIR", work.resolve(topic + ".state").toString());
    tools
        .start(
            "\"$LOGDIFF\" --bootstrap-server \"$BOOTSTRAP_SERVER\" --command-config \"$COMMAND_CONFIG\" --quiet -t %s --plan-script plan.sh --decision-table blank.csv --disputed-keys %1$s.jsonl || [[ $? == [13] ]]"
                .formatted(topic))
        .ends(0, "");
    fill(
        "true.csv", row -> topics.truth(topic).containsKey(row.group(3)) ? row.group(4) : "delete");
    fill("mistaken.csv", row -> row.group(4).equals("keep") ? "" : "delete");
    switch (topic) {
      case "changing" -> giveTrueAnswers();
      case "customers" -> {
        try (HarmJudge harm = harmJudge()) {
          giveBadAnswers();
          harm.check("after the bad answers");
        }
        correctAfterwards();
      }
      case "later" -> {
        try (HarmJudge harm = harmJudge()) {
          liftThePause();
          harm.check("after the lifted pause");
        }
      }
      default -> changeHosts();
    }
    CleanerPasses.await(stage.bootstrapServers(), topic::equals);
    expect(NONE_WRONG, topics.wrongKeys(topic), "the wrong keys once the tombstones have expired");
  }

  /**
   * Not for the parts in which a mistaken table is approved, and does harm until it is corrected.
   */
  private HarmJudge harmJudge() throws Exception {
    return new HarmJudge(
        stage, List.of(new TopicPartition(topic, 0)), (any, key) -> topics.truth(topic).get(key));
  }

  /** Rows are created, changed and deleted before each export and after it. */
  private void giveTrueAnswers() throws Exception {
    tools.start("bash plan.sh --execute").ends(1, "without the answer");

    Random random = new Random(1);
    int quiet = 0;
    for (int i = 1; i <= TRUE_ANSWERS; i++) {
      changeRows(random);
      if (i % 2 == 0) {
        list("answer", Stream.concat(topics.truth(topic).keySet().stream(), Stream.of("END")));
      } else {
        fill("answer", row -> topics.truth(topic).containsKey(row.group(3)) ? "keep" : "delete");
      }
      changeRows(random);
      String said =
          tools
              .start("bash plan.sh --decisions answer" + (i == TRUE_ANSWERS ? " --execute" : ""))
              .ends(0, "");
      quiet += WARNING.matcher(said).find() ? 0 : 1;
    }
    expect(NONE_WRONG, topics.wrongKeys(topic), "the wrong keys after the true answers");
    String result =
        "%d of %d true answers pass at the first try without a warning"
            .formatted(quiet, TRUE_ANSWERS);
    expect(true, quiet >= TRUE_ANSWERS - 1, result);
    pass(result);
  }

  private void changeRows(Random random) throws Exception {
    for (List<String> keys :
        List.of(TwoCauses.undisputed(), topics.deleted(topic), TwoCauses.keys(500, 30))) {
      topics.write(topic, List.of(keys.get(random.nextInt(keys.size()))), "changed");
      topics.write(topic, List.of(keys.get(random.nextInt(keys.size()))), null);
    }
  }

  private void giveBadAnswers() throws Exception {
    List<Long> before = topics.wrongKeys(topic);
    String write = "bash plan.sh --execute --write-keys customers.jsonl --decisions ";
    fill("unmatched.csv", row -> "delete");
    tools.start(write + "unmatched.csv").ends(1, "a lookup finds no match");
    Iterator<String> sorted =
        ROW.matcher(Files.readString(work.resolve("blank.csv")))
            .results()
            .map(row -> topics.truth(topic).containsKey(row.group(3)) ? "keep" : "delete")
            .sorted()
            .iterator();
    fill("sorted.csv", row -> sorted.next());
    tools.start(write + "sorted.csv").ends(1, "cannot be trusted");
    list(
        "soft.txt",
        Stream.concat(topics.lastRecords(topic, 2).keySet().stream(), Stream.of("END")));
    tools.start(write + "soft.txt").ends(1, "it has soft-deleted rows");
    topics.write(topic, TwoCauses.undisputed().subList(1, 200), "hot");
    list("cut.txt", Stream.concat(TwoCauses.undisputed().stream().limit(50), Stream.of("END")));
    tools.start(write + "cut.txt").ends(1, "it is cut short");
    list(
        "comma.txt",
        topics.truth(topic).keySet().stream()
            .map(key -> (key.equals("1005") ? "Desk, oak," : "item,") + key));
    tools.start(write.replace("--execute", "") + "comma.txt").ends(0, "It cannot decide 1 key");
    expect(before, topics.wrongKeys(topic), "the wrong keys after the bad answers");
    pass("a failed lookup, a sorted column, soft deletes, a cut list and a comma change nothing");
  }

  private void correctAfterwards() throws Exception {
    String shown = tools.start("bash plan.sh --decisions mistaken.csv").ends(0, ".change-");
    String approval = shown.replaceFirst("(?s).*(--approve \\w+).*", "$1");
    tools
        .start("bash plan.sh --execute --decisions mistaken.csv " + approval)
        .ends(0, "corrected table");
    expect(
        Collections.nCopies(3, (long) TwoCauses.LIVE_DISPUTED_KEYS),
        topics.wrongKeys(topic),
        "the keys that the mistaken table has lost");
    pass("the dry run reads the table, and its code approves the change");
    tools
        .start("echo approve | bash plan.sh --execute --decisions true.csv")
        .ends(0, "30 values written");
    expect(NONE_WRONG, topics.wrongKeys(topic), "the wrong keys after the correction");
    pass(
        "the same command with a corrected table brings all keys back, one of them only with zstd");
  }

  private void liftThePause() throws Exception {
    tools.start("bash plan.sh --execute").ends(1, "without the answer");
    stage.control().replaceTopicConfig(topic, Stage.compacted());
    List<String> keys = TwoCauses.liveDisputed().subList(0, 3);
    topics.write(topic, keys, null);
    topics.cleanAway(Set.of(topic), entry -> keys.contains(entry.key()), 1, 2, 3);
    tools
        .start("echo approve | bash plan.sh --execute --decisions true.csv")
        .ends(1, "was compacted after its keys were saved");
    tools
        .start(
            "\"$LOGDIFF\" --bootstrap-server \"$BOOTSTRAP_SERVER\" --command-config \"$COMMAND_CONFIG\" --quiet -t later --plan-script plan.sh || [[ $? == [13] ]]")
        .ends(0, "");
    tools
        .start("echo approve | bash plan.sh --execute --decisions true.csv")
        .ends(0, "3 keys of the table are no longer disputed");
    expect(NONE_WRONG, topics.wrongKeys(topic), "the wrong keys after the lifted pause");
    pass("after a lifted pause the change is refused, and a new script takes the same table");
  }

  private void changeHosts() throws Exception {
    String write = "bash plan.sh --execute --write-keys raced.jsonl ";
    Running hungUp =
        tools.start(
            "set -m; "
                + write
                + "--decisions mistaken.csv <<<approve & until [ -e raced.journal/batch ]; do kill -0 $!; sleep 0.01; done; kill -HUP -- -$!; wait");
    hungUp.until("Type yes to approve");
    Path journal = work.resolve("raced.journal");
    Waiting.until("the writer starts", 300_000, () -> Files.exists(journal));
    List<String> raced = new ArrayList<>();
    for (Iterator<String> keys = topics.deleted(topic).listIterator(1);
        keys.hasNext() && !Files.exists(journal.resolve("written")); ) {
      raced.add(keys.next());
      topics.write(topic, raced.subList(raced.size() - 1, raced.size()), "raced");
      Thread.sleep(10);
    }
    hungUp.ends(0, "");
    Map<String, String> last = topics.lastRecords(topic, 1);
    expect(
        List.of(),
        raced.stream().filter(key -> last.get(key) == null).toList(),
        "the overwritten keys");
    pass("after a hang-up, none of %s raced keys is overwritten".formatted(raced.size()));
    Files.copy(
        work.resolve("raced.jsonl"),
        Files.createDirectory(work.resolve("other")).resolve("raced.jsonl"));
    String elsewhere = "STATE_DIR=other/state " + write.replace("raced", "other/raced");
    tools.start(elsewhere + "--put-back 2000").ends(1, "the journal of that run is not here");
    tools
        .start("cp -R raced.journal other; echo approve | " + elsewhere + "--decisions true.csv")
        .ends(0, "Every replica serves");
    expect(NONE_WRONG, topics.wrongKeys(topic), "the wrong keys on the other host");
    pass("another host stops without the journal, and finishes with it");
  }

  private void fill(String name, Function<MatchResult, String> decision) throws IOException {
    Files.writeString(
        work.resolve(name),
        ROW.matcher(Files.readString(work.resolve("blank.csv")))
            .replaceAll(row -> "$1," + decision.apply(row) + "$2"));
  }

  private void list(String name, Stream<String> lines) throws IOException {
    Files.write(work.resolve(name), lines.toList());
  }

  private static void pass(String what) {
    System.out.println("PASSED: " + what);
  }
}
