package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.LedgerLosses.ACCOUNTS;
import static org.logdiff.brokers.trial.LedgerLosses.LEDGER;
import static org.logdiff.brokers.trial.RepairTrial.expect;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.brokers.application.CheckedLoad;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.SecuredListener;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * One outage of a real broker, watched by {@code risk --metadata-only} with a state file. logdiff
 * logs in as a client that may only read its topics and their settings: it gets neither the
 * coordinators' topics nor the metadata log. The topic {@code guarded} is paused as the warning
 * says. The others are not, and lose a tombstone, an ABORT and a COMMIT.
 *
 * <pre>StateTrial EMPTY_DIRECTORY [RELEASE...]</pre>
 */
public final class StateTrial {
  private static final long HORIZON_MS = 150_000;
  private static final long WAIT_MS = 900_000;
  private static final long PAUSE_BETWEEN_OBSERVATIONS_MS = 8_000;
  private static final TopicPartition GUARDED = new TopicPartition("guarded", 0);
  private static final TopicPartition STUCK = new TopicPartition("stuck", 0);
  private static final String BULK = "bulk";
  private static final int BULK_PARTITIONS = 15;
  private static final int BULK_RECORDS = 8;
  private static final int VALUE_BYTES = 60_000;
  private static final String STATE = "cluster.state";

  private final Path work;
  private final Stage stage;
  private final KafkaTools tools;
  private final List<String> asClient;
  private final LedgerLosses losses;
  private final List<TopicPartition> lost = new ArrayList<>();
  private final List<LogdiffRun> observations = new CopyOnWriteArrayList<>();
  private final List<String> passed = new ArrayList<>();
  private volatile boolean isWatching = true;

  private StateTrial(Path work, Stage stage, SecuredListener secured) throws Exception {
    this.work = work;
    this.stage = stage;
    Path properties = secured.properties();
    asClient =
        List.of(
            "--bootstrap-server=" + secured.bootstrapServers(), "--command-config=" + properties);
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    tools.set("LOGDIFF", System.getProperty("logdiff.launcher"));
    losses = new LedgerLosses(stage);
    lost.addAll(losses.partitions());
    lost.add(STUCK);
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    List<String> passed = new ArrayList<>();
    for (String release : RepairTrial.releases(arguments)) {
      Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath().resolve(release);
      try (Cluster cluster =
          new Cluster(Files.createDirectory(work), RepairTrial.settings(release))) {
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
        SecuredListener secured = new SecuredListener(cluster, work);
        cluster.formatAndStart();
        try (Stage stage = new Stage(cluster, new Truth())) {
          stage.awaitCluster();
          StateTrial trial = new StateTrial(work, stage, secured);
          trial.run();
          trial.passed.forEach(what -> passed.add(release + ": " + what));
        }
      }
    }
    passed.forEach(System.out::println);
  }

  private void run() throws Exception {
    prepare();
    List<TopicPartition> loaded = new ArrayList<>(lost);
    loaded.add(GUARDED);
    CheckedLoad load = new CheckedLoad(stage.bootstrapServers(), loaded);
    expect(0, client("first-night", "--state=" + STATE).status(), "the first comparison");
    FutureTask<Void> watcher = new FutureTask<>(this::watch);
    new Thread(watcher).start();
    try {
      beginOutage();
      pauseWhenWarned();
      endOutage();
    } finally {
      isWatching = false;
      watcher.get();
    }
    nothingIsLostWhereCompactionWasPaused();
    LogdiffRun whole = client("whole", "--state=whole.state");
    theStateDecides(whole);
    aFifthFindsTheLosses();
    aKilledRunGoesOn(whole);
    theFirstPlanRepairs(load);
  }

  /**
   * The last marker of a producer stays until the producer is forgotten. But on a slow machine, a
   * broker that forgets producers within seconds refuses the first record of a transaction.
   */
  private void forgetProducers(boolean isQuick) throws Exception {
    stage.control().setBrokers("producer.id.expiration.ms", isQuick ? "3000" : "86400000");
  }

  private void prepare() throws Exception {
    forgetProducers(false);
    stage.createTopic(GUARDED.topic(), 1, LedgerLosses.settings());
    stage.createTopic(STUCK.topic(), 1, LedgerLosses.settings());
    stage.createTopic(BULK, BULK_PARTITIONS, Map.of("cleanup.policy", "compact"));
    for (String topic : List.of(BULK, GUARDED.topic(), STUCK.topic(), "ledger", ACCOUNTS.topic())) {
      if (!topic.equals(BULK)) {
        stage.setTopic(topic, "delete.retention.ms", Long.toString(HORIZON_MS));
      }
      stage.control().allow(SecuredListener.USER, AclOperation.READ, topic);
      stage.control().allow(SecuredListener.USER, AclOperation.DESCRIBE_CONFIGS, topic);
    }
    for (int number = 0; number < BULK_PARTITIONS; number++) {
      for (int i = 0; i < BULK_RECORDS; i++) {
        write(new TopicPartition(BULK, number), "key-" + i, "x".repeat(VALUE_BYTES));
      }
    }
    stage.lead(ACCOUNTS, 2);
    tools.archiveClasses();
  }

  /** Runs {@code risk --metadata-only} every few seconds, as a CronJob would every minute. */
  private Void watch() throws Exception {
    while (isWatching) {
      observations.add(observe("watch-" + observations.size()));
      Thread.sleep(PAUSE_BETWEEN_OBSERVATIONS_MS);
    }
    return null;
  }

  private LogdiffRun observe(String name, String... options) throws Exception {
    return logdiff(
        name, List.of("risk", "--metadata-only", "--state=" + STATE), asClient, List.of(options));
  }

  /** An observation that begins after this call. */
  private LogdiffRun nextObservation() throws Exception {
    int count = observations.size() + 2;
    Waiting.until("an observation", WAIT_MS, () -> observations.size() >= count);
    return observations.get(count - 1);
  }

  private void beginOutage() throws Exception {
    write(GUARDED, "closed", "anna@example.org");
    expect(0, nextObservation().status(), "the status before the outage");
    losses.beforeOutage();
    sessions().beginTransaction();
    sessions().send(new ProducerRecord<>(STUCK.topic(), "session", "open")).get();
    stage.stop(2);
    for (TopicPartition partition : lost) {
      stage.awaitIsr(partition, 1, 3);
    }
    losses.duringOutage();
    sessions().commitTransaction();
    write(STUCK, "session", "closed");
    write(GUARDED, "closed", null);
    forgetProducers(true);
    for (String topic : List.of(GUARDED.topic(), STUCK.topic(), "ledger", ACCOUNTS.topic())) {
      stage.rollQuickly(topic, true);
    }
  }

  private void pauseWhenWarned() throws Exception {
    Waiting.until(
        "a warning", WAIT_MS, () -> observations.get(observations.size() - 1).status() == 1);
    LogdiffRun first = observations.stream().filter(each -> each.status() == 1).findFirst().get();
    System.out.println(first.text());
    long warnedMs = first.json().path("atMs").asLong();
    long removableMs = warnedMs + 1000 * first.json().at("/outages/0/secondsLeft").asLong();
    expect("due", first.json().at("/outages/0/stage").asText(), "the stage of the first warning");
    Waiting.until("the tombstone has a delete horizon", WAIT_MS, () -> horizonMs(GUARDED) > 0);
    long horizonMs = horizonMs(GUARDED);
    expect(true, removableMs <= horizonMs, "whether the forecast is not too late");

    String printed = observe("warning", "--topic=" + GUARDED.topic()).text();
    // An administrator pastes the command: the first printed line only names the cluster.
    for (String line : printed.lines().filter(line -> line.startsWith("    kafka-")).toList()) {
      tools.run(line);
    }
    expect(true, System.currentTimeMillis() < horizonMs, "whether the pause came in time");
    pass(
        "the warning came %d s before the first delete horizon, and gave %d s"
            .formatted((horizonMs - warnedMs) / 1000, (removableMs - warnedMs) / 1000));
  }

  /** The earliest of the tombstone on brokers 1 and 3; 0 if one has none, or has no tombstone. */
  private long horizonMs(TopicPartition partition) throws Exception {
    long earliestMs = Long.MAX_VALUE;
    for (int broker : List.of(1, 3)) {
      earliestMs =
          Math.min(
              earliestMs,
              stage.log(partition, broker).batches().stream()
                  .flatMapToLong(batch -> batch.deleteHorizonMs().stream())
                  .min()
                  .orElse(0));
    }
    return earliestMs;
  }

  private void endOutage() throws Exception {
    ManyLosses.cleanAway(stage, lost, () -> {});
    forgetProducers(false);
    long horizonMs = horizonMs(GUARDED);
    expect(true, 0 < horizonMs && horizonMs < System.currentTimeMillis(), "the paused tombstone");
    stage.rollQuickly(GUARDED.topic(), false);
    for (LogdiffRun each : observations) {
      expect(true, each.status() != 2, each.text());
      expect(0, each.json().path("stuckTransactions").size(), "stuck transactions too early");
    }
    stage.start(2);
    for (TopicPartition partition : lost) {
      stage.awaitIsr(partition, 1, 2, 3);
    }
    stage.awaitIsr(GUARDED, 1, 2, 3);
    losses.afterOutage();
    nextObservation();
    // Two leader epochs between two observations could hide an unclean election.
    stage.control().prefer(LEDGER.get(0), 2);
    nextObservation();
    stage.control().elect(ACCOUNTS, 2);
    stage.control().elect(LEDGER.get(0), 2);
    LogdiffRun after = nextObservation();
    System.out.println(after.text());
    expect(1, after.status(), "the status with a stuck transaction");
    List<String> stuck =
        after
            .json()
            .path("stuckTransactions")
            .valueStream()
            .map(each -> each.path("partition").asText() + " on " + each.path("openOn"))
            .toList();
    expect(
        true,
        stuck.contains("stuck-0 on [2]") && stuck.stream().allMatch(each -> each.endsWith("[2]")),
        "whether only broker 2 is stuck: " + stuck);
    pass("without reading a record, the stuck transaction is found on broker 2");
  }

  private void nothingIsLostWhereCompactionWasPaused() throws Exception {
    expect(
        0,
        client("guarded", "--state=" + STATE, "--topic=" + GUARDED.topic()).status(),
        "the paused topic");
    LogdiffRun after = observe("resume", "--topic=" + GUARDED.topic());
    expect(0, after.status(), after.text());
    for (String line : after.text().lines().filter(l -> l.startsWith("    kafka-")).toList()) {
      tools.run(line);
    }
    expect(
        false,
        stage.control().topicConfig(GUARDED.topic()).containsKey("min.compaction.lag.ms"),
        "whether compaction is still paused");
    stage.lead(GUARDED, 2);
    expect(
        false,
        stage.readCommitted(GUARDED, 2).finalState().containsKey("closed"),
        "whether broker 2 serves the deleted key");
    pass("after the printed command nothing is lost, while the topics beside it lose");
  }

  /**
   * @param without a comparison whose state file has not seen the outage
   */
  private void theStateDecides(LogdiffRun without) throws Exception {
    expect(1, without.status(), "the status without a state");
    expect(false, undecided(without).isEmpty(), "whether anything is open without a state");
    LogdiffRun with = client("with-state", "--state=" + copyOfState(), "--plan-script=first.sh");
    System.out.println(with.text());
    expect(List.of(), undecided(with), "the partitions without a correct replica");
    expect(names(lost), wrongOnBroker2(with), "the partitions that broker 2 has wrong");
    pass("the state decides " + undecided(without) + ", which stay open without it");
  }

  private void aFifthFindsTheLosses() throws Exception {
    String budget = "--budget=" + BULK_PARTITIONS * BULK_RECORDS * VALUE_BYTES * 3 / 5;
    List<String> asAdministrator =
        List.of("--bootstrap-server=" + stage.bootstrapServers(), "--no-coordinators");
    for (List<String> login : List.of(asClient, asAdministrator)) {
      String state = copyOfState();
      LogdiffRun run = logdiff("fifth-" + state, login, List.of("--state=" + state, budget));
      expect(1, run.status(), run.text());
      expect(true, wrongOnBroker2(run).containsAll(names(lost)), "whether all losses are found");
      int compared = run.json().at("/state/comparedNow").asInt();
      int all = run.json().at("/state/partitions").asInt();
      expect(true, compared < all * 2 / 3, "whether the budget has limited the run");
      LogdiffRun next = logdiff("next-" + state, login, List.of("--state=" + state, budget));
      System.out.println(next.text());
      expect(1, next.status(), "the status of the next run");
      // These partitions are small, so they may fit into the rest of the budget again.
      Set<String> reported = wrongOnBroker2(next);
      next.json()
          .at("/state/earlierFindings")
          .forEach(each -> reported.add(each.path("partition").asText()));
      expect(names(lost), reported, "the partitions whose findings stay");
      pass(
          "with a budget of a fifth and %s sizes, the first run compares %d of %d partitions and finds the losses; the next run remembers them"
              .formatted(login.equals(asClient) ? "unknown" : "known", compared, all));
    }
  }

  private void aKilledRunGoesOn(LogdiffRun whole) throws Exception {
    Path state = work.resolve("killed.state");
    Running killed =
        tools.start(
            "exec \"$LOGDIFF\" " + String.join(" ", asClient) + " --io-nice=1m --state=" + state);
    Waiting.until(
        "the state has a verdict of bulk",
        WAIT_MS,
        () -> Files.exists(state) && Files.readString(state).contains("\"consistent\""));
    killed.kill();
    LogdiffRun resumed = client("resumed", "--state=" + state);
    System.out.println(resumed.text());
    expect(fingerprints(whole), fingerprints(resumed), "the findings of the resumed run");
    expect(whole.status(), resumed.status(), "the status of the resumed run");
    expect(
        whole.json().at("/state/standings"),
        resumed.json().at("/state/standings"),
        "the standings");
    int compared = resumed.json().at("/state/comparedNow").asInt();
    int all = whole.json().at("/state/comparedNow").asInt();
    expect(true, compared < all, "whether the resumed run has saved work");
    pass(
        "killed and resumed, a run compares %d of %d partitions and gives the %d findings of a whole one"
            .formatted(compared, all, fingerprints(whole).size()));
  }

  private void theFirstPlanRepairs(CheckedLoad load) throws Exception {
    try (HarmJudge harm = losses.harmJudge()) {
      tools.start("bash first.sh --execute").ends(0, "The plan is carried out");
      harm.expectNoEvent();
    }
    LogdiffRun after = client("after-repair", "--state=" + STATE);
    expect(0, after.status(), after.text());
    expect(0, observe("at-the-end").status(), "the status of the last observation");
    int written = load.finish();
    CleanerPasses.await(stage.bootstrapServers());
    for (int broker : Cluster.BROKERS) {
      expect(List.of(), losses.wrongWithLeader(broker, load), "wrong with leader " + broker);
      stage.lead(STUCK, broker);
      expect(
          "closed", stage.readCommitted(STUCK, broker).finalState().get("session"), "the session");
    }
    pass(
        "the first plan, made with a client's rights, repairs everything; the application read all its "
            + written
            + " records");
  }

  private static List<String> undecided(LogdiffRun run) {
    return run.json()
        .path("partitions")
        .valueStream()
        .filter(each -> !each.path("verdict").asText().equals("consistent"))
        .filter(each -> each.path("right").isEmpty())
        .map(each -> each.path("partition").asText())
        .toList();
  }

  private static Set<String> wrongOnBroker2(LogdiffRun run) {
    Set<String> partitions = new TreeSet<>();
    for (JsonNode each : run.json().path("partitions")) {
      if (!each.path("wrong").isEmpty()) {
        expect(true, each.path("wrong").toString().matches("\\[\"[^,]*2\"]"), "who is blamed");
        partitions.add(each.path("partition").asText());
      }
    }
    return partitions;
  }

  private static Set<String> names(List<TopicPartition> partitions) {
    return new TreeSet<>(partitions.stream().map(Object::toString).toList());
  }

  private static Set<String> fingerprints(LogdiffRun run) {
    Set<String> all = new TreeSet<>();
    for (JsonNode partition : run.json().path("partitions")) {
      partition.path("findings").forEach(each -> all.add(each.path("fingerprint").asText()));
    }
    return all;
  }

  private String copyOfState() throws Exception {
    Path copy = Files.createTempFile(work, "copy", ".state");
    Files.write(copy, Files.readAllBytes(work.resolve(STATE)));
    return copy.getFileName().toString();
  }

  private LogdiffRun client(String name, String... options) throws Exception {
    return logdiff(name, asClient, List.of(options));
  }

  private LogdiffRun logdiff(String name, List<String> login, List<String> options)
      throws Exception {
    return logdiff(name, List.of(), login, options);
  }

  private LogdiffRun logdiff(
      String name, List<String> command, List<String> login, List<String> options)
      throws Exception {
    return LogdiffRun.of(
        work,
        name,
        "-Xmx256m",
        Stream.of(command, login, options, List.of("--json=" + name + ".json"))
            .flatMap(List::stream)
            .toList());
  }

  private void write(TopicPartition partition, String key, String value) throws Exception {
    stage.writer("plain", Map.of()).write(partition, List.of(KeyValue.of(key, value)));
  }

  private KafkaProducer<String, String> sessions() {
    return stage
        .writer("sessions", Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "sessions"))
        .producer();
  }

  private void pass(String what) {
    System.out.println("PASSED: " + what);
    passed.add(what);
  }
}
