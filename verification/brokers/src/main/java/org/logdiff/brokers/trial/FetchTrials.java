package org.logdiff.brokers.trial;

import static org.logdiff.brokers.cluster.SecuredListener.PASSWORD;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.PluginLogin;
import org.logdiff.brokers.cluster.SecuredListener;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.scenario.LostAbortMarker;
import org.logdiff.brokers.scenario.LostCommitMarker;
import org.logdiff.brokers.scenario.LostTombstone;
import org.logdiff.brokers.scenario.Scenario;
import org.logdiff.brokers.scenario.StuckLso;
import org.logdiff.brokers.scenario.Variant;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.stage.Stage;
import org.logdiff.brokers.stage.Truth;

/**
 * Provokes the four losses on real clusters, and has logdiff find them over TLS, as a user who may
 * only read the topic. Then tries each way to log in, and each command beside a stopped broker.
 *
 * <pre>FetchTrials EMPTY_DIRECTORY [kraft|zookeeper]...</pre>
 */
public final class FetchTrials {
  private final Path work;
  private final Cluster cluster;
  private final SecuredListener secured;
  private final List<String> reader;
  private int failures;

  private FetchTrials(Path work, Cluster cluster) throws Exception {
    this.work = work;
    this.cluster = cluster;
    secured = new SecuredListener(cluster, work);
    reader = secured.options("PLAIN", SecuredListener.PLAIN, PASSWORD);
  }

  public static void main(String[] arguments) throws Exception {
    int failures = 0;
    List<String> kinds =
        arguments.length > 1
            ? List.of(arguments).subList(1, arguments.length)
            : List.of("kraft", "zookeeper");
    for (String kind : kinds) {
      Path work = Files.createDirectories(Path.of(arguments[0], kind)).toAbsolutePath();
      ClusterSettings settings =
          (kind.equals("kraft")
                  ? ClusterSettings.standard()
                  : ClusterSettings.withZooKeeper("3.9.1"))
              .forApplications()
              .with("metadata.log.max.record.bytes.between.snapshots", "4096")
              .with("producer.id.expiration.ms", "3000")
              .with("producer.id.expiration.check.interval.ms", "500");
      try (Cluster cluster = new Cluster(work, settings)) {
        failures += new FetchTrials(work, cluster).run();
      }
    }
    System.out.println(failures + " trials have failed");
    System.exit(failures == 0 ? 0 : 1);
  }

  private int run() throws Exception {
    cluster.formatAndStart();
    Variant variant = new Variant(cluster.release().needsZooKeeper() ? 0 : 2, false, true, false);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
      try (Stage stage = new Stage(cluster, new Truth())) {
        stage.awaitCluster();
      }
      admit(admin);
      lose(admin, new LostAbortMarker(variant), "lost-abort-marker");
      logins();
      commands();
      lose(admin, new StuckLso(variant), "lost-(commit|end)-marker");
      lose(admin, new LostTombstone(), "lost-tombstone");
      lose(
          admin,
          new LostCommitMarker(new Variant(variant.transactionVersion(), false, false, false)),
          "lost-commit-marker");
      besideStoppedBroker();
    }
    return failures;
  }

  private static void admit(Admin admin) throws Exception {
    admin
        .createAcls(
            List.of(
                new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "foo", PatternType.LITERAL),
                    new AccessControlEntry(
                        "User:" + SecuredListener.USER,
                        "*",
                        AclOperation.READ,
                        AclPermissionType.ALLOW))))
        .all()
        .get();
    admin
        .alterUserScramCredentials(
            List.of(
                new UserScramCredentialUpsertion(
                    SecuredListener.USER,
                    new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096),
                    PASSWORD)))
        .all()
        .get();
  }

  private void lose(Admin admin, Scenario scenario, String finding) throws Exception {
    if (admin.listTopics().names().get().contains("foo")) {
      admin.deleteTopics(List.of("foo")).all().get();
      Waiting.until(
          "foo deleted",
          300_000,
          () ->
              cluster.brokers().stream()
                  .noneMatch(broker -> Files.exists(broker.home().resolve("foo-0"))));
      Waiting.until("the name foo is free", 300_000, () -> isFree(admin));
    }
    try (Stage stage = new Stage(cluster, new Truth())) {
      scenario.play(stage);
      stage.settle();
    }
    String name = scenario.name();
    LogdiffRun run = logdiff(name, reader, "--topic", "foo", "--json", name + ".json");
    check(
        name + " is found on broker 2 alone: " + run.findings(),
        run.status() == 1
            && run.findings().stream().allMatch(each -> each.endsWith(" on broker-2"))
            // Without the coordinator's log, the true loss may be one of several possible causes.
            && run.json().path("partitions").findValuesAsText("id").stream()
                .anyMatch(id -> id.matches(finding)));
    logdiff(name + "-collect", reader, "collect", "--whole", "--topic", "foo", "--to", name);
    for (Server broker : cluster.brokers()) {
      byte[] disk = logs(broker.home());
      check(
          "the " + disk.length + " bytes of broker " + broker.id + " equal its disk",
          Arrays.equals(disk, logs(work.resolve(name).resolve("broker-" + broker.id))));
    }
  }

  /** ZooKeeper keeps a topic marked for deletion a little longer than its directories. */
  private static boolean isFree(Admin admin) throws Exception {
    try {
      admin
          .createTopics(
              List.of(new NewTopic("foo", 1, (short) 1)),
              new CreateTopicsOptions().validateOnly(true))
          .all()
          .get();
      return true;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof TopicExistsException) {
        return false;
      }
      throw e;
    }
  }

  private static byte[] logs(Path logDir) throws IOException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Path file : DataFiles.list(logDir.resolve("foo-0"))) {
      if (file.toString().endsWith(".log")) {
        all.write(Files.readAllBytes(file));
      }
    }
    return all.toByteArray();
  }

  private void logins() throws Exception {
    expect(
        "scram", 1, "broker-2", secured.options("SCRAM-SHA-256", SecuredListener.SCRAM, PASSWORD));
    expect("oauthbearer", 1, "broker-2", secured.options("OAUTHBEARER", SecuredListener.OAUTH, ""));
    expect(
        "wrong-password",
        2,
        "rejected the user name or password",
        secured.options("PLAIN", SecuredListener.PLAIN, PASSWORD + "x"));
    List<String> plugin = secured.options("PLAIN", PluginLogin.class.getName(), PASSWORD);
    expect("missing-plug-in", 2, "--class-path", plugin);
    Path classes =
        Path.of(PluginLogin.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    expect("plug-in", 1, "broker-2", plugin, "--class-path", classes.toString());
  }

  private void commands() throws Exception {
    expect("risk", 1, "foo-0", reader, "risk");
    expect("txns", 0, "broker-2", reader, "txns", "-p", "foo-0", "--broker", "2");
    expect("inspect", 0, "ghost", reader, "inspect", "foo-0", "--broker", "2", "--show-keys");
    List<String> all = new ArrayList<>(List.of("--bootstrap-server", cluster.bootstrapServers()));
    if (!cluster.release().needsZooKeeper()) {
      all.addAll(List.of("--bootstrap-controller", cluster.controllerAddress()));
    }
    expect("slim", 0, "Slim copies", all, "collect", "--topic", "foo", "--to", "fleet/one");
    expect("of-slim", 1, "lost-abort-marker", List.of(), "fleet/one");
    expect("fleet", 1, "foo-0", List.of(), "fleet", "fleet", "--out", "fleet-results");
    try (Stream<Path> files = Files.walk(work)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (work.relativize(file).toString().matches("(lost-|fleet|.*\\.txt).*")
            && new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)
                .contains("pw-of-the")) {
          check("no password is in " + file, false);
        }
      }
    }
  }

  private void besideStoppedBroker() throws Exception {
    cluster.node(2).stop();
    expect("broker-down", 3, "broker 2 ", reader, "--topic", "foo");
    expect("beside", 1, "kafka2", reader, "kafka2", "--topic", "foo");
    expect("start", 1, "foo-0", reader, "start", "kafka2");
  }

  private void expect(
      String name, int status, String words, List<String> connection, String... command)
      throws Exception {
    LogdiffRun run = logdiff(name, connection, command);
    check(
        name + " ends with " + status + " and names " + words,
        run.status() == status && run.text().contains(words));
  }

  private LogdiffRun logdiff(String name, List<String> connection, String... command)
      throws Exception {
    return LogdiffRun.of(
        work, name, "", Stream.concat(Stream.of(command), connection.stream()).toList());
  }

  private void check(String claim, boolean holds) {
    System.out.println(
        (holds ? "ok      " : "FAILED  ") + cluster.release().version() + ": " + claim);
    failures += holds ? 0 : 1;
  }
}
