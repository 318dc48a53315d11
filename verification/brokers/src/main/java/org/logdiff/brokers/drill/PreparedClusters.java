package org.logdiff.brokers.drill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.drill.Ledger.Fate;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.Server;

/**
 * Stopped clusters with known records, one for each setup and number of brokers. Each is made once,
 * and copied for every drill that needs it.
 */
final class PreparedClusters {
  static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  static final TopicPartition ORDERS_1 = new TopicPartition("orders", 1);
  static final TopicPartition EVENTS = new TopicPartition("events", 0);

  /** Compacted, with records that the brokers' default retention would delete. */
  static final TopicPartition ACCOUNTS = new TopicPartition("accounts", 0);

  /** Without retention, and likewise old. */
  static final TopicPartition ARCHIVE = new TopicPartition("archive", 0);

  /** Has committed and aborted transactions. */
  static final TopicPartition PAYMENTS = new TopicPartition("payments", 0);

  /** In tiered setups. Only its newest segments are local. */
  static final TopicPartition TRACES = new TopicPartition("traces", 0);

  /** On both brokers, if there are two. */
  static final TopicPartition INVOICES = new TopicPartition("invoices", 0);

  /** On both brokers, if there are two, and compacted. */
  static final TopicPartition PROFILES = new TopicPartition("profiles", 0);

  /** Has large records. A mishap that needs this topic creates it. */
  static final String IMAGES = "images";

  static final String LEDGER = "ledger.json";
  private static final Duration OLD = Duration.ofDays(20);
  private static final int RECORDS = 110;

  private final Path directory;
  private final ClassArchives archives;
  private final Map<Path, Object> locks = new ConcurrentHashMap<>();

  PreparedClusters(Path directory, ClassArchives archives) {
    this.directory = directory;
    this.archives = archives;
  }

  /** A copy of the prepared cluster in another directory. No server runs yet. */
  Site copyTo(Path target, Setup setup, boolean hasPeer) throws Exception {
    Path source = directory.resolve(setup + (hasPeer ? "-two-brokers" : ""));
    synchronized (locks.computeIfAbsent(source, any -> new Object())) {
      if (!Files.exists(source.resolve(LEDGER))) {
        DataFiles.delete(source);
        try (Site cluster = new Site(setup, hasPeer, Files.createDirectories(source), archives)) {
          prepare(cluster).write(source.resolve(LEDGER));
        }
      }
    }
    EvidenceCopy.copyTree(source, target);
    return new Site(setup, hasPeer, target, archives);
  }

  private Ledger prepare(Site cluster) throws Exception {
    if (!cluster.setup.zooKeeper()) {
      for (Server server : cluster.brokers) {
        server.format(Site.ID);
      }
    }
    cluster.startAll();
    Ledger ledger = new Ledger();
    try (Application application = new Application(cluster, ledger)) {
      fillUnreplicated(cluster, application);
      if (!cluster.peers().isEmpty()) {
        cluster.create(INVOICES.topic(), 1, cluster.brokers, "");
        cluster.create(PROFILES.topic(), 1, cluster.brokers, "cleanup.policy=compact");
        application.write(INVOICES, RECORDS);
        application.write(PROFILES, RECORDS);
      }
      if (cluster.setup.tiered()) {
        fillTiered(cluster, application);
      }
    }
    try (Application application =
        new Application(cluster, ledger, Map.of("transactional.id", "payments"))) {
      application.writeTransactions(PAYMENTS, 18);
    }
    new Terminal(cluster, archives).describeTopics();
    cluster.stopAll();
    return ledger;
  }

  private static void fillUnreplicated(Site cluster, Application application) throws Exception {
    List<Server> alone = List.of(cluster.broker);
    cluster.create(ORDERS.topic(), 2, alone, "");
    cluster.create(EVENTS.topic(), 1, alone, "");
    cluster.create(ACCOUNTS.topic(), 1, alone, "cleanup.policy=compact");
    cluster.create(ARCHIVE.topic(), 1, alone, "retention.ms=-1");
    cluster.create(PAYMENTS.topic(), 1, alone, "");
    for (TopicPartition partition : List.of(ORDERS, ORDERS_1, EVENTS)) {
      application.write(partition, RECORDS);
    }
    for (TopicPartition partition : List.of(ACCOUNTS, ARCHIVE)) {
      application.write(partition, RECORDS, OLD, Fate.SERVED);
      application.write(partition, 20);
    }
  }

  private static void fillTiered(Site cluster, Application application) throws Exception {
    cluster.create(
        TRACES.topic(),
        1,
        List.of(cluster.broker),
        "remote.storage.enable=true\nlocal.retention.bytes=4000");
    application.write(TRACES, 2 * RECORDS);
    cluster.await(
        TRACES + " is uploaded, and its oldest local segments are gone",
        () -> cluster.isUploaded(TRACES) && LogFiles.segments(cluster.broker, TRACES).size() <= 3);
  }
}
