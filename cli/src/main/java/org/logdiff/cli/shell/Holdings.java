package org.logdiff.cli.shell;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.command.compare.HeldReplicas;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * What the directories of a session hold.
 *
 * @param arguments as the user gave them
 * @param paths the same, one element for each argument
 * @param names of the brokers in {@code held}. Text calls a broker by its id, and a {@link
 *     Position} by its stored name, which the methods here take and return.
 */
record Holdings(
    List<String> arguments, List<List<Path>> paths, HeldReplicas held, BrokerNames names) {
  Holdings {
    arguments = List.copyOf(arguments);
    paths = List.copyOf(paths);
  }

  static Holdings of(EvidenceView view, List<String> arguments, List<List<Path>> paths) {
    BrokerNames names = BrokerNames.byNodeId(false);
    return new Holdings(arguments, paths, HeldReplicas.of(view, paths, names), names);
  }

  /** The replica's broker as a part of a path, such as {@code kafka2}. */
  String placeOf(HeldReplica replica) {
    return names.stored(replica.broker());
  }

  /** In the order of nodes. */
  List<String> brokers() {
    return List.copyOf(
        held.replicas().stream()
            .map(this::placeOf)
            .collect(Collectors.toCollection(LinkedHashSet::new)));
  }

  List<TopicPartition> partitions() {
    return List.copyOf(
        held.replicas().stream()
            .map(HeldReplica::partition)
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  List<HeldReplica> ofBroker(String broker) {
    return held.replicas().stream().filter(replica -> placeOf(replica).equals(broker)).toList();
  }

  List<HeldReplica> ofPartition(TopicPartition partition) {
    return held.replicas().stream()
        .filter(replica -> replica.partition().equals(partition))
        .toList();
  }

  /** Those that a position means: one, or all of a partition, or none. */
  List<HeldReplica> at(Position position) {
    return position.partition().map(this::ofPartition).orElse(List.of()).stream()
        .filter(replica -> position.broker().map(placeOf(replica)::equals).orElse(true))
        .toList();
  }

  /** The one replica that a position means. */
  Optional<HeldReplica> only(Position position) {
    List<HeldReplica> meant = at(position);
    return meant.size() == 1 ? Optional.of(meant.get(0)) : Optional.empty();
  }

  /** The log dirs of a broker, as an argument of the command line. */
  String argument(String broker) {
    return ofBroker(broker).stream()
        .map(replica -> replica.logDir().toString())
        .distinct()
        .collect(Collectors.joining(","));
  }
}
