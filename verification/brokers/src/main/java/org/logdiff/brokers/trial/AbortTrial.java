package org.logdiff.brokers.trial;

import static org.logdiff.brokers.trial.FullDisk.require;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.logdiff.brokers.application.StrayBatch;
import org.logdiff.brokers.cluster.KafkaTools;
import org.logdiff.brokers.cluster.KraftNode;
import org.logdiff.brokers.cluster.Running;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * Carries out the plans of {@code logdiff txns} on two real brokers, and reads every record. One
 * transaction is healthy while its coordinator is hidden by an ACL and then down; another one hangs
 * after three commits. The user {@code oncall} may not describe any transactional id.
 *
 * <pre>AbortTrial EMPTY_DIRECTORY [4.4.0] [3.9.1]</pre>
 */
public final class AbortTrial implements AutoCloseable {
  private static final String STATE = "__transaction_state";
  private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";

  private final Path work;
  private final KafkaRelease release;
  private final KraftNode first;

  /** It has only partition 1 of {@code __transaction_state}. */
  private final KraftNode second;

  private final String securedAddress = Server.freeAddress();
  private final KafkaTools tools;
  private final List<KafkaProducer<String, String>> producers = new ArrayList<>();
  private Admin admin;
  private int runs;

  private AbortTrial(Path work, KafkaRelease release) throws IOException {
    this.work = Files.createDirectories(work);
    this.release = release;
    first = new KraftNode(1, "broker,controller", work, release);
    second = new KraftNode(2, "broker", work, release);
    tools = new KafkaTools(work.resolve("tools"), KafkaRelease.current(), first.address);
    tools.set("BROKER_LOG_DIR", first.home().toString());
    tools.set("BACKUP_DIR", Files.createDirectories(work.resolve("backup")).toString());
    KafkaTools.writeScript(
        tools.directory().resolve("logdiff"),
        "exec '" + System.getProperty("logdiff.launcher") + "' \"$@\"\n");
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[0]).toAbsolutePath();
    String current = KafkaRelease.current().version();
    List<String> versions =
        arguments.length > 1
            ? List.of(arguments).subList(1, arguments.length)
            : List.of(current, "3.9.1");
    for (String version : versions) {
      KafkaRelease release =
          version.equals(current) ? KafkaRelease.current() : KafkaRelease.old(version);
      try (AbortTrial trial = new AbortTrial(work.resolve("aborts-" + version), release)) {
        trial.start();
        trial.coordinatorOffline();
        trial.unregisteredWrite();
      }
    }
  }

  private void start() throws Exception {
    String clusterId = Uuid.randomUuid().toString().replace('-', 'A');
    for (KraftNode node : List.of(first, second)) {
      configure(node, node.equals(first) ? securedAddress : Server.freeAddress());
      if (release.version().startsWith("3.")) {
        node.format(clusterId);
      } else {
        node.format(clusterId, "--feature", "transaction.version=1");
      }
      node.start();
    }
    admin =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                first.address,
                "default.api.timeout.ms",
                (int) Server.WAIT_MS));
    Waiting.until(
        "both brokers", Server.WAIT_MS, () -> admin.describeCluster().nodes().get().size() == 2);
    Map<String, String> compacted = Map.of("cleanup.policy", "compact");
    admin
        .createTopics(
            List.of(
                new NewTopic(STATE, Map.of(0, List.of(1), 1, List.of(2))).configs(compacted),
                new NewTopic("__consumer_offsets", Map.of(0, List.of(1))).configs(compacted),
                new NewTopic("mirror", Map.of(0, List.of(1))),
                new NewTopic("pay", Map.of(0, List.of(1)))))
        .all()
        .get();
  }

  private void configure(KraftNode node, String secured) {
    node.join(List.of(first), false);
    for (String name : List.of("listeners", "advertised.listeners")) {
      node.set(name, node.settings.get(name) + ",SECURED://" + secured);
    }
    node.set(
        "listener.security.protocol.map",
        "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SECURED:SASL_PLAINTEXT");
    node.set("sasl.enabled.mechanisms", "PLAIN");
    node.set(
        "listener.name.secured.plain.sasl.jaas.config", PLAIN + " required user_oncall=\"trial\";");
    node.set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    node.set("super.users", "User:ANONYMOUS");
    node.set("offsets.topic.num.partitions", "1");
    node.set("transaction.state.log.num.partitions", "2");
    node.set("transaction.state.log.min.isr", "1");
    node.set("transaction.max.timeout.ms", "7200000");
    node.set("transaction.partition.verification.enable", "false");
    node.set("metadata.log.max.record.bytes.between.snapshots", "20000000");
    node.set("broker.session.timeout.ms", "60000");
    node.set("initial.broker.registration.timeout.ms", Long.toString(Server.WAIT_MS));
  }

  /** A transactional id that belongs to a partition of {@code __transaction_state}. */
  private static String idIn(int partition, String prefix) {
    return IntStream.iterate(1, i -> i + 1)
        .mapToObj(i -> prefix + "-" + i)
        .filter(id -> (id.hashCode() & 1) == partition)
        .findFirst()
        .orElseThrow();
  }

  private KafkaProducer<String, String> producer(String transactionalId) {
    KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of(
                "bootstrap.servers",
                first.address,
                "transactional.id",
                transactionalId,
                "transaction.timeout.ms",
                7_200_000,
                "max.block.ms",
                Server.WAIT_MS),
            new StringSerializer(),
            new StringSerializer());
    producers.add(producer);
    producer.initTransactions();
    return producer;
  }

  private void coordinatorOffline() throws Exception {
    KafkaProducer<String, String> producer = producer(idIn(1, "mirror"));
    producer.beginTransaction();
    long eventMs = System.currentTimeMillis() - Duration.ofMinutes(20).toMillis();
    producer.send(new ProducerRecord<>("mirror", 0, eventMs, "k", "mirrored")).get();
    producer.sendOffsetsToTransaction(
        Map.of(new TopicPartition("pay", 0), new OffsetAndMetadata(0)), groupOf("copier"));
    withoutPermissions();

    second.stop();
    Waiting.until("the offline partition", Server.WAIT_MS, () -> leaderOfState() < 0);
    commit("mirror 0 0").ends(1, "has no leader");
    JsonNode live = txns(2, "--bootstrap-server", first.address, "-t", "mirror");
    expect(live, "unknown", false);
    Waiting.until(
        "the offline partition in the files",
        Server.WAIT_MS,
        () -> why(txns(0, first.logDir.toString(), "-t", "mirror")).contains("offline"));
    JsonNode files = txns(0, first.logDir.toString(), "-t", "mirror");
    expect(files, "unknown", false);
    carryOut(live);
    second.start();
    Waiting.until("the coordinator", Server.WAIT_MS, () -> leaderOfState() == 2);
    expect(txns(0, "--bootstrap-server", first.address, "-t", "mirror"), "helps", false);
    producer.commitTransaction();
    List<String> read = consume("mirror", 2);
    require(read.equals(List.of("mirrored")), "read_committed consumers get " + read);
    say("with the coordinator offline the plan had no abort, and the commit delivered the record");
  }

  private ConsumerGroupMetadata groupOf(String group) {
    try (KafkaConsumer<String, String> consumer = consumer(Map.of("group.id", group))) {
      return consumer.groupMetadata();
    }
  }

  private void withoutPermissions() throws Exception {
    AclBinding denial = acl(ResourceType.TOPIC, STATE, AclOperation.READ, AclPermissionType.DENY);
    admin
        .createAcls(
            List.of(
                denial,
                acl(ResourceType.TOPIC, "*", AclOperation.READ, AclPermissionType.ALLOW),
                acl(
                    ResourceType.TOPIC,
                    "*",
                    AclOperation.DESCRIBE_CONFIGS,
                    AclPermissionType.ALLOW),
                acl(
                    ResourceType.CLUSTER,
                    "kafka-cluster",
                    AclOperation.DESCRIBE,
                    AclPermissionType.ALLOW)))
        .all()
        .get();
    Path login =
        Files.write(
            work.resolve("oncall.properties"),
            List.of(
                "security.protocol=SASL_PLAINTEXT",
                "sasl.mechanism=PLAIN",
                "sasl.jaas.config=" + PLAIN + " required username=\"oncall\" password=\"trial\";"));
    tools.logIn(securedAddress, login);
    String listed =
        tools.run(
            "kafka-transactions.sh --bootstrap-server \"$BOOTSTRAP_SERVER\" --command-config \"$COMMAND_CONFIG\""
                + " find-hanging --topic mirror --partition 0");
    require(listed.contains("mirror"), "find-hanging says " + listed);
    String[] asOncall = {
      "--bootstrap-server", securedAddress, "--command-config", login.toString()
    };
    JsonNode hidden = txns(2, asOncall);
    expect(hidden, "unknown", false);
    carryOut(hidden);
    admin.deleteAcls(List.of(denial.toFilter())).all().get();
    Waiting.until("the permission", Server.WAIT_MS, () -> run(asOncall).status() == 0);
    JsonNode allowed = txns(0, asOncall);
    expect(allowed, "helps", false);
    String pending = allowed.findValues("pendingOffsets").toString();
    require(pending.contains("{\"group\":\"copier\",\"partitions\":[\"pay-0\"]}"), pending);
    commitsNothingThatIsHidden();
    tools.logIn(first.address, Files.writeString(work.resolve("admin.properties"), ""));
    say(
        "find-hanging listed the healthy transaction to a client that may not describe its id; logdiff advised no abort");
  }

  /** The user may write markers, and at first may describe no transactional id. */
  private void commitsNothingThatIsHidden() throws Exception {
    grant(acl(ResourceType.CLUSTER, "kafka-cluster", AclOperation.ALL, AclPermissionType.ALLOW));
    commit("mirror 0 0").ends(1, "may not describe all transactional ids");
    grant(acl(ResourceType.TRANSACTIONAL_ID, "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    commit("mirror 0 0").ends(1, "is running a transaction in mirror-0");
    grant(
        acl(
            ResourceType.TRANSACTIONAL_ID,
            idIn(1, "mirror"),
            AclOperation.DESCRIBE,
            AclPermissionType.DENY));
    commit("mirror 0 0").ends(1, "may not describe all transactional ids");
    say("logdiff-repair commit refused the running transaction, also while ACLs hid it");
  }

  private void grant(AclBinding acl) throws Exception {
    admin.createAcls(List.of(acl)).all().get();
    Waiting.until(
        "the ACL",
        Server.WAIT_MS,
        () -> !admin.describeAcls(acl.toFilter()).values().get().isEmpty());
  }

  private Running commit(String arguments) throws Exception {
    return tools.start(
        "logdiff-repair commit \"$BOOTSTRAP_SERVER\" \"$COMMAND_CONFIG\" " + arguments);
  }

  private static AclBinding acl(
      ResourceType type, String name, AclOperation operation, AclPermissionType permission) {
    return new AclBinding(
        new ResourcePattern(type, name, PatternType.LITERAL),
        new AccessControlEntry("User:oncall", "*", operation, permission));
  }

  private int leaderOfState() throws Exception {
    Node leader =
        admin
            .describeTopics(List.of(STATE))
            .allTopicNames()
            .get()
            .get(STATE)
            .partitions()
            .get(1)
            .leader();
    return leader == null ? -1 : leader.id();
  }

  private void unregisteredWrite() throws Exception {
    String id = idIn(0, "payer");
    KafkaProducer<String, String> producer = producer(id);
    for (int i = 1; i <= 3; i++) {
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("pay", 0, "k", "paid " + i)).get();
      producer.commitTransaction();
    }
    consume("pay", 6);
    long producerId = admin.describeTransactions(List.of(id)).description(id).get().producerId();
    StrayBatch.write(first, "pay", producerId, 3, System.currentTimeMillis());
    JsonNode live = txns(1, "--bootstrap-server", first.address, "-t", "pay");
    expect(live, "does-not-help", true);
    require(live.at("/blocked/0/open/0/reason").asText().equals("late-data"), live.toString());
    // For some seconds, the files also fit a transaction that has just begun.
    LogdiffRun ofFiles = run(first.logDir.toString(), "-t", "pay");
    JsonNode files = ofFiles.json();
    require(ofFiles.status() == (files.findValue("young").asBoolean() ? 0 : 1), ofFiles.text());
    require(files.findValue("outcome").isNull(), "the files say " + files);
    carryOut(live);
    // The late batch has taken the producer's next sequence number.
    KafkaProducer<String, String> next = producer(id);
    next.beginTransaction();
    next.send(new ProducerRecord<>("pay", 0, "k", "paid 4")).get();
    next.commitTransaction();
    List<String> read = consume("pay", 10);
    require(
        read.equals(List.of("paid 1", "paid 2", "paid 3", "paid 4")),
        "read_committed consumers get " + read);
    say("the plan aborted the unregistered write, and consumers got the four committed records");
  }

  private LogdiffRun run(String... words) throws Exception {
    String name = "txns-" + ++runs;
    List<String> arguments =
        new ArrayList<>(List.of("txns", "--open", "--plan", "--json", name + ".json"));
    arguments.addAll(List.of(words));
    return LogdiffRun.of(work, name, "-XX:TieredStopAtLevel=1", arguments);
  }

  private JsonNode txns(int status, String... words) throws Exception {
    LogdiffRun run = run(words);
    require(run.status() == status, "the exit status is " + run.status() + ": " + run.text());
    return run.json();
  }

  private static List<String> why(JsonNode report) {
    return report.get("blocked").findValuesAsText("why");
  }

  private static List<String> commands(JsonNode report) {
    List<String> commands = new ArrayList<>();
    report
        .get("plan")
        .findValues("commands")
        .forEach(all -> all.forEach(one -> commands.add(one.asText())));
    return commands;
  }

  private static void expect(JsonNode report, String waiting, boolean hasAbort) {
    List<String> said = report.get("blocked").findValuesAsText("waiting");
    require(!said.isEmpty() && said.stream().allMatch(waiting::equals), report.toString());
    require(
        commands(report).stream().anyMatch(command -> command.contains(" abort ")) == hasAbort,
        "the plan has " + commands(report));
  }

  /** Runs every command as printed. Status 2 is logdiff's answer while evidence is missing. */
  private void carryOut(JsonNode report) throws Exception {
    for (String command : commands(report)) {
      tools.run(
          command
              + (command.startsWith("logdiff txns")
                  ? " || test $? -le 2"
                  : command.startsWith("logdiff") ? " || test $? = 2" : ""));
    }
  }

  private KafkaConsumer<String, String> consumer(Map<String, Object> settings) {
    Map<String, Object> all = new HashMap<>(settings);
    all.put("bootstrap.servers", first.address);
    return new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
  }

  /** The values that a read_committed consumer gets, once it has come to an offset. */
  private List<String> consume(String topic, long endOffset) throws Exception {
    TopicPartition partition = new TopicPartition(topic, 0);
    List<String> values = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer =
        consumer(Map.of("isolation.level", "read_committed"))) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, 0);
      Waiting.until(
          "offset " + endOffset + " of " + partition,
          Server.WAIT_MS,
          () -> {
            consumer.poll(Duration.ofMillis(200)).forEach(record -> values.add(record.value()));
            return consumer.position(partition) >= endOffset;
          });
    }
    return values;
  }

  private void say(String words) {
    System.out.println(release.version() + ": " + words);
  }

  @Override
  public void close() throws IOException {
    producers.forEach(producer -> producer.close(Duration.ZERO));
    if (admin != null) {
      admin.close(Duration.ZERO);
    }
    second.kill();
    first.kill();
  }
}
