package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.logdiff.samples.Effort;

/** Right and wrong {@code client.properties} against a real broker with SASL in this process. */
@Isolated
@Timeout(600)
@Tag(Effort.SLOW)
class CredentialsIT {
  /** With a letter outside ASCII, and quotes and a digit that Unicode normalisation changes. */
  private static final String PASSWORD = "pä“ss”²";

  private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
  private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";
  private static final String OAUTH = "org.apache.kafka.common.security.oauthbearer.OAuthBearer";
  private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

  @TempDir static Path folder;
  private static KafkaRaftServer server;
  private static String address;

  @BeforeAll
  @Timeout(600)
  static void start() throws Exception {
    address = closedAddress();
    String controller = closedAddress();
    Path file =
        Files.writeString(
            folder.resolve("server.properties"),
            """
            node.id=1
            process.roles=broker,controller
            log.dirs=%s
            controller.quorum.voters=1@%s
            controller.listener.names=CONTROLLER
            listeners=SASL_PLAINTEXT://%s,CONTROLLER://%2$s
            advertised.listeners=SASL_PLAINTEXT://%3$s
            listener.security.protocol.map=SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
            inter.broker.listener.name=SASL_PLAINTEXT
            sasl.enabled.mechanisms=PLAIN
            sasl.mechanism.inter.broker.protocol=PLAIN
            listener.name.sasl_plaintext.plain.sasl.jaas.config=%s required username="ann" password="%s" user_ann="%5$s";
            log.cleaner.dedupe.buffer.size=2097152
            broker.heartbeat.interval.ms=300
            broker.session.timeout.ms=60000
            initial.broker.registration.timeout.ms=300000
            """
                .formatted(folder.resolve("kafka1"), controller, address, PLAIN, PASSWORD));
    assertEquals(
        0,
        kafka.tools.StorageTool.execute(
            new String[] {"format", "-c", file.toString(), "-t", "bG9nZGlmZi1zZWN1cmVkMQ"},
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)));
    server = new KafkaRaftServer(new KafkaConfig(Utils.loadProps(file.toString())), Time.SYSTEM);
    server.startup();
    // Kafka's tools read their --command-config with Utils.loadProps.
    Properties client = Utils.loadProps(saved(login("PLAIN", PLAIN, PASSWORD)).toString());
    client.put("bootstrap.servers", address);
    try (Admin admin = Admin.create(client)) {
      while (admin.describeCluster().nodes().get().isEmpty()) {
        Thread.sleep(100);
      }
      admin.createTopics(List.of(new NewTopic("foo", 1, (short) 1))).all().get();
    }
    while (!Files.exists(folder.resolve("kafka1/foo-0/leader-epoch-checkpoint"))) {
      Thread.sleep(100);
    }
  }

  @AfterAll
  static void stop() {
    server.shutdown();
    server.awaitShutdown();
  }

  @Test
  void aPasswordOutsideAsciiWorksAsWithKafkasTools() throws IOException {
    for (String head : List.of("", "\uFEFF# saved by Notepad\r\n")) {
      TestConsole test = TestConsole.pipe();
      assertEquals(0, run(test, head + login("PLAIN", PLAIN, PASSWORD)), test::err);
      assertFalse(test.err().contains("byte order mark"), test.err());
    }
  }

  @Test
  void aSettingThatAByteOrderMarkHidesIsReported() throws IOException {
    TestConsole test = TestConsole.pipe();
    assertEquals(0, run(test, "\uFEFFclient.id=x\n" + login("PLAIN", PLAIN, PASSWORD)), test::err);
    assertTrue(test.err().contains("has a byte order mark"), test.err());
  }

  @Test
  void aWrongPasswordGetsOneSentence() throws IOException {
    assertComplaint(
        login("PLAIN", PLAIN, "not-the-secret"),
        "rejected the user name or password in sasl.jaas.config");
  }

  @Test
  void aMechanismThatTheBrokerDoesNotOfferGetsOneSentence() throws IOException {
    assertComplaint(
        login("SCRAM-SHA-512", SCRAM, "not-the-secret"),
        "does not accept sasl.mechanism=SCRAM-SHA-512; it accepts PLAIN");
  }

  @Test
  void aMechanismThatDoesNotFitTheLoginModuleGetsOneSentence() throws IOException {
    for (String mechanism : List.of("plain", "SCRAM-SHA-1", "OAUTHBEARER", "GSSAPI")) {
      assertComplaint(
          login(mechanism, PLAIN, "not-the-secret"),
          "sasl.mechanism=" + mechanism + " does not fit the PlainLoginModule");
    }
    assertComplaint(
        login("PLAIN", SCRAM, "not-the-secret").replace("sasl.mechanism=PLAIN", ""),
        "set sasl.mechanism to SCRAM-SHA-256 or SCRAM-SHA-512");
  }

  @Test
  void anUnreachableTokenEndpointGetsOneSentence() throws IOException {
    String url = "http://" + closedAddress() + "/token";
    String settings =
        """
        security.protocol=SASL_PLAINTEXT
        sasl.mechanism=OAUTHBEARER
        sasl.login.callback.handler.class=%sLoginCallbackHandler
        sasl.jaas.config=%1$sLoginModule required clientId="ann" clientSecret="not-the-secret";
        sasl.oauthbearer.token.endpoint.url=%s
        sasl.login.retry.backoff.ms=10
        sasl.login.retry.backoff.max.ms=100
        """
            .formatted(OAUTH, url);
    assertComplaint(settings, "LOGDIFF_OPTS=-D" + ALLOWED_URLS + "=" + url);
    System.setProperty(ALLOWED_URLS, url);
    try {
      assertComplaint(settings, "the OAuth token endpoint " + url + " cannot be reached");
    } finally {
      System.clearProperty(ALLOWED_URLS);
    }
  }

  private static void assertComplaint(String settings, String expected) throws IOException {
    TestConsole test = TestConsole.pipe();
    assertEquals(2, run(test, settings), test::err);
    assertTrue(test.err().contains(expected), test.err());
    assertEquals(1, test.err().lines().count(), test.err());
    assertFalse(test.err().matches("(?s).*(Exception|\\.java:|not-the-secret).*"), test.err());
  }

  private static int run(TestConsole test, String settings) throws IOException {
    return Program.run(
        test.console,
        "collect",
        "--whole",
        "--topic",
        "foo",
        "--to",
        Files.createTempDirectory(folder, "fetched").toString(),
        "--bootstrap-server",
        address,
        "--command-config",
        saved(settings).toString());
  }

  private static String login(String mechanism, String module, String password) {
    return """
    security.protocol=SASL_PLAINTEXT
    sasl.mechanism=%s
    sasl.jaas.config=%s required username="ann" password="%s";
    """
        .formatted(mechanism, module, password);
  }

  /** In UTF-8. */
  private static Path saved(String settings) throws IOException {
    return Files.writeString(Files.createTempFile(folder, "client", ".properties"), settings);
  }

  private static String closedAddress() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      return "127.0.0.1:" + free.getLocalPort();
    }
  }
}
