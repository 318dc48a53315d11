package org.logdiff.analysis;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.InternalEntries;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.RunningCluster;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;

/**
 * The application's owner, who knows the truth, and decides the keys that the product has saved.
 */
final class KeyOwner {
  private final RunningCluster cluster;
  private final Aftermath evidence;
  private final boolean callsEveryKeyDeleted;
  private final List<DisputedKey> saved;
  private final Set<String> harms;
  private boolean hasWritten;

  KeyOwner(
      RunningCluster cluster,
      Aftermath evidence,
      List<DisputedKey> saved,
      boolean callsEveryKeyDeleted,
      Set<String> harms) {
    this.cluster = cluster;
    this.evidence = evidence;
    this.saved = saved;
    this.callsEveryKeyDeleted = callsEveryKeyDeleted;
    this.harms = harms;
  }

  /** The records of the model whose bytes are saved. */
  Set<ModelRecord> savedValues() {
    return evidence.replicas().stream()
        .flatMap(replica -> replica.records().stream())
        .filter(record ->
            saved.stream().flatMap(DisputedKey::records).anyMatch(each -> isSame(each, record)))
        .collect(Collectors.toSet());
  }

  private static boolean isSame(Record saved, ModelRecord record) {
    return saved.offset() == record.offset()
        && Arrays.equals(saved.value().map(Bytes::toArray).orElse(null), record.valueBytes());
  }

  List<String> keys() {
    return saved.stream().map(key -> text(key.key())).toList();
  }

  /** Whether the leader has no record of a saved key that should exist. */
  boolean missesKey() {
    List<ModelRecord> log = cluster.aftermath().replica(cluster.leader()).records();
    return keys().stream()
        .filter(key -> living(key).isPresent())
        .anyMatch(key -> log.stream().noneMatch(record -> key.equals(record.key())));
  }

  boolean hasWritten() {
    return hasWritten;
  }

  /** The brokers that had every key as the owner decides it. */
  Set<Integer> serving() {
    Set<Integer> brokers = new TreeSet<>(cluster.replicas());
    for (DisputedKey key : saved) {
      Optional<ModelRecord> wanted = living(text(key.key())).filter(any -> !callsEveryKeyDeleted);
      for (DisputedKey.OnReplica replica : key.replicas()) {
        Optional<Record> served = replica.committed().filter(each -> !each.isTombstone());
        if (!served.map(Record::offset).equals(wanted.map(ModelRecord::offset))) {
          brokers.remove(replica.broker().nodeId());
        }
      }
    }
    return brokers;
  }

  boolean shouldAnyExist(List<KeyEvidence> keys) {
    return !callsEveryKeyDeleted && keys.stream().anyMatch(key -> living(text(key)).isPresent());
  }

  /**
   * @param isDecided if not, the keys that the files do not decide are taken for deleted
   */
  void write(boolean isDecided, boolean skipsKeysWrittenSince) {
    hasWritten = true;
    Set<ModelRecord> values = savedValues();
    if (skipsKeysWrittenSince) {
      awaitTransactions();
    }
    for (DisputedKey key : saved) {
      String text = text(key.key());
      if (skipsKeysWrittenSince && isWrittenSince(key)) {
        continue;
      }
      Optional<ModelRecord> truth = living(text);
      Optional<DisputedKey.Proposal> proven = key.proposal().filter(DisputedKey.Proposal::isProven);
      boolean isTruthful = proven.isPresent() || !callsEveryKeyDeleted;
      // A value that no replica has any more comes from the owner's own system.
      Optional<ModelRecord> chosen =
          proven.isPresent()
              ? values.stream()
                  .filter(each -> each.offset() == proven.get().valueOffset())
                  .findAny()
              : truth.filter(record ->
                  isDecided && isTruthful && (values.contains(record) || !isInEvidence(record)));
      if (isTruthful && !chosen.equals(truth)) {
        harms.add(chosen.isEmpty() ? "a living key was deleted" : "a wrong value was written");
      }
      cluster.write(text, chosen.map(ModelRecord::value).orElse(null));
    }
  }

  /**
   * The script stops at a key with a later record above the last stable offset, and is run again
   * when the transactions have ended. The log's length chooses their outcome.
   */
  private void awaitTransactions() {
    ReplicaState leader = cluster.aftermath().replica(cluster.leader());
    if (saved.stream()
        .flatMap(this::laterRecords)
        .anyMatch(record -> record.offset() >= leader.lastStableOffset())) {
      cluster.endTransactions(leader.logEndOffset() % 2 == 0 ? Outcome.COMMIT : Outcome.ABORT);
    }
  }

  private boolean isWrittenSince(DisputedKey key) {
    ModelRecord latest = cluster.trueRecords().get(text(key.key()));
    return latest != null && latest.offset() >= key.partition().disputes().endOffset();
  }

  private Stream<ModelRecord> laterRecords(DisputedKey key) {
    return cluster.aftermath().replica(cluster.leader()).records().stream()
        .filter(record ->
            record.offset() >= key.partition().disputes().endOffset()
                && text(key.key()).equals(record.key()));
  }

  private boolean isInEvidence(ModelRecord record) {
    return evidence.replicas().stream().anyMatch(replica -> replica.records().contains(record));
  }

  private Optional<ModelRecord> living(String key) {
    return Optional.ofNullable(cluster.trueRecords().get(key))
        .filter(record -> !record.isTombstone());
  }

  private static String text(KeyEvidence key) {
    return InternalEntries.keyText(key.bytes());
  }
}
