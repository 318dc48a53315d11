package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.inspect.LogExtent;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows what there is at a place. */
@Command(
    name = "ls",
    description = {
      "Lists brokers, partitions, replicas or files.",
      "Which of them depends on where you are."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "ls [--all] [PLACE]")
final class LsCommand extends SessionCommand {
  /** The coordinators' topics have 50 partitions each, which would fill the screen. */
  private static final int MOST_INTERNAL_ROWS = 8;

  @Parameters(arity = "0..1", paramLabel = "PLACE", description = "As with cd; default: here.")
  private String place = ".";

  @Option(
      names = {"-a", "--all"},
      description = "List each partition of Kafka's internal topics too.")
  private boolean listsAll;

  LsCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    Position position =
        session()
            .places()
            .find(session().position(), place)
            .orElseThrow(() -> new NotHere("there is no '" + place + "' here"));
    ListingText listing =
        new ListingText(
            session().console().out(), session().paint(), session().console().printable());
    if (position.partition().isEmpty()) {
      brokersAndPartitions(position, listing);
    } else if (position.broker().isEmpty()) {
      replicas(session().holdings().at(position), listing);
    } else {
      files(session().view(), session().holdings().at(position).get(0), position.file(), listing);
      position.file().ifPresent(any -> session().say("'inspect' shows what the file holds."));
    }
    return DONE;
  }

  private void brokersAndPartitions(Position position, ListingText listing) throws IOException {
    Holdings holdings = session().holdings();
    if (position.broker().isEmpty()) {
      List<List<String>> rows = new ArrayList<>();
      for (String broker : holdings.brokers()) {
        List<HeldReplica> held = holdings.ofBroker(broker);
        rows.add(List.of(broker, node(held.get(0)), holdings.argument(broker)));
      }
      listing.table(rows);
      listing.blank();
    }
    List<List<String>> rows = new ArrayList<>();
    Map<String, List<List<String>>> internal = new TreeMap<>();
    for (TopicPartition partition : holdings.partitions()) {
      List<String> brokers =
          holdings.ofPartition(partition).stream()
              .map(holdings::placeOf)
              .filter(broker -> position.broker().map(broker::equals).orElse(true))
              .toList();
      if (!brokers.isEmpty()) {
        List<List<String>> group =
            partition.topic().startsWith("__")
                ? internal.computeIfAbsent(partition.topic(), topic -> new ArrayList<>())
                : rows;
        group.add(List.of(partition.toString(), String.join(", ", brokers)));
      }
    }
    internal.forEach((topic, own) -> {
      if (listsAll || own.size() <= MOST_INTERNAL_ROWS) {
        rows.addAll(own);
      } else {
        rows.add(List.of(topic + "-*", own.size() + " partitions; 'ls --all' lists them"));
      }
    });
    listing.table(rows);
  }

  private void replicas(List<HeldReplica> replicas, ListingText listing) throws IOException {
    List<List<String>> rows = new ArrayList<>();
    for (HeldReplica replica : replicas) {
      Optional<LogExtent> extent =
          LogExtent.of(session().view(), replica.directory(), replica.storedLogStart());
      rows.add(
          List.of(
              session().holdings().placeOf(replica),
              node(replica),
              extent
                  .map(e ->
                      (e.isLocal(replica.storedLogStart()) ? "local log start " : "log start ")
                          + e.startOffset()
                          + ", log end "
                          + e.endOffset())
                  .orElse("no segment"),
              Figures.count(segments(session().view(), replica), "segment")));
    }
    listing.table(rows);
  }

  /** Two copies of one broker have a node id too, although it identifies neither. */
  private String node(HeldReplica replica) {
    if (session().holdings().names().isByNodeId(replica.broker())) {
      return replica.broker();
    }
    return replica.nodeId().isPresent() ? "node " + replica.nodeId().getAsInt() : "";
  }

  private static int segments(EvidenceView view, HeldReplica replica) throws IOException {
    return PartitionDirectory.list(view, replica.directory())
        .map(directory -> directory.segments().size())
        .orElse(0);
  }

  private static void files(
      EvidenceView view, HeldReplica replica, Optional<String> only, ListingText listing)
      throws IOException {
    List<List<String>> rows = new ArrayList<>();
    for (DirectoryEntry entry : view.list(replica.directory())) {
      if (only.isEmpty() || only.get().equals(entry.name())) {
        rows.add(List.of(entry.name(), entry.isDirectory() ? "" : entry.sizeBytes() + " bytes"));
      }
    }
    rows.sort((a, b) -> a.get(0).compareTo(b.get(0)));
    listing.table(rows);
  }
}
