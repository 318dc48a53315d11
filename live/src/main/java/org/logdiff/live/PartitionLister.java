package org.logdiff.live;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.config.DescribedPartition;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.NearestNames;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.MarkedNames;
import org.logdiff.format.privacy.Shown;

/** Finds the partitions that a plan asks for, and their sizes. It stores no record. */
final class PartitionLister {
  /** The settings of one topic take about 2 KiB in a response. */
  private static final int TOPICS_PER_REQUEST = 500;

  private final Brokers brokers;
  private final FetchPlan plan;
  private final Omissions omissions;
  private final Map<TopicPartition, Map<Integer, Long>> sizes = new ConcurrentHashMap<>();
  private Brokers.Cluster cluster;
  private String whyNoSizes;
  private volatile boolean areSizesSampled;

  PartitionLister(Brokers brokers, FetchPlan plan, Omissions omissions) {
    this.brokers = brokers;
    this.plan = plan;
    this.omissions = omissions;
  }

  /**
   * @param withSizes whether each broker is asked for the sizes of its replicas
   * @param isInsistedOn whether a partition is selected even if its topic is not compacted
   * @throws IOException if the cluster is not described; the message says why
   */
  ClusterListing list(boolean withSizes, Predicate<TopicPartition> isInsistedOn)
      throws IOException {
    try {
      cluster = describe();
    } catch (Refusal e) {
      throw ClusterFetch.undescribed(e);
    }
    requireCluster();
    long listedAtMs = System.currentTimeMillis();
    noteUnmatchedNames();
    PartitionSelection selection = plan.selection();
    List<Brokers.Partition> named =
        sorted()
            .filter(each -> selection.takes(each.name()) && plan.isWanted().test(each.name()))
            .toList();
    Map<String, FetchManifest.Settings> settings =
        selection.takesAll() ? settingsOnAny(topicsOf(named)) : Map.of();
    List<Brokers.Partition> selected =
        named.stream()
            .filter(each ->
                mayBeCompacted(settings.get(each.name().topic())) || isInsistedOn.test(each.name()))
            .toList();
    List<Brokers.Partition> coordinators =
        sorted()
            .filter(each -> CoordinatorTopics.ALL.contains(each.name().topic()))
            .filter(each -> plan.withCoordinators() && !selected.isEmpty())
            .toList();
    if (selected.size() < named.size()) {
      omissions.add(
          "the topics that are not compacted",
          "their replicas can lack transaction markers or the beginning of the log too; name them with --topic, or for logdiff start give log dirs with --beside",
          false);
    }
    if (withSizes) {
      List<Brokers.Partition> all =
          Stream.concat(selected.stream(), coordinators.stream()).distinct().toList();
      askForSizes(all);
      if (plan.samplesSizes() && whyNoSizes != null) {
        sampleSizes(all);
      }
    }
    List<ListedPartition> listed =
        selected.stream().map(each -> listed(each, plan.replicas())).toList();
    List<ListedPartition> evidence =
        coordinators.stream()
            .map(each -> listed(each, CoordinatorTopics.replicasOf(each.name().topic())))
            .toList();
    return new ClusterListing(
        cluster.id(),
        listedAtMs,
        cluster.addresses(),
        listed,
        evidence,
        topicsOf(selected).stream()
            .filter(topic -> selection.takesAll() && !settings.containsKey(topic))
            .filter(topic -> !CoordinatorTopics.ALL.contains(topic))
            .toList(),
        !areSizesSampled
                && Stream.concat(listed.stream(), evidence.stream())
                    .allMatch(each -> each.fetchBytes().isPresent())
            ? Optional.empty()
            : Optional.of(
                whyNoSizes == null ? "the brokers have not reported all sizes" : whyNoSizes));
  }

  /** The leaders and ISRs of all partitions, and the ELRs of those without a leader. */
  Map<TopicPartition, DescribedPartition> roles() throws IOException {
    try {
      cluster = brokers.describeAll();
      requireCluster();
      long atMs = System.currentTimeMillis();
      Map<TopicPartition, DescribedPartition> roles = new TreeMap<>();
      for (Brokers.Partition each : cluster.partitions()) {
        List<Integer> elr =
            each.leader() < 0 ? brokers.eligibleLeaders(each).orElse(List.of()) : List.of();
        roles.put(
            each.name(),
            new DescribedPartition(each.leader(), each.replicas(), each.isr(), elr, atMs));
      }
      return roles;
    } catch (Refusal e) {
      throw ClusterFetch.undescribed(e);
    }
  }

  private void requireCluster() throws IOException {
    if (cluster.id() != null
        && !plan.clusterIds().isEmpty()
        && !plan.clusterIds().contains(cluster.id())) {
      throw new IOException(
          "--bootstrap-server leads to cluster "
              + Shown.foreign(cluster.id())
              + ", but the log dirs belong to cluster "
              + Shown.foreign(String.join(", ", plan.clusterIds()))
              + ". Nothing was fetched; check the address");
    }
  }

  /** All topics are only described if the plan needs them, or to suggest a similar name. */
  private Brokers.Cluster describe() throws Refusal {
    PartitionSelection selection = plan.selection();
    if (!selection.takesAll() && selection.topicGlobs().isEmpty() && !plan.withCoordinators()) {
      Brokers.Cluster some =
          brokers.describe(
              selection.partitions().stream()
                  .flatMap(name -> TopicPartition.parse(name).stream())
                  .map(TopicPartition::topic)
                  .collect(Collectors.toSet()));
      if (some.partitions().stream()
          .map(each -> each.name().toString())
          .collect(Collectors.toSet())
          .containsAll(selection.partitions())) {
        return some;
      }
    }
    return brokers.describeAll();
  }

  private Stream<Brokers.Partition> sorted() {
    return cluster.partitions().stream().sorted(Comparator.comparing(Brokers.Partition::name));
  }

  private void noteUnmatchedNames() {
    List<TopicPartition> all = cluster.partitions().stream().map(Brokers.Partition::name).toList();
    for (String name : plan.selection().partitions()) {
      requireAny(name, new PartitionSelection(List.of(name), List.of()), all, Object::toString);
    }
    for (String glob : plan.selection().topicGlobs()) {
      requireAny(
          glob, new PartitionSelection(List.of(), List.of(glob)), all, TopicPartition::topic);
    }
  }

  private void requireAny(
      String wanted,
      PartitionSelection one,
      List<TopicPartition> all,
      Function<TopicPartition, String> name) {
    if (all.stream().noneMatch(one::takes)) {
      List<String> nearest = NearestNames.to(wanted, all.stream().map(name).distinct().toList());
      omissions.add(
          MarkedNames.topic(wanted),
          "it does not exist, or this client may not describe it (the ACL is: --operation Read --topic NAME)"
              + (nearest.isEmpty()
                  ? ""
                  : "; the nearest are " + MarkedNames.foreign(String.join(", ", nearest))),
          true);
    }
  }

  /**
   * @param topic null if its settings are not known
   */
  static boolean mayBeCompacted(FetchManifest.Settings topic) {
    String name = "cleanup.policy";
    return topic == null
        || topic
            .own()
            .getOrDefault(name, topic.inherited().getOrDefault(name, "compact"))
            .contains("compact");
  }

  private static SortedSet<String> topicsOf(Collection<Brokers.Partition> partitions) {
    return partitions.stream()
        .map(each -> each.name().topic())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A cluster that fails to answer is not taken for one in which every topic is compacted. */
  private Map<String, FetchManifest.Settings> settingsOnAny(Collection<String> topics)
      throws IOException {
    List<String> reasons = new ArrayList<>();
    for (int node : cluster.addresses().keySet()) {
      try {
        return settingsOn(brokers, node, topics);
      } catch (Refusal e) {
        reasons.add("broker " + node + " " + e.getMessage());
      }
    }
    throw new IOException(
        "no broker has reported the topics' settings, so it is not known which topics are compacted: "
            + String.join("; ", reasons)
            + ". Try again, or name the topics with --topic");
  }

  /** Topics with equal settings share one object, so that many topics take little memory. */
  static Map<String, FetchManifest.Settings> settingsOn(
      Brokers brokers, int node, Collection<String> topics) throws Refusal {
    Map<FetchManifest.Settings, FetchManifest.Settings> distinct = new HashMap<>();
    Map<String, FetchManifest.Settings> settings = new TreeMap<>();
    List<String> all = List.copyOf(topics);
    for (int from = 0; from < all.size(); from += TOPICS_PER_REQUEST) {
      brokers
          .settings(node, all.subList(from, Math.min(all.size(), from + TOPICS_PER_REQUEST)))
          .forEach((topic, own) -> settings.put(topic, distinct.computeIfAbsent(own, s -> s)));
    }
    return settings;
  }

  private void askForSizes(List<Brokers.Partition> partitions) {
    for (int node : cluster.addresses().keySet()) {
      List<TopicPartition> own =
          partitions.stream()
              .filter(each -> each.replicas().contains(node))
              .map(Brokers.Partition::name)
              .toList();
      try {
        if (!own.isEmpty()) {
          brokers
              .sizes(node, own)
              .forEach((name, bytes) ->
                  sizes.computeIfAbsent(name, any -> new TreeMap<>()).put(node, bytes));
        }
      } catch (Refusal e) {
        if (e.kind() == Refusal.Kind.NOT_AUTHORIZED) {
          whyNoSizes =
              "this client may not describe the brokers' log dirs; the ACL is: --operation Describe --cluster";
          return; // each refusal is a line in the broker's authorizer log
        }
        whyNoSizes = "broker " + node + " " + e.getMessage();
      }
    }
  }

  /** The leader's replica stands for the others. */
  private void sampleSizes(List<Brokers.Partition> partitions) throws IOException {
    Set<String> forbidden = ConcurrentHashMap.newKeySet();
    Parallel.forEach(
        partitions.stream().filter(each -> !sizes.containsKey(each.name())).toList(),
        ClusterFetch.PARTITIONS_AT_ONCE,
        partition -> {
          try {
            if (!forbidden.contains(partition.name().topic())) {
              long bytes = SizeSample.bytesOf(brokers, partition.leader(), partition);
              sizes.put(
                  partition.name(),
                  partition.replicas().stream()
                      .collect(Collectors.toMap(node -> node, node -> bytes)));
              areSizesSampled = true;
            }
          } catch (Refusal e) {
            if (e.kind() == Refusal.Kind.NOT_AUTHORIZED) {
              forbidden.add(partition.name().topic());
            }
          }
        });
  }

  private ListedPartition listed(Brokers.Partition partition, FetchPlan.Replicas wanted) {
    Map<Integer, Long> own = Map.copyOf(sizes.getOrDefault(partition.name(), Map.of()));
    List<Integer> fetched =
        partition.replicas().stream()
            .filter(cluster.addresses()::containsKey)
            .filter(node -> wanted.takes(partition.name(), node, partition.leader()))
            .toList();
    return new ListedPartition(
        partition.name(),
        partition.topicId(),
        partition.leader(),
        partition.leaderEpoch(),
        partition.replicas(),
        partition.isr(),
        own,
        own.keySet().containsAll(fetched)
            ? OptionalLong.of(fetched.stream().mapToLong(own::get).sum())
            : OptionalLong.empty());
  }
}
