package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.server.ClassArchives;

/**
 * Lets a seed's events happen to a cluster. logdiff has no say in them, so Kafka also shows what a
 * forbidden start does. The seed does not fix Kafka's timing.
 */
final class History {
  /** The folder with the log dirs after a last, clean stop. */
  static final String STOPPED = "stopped";

  /** A marker goes in the second cleaner pass after its transaction's records have gone. */
  private static final int ROUNDS_OF_LONG_OUTAGE = 7;

  private final Path directory;
  private final Site site;
  private final Workload workload;
  private final Random random;
  private final List<Recording.Start> starts = new ArrayList<>();

  private History(Path directory, Site site, Workload workload, Random random) {
    this.directory = directory;
    this.site = site;
    this.workload = workload;
    this.random = random;
  }

  static void play(Path directory, String release, long seed, int scale, ClassArchives archives)
      throws Exception {
    // Random's first numbers are alike for neighbouring seeds.
    Random random = new Random(new SplittableRandom(seed).nextLong());
    List<Outage> outages = Outage.draw(random);
    try (Site site = new Site(directory.resolve(STOPPED), release, archives)) {
      site.create();
      try (Workload workload = new Workload(site, random, scale)) {
        new History(directory, site, workload, random).play(release, outages);
      }
      site.stop(Cluster.BROKERS);
      site.cluster.node(Cluster.CONTROLLER).stop();
    }
  }

  /** What the producers were told is saved even if the history breaks off. */
  private void play(String release, List<Outage> outages) throws Exception {
    Map<String, Map<Integer, Recording.View>> views = Map.of();
    try {
      for (Outage outage : outages) {
        undergo(outage);
      }
      workload.finish();
      Thread.sleep(6000); // until the cleaners are idle, and the high watermarks are stored
      site.copyTo(directory.resolve(Recording.END));
      note("read each replica");
      views = Readers.ofEachReplica(site);
    } finally {
      new Recording(release, workload.writes(), starts, views).write(directory);
    }
  }

  private void undergo(Outage outage) throws Exception {
    write(3);
    note(outage.toString());
    for (List<Integer> brokers :
        outage.isTogether()
            ? List.of(outage.stops())
            : outage.stops().stream().map(List::of).toList()) {
      takeDown(brokers, outage.manner());
      write(outage.isLong() && brokers.contains(outage.stops().get(0)) ? ROUNDS_OF_LONG_OUTAGE : 1);
    }
    for (int broker : outage.starts()) {
      electUncleanly();
      start(broker);
      write(1);
    }
    reassign();
  }

  private void write(int rounds) throws Exception {
    for (int round = 0; round < rounds && !site.running().isEmpty(); round++) {
      Thread.sleep(Workload.DELETE_RETENTION_MS + 500);
      workload.round();
    }
  }

  private void takeDown(List<Integer> brokers, Outage.Manner manner) throws Exception {
    note(manner + " of " + brokers);
    if (manner == Outage.Manner.CLEAN_STOP) {
      site.stop(brokers);
    } else {
      site.kill(brokers);
    }
    for (int broker : manner == Outage.Manner.POWER_FAILURE ? brokers : List.<Integer>of()) {
      for (TopicPartition partition : oneIn(4)) {
        OptionalLong end =
            LogFiles.loseUnflushedTail(
                site.cluster.node(broker).home(), partition, 1 + random.nextInt(6));
        if (end.isPresent()) {
          note(
              "broker %d loses %s from offset %d on".formatted(broker, partition, end.getAsLong()));
        }
      }
    }
  }

  private void electUncleanly() throws Exception {
    Set<TopicPartition> offline = oneIn(8);
    offline.removeIf(partition -> workload.accepts(partition, 1));
    if (!offline.isEmpty() && !site.running().isEmpty()) {
      note("ask for an unclean election in " + offline);
      site.elect(ElectionType.UNCLEAN, offline);
      write(1);
    }
  }

  private void start(int broker) throws Exception {
    String folder = "start-" + (starts.size() + 1);
    note(folder + ": start broker " + broker);
    site.copyTo(directory.resolve(folder));
    List<Integer> running = site.running();
    Map<String, Integer> leaders = site.leaders();
    site.start(List.of(broker));
    starts.add(new Recording.Start(folder, broker, running, leaders, site.leaders()));
  }

  private void reassign() throws Exception {
    Map<TopicPartition, List<Integer>> replicas = new LinkedHashMap<>();
    // Without this, the broker that has run the longest would lead everything.
    site.elect(ElectionType.PREFERRED, oneIn(2));
    for (TopicPartition partition : oneIn(8)) {
      replicas.put(
          partition, Outage.shuffled(Cluster.BROKERS, random).subList(0, 2 + random.nextInt(2)));
    }
    note("reassign " + replicas);
    site.reassign(replicas);
  }

  private Set<TopicPartition> oneIn(int count) {
    return workload.partitions().stream()
        .filter(any -> random.nextInt(count) == 0)
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private void note(String event) throws IOException {
    Files.writeString(
        directory.resolve("events.txt"),
        Instant.now() + " " + event + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }
}
