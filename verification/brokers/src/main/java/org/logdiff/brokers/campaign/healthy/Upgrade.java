package org.logdiff.brokers.campaign.healthy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.server.common.MetadataVersion;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.cluster.ClusterSettings;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.KafkaRelease;
import org.logdiff.brokers.server.Server;

/** A rolling upgrade from Kafka 3.9.1 under traffic, and then that of the feature levels. */
record Upgrade(Cluster cluster, Control control, Path work, Runs runs) {
  static void play(Path work, Runs runs) throws Exception {
    KafkaRelease old = KafkaRelease.old("3.9.1");
    ClusterSettings settings =
        ClusterSettings.standard()
            .forApplications()
            .with("min.insync.replicas", "2")
            .with("log.cleaner.backoff.ms", "15000")
            .with("log.retention.check.interval.ms", "20000");
    try (Cluster cluster =
        new Cluster(
            Files.createDirectories(work),
            settings,
            new KafkaRelease(old.version(), old.classPath(), false),
            Cluster.BROKERS,
            new ClassArchives(null))) {
      cluster.formatAndStart();
      Control control = new Control(cluster.bootstrapServers());
      try {
        new Upgrade(cluster, control, work, runs).play();
      } finally {
        control.close();
      }
    }
  }

  private void play() throws Exception {
    Waiting.until("all brokers run", Server.WAIT_MS, control::allBrokersUp);
    for (String topic : Traffic.TOPICS.keySet()) {
      control.createTopic(topic, Map.of(0, Cluster.BROKERS), Traffic.TOPICS.get(topic));
    }
    Traffic traffic = new Traffic(cluster.bootstrapServers());
    try {
      traffic.await(10);
      upgrade(Cluster.CONTROLLER);
      upgrade(1);
      traffic.await(5);
      ask("mixed-releases");
      upgrade(2);
      upgrade(3);
      control.upgradeFeature("metadata.version", MetadataVersion.latestProduction().featureLevel());
      control.upgradeFeature("transaction.version", 2);
      control.upgradeFeature("eligible.leader.replicas.version", 1);
      traffic.await(10);
      ask("upgraded");
    } finally {
      traffic.stop();
    }
  }

  private void upgrade(int id) throws Exception {
    Server node = cluster.node(id);
    node.stop();
    node.install(KafkaRelease.current());
    node.start();
    OrdinaryDay.awaitFullIsrs(control);
  }

  private void ask(String occasion) throws Exception {
    Path copies = work.resolve("copies");
    Evidence copy =
        new Copies(cluster, copies, runs.logdiff())
            .byTar(occasion, Tar.MANUAL, Copies.Pace.QUICK_IN_TURN, Evidence.NONE);
    runs.aboutFiles(
        new Evidence(occasion + "-tar", "an upgrade, tar", copy.truth(), Evidence.NONE),
        DataFiles.list(copies.resolve(copy.name())));
    Evidence live =
        new Evidence(occasion + "-live", "an upgrade, live", Evidence.Truth.HEALTHY, Evidence.NONE);
    runs.aboutCluster(live, cluster);
    runs.watch(live, "*", List.of(Runs.FETCHED, cluster.bootstrapServers()));
  }
}
