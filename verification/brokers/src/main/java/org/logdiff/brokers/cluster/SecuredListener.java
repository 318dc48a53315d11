package org.logdiff.brokers.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A second listener on each broker, with TLS, SASL and ACLs. The first stays open to scenarios. */
public final class SecuredListener {
  public static final String USER = "reader";
  public static final String PASSWORD = "pw-of-the-reader";
  static final String STORE_PASSWORD = "pw-of-the-store";
  public static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
  public static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule";
  public static final String OAUTH =
      "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule";

  private final Path store;
  private final List<String> addresses = new ArrayList<>();

  /** Before the cluster is started. */
  public SecuredListener(Cluster cluster, Path work) throws IOException, InterruptedException {
    store = work.resolve("store.p12");
    List<String> keytool =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "keytool").toString()));
    keytool.addAll(
        List.of("-genkeypair -keyalg EC -dname CN=broker -ext san=ip:127.0.0.1".split(" ")));
    keytool.addAll(List.of("-storepass", STORE_PASSWORD, "-keystore", store.toString()));
    if (new ProcessBuilder(keytool).start().waitFor() != 0) {
      throw new IOException("keytool has failed");
    }
    boolean isOnZooKeeper = cluster.release().needsZooKeeper();
    Map<String, String> acls =
        Map.of(
            "super.users",
            "User:ANONYMOUS",
            "authorizer.class.name",
            isOnZooKeeper
                ? "kafka.security.authorizer.AclAuthorizer"
                : "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    if (!isOnZooKeeper) {
      cluster.node(Cluster.CONTROLLER).settings.putAll(acls);
    }
    String[] open = cluster.bootstrapServers().split(",");
    for (int i = 0; i < open.length; i++) {
      try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
        addresses.add("127.0.0.1:" + free.getLocalPort());
      }
      String listeners = "PLAINTEXT://" + open[i] + ",SECURED://" + addresses.get(i);
      String prefix = "listener.name.secured.";
      Map<String, String> own = new HashMap<>(acls);
      own.put("listeners", listeners);
      own.put("advertised.listeners", listeners);
      own.put(
          "listener.security.protocol.map",
          "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SECURED:SASL_SSL");
      own.put("ssl.keystore.location", store.toString());
      own.put("ssl.keystore.password", STORE_PASSWORD);
      own.put("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,OAUTHBEARER");
      own.put(
          prefix + "plain.sasl.jaas.config",
          PLAIN + " required user_" + USER + "=\"" + PASSWORD + "\";");
      own.put(prefix + "scram-sha-256.sasl.jaas.config", SCRAM + " required;");
      own.put(
          prefix + "oauthbearer.sasl.jaas.config",
          OAUTH + " required unsecuredLoginStringClaim_sub=\"broker\";");
      cluster.brokers().get(i).settings.putAll(own);
    }
  }

  public String bootstrapServers() {
    return String.join(",", addresses);
  }

  /** The options with which logdiff logs in. */
  public List<String> options(String mechanism, String module, String password) throws IOException {
    return List.of(
        "--bootstrap-server",
        bootstrapServers(),
        "--command-config",
        properties(mechanism, module, password).toString());
  }

  /** A file with which {@link #USER} logs in. */
  public Path properties() throws IOException {
    return properties("PLAIN", PLAIN, PASSWORD);
  }

  /** The file is written beside the key store. */
  private Path properties(String mechanism, String module, String password) throws IOException {
    String login =
        module.equals(OAUTH)
            ? "unsecuredLoginStringClaim_sub=\"" + USER + "\""
            : "username=\"" + USER + "\" password=\"" + password + "\"";
    Path file = Files.createTempFile(store.getParent(), "client", ".properties");
    Files.write(
        file,
        List.of(
            "security.protocol=SASL_SSL",
            "ssl.truststore.location=" + store,
            "ssl.truststore.password=" + STORE_PASSWORD,
            "sasl.mechanism=" + mechanism,
            "sasl.jaas.config=" + module + " required " + login + ";"));
    return file;
  }
}
