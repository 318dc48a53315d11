package org.logdiff.cli.key.history;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.logdiff.analysis.assess.FurtherKeys;
import org.logdiff.analysis.bulk.Block;
import org.logdiff.analysis.bulk.Scratch;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.plan.ClusterAction;
import org.logdiff.analysis.plan.Result;
import org.logdiff.analysis.plan.Target;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyIndex;
import org.logdiff.analysis.replica.key.LongTable;
import org.logdiff.analysis.replica.key.PagePool;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.replica.slim.SlimCopies;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;

/**
 * The keys on whose value the replicas differ where none of them is known to be correct, with what
 * each replica has. The application's owner chooses, and writes them again.
 */
public final class DisputedKeys {
  private DisputedKeys() {}

  /** Whether {@link #write} may have to read a partition's replicas. */
  public static boolean mayBeIn(PartitionReport partition) {
    return !partition.background().differingKeys().listed().isEmpty()
        || !FurtherKeys.keys(partition.findings()).isEmpty();
  }

  /**
   * Writes a line of JSON for each key.
   *
   * @param isAlsoDecided whether partitions with a correct replica are written too
   * @param gaps is told why the list may be incomplete
   * @return how many keys were written
   */
  public static long write(
      EvidenceView view,
      Result<ComparisonReport> result,
      boolean isAlsoDecided,
      BrokerNames names,
      Appendable out,
      Collection<String> gaps)
      throws IOException {
    Set<String> saved = partitionsOf(result, ClusterAction.SAVE_DISPUTED_VALUES);
    Set<String> undecided =
        partitionsOf(
            result,
            ClusterAction.DECIDE,
            ClusterAction.CHOOSE_VALUES,
            ClusterAction.CHOOSE_REPLICA);
    long count = 0;
    for (PartitionReport partition : result.report().partitions()) {
      boolean isWhole = isAlsoDecided || saved.contains(partition.partition());
      if (isWhole || undecided.contains(partition.partition())) {
        count += write(view, partition, isWhole, names, out, gaps);
      }
    }
    return count;
  }

  private static Set<String> partitionsOf(Result<ComparisonReport> result, ClusterAction... types) {
    return result.plan().actions().stream()
        .filter(action -> List.of(types).contains(action.type()))
        .flatMap(action -> action.targets().stream())
        .filter(target -> !target.assessment().isInternal())
        .map(Target::partition)
        .collect(Collectors.toSet());
  }

  /**
   * @param isWhole whether a key gets a line even if the replicas' last values of it are equal, as
   *     behind a stuck LSO. Before a rebuild, the number of lines shows that the list is complete
   */
  private static long write(
      EvidenceView view,
      PartitionReport partition,
      boolean isWhole,
      BrokerNames names,
      Appendable out,
      Collection<String> gaps)
      throws IOException {
    List<ReplicaSummary> replicas = partition.replicas();
    if (replicas.stream()
        .anyMatch(each -> SlimCopies.of(view).holding(each.directory()).isPresent())) {
      gaps.add(partition.partition() + " is left out: slim copies hold no values; give full ones");
      return 0;
    }
    List<Bytes> keys = AffectedKeys.of(partition, gaps);
    if (keys.isEmpty()) {
      return 0;
    }
    PagePool memory = PagePool.unlimited();
    Scratch scratch = ScratchFile.next();
    try (KeyIndex index = new KeyIndex(memory, keys.size());
        LongTable latest = new LongTable(memory, replicas.size())) {
      keys.forEach(key -> index.add(KeyHash.of(key)));
      latest.add(keys.size()); // for each replica: the address of the key's last record, plus one
      for (int r = 0; r < replicas.size(); r++) {
        int column = r;
        readServed(
            view,
            replicas.get(r),
            index,
            (key, version) -> latest.set(key, column, scratch.put(encoded(version)) + 1),
            gaps);
      }
      long count = 0;
      for (Bytes key : keys) {
        int row = index.numberOf(KeyHash.of(key));
        List<Optional<KeyHistory.Version>> versions =
            IntStream.range(0, replicas.size())
                .mapToObj(
                    r ->
                        Optional.of(latest.get(row, r) - 1)
                            .filter(address -> address >= 0)
                            .map(scratch::get)
                            .map(DisputedKeys::decoded))
                .toList();
        // A tombstone is as good as no record.
        if (isWhole
            || versions.stream()
                    .map(own -> own.flatMap(KeyHistory.Version::value))
                    .distinct()
                    .count()
                > 1) {
          out.append(line(partition, names, key, versions).toString()).append('\n');
          count++;
        }
      }
      return count;
    }
  }

  private static byte[] encoded(KeyHistory.Version version) {
    Block out =
        new Block()
            .putLong(version.offset())
            .putLong(version.timestampMs())
            .putLong(version.value().isPresent() ? 1 : 0);
    version.value().ifPresent(out::putBytes);
    return out.putText(version.outcome().name()).drain();
  }

  private static KeyHistory.Version decoded(byte[] bytes) {
    Block in = new Block(bytes);
    return new KeyHistory.Version(
        in.getLong(),
        in.getLong(),
        in.getLong() == 1 ? Optional.of(in.getBytes()) : Optional.empty(),
        Explained.Outcome.valueOf(in.getText()));
  }

  /**
   * Passes on the records of some keys that this replica takes neither for aborted nor for open.
   */
  private static void readServed(
      EvidenceView view,
      ReplicaSummary replica,
      KeyIndex keys,
      BiConsumer<Integer, KeyHistory.Version> into,
      Collection<String> gaps) {
    ReplicaRecords.read(
        view,
        replica.directory(),
        ReplicaRecords.of(
            replica.logStartOffset() == null ? Long.MIN_VALUE : replica.logStartOffset(),
            Long.MAX_VALUE,
            Optional.of(KeyFilter.of(key -> keys.numberOf(KeyHash.of(key)) >= 0)),
            OptionalLong.empty()),
        true,
        found -> {
          Explained.Outcome outcome =
              found.explained().map(Explained::outcome).orElse(Explained.Outcome.NONE);
          if (outcome == Explained.Outcome.NONE || outcome == Explained.Outcome.COMMITTED) {
            var record = found.record();
            into.accept(
                keys.numberOf(KeyHash.of(record.key().orElseThrow())),
                new KeyHistory.Version(
                    record.offset(), record.timestamp(), record.value(), outcome));
          }
        },
        gaps);
  }

  private static ObjectNode line(
      PartitionReport partition,
      BrokerNames names,
      Bytes key,
      List<Optional<KeyHistory.Version>> versions) {
    ObjectNode line = JsonNodeFactory.instance.objectNode();
    line.put("topic", partition.topic()).put("partition", partition.number());
    line.set("key", bytes(key));
    ArrayNode replicas = line.putArray("replicas");
    for (int i = 0; i < versions.size(); i++) {
      Optional<KeyHistory.Version> version = versions.get(i);
      replicas
          .addObject()
          .put("replica", names.stored(partition.replicas().get(i).name()))
          .put("offset", version.map(KeyHistory.Version::offset).orElse(null))
          .put("timestampMs", version.map(KeyHistory.Version::timestampMs).orElse(null))
          .set(
              "value",
              version.flatMap(KeyHistory.Version::value).map(DisputedKeys::bytes).orElse(null));
    }
    return line;
  }

  private static ObjectNode bytes(Bytes bytes) {
    ObjectNode node = JsonNodeFactory.instance.objectNode();
    return WellFormedText.of(bytes)
        .filter(text -> text.chars().noneMatch(Character::isISOControl))
        .map(text -> node.put("text", text))
        .orElseGet(() -> node.put("base64", Base64.getEncoder().encodeToString(bytes.toArray())));
  }
}
