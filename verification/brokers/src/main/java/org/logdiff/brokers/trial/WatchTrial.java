package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.RepairTrial.expect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.brokers.application.CheckedLoad;
import org.logdiff.brokers.cluster.CleanerPasses;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.SecuredListener;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * {@code logdiff watch} on three real brokers, under a real Prometheus with the rules of {@code
 * deploy/alerts.yaml}. Time is shortened: a minute of the product and of the rules lasts 10
 * seconds, and a day lasts 10 minutes. logdiff logs in with SCRAM, and may only read.
 *
 * <pre>WatchTrial EMPTY_DIRECTORY [MINUTES [RELEASE]]</pre>
 */
public final class WatchTrial {
  private static final Duration MINUTE = Duration.ofSeconds(10);
  private static final Duration DAY = Duration.ofMinutes(10);

  /** Half of it must be longer than a restart on a busy machine. */
  private static final Duration HORIZON = Duration.ofMinutes(15);

  private static final Duration HORIZON_OF_LOSS = Duration.ofMinutes(2);
  private static final long WAIT_MS = 900_000;
  private static final long POLL_MS = 2_000;
  private static final TopicPartition ACCOUNTS = new TopicPartition("accounts", 0);
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final TopicPartition CACHE = new TopicPartition("cache", 0);
  private static final String KEY = "closed-account";
  private static final String VALUE = "anna@example.org";
  private static final String PAGE = "KafkaReplicaIsWrong";

  private final Path work;
  private final Stage stage;
  private final SecuredListener secured;
  private final Admin admin;
  private final KafkaTools tools;
  private final String address = Server.freeAddress();
  private final List<ProcessUsage> usage = new CopyOnWriteArrayList<>();
  private final List<String> passed = new ArrayList<>();
  private Prometheus prometheus;
  private volatile Process watch;
  private int rounds;

  private WatchTrial(Path work, Stage stage, SecuredListener secured, Admin admin)
      throws IOException {
    this.work = work;
    this.stage = stage;
    this.secured = secured;
    this.admin = admin;
    tools = new KafkaTools(work.resolve("bin"), stage.release(), stage.bootstrapServers());
    Files.createSymbolicLink(
        tools.directory().resolve("logdiff"), Path.of(System.getProperty("logdiff.launcher")));
    tools.set("LOGDIFF", "logdiff");
  }

  /** Throws at the first thing that is not as it should be. */
  public static void main(String[] arguments) throws Exception {
    Duration length = Duration.ofMinutes(arguments.length > 1 ? Long.parseLong(arguments[1]) : 60);
    String release = arguments.length > 2 ? arguments[2] : KafkaRelease.current().version();
    Path work = Files.createDirectories(Path.of(arguments[0])).toAbsolutePath().resolve(release);
    try (Cluster cluster = new Cluster(Files.createDirectory(work), settings(release))) {
      Runtime.getRuntime().addShutdownHook(new Thread(cluster::closeQuietly));
      SecuredListener secured = new SecuredListener(cluster, work);
      cluster.formatAndStart();
      try (Stage stage = new Stage(cluster, new Truth());
          Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
        stage.awaitCluster();
        WatchTrial trial = new WatchTrial(work, stage, secured, admin);
        trial.run(length);
        trial.passed.forEach(System.out::println);
      }
    }
  }

  /** Brokers that are patient with each other, and do little while nothing happens. */
  private static ClusterSettings settings(String release) {
    return RepairTrial.settings(release)
        .with("producer.id.expiration.ms", "86400000")
        .with("producer.id.expiration.check.interval.ms", "600000")
        .with("broker.heartbeat.interval.ms", "2000")
        .with("broker.session.timeout.ms", "45000")
        .with("replica.lag.time.max.ms", "90000")
        .with("replica.fetch.wait.max.ms", "3000")
        .with("metadata.max.idle.interval.ms", "0")
        .with("log.cleaner.backoff.ms", "5000")
        .with("log.flush.offset.checkpoint.interval.ms", "60000")
        .with("log.flush.start.offset.checkpoint.interval.ms", "60000")
        .with("replica.high.watermark.checkpoint.interval.ms", "5000");
  }

  private void run(Duration length) throws Exception {
    prepare();
    CheckedLoad load = new CheckedLoad(stage.bootstrapServers(), List.of(ACCOUNTS));
    long startMs = System.currentTimeMillis();
    startWatch();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> watch.destroyForcibly()));
    ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    try (Prometheus started =
        new Prometheus(work.resolve("prometheus"), address, rules(), MINUTE.dividedBy(2))) {
      prometheus = started;
      until("the first comparison", () -> prometheus.value("logdiff_exit_status") == 0);
      restartWatch();
      var unused = sampler.scheduleAtFixedRate(this::sample, 0, 15, TimeUnit.SECONDS);
      renewPassword();
      liveUntil(startMs + length.toMillis() / 6, startMs);
      long lossMs = System.currentTimeMillis();
      loseTombstone();
      pageComes(lossMs);
      pageEndsAfterRepair();
      liveUntil(startMs + length.toMillis(), System.currentTimeMillis());
      expect(true, prometheus.areRulesHealthy(), "whether Prometheus can evaluate all rules");
      sampler.shutdownNow();
      usageStaysLevel();
      stopWatch();
    } finally {
      sampler.shutdownNow();
      watch.destroyForcibly();
    }
    load.finish();
    CleanerPasses.await(stage.bootstrapServers());
    for (int broker : Cluster.BROKERS) {
      stage.lead(ACCOUNTS, broker);
      Map<String, String> served = stage.readCommitted(ACCOUNTS, broker).finalState();
      expect(false, served.containsKey(KEY), "whether broker " + broker + " has the deleted key");
      expect(true, served.keySet().containsAll(load.keysOf(ACCOUNTS)), "whether it has all others");
    }
    pass("after %d minutes, each broker serves the truth".formatted(secondsSince(startMs) / 60));
  }

  private void prepare() throws Exception {
    create(ACCOUNTS.topic(), 1, HORIZON);
    create(ORDERS.topic(), 6, HORIZON);
    // No warning can come in time for this topic, and no restart may page because of it.
    create(CACHE.topic(), 1, Duration.ofMillis(100));
    write(ACCOUNTS, KEY, VALUE);
    stage.control().allow(SecuredListener.USER, AclOperation.READ, "*");
    stage.control().allow(SecuredListener.USER, AclOperation.DESCRIBE_CONFIGS, "*");
    stage.control().allow(SecuredListener.USER, AclOperation.DESCRIBE, null);
    transact();
    setPassword("first-password");
    tools.archiveClasses();
  }

  private void create(String topic, int partitions, Duration horizon) throws Exception {
    Map<String, String> settings = new HashMap<>(Stage.compacted());
    settings.put("delete.retention.ms", Long.toString(horizon.toMillis()));
    settings.put("segment.ms", "60000");
    stage.createTopic(topic, partitions, settings);
  }

  private void write(TopicPartition partition, String key, String value) throws Exception {
    stage.writer("plain", Map.of()).write(partition, List.of(KeyValue.of(key, value)));
  }

  private void transact() throws Exception {
    KafkaProducer<String, String> producer =
        stage.writer("orders", Map.of(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "orders")).producer();
    for (String value : List.of("committed", "aborted")) {
      producer.beginTransaction();
      producer.send(new ProducerRecord<>(ORDERS.topic(), 0, "order-" + rounds, value)).get();
      if (value.equals("committed")) {
        producer.commitTransaction();
      } else {
        producer.abortTransaction();
      }
    }
    write(ORDERS, "order-" + (rounds - 1), null);
    write(CACHE, "entry", "round-" + rounds);
  }

  /** The old password stops working, and the file is replaced as Kubernetes replaces a Secret. */
  private void setPassword(String password) throws Exception {
    ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
    admin
        .alterUserScramCredentials(
            List.of(new UserScramCredentialUpsertion(SecuredListener.USER, scram, password)))
        .all()
        .get();
    List<String> options = secured.options("SCRAM-SHA-256", SecuredListener.SCRAM, password);
    Files.move(
        Path.of(options.get(options.size() - 1)),
        work.resolve("reader.properties"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private void renewPassword() throws Exception {
    setPassword("second-password");
    long renewedSeconds = System.currentTimeMillis() / 1000 + MINUTE.toSeconds();
    until(
        "an observation with the new password",
        () ->
            prometheus.value("logdiff_risk_last_run_timestamp_seconds") > renewedSeconds
                && prometheus.value("logdiff_risk_exit_status") == 0);
    pass("a renewed password is used without a restart");
  }

  /** The rules of the project, with their times shortened. */
  private static String rules() throws IOException {
    Pattern time = Pattern.compile("(?<=for: )(\\d+)([mh])|(\\d+) \\* (60|3600)");
    return time.matcher(Files.readString(Path.of("deploy", "alerts.yaml")))
        .replaceAll(found ->
            found.group(1) != null
                ? shortened(found.group(1), found.group(2).equals("h")) + "s"
                : Long.toString(shortened(found.group(3), found.group(4).equals("3600"))));
  }

  private static long shortened(String number, boolean isHours) {
    long minutes = Long.parseLong(number) * (isHours ? 60 : 1);
    long minutesOfDay = Duration.ofDays(1).toMinutes();
    return minutes < minutesOfDay
        ? minutes * MINUTE.toSeconds()
        : minutes * DAY.toSeconds() / minutesOfDay;
  }

  private void startWatch() throws Exception {
    watch =
        new ProcessBuilder(
                System.getProperty("logdiff.launcher"),
                "watch",
                "--bootstrap-server=" + secured.bootstrapServers(),
                "--command-config=reader.properties",
                "--state=orders.state",
                "--budget=1G",
                "--listen=" + address,
                "--observe-every=" + MINUTE.toSeconds() + "s",
                "--compare-every=" + DAY.toSeconds() + "s")
            .directory(work.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(work.resolve("watch.out").toFile()))
            .start();
    until("watch answers", () -> Prometheus.answers(address + "/healthz"));
  }

  private void stopWatch() throws InterruptedException {
    watch.destroy();
    expect(0, watch.waitFor(), "the exit status after SIGTERM");
  }

  private void restartWatch() throws Exception {
    String ended = "(?s).*\n(logdiff_last_run_timestamp_seconds[^\n]*).*";
    String before = Prometheus.get(address + "/metrics").replaceAll(ended, "$1");
    stopWatch();
    startWatch();
    expect(before, Prometheus.get(address + "/metrics").replaceAll(ended, "$1"), "the last run");
    expect(true, Prometheus.answers(address + "/report"), "whether the report is still served");
    pass("after SIGTERM and a restart, the last comparison and its report are still there");
  }

  /** Ordinary life, with at least one rolling restart, and one in each further day and a half. */
  private void liveUntil(long endMs, long quietSinceMs) throws Exception {
    int before = rounds;
    do {
      long nextMs = Math.min(endMs, System.currentTimeMillis() + DAY.toMillis() * 3 / 2);
      rounds++;
      restartAllBrokers();
      create("new-" + rounds, 1, HORIZON);
      until(
          "the day is over",
          () -> {
            expect(Set.of(), prometheus.firedSince(quietSinceMs), "the alerts of ordinary life");
            return System.currentTimeMillis() >= nextMs;
          });
    } while (System.currentTimeMillis() < endMs - DAY.toMillis() / 2);
    until("the end of ordinary life", () -> System.currentTimeMillis() >= endMs);
    expect(Set.of(), prometheus.firedSince(quietSinceMs), "the alerts of ordinary life");
    pass(
        "no alert fires in %d s of ordinary life; rolling restarts in it: %d"
            .formatted(secondsSince(quietSinceMs), rounds - before));
  }

  private void restartAllBrokers() throws Exception {
    for (int broker : Cluster.BROKERS) {
      stage.stop(broker);
      stage.start(broker);
      awaitWholeIsr();
      admin.electLeaders(ElectionType.PREFERRED, null).partitions().get();
      transact();
    }
  }

  private void awaitWholeIsr() throws Exception {
    until(
        "all replicas are in the ISR",
        () ->
            stage.control().allBrokersUp()
                && admin
                    .describeTopics(
                        admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get())
                    .allTopicNames()
                    .get()
                    .values()
                    .stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .allMatch(each -> each.isr().size() == each.replicas().size()));
  }

  /** Nobody heeds the warning, and broker 2 comes back too late. */
  private void loseTombstone() throws Exception {
    stage.setTopic(
        ACCOUNTS.topic(), "delete.retention.ms", Long.toString(HORIZON_OF_LOSS.toMillis()));
    stage.setTopic(ACCOUNTS.topic(), "segment.ms", "5000");
    stage.stop(2);
    stage.awaitIsr(ACCOUNTS, 1, 3);
    write(ACCOUNTS, KEY, null);
    until("brokers 1 and 3 have removed the tombstone", () -> !hasKey(1) && !hasKey(3));
    stage.setTopic(ACCOUNTS.topic(), "segment.ms", "60000");
    stage.setTopic(ACCOUNTS.topic(), "delete.retention.ms", Long.toString(HORIZON.toMillis()));
    stage.start(2);
    awaitWholeIsr();
    expect(true, hasKey(2), "whether broker 2 has kept the deleted key");
  }

  private boolean hasKey(int broker) throws IOException {
    return stage.log(ACCOUNTS, broker).batches().stream()
        .flatMap(batch -> batch.records().stream())
        .anyMatch(record -> KEY.equals(record.key()));
  }

  private void pageComes(long lossMs) throws Exception {
    long backMs = System.currentTimeMillis();
    until("the page", () -> prometheus.firing().contains(PAGE));
    long seconds = secondsSince(backMs);
    List<String> blamed =
        prometheus
            .query("logdiff_findings{severity=\"error\"}")
            .valueStream()
            .map(each ->
                each.at("/metric/topic").asText() + " " + each.at("/metric/replica").asText())
            .toList();
    expect(true, blamed.toString().matches("\\[accounts \\D*2]"), "who is blamed: " + blamed);
    until("the report", () -> Prometheus.get(address + "/report").contains("lost-tombstone"));
    for (String page : List.of("/", "/report", "/metrics")) {
      String text = Prometheus.get(address + page);
      for (String secret : List.of(KEY, VALUE, "second-password")) {
        expect(false, text.contains(secret), "whether " + page + " has " + secret);
      }
    }
    pass(
        "the loss pages %d s after the broker is back in the ISR; since it left, these fired: %s"
            .formatted(seconds, prometheus.firedSince(lossMs)));
  }

  private void pageEndsAfterRepair() throws Exception {
    Matcher command =
        Pattern.compile("<pre[^>]*>([^<]*logdiff [^<]*--plan-script[^<]*)</pre>")
            .matcher(Prometheus.get(address + "/"));
    expect(true, command.find(), "whether the status page says how to get the script");
    tools.start(command.group(1).replace("&#39;", "'").replace("&quot;", "\"")).ends(1, "");
    expect(true, prometheus.firing().contains(PAGE), "whether the page lasts until the repair");
    try (HarmJudge harm = new HarmJudge(stage, List.of(ACCOUNTS), (partition, key) -> null)) {
      Running script = tools.start("bash plan.sh --execute");
      // After a rolling restart, the script can ask whether the key should exist. It was deleted.
      if (script.until("Type none") != null) {
        script.type("none");
      }
      script.ends(0, "The plan is carried out");
      harm.expectNoEvent();
    }
    long repairedMs = System.currentTimeMillis();
    until("all alerts have ended", () -> prometheus.firing().isEmpty());
    pass(
        "with no further command, all alerts have ended %d s after the script"
            .formatted(secondsSince(repairedMs)));
  }

  private void sample() {
    try {
      ProcessUsage now = ProcessUsage.of(watch);
      usage.add(now);
      Files.writeString(
          work.resolve("usage.txt"),
          now + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      System.out.println("no sample of watch: " + e);
    }
  }

  /** The first quarter is the JVM's warming up. */
  private void usageStaysLevel() {
    int quarter = usage.size() / 4;
    List<ProcessUsage> early = List.copyOf(usage).subList(quarter, 2 * quarter);
    List<ProcessUsage> late = List.copyOf(usage).subList(3 * quarter, usage.size());
    level("resident KiB", early, late, ProcessUsage::residentKib);
    level("threads", early, late, ProcessUsage::threads);
    level("open files", early, late, ProcessUsage::openFiles);
    List<Long> perMinute = new ArrayList<>();
    for (int i = 4; i < late.size(); i++) {
      ProcessUsage from = late.get(i - 4);
      perMinute.add(
          (late.get(i).processorMs() - from.processorMs())
              * 60_000
              / (late.get(i).atMs() - from.atMs()));
    }
    pass(
        "a minute with %d observations takes %d ms of processor time (median), without the comparisons"
            .formatted(60 / MINUTE.toSeconds(), median(perMinute, Long::longValue)));
  }

  private void level(
      String what,
      List<ProcessUsage> early,
      List<ProcessUsage> late,
      ToLongFunction<ProcessUsage> figure) {
    long first = median(early, figure);
    long last = median(late, figure);
    String figures =
        "%s: %d in the second quarter, %d in the last (medians), %d at most"
            .formatted(what, first, last, usage.stream().mapToLong(figure).max().orElseThrow());
    expect(true, last <= first + first / 10 + 2, "whether these stay level: " + figures);
    pass(figures);
  }

  private static <T> long median(List<T> all, ToLongFunction<T> figure) {
    return all.stream().mapToLong(figure).sorted().skip(all.size() / 2).findFirst().orElse(-1);
  }

  private void until(String what, Callable<Boolean> reached) throws Exception {
    Waiting.until(
        what,
        WAIT_MS + DAY.toMillis(),
        () -> {
          expect(true, watch.isAlive(), "whether watch is running");
          boolean isReached = reached.call();
          Thread.sleep(isReached ? 0 : POLL_MS);
          return isReached;
        });
  }

  private static long secondsSince(long ms) {
    return (System.currentTimeMillis() - ms) / 1000;
  }

  private void pass(String what) {
    System.out.println("PASSED: " + what);
    passed.add(what);
  }
}
