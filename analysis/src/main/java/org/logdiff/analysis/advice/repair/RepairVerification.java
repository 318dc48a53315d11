package org.logdiff.analysis.advice.repair;

import static org.logdiff.analysis.advice.repair.BadInput.keys;

import java.io.IOException;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.logdiff.analysis.advice.repair.AnswerStore.Mark;
import org.logdiff.format.batch.Record;

/**
 * Checks in fresh copies that every replica serves what was decided, or a newer record. It notes in
 * the store which keys the writer has left with a record that is no tombstone of its own.
 */
public final class RepairVerification {
  private static final int MOST_NAMED = 10;

  /** What a replica serves of a key. */
  private enum Served {
    DECIDED,
    NEWER,
    OTHER,
    STUCK
  }

  private final Decisions decisions;
  private final Copies copies;
  private final Consumer<String> out;
  private final Map<String, IntStream.Builder> keysByPartition = new LinkedHashMap<>();
  private final long[] wantedDigests;
  private final long[] sinceOffsets;
  private final long[] openOffsets;
  private final Served[] served;
  private final BitSet newer = new BitSet();
  private final BitSet hadNewer = new BitSet();
  private final BitSet hasNewer = new BitSet();
  private final BitSet wrong = new BitSet();
  private final Map<Integer, String> examples = new HashMap<>();
  private long count;

  public RepairVerification(Decisions decisions, Copies copies, Consumer<String> out) {
    this.decisions = decisions;
    this.copies = copies;
    this.out = out;
    served = new Served[decisions.saved().size()];
    wantedDigests = new long[served.length];
    sinceOffsets = new long[served.length];
    openOffsets = new long[served.length];
  }

  /**
   * @param expiredOffsets up to which the writer has skipped the values of each partition
   */
  public void check(Predicate<SavedKey> isWanted, Map<String, Long> expiredOffsets)
      throws IOException {
    decisions.forEach(key ->
        decisions
            .forWriting(key)
            .decision()
            .filter(any -> isWanted.test(key))
            .filter(each ->
                each.equals(Decision.DELETE)
                    || key.sinceOffset() > expiredOffsets.getOrDefault(key.partitionName(), -1L))
            .ifPresent(each -> expect(key, each)));
    try (SavedIndex index = SavedIndex.byBytes(decisions.saved())) {
      for (Map.Entry<String, IntStream.Builder> partition : keysByPartition.entrySet()) {
        int[] keys = partition.getValue().build().toArray();
        for (int broker : copies.brokersOf(partition.getKey())) {
          checkReplica(partition.getKey(), broker, keys, index);
        }
      }
    }
    AnswerStore store = decisions.store();
    decisions.forEach(key -> {
      if (hasNewer.get(key.number()) && store.has(key, Mark.WRITTEN)) {
        store.set(key, Mark.HAD_NEWER_RECORD, true);
      }
    });
    report();
  }

  private void expect(SavedKey key, Decision decision) {
    keysByPartition
        .computeIfAbsent(key.partitionName(), any -> IntStream.builder())
        .add(key.number());
    wantedDigests[key.number()] = decision.digest(key);
    sinceOffsets[key.number()] = key.sinceOffset();
    hadNewer.set(key.number(), decisions.store().has(key, Mark.HAD_NEWER_RECORD));
    openOffsets[key.number()] =
        key.versions().stream()
            .filter(SavedKey.Version::isOpen)
            .mapToLong(SavedKey.Version::offset)
            .max()
            .orElse(SavedKey.NONE);
    count++;
  }

  private void checkReplica(String partition, int broker, int[] keys, SavedIndex index)
      throws IOException {
    for (int key : keys) {
      Served withoutRecord = hadNewer.get(key) ? Served.NEWER : Served.OTHER;
      served[key] = wantedDigests[key] == 0 ? Served.DECIDED : withoutRecord;
    }
    copies.read(
        partition,
        broker,
        (found, isCommitted) -> {
          Record record = found.record();
          int key = index.numberOf(partition, record.key().orElseThrow());
          if (key < 0 || served[key] == Served.STUCK) {
            return;
          }
          if (isCommitted && record.offset() >= sinceOffsets[key]) {
            hasNewer.set(key, record.value().isPresent() || wantedDigests[key] != 0);
          }
          if (!isCommitted) {
            served[key] = record.offset() <= openOffsets[key] ? Served.STUCK : served[key];
          } else if (Copies.digest(record.value()) == wantedDigests[key]) {
            served[key] = Served.DECIDED;
          } else {
            served[key] = record.offset() >= sinceOffsets[key] ? Served.NEWER : Served.OTHER;
          }
        });
    for (int key : keys) {
      if (served[key] == Served.NEWER) {
        newer.set(key);
      } else if (served[key] != Served.DECIDED) {
        wrong.set(key);
        if (examples.size() < MOST_NAMED) {
          examples.put(
              key,
              "broker "
                  + broker
                  + (served[key] == Served.STUCK
                      ? " needs a rebuild, because a transaction is still open there with "
                      : " does not serve what was decided for "));
        }
      }
    }
  }

  private void report() throws IOException {
    if (!wrong.isEmpty()) {
      decisions.forEach(key -> {
        if (examples.containsKey(key.number())) {
          out.accept(
              "  " + key.partitionName() + ": " + examples.get(key.number()) + key.readable());
        }
      });
      throw new BadInput(
          "The verification has failed for %s of %s.".formatted(wrong.cardinality(), keys(count)));
    }
    out.accept(
        "Every replica serves what was decided for "
            + keys(count - newer.cardinality())
            + (newer.isEmpty() ? "" : ", and a newer record for " + keys(newer.cardinality()))
            + ".");
  }
}
