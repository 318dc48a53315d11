package org.logdiff.analysis.diagnosis.compare.impact;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.topic.LogRecords;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NamedText.Name;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Bytes;

/**
 * The groups or transactional ids that the losses of one replica touch, as far as they belong to
 * one round.
 */
final class TouchedOwners {
  private final KeyDecoder keys;
  private final Predicate<Name> isOfRound;
  private final Map<Name, Touched> owners = new LinkedHashMap<>();
  private final Map<String, String> exampleOf = new HashMap<>();
  private final NavigableMap<Long, Map.Entry<OffsetRange, Finding>> withoutKey = new TreeMap<>();
  private long keysMet;

  /**
   * @param rank orders the owners of all rounds
   * @param findings by their fingerprints
   * @param byPartition the same by the partitions whose offsets they are about; empty for other
   *     records
   */
  record Touched(
      long rank,
      Map<String, Finding> findings,
      Map<Optional<Name>, Map<String, Finding>> byPartition) {}

  TouchedOwners(KeyDecoder keys, Predicate<Name> isOfRound, List<Finding> examples) {
    this.keys = keys;
    this.isOfRound = isOfRound;
    for (Finding example : examples) {
      add(example.key() == null ? null : example.key().bytes(), () -> example);
      for (FurtherKeys.Member member : FurtherKeys.of(example)) {
        add(
            member.key(),
            () -> {
              Finding brief = ReplicaLoss.briefOf(example, member);
              exampleOf.put(brief.fingerprint(), example.fingerprint());
              return brief;
            });
      }
    }
  }

  private void add(Bytes key, Supplier<Finding> maker) {
    if (key == null) {
      Finding finding = maker.get();
      ReplicaLoss.records(finding)
          .forEach(range -> withoutKey.put(range.first(), Map.entry(range, finding)));
      return;
    }
    long rank = keysMet++;
    keys.decode(key)
        .filter(decoded -> isOfRound.test(decoded.owner()))
        .ifPresent(decoded -> {
          Finding finding = maker.get();
          Touched touched =
              owners.computeIfAbsent(
                  decoded.owner(),
                  any -> new Touched(rank, new LinkedHashMap<>(2), new HashMap<>(2)));
          touched.findings.put(finding.fingerprint(), finding);
          touched
              .byPartition
              .computeIfAbsent(
                  Optional.ofNullable(decoded.partition()), any -> new LinkedHashMap<>(2))
              .put(finding.fingerprint(), finding);
        });
  }

  /** A lost marker names no key: its records do, on the replicas that still have them. */
  void addRecordsOf(Replica replica, long endOffset) throws IOException {
    if (withoutKey.isEmpty()) {
      return;
    }
    long until = Math.min(endOffset, withoutKey.lastEntry().getValue().getKey().last() + 1);
    LogRecords.read(
        replica,
        withoutKey.firstKey(),
        until,
        (batch, record) -> {
          Map.Entry<OffsetRange, Finding> range = withoutKey.floorEntry(record.offset()).getValue();
          if (range.getKey().contains(record.offset())) {
            add(record.key().orElseThrow(), range::getValue);
          }
        });
  }

  /** In the order of their ranks. */
  Map<Name, Touched> all() {
    return owners;
  }

  /** The part of the replica's losses that touches one owner. */
  ReplicaLoss partOf(ReplicaLoss whole, Touched owner) {
    return whole.withExamples(exampleOf).only(List.copyOf(owner.findings.values()));
  }
}
