package org.logdiff.cli.collect;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.command.collect.ArchiveSink;
import org.logdiff.analysis.command.collect.CollectRequest;
import org.logdiff.analysis.command.collect.SlimCollector;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.EarlyNotices;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.cli.input.cluster.FetchedEvidence;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.live.ClusterFetch;
import org.logdiff.live.ClusterListing;
import org.logdiff.live.ClusterStream;
import org.logdiff.live.Confirmation;
import org.logdiff.live.FetchSchedule;
import org.logdiff.live.ScratchSpace;
import org.logdiff.live.file.DurableFiles;
import picocli.CommandLine;

/** Keeps what is fetched from a running cluster. The directory appears only when it is complete. */
public final class ClusterCollection {
  private final Console console;
  private final CollectRequest request;
  private final Path target;
  private final ForRepair forRepair;

  /**
   * @param request without directories
   */
  ClusterCollection(Console console, CollectRequest request, Path target, ForRepair forRepair) {
    this.forRepair = forRepair;
    this.console = console;
    this.request = request;
    this.target = target;
  }

  /**
   * @param isWhole whether values are kept
   * @return the exit status
   */
  public int run(CommandLine command, ClusterOptions options, boolean isWhole) throws IOException {
    Path place = place();
    try (FetchedEvidence evidence =
        FetchedEvidence.in(
            place.getParent(),
            isWhole ? ScratchSpace.Rule.COPY : ScratchSpace.Rule.BESIDE_COPY,
            console,
            command,
            options,
            FetchedEvidence.plan(console.view(), options, request.selection(), List.of()))) {
      if (options.wantsEstimate()) {
        return evidence.print(
            isWhole ? evidence.fetch().estimate() : evidence.stream(FetchSchedule.ALL).estimate());
      }
      if (isWhole) {
        whole(evidence, place);
      } else {
        slim(evidence, place);
      }
      return (tell(evidence.fetch(), isWhole) ? ExitStatus.CLEAN : ExitStatus.NOT_DONE).code();
    }
  }

  private Path place() throws IOException {
    Path place = DurableFiles.target(target).normalize();
    String objection = EvidenceGuard.of(List.of()).objection(place);
    if (objection != null) {
      throw new IOException(objection);
    }
    if (Files.exists(place)) {
      try (Stream<Path> entries = Files.isDirectory(place) ? Files.list(place) : Stream.of(place)) {
        if (entries.findAny().isPresent()) {
          throw new IOException("--to " + target + ": is not an empty directory; name a new one");
        }
      }
    }
    DurableFiles.createDirectories(place.getParent());
    return place;
  }

  private ComparisonRequest comparison() {
    return FetchedEvidence.comparison(List.of(), request.threads())
        .with(request.config(), false)
        .withBrokerNames(console.brokerNames());
  }

  private void whole(FetchedEvidence evidence, Path place) throws IOException {
    evidence.showing(() -> {
      if (!forRepair.firstOffsets().isEmpty()) {
        evidence.fetch().runFrom(forRepair.firstOffsets());
      } else {
        if (!forRepair.needsSecondRead()) {
          evidence.fetch().includeOlderMetadata(); // otherwise the second read asks for it
        }
        evidence.fetch().run();
      }
      if (forRepair.needsSecondRead()) {
        Confirmation.run(console.view(), evidence.fetch(), comparison());
      }
      return null;
    });
    tellOfTieredOffsets(evidence.fetch());
    // A rebuild deletes a replica as soon as this backup is reported.
    DurableFiles.publish(evidence.root(), place, true);
  }

  /** Each part is compared before it is copied, so that the copy has only confirmed findings. */
  private void slim(FetchedEvidence evidence, Path place) throws IOException {
    Path slim = TemporaryFiles.directory(place.getParent());
    ArchiveSink sink =
        (path, sizeBytes, lastModifiedMs, content) -> {
          Path file = slim.resolve(path);
          Files.createDirectories(file.getParent());
          try (OutputStream out =
              new BufferedOutputStream(Files.newOutputStream(file), 128 << 10)) {
            content.to(out);
          }
        };
    try {
      SlimCopying copying = new SlimCopying(evidence.fetch(), sink);
      ClusterStream stream = evidence.stream(copying);
      evidence.compare(stream, comparison(), partition -> false, EarlyNotices.none());
      stream.describeAllParts();
      evidence.showing(() -> {
        for (Path node : evidence.fetch().directories()) {
          copying.of(node).finish();
        }
        return null;
      });
      DurableFiles.publish(slim, place, true);
    } finally {
      TemporaryFiles.remove(slim);
    }
  }

  /** Adds the replicas of each part to the slim copies of their brokers. */
  private final class SlimCopying implements FetchSchedule {
    private final ClusterFetch fetch;
    private final ArchiveSink sink;
    private final Map<Path, SlimCollector.InParts> copies = new HashMap<>();

    SlimCopying(ClusterFetch fetch, ArchiveSink sink) {
      this.fetch = fetch;
      this.sink = sink;
    }

    @Override
    public List<TopicPartition> choose(ClusterListing listing) throws IOException {
      return ALL.choose(listing);
    }

    @Override
    public void compared(List<Compared> part) throws IOException {
      Set<TopicPartition> partitions =
          part.stream().map(Compared::partition).collect(Collectors.toSet());
      Set<Path> nodes =
          partitions.stream()
              .flatMap(each -> fetch.replicasOf(each).stream())
              .map(Path::getParent)
              .collect(Collectors.toSet());
      for (Path node : nodes) {
        of(node).add(partitions::contains);
      }
    }

    SlimCollector.InParts of(Path node) throws IOException {
      if (!copies.containsKey(node)) {
        copies.put(
            node,
            new SlimCollector.InParts(console.view(), request.of(node), sink, fetch.progress()));
      }
      return copies.get(node);
    }
  }

  /** A broker serves only its local segments as its own replica. */
  private void tellOfTieredOffsets(ClusterFetch fetch) throws IOException {
    Set<String> topics = new TreeSet<>();
    for (TopicPartition partition : fetch.partitions().keySet()) {
      for (Path replica : fetch.replicasOf(partition)) {
        if (FetchedReplica.in(PartitionDirectory.list(console.view(), replica).orElseThrow())
            .filter(copy -> copy.logStartOffset() < copy.localStartOffset())
            .isPresent()) {
          topics.add(partition.topic());
        }
      }
    }
    for (String topic : topics) {
      console.advise(
          "not collected: the older records of "
              + topic
              + " that are only in tiered storage. The copy has the brokers' local segments.");
    }
  }

  private boolean tell(ClusterFetch fetch, boolean isWhole) {
    fetch
        .notes()
        .forEach(note -> console.advise("not collected: " + note.what() + ": " + note.why()));
    Map<String, Integer> unread = new TreeMap<>();
    fetch
        .partitions()
        .values()
        .forEach(partition ->
            partition
                .unread()
                .forEach(
                    (node, why) -> unread.merge("broker " + node + " " + why, 1, Integer::sum)));
    unread.forEach((why, count) ->
        console.complain(Figures.count(count, "replica") + " not collected: " + why));
    long replicas = fetch.replicasRead();
    console.advise(
        (isWhole ? "Whole copies of " : "Slim copies of ")
            + Figures.count(replicas, "replica")
            + " of "
            + Figures.count(fetch.partitions().size(), "partition")
            + " are in "
            + target
            + (isWhole
                ? ", each up to its high watermark."
                : ". They have hashes in place of values, and are no backup: --whole makes one."));
    if (!isWhole && request.secret().isEmpty()) {
      console.advise(CollectCommand.NOT_REDACTED);
    }
    boolean lacksTopics = isWhole && !fetch.goneTopics().isEmpty();
    if (lacksTopics) {
      console.complain(
          "the backup is INCOMPLETE: it lacks records of "
              + Words.and(List.copyOf(fetch.goneTopics().keySet()))
              + ", deleted during the fetch. The brokers keep a deleted topic's files for file.delete.delay.ms (one minute by default): to save them, copy the -delete directories out of the log dirs now");
    }
    return !lacksTopics
        && unread.isEmpty()
        && fetch.notes().stream().noneMatch(note -> note.leavesVerdictOpen());
  }
}
