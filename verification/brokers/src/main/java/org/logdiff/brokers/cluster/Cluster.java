package org.logdiff.brokers.cluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/**
 * One controller, or ZooKeeper, and usually three brokers on the loopback interface, each a process
 * of its own. One of the brokers can also be the controller.
 */
public final class Cluster implements AutoCloseable {
  public static final int CONTROLLER = 100;
  public static final List<Integer> BROKERS = List.of(1, 2, 3);
  public static final String LOG4J_FILE = "log4j2.properties";

  private static final String LOOPBACK = "127.0.0.1";

  private final Path workDirectory;
  private final ClusterSettings settings;
  private final KafkaRelease release;
  private final int controller;
  private final String controllerAddress;
  private final String formattedId = Uuid.randomUuid().toString();
  private final Map<Integer, Server> nodes = new TreeMap<>();

  public Cluster(Path workDirectory, ClusterSettings settings) throws IOException {
    this(workDirectory, settings, BROKERS, new ClassArchives(null));
  }

  public Cluster(
      Path workDirectory, ClusterSettings settings, List<Integer> brokers, ClassArchives archives)
      throws IOException {
    this(workDirectory, settings, settings.release(), brokers, archives);
  }

  /** For KRaft with a release that could also use ZooKeeper. */
  public Cluster(
      Path workDirectory,
      ClusterSettings settings,
      KafkaRelease release,
      List<Integer> brokers,
      ClassArchives archives)
      throws IOException {
    this(workDirectory, settings, release, brokers, CONTROLLER, archives);
  }

  /**
   * @param controller {@link #CONTROLLER} for a node of its own, or else one of the brokers
   */
  public Cluster(
      Path workDirectory,
      ClusterSettings settings,
      KafkaRelease release,
      List<Integer> brokers,
      int controller,
      ClassArchives archives)
      throws IOException {
    this.controller = controller;
    this.workDirectory = workDirectory;
    this.settings = settings;
    this.release = release;
    writeLog4j(workDirectory);
    for (int id : Stream.concat(brokers.stream(), Stream.of(controller)).distinct().toList()) {
      boolean isZooKeeper = release.needsZooKeeper() && id == CONTROLLER;
      String name = isZooKeeper ? Server.ZOOKEEPER : "kafka" + id;
      nodes.put(id, new Server(id, name, workDirectory, release, archives));
    }
    controllerAddress = controller == CONTROLLER ? address(CONTROLLER) : Server.freeAddress();
    for (Server node : nodes.values()) {
      node.settings.putAll(
          node.name().equals(Server.ZOOKEEPER) ? zooKeeper() : settingsOf(node.id));
      node.settings.put(node.homeSetting(), node.home().toString());
      node.jvmOptions.add("-Dlog4j2.configurationFile=" + workDirectory.resolve(LOG4J_FILE));
    }
  }

  /** As a broker has stored it; a cluster with ZooKeeper gets its id at the first start. */
  public String clusterId() throws IOException {
    Properties stored = new Properties();
    try (InputStream in =
        Files.newInputStream(brokers().get(0).home().resolve("meta.properties"))) {
      stored.load(in);
    }
    return stored.getProperty("cluster.id");
  }

  public KafkaRelease release() {
    return release;
  }

  public ClusterSettings settings() {
    return settings;
  }

  public Server node(int id) {
    return nodes.get(id);
  }

  /** Where copies are kept that were taken between the beginning and the end. */
  public Path stages() {
    return workDirectory.resolve("stages");
  }

  /** Where files are put that belong neither to a node nor to the sample. */
  public Path aside() {
    return workDirectory.resolve("aside");
  }

  public List<Server> brokers() {
    return nodes.values().stream().filter(node -> node.id != CONTROLLER).toList();
  }

  public List<Server> allNodes() {
    return List.copyOf(nodes.values());
  }

  public String zooKeeperConnect() {
    return address(CONTROLLER);
  }

  public String controllerAddress() {
    return controllerAddress;
  }

  public String bootstrapServers() {
    return brokers().stream().map(broker -> broker.address).collect(Collectors.joining(","));
  }

  public void formatAndStart() throws IOException, InterruptedException {
    for (Server node : nodes.values()) {
      if (!release.needsZooKeeper()) {
        node.format(
            formattedId,
            release.version().startsWith("3.")
                ? new String[0]
                : new String[] {
                  "--feature", "transaction.version=" + settings.transactionVersion()
                });
      }
    }
    start();
  }

  public void start() throws IOException {
    // A broker gives up if ZooKeeper does not answer.
    nodes.get(controller).start();
    for (Server broker : brokers()) {
      broker.start();
    }
  }

  /** Kills whatever still runs, so that a failed capture leaves no process behind. */
  @Override
  public void close() throws IOException {
    for (Server node : nodes.values()) {
      node.kill();
    }
  }

  /** For a shutdown hook. */
  public void closeQuietly() {
    try {
      close();
    } catch (IOException e) {
      System.err.println("could not stop a node: " + e);
    }
  }

  private Map<String, String> settingsOf(int id) {
    Map<String, String> own =
        release.needsZooKeeper()
            ? brokerOfZooKeeper(id)
            : kraft(nodes.get(id), controller, controllerAddress);
    own.putAll(settings.all());
    own.putAll(settings.ownOf(id));
    return own;
  }

  private Map<String, String> zooKeeper() {
    Map<String, String> own = new LinkedHashMap<>();
    own.put("dataDir", "");
    own.put("clientPort", address(CONTROLLER).substring(LOOPBACK.length() + 1));
    own.put("clientPortAddress", LOOPBACK);
    own.put("tickTime", "500");
    own.put("maxSessionTimeout", "60000");
    own.put("admin.enableServer", "false");
    own.put("preAllocSize", "64");
    return own;
  }

  private Map<String, String> brokerOfZooKeeper(int id) {
    Map<String, String> own = new LinkedHashMap<>();
    own.put("broker.id", Integer.toString(id));
    own.put("log.dirs", "");
    own.put("zookeeper.connect", address(CONTROLLER));
    own.put("listeners", "PLAINTEXT://" + address(id));
    own.put("advertised.listeners", "PLAINTEXT://" + address(id));
    return own;
  }

  /** The roles and the listeners of a node. */
  public static Map<String, String> kraft(Server node, int controller, String controllerAddress) {
    Map<String, String> own = new LinkedHashMap<>();
    own.put("node.id", Integer.toString(node.id));
    own.put("log.dirs", node.settings.getOrDefault("log.dirs", ""));
    own.put("controller.quorum.voters", controller + "@" + controllerAddress);
    own.put("controller.listener.names", "CONTROLLER");
    own.put("listener.security.protocol.map", "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT");
    String ofController = "CONTROLLER://" + controllerAddress;
    if (node.id == CONTROLLER) {
      own.put("process.roles", "controller");
      own.put("listeners", ofController);
    } else {
      String ofBroker = "PLAINTEXT://" + node.address;
      own.put("process.roles", node.id == controller ? "broker,controller" : "broker");
      own.put("listeners", node.id == controller ? ofBroker + "," + ofController : ofBroker);
      own.put("advertised.listeners", ofBroker);
    }
    return own;
  }

  private String address(int id) {
    return nodes.get(id).address;
  }

  /** Writes {@link #LOG4J_FILE}, by which a node prints the lines of its server.log. */
  public static void writeLog4j(Path workDirectory) throws IOException {
    Files.write(
        workDirectory.resolve(LOG4J_FILE),
        List.of(
            "appender.out.type=Console",
            "appender.out.name=out",
            "appender.out.layout.type=PatternLayout",
            "appender.out.layout.pattern=[%d] %p %m (%c)%n",
            "rootLogger.level=INFO",
            "rootLogger.appenderRef.out.ref=out"));
  }
}
