package org.logdiff.analysis.model;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** A compacted partition that has had two faults, on the same replica or on different ones. */
public final class TwoFaults extends KafkaPartition {
  /** An offset map of this size is full after 14 keys. */
  private static final int SMALL_MAP_BYTES = 16 * 24;

  /** The cleaner adds at most one index entry for each buffer, and a pass starts at an entry. */
  private static final int SMALL_BUFFER_BYTES = 128;

  /** What happens to a replica. */
  public enum Fault {
    MISSED_TOMBSTONES,
    MISSED_COMMIT,
    MISSED_ABORT,
    /** The outage is longer than delete.retention.ms, but no key is deleted meanwhile. */
    HARMLESS_OUTAGE,
    /** A closed segment is removed, emptied or cut. */
    LOST_SEGMENT,
    LOST_SEGMENTS,
    /** The cleaner then merges the neighbours of the lost segment. */
    LOST_SEGMENT_MERGED,
    EMPTIED_FIRST_SEGMENT,
    LOST_TXNINDEX,
    /** The replica's cleaner meets KAFKA-21410. */
    CLEANER_BUG,
    /** The other cleaners meet KAFKA-21410 during a short outage of the replica. */
    CLEANER_BUG_ON_OTHERS,
    /** The replica is copied anew, and keeps its entry in cleaner-offset-checkpoint. */
    REPLACED_UNDER_OLD_CHECKPOINT,
    /** Only this replica has compacted the latest tombstones, which is harmless by itself. */
    COMPACTED_AHEAD,
    /** The replica is reassigned away and back while the replica of the other fault leads. */
    REASSIGNED_FROM_OTHER,
    /** The same on the broker's disk, of which the metadata log shows only a restart. */
    COPIED_FROM_OTHER,
    NONE,
    /** One script removes or empties the same segments on both other replicas. */
    SAME_RANGE_LOST_ON_OTHERS,
    /** One other replica loses segments, and the third is seeded from a snapshot of its disk. */
    LOST_RANGE_CLONED_ON_OTHERS,
    /** Both other replicas lose their first segment, while this one leads. */
    BEGINNING_LOST_ON_OTHERS,
    /** Both other replicas miss tombstones, and one of them returns later. */
    OVERLAPPING_OUTAGES_OF_OTHERS
  }

  /** The two faults in their order, each with the node id of its replica. */
  public record Draw(int replicas, Fault first, int firstNode, Fault second, int secondNode) {
    @Override
    public String toString() {
      return "%s on %d, then %s on %d, of %d replicas"
          .formatted(first, firstNode, second, secondNode, replicas);
    }
  }

  private final Draw draw;

  /** Live keys that the ordinary traffic never writes, the oldest first. */
  private final List<Long> quietKeys = new ArrayList<>();

  /** The quiet keys that were written together before the latest fault. */
  private List<Long> bulk = List.of();

  private long nextKey;

  private TwoFaults(SplittableRandom random, Path parent, Shape shape, Draw draw) {
    super(random, parent, shape);
    this.draw = draw;
    nextKey = keys;
  }

  /** Empty if Kafka cannot load, follow, clean or read the log after those faults. */
  public static Optional<TwoFaults> of(Draw draw, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    Set<Fault> ofTransactions =
        Set.of(
            Fault.MISSED_COMMIT,
            Fault.MISSED_ABORT,
            Fault.LOST_TXNINDEX,
            Fault.CLEANER_BUG,
            Fault.CLEANER_BUG_ON_OTHERS);
    Shape shape =
        new Shape(
            draw.replicas(),
            true,
            random.nextBoolean(),
            random.nextBoolean() ? 12 : 150,
            random.nextInt(3) == 0
                || ofTransactions.contains(draw.first())
                || ofTransactions.contains(draw.second()));
    try (RamDirectory directory = new RamDirectory()) {
      TwoFaults cluster = new TwoFaults(random, directory.path(), shape, draw);
      return cluster.liveThrough(cluster::live) ? Optional.of(cluster) : Optional.empty();
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("seed " + seed, e);
    }
  }

  private void live() throws IOException, GeneralSecurityException {
    KafkaReplica first = replicas.get(draw.firstNode() - 1);
    KafkaReplica second = replicas.get(draw.secondNode() - 1);
    for (int round = 0; round < 2; round++) {
      writeQuietKeys(null, random.nextInt(10, 40));
      rounds(1);
    }
    suffer(draw.first(), first, second);
    rounds(random.nextInt(2));
    suffer(draw.second(), second, first);
    if (draw.second() != Fault.COMPACTED_AHEAD) {
      rounds(random.nextInt(3));
    }
  }

  private void suffer(Fault fault, KafkaReplica replica, KafkaReplica other)
      throws IOException, GeneralSecurityException {
    int earlier = quietKeys.size();
    writeQuietKeys(null, random.nextInt(5, 20));
    bulk = List.copyOf(quietKeys.subList(earlier, quietKeys.size()));
    switch (fault) {
      case MISSED_TOMBSTONES -> {
        stop(replica);
        delete(null);
        rounds(4);
        start(replica);
      }
      case MISSED_COMMIT, MISSED_ABORT -> {
        writeQuietKeys(producers.get(0), random.nextInt(1, 4));
        stop(replica);
        end(producers.get(0), fault == Fault.MISSED_COMMIT);
        if (random.nextBoolean()) {
          // No later marker of that producer ends the transaction, so the replica gets stuck.
          producers.set(0, new Producer());
        }
        rounds(4);
        start(replica);
      }
      case HARMLESS_OUTAGE -> {
        stop(replica);
        compactForDays(3);
        start(replica);
      }
      case LOST_SEGMENT -> loseSegments(replica, 1);
      case LOST_SEGMENTS -> loseSegments(replica, random.nextInt(2, 4));
      case LOST_SEGMENT_MERGED -> {
        strike(replica, segmentFault(), FileFault.Place.MIDDLE);
        replicas.forEach(each -> each.configure(config(4 * SEGMENT_BYTES)));
        compactForDays(1);
      }
      case EMPTIED_FIRST_SEGMENT ->
          strike(replica, FileFault.SEGMENT_EMPTIED, FileFault.Place.FIRST);
      case LOST_TXNINDEX -> {
        writeQuietKeys(producers.get(0), 2);
        end(producers.get(0), false);
        strike(replica, FileFault.TXNINDEX_REMOVED, FileFault.Place.NEWEST);
      }
      case CLEANER_BUG -> {
        meetCleanerBug(List.of(replica));
        compactForDays(3);
      }
      case CLEANER_BUG_ON_OTHERS -> {
        stop(replica);
        meetCleanerBug(running());
        pass(12 * HOUR_MS);
        start(replica);
        compactForDays(3);
      }
      case REPLACED_UNDER_OLD_CHECKPOINT -> {
        compactAhead(replica);
        copyOnDisk(replica, true);
        compactForDays(3);
      }
      case COMPACTED_AHEAD -> compactAhead(replica);
      case REASSIGNED_FROM_OTHER -> {
        elect(other);
        reassign(replica);
      }
      case COPIED_FROM_OTHER -> {
        elect(other);
        copyOnDisk(replica, false);
      }
      case NONE -> {}
      case SAME_RANGE_LOST_ON_OTHERS -> loseRange(others(replica));
      case LOST_RANGE_CLONED_ON_OTHERS -> {
        loseRange(others(replica).subList(0, 1));
        seed(others(replica).getLast(), others(replica).getFirst());
      }
      case BEGINNING_LOST_ON_OTHERS -> {
        elect(replica);
        for (KafkaReplica each : others(replica)) {
          strike(each, FileFault.SEGMENT_REMOVED, FileFault.Place.FIRST);
        }
      }
      case OVERLAPPING_OUTAGES_OF_OTHERS -> {
        for (KafkaReplica each : others(replica)) {
          stop(each);
        }
        for (KafkaReplica each : others(replica)) {
          delete(null);
          rounds(4);
          start(each);
        }
      }
    }
  }

  private List<KafkaReplica> others(KafkaReplica replica) {
    return replicas.stream().filter(each -> each != replica).toList();
  }

  /** The range has only live keys. The cleaner may then merge its neighbours. */
  private void loseRange(List<KafkaReplica> losers) throws IOException, GeneralSecurityException {
    long firstOffset = losers.getFirst().log().logEndOffset();
    roll();
    writeQuietKeys(null, random.nextInt(20, 60));
    roll();
    FileFault fault = random.nextBoolean() ? FileFault.SEGMENT_REMOVED : FileFault.SEGMENT_EMPTIED;
    for (KafkaReplica loser : losers) {
      stop(loser);
      fault.strikeFrom(loser.directory(), firstOffset, random);
      start(loser);
    }
    if (random.nextBoolean()) {
      replicas.forEach(each -> each.configure(config(4 * SEGMENT_BYTES)));
      compactForDays(1);
    }
  }

  private void seed(KafkaReplica clone, KafkaReplica original) throws IOException {
    stop(clone);
    stop(original);
    clone.takeFilesOf(original);
    start(original);
    start(clone);
  }

  private void writeQuietKeys(Producer producer, int count) throws IOException {
    for (int left = count; left > 0; ) {
      List<Written> batch = new ArrayList<>();
      for (int size = random.nextInt(1, 6); size > 0 && left > 0; size--, left--) {
        quietKeys.add(nextKey);
        batch.add(new Written(nextKey++, false));
      }
      pass(1000);
      append(producer, batch);
    }
  }

  /** Deletes a few scattered keys, some consecutive ones, the oldest ones, or whole batches. */
  private void delete(Producer producer) throws IOException {
    List<Long> candidates = new ArrayList<>(quietKeys);
    int count = random.nextInt(1, 13);
    int choice = random.nextInt(6);
    if (choice < 2) {
      Collections.shuffle(candidates, new Random(random.nextLong()));
    }
    int from = choice == 2 ? random.nextInt(candidates.size() - count) : 0;
    List<Long> deleted = choice < 4 ? candidates.subList(from, from + count) : bulk;
    quietKeys.removeAll(deleted);
    append(producer, deleted.stream().map(key -> new Written(key, true)).toList());
  }

  /** The producers delete no key meanwhile. */
  private void compactForDays(int days) throws IOException, GeneralSecurityException {
    for (int day = 0; day < days; day++) {
      for (int i = 0; i < 8; i++) {
        append(null, List.of(new Written(random.nextInt(keys), false)));
      }
      roll();
      for (KafkaReplica replica : running()) {
        replica.clean();
      }
      pass(DELETE_RETENTION_MS + HOUR_MS);
    }
  }

  /** As segment.ms does, with the next record. */
  private void roll() throws IOException {
    for (KafkaReplica replica : running()) {
      replica.log().roll();
    }
    writeQuietKeys(null, 1);
  }

  private FileFault segmentFault() {
    return List.of(FileFault.SEGMENT_REMOVED, FileFault.SEGMENT_EMPTIED, FileFault.SEGMENT_CUT)
        .get(random.nextInt(3));
  }

  private void loseSegments(KafkaReplica replica, int count) throws IOException {
    stop(replica);
    for (int i = 0; i < count; i++) {
      segmentFault()
          .strike(replica.directory(), FileFault.Place.values()[random.nextInt(3)], random);
    }
    start(replica);
  }

  private void strike(KafkaReplica replica, FileFault fault, FileFault.Place place)
      throws IOException {
    stop(replica);
    fault.strike(replica.directory(), place, random);
    start(replica);
  }

  /**
   * The first pass fills its offset map, so the second begins inside a segment. That pass loads an
   * aborted transaction whose marker it never reads, and leaves the producer's committed tombstones
   * out of the map ({@code Cleaner.buildOffsetMapForSegment}, Kafka 4.4.0).
   */
  private void meetCleanerBug(List<KafkaReplica> affected)
      throws IOException, GeneralSecurityException {
    roll();
    for (KafkaReplica replica : running()) {
      replica.clean();
    }
    Producer producer = producers.get(0);
    append(producer, List.of(new Written(nextKey++, false)));
    end(producer, false);
    writeQuietKeys(producer, 16);
    delete(producer);
    end(producer, true);
    roll();
    for (KafkaReplica replica : affected) {
      replica.clean(SMALL_MAP_BYTES, SMALL_BUFFER_BYTES);
      replica.clean();
    }
  }

  private void compactAhead(KafkaReplica replica) throws IOException, GeneralSecurityException {
    delete(null);
    roll();
    replica.clean();
  }

  private void copyOnDisk(KafkaReplica replica, boolean keepsCleanerCheckpoint) throws IOException {
    stop(replica);
    replica.removeDirectory(keepsCleanerCheckpoint);
    start(replica);
  }

  private void reassign(KafkaReplica replica) throws IOException {
    List<Integer> others = nodeIds().stream().filter(id -> id != replica.nodeId).toList();
    controller.partition(nowMs(), leaderId(), others, others);
    replica.close();
    replica.removeDirectory(false);
    pass(60_000);
    controller.addReplica(nowMs(), replica.nodeId);
    replica.start();
    replicate();
    pass(1000);
    notePartition();
  }

  public Draw draw() {
    return draw;
  }

  /** The value of each key that should exist. */
  public Map<String, String> truth() {
    return texts(produced());
  }

  /** The value of each key that a consumer gets from a broker. */
  public Map<String, String> valuesOn(int nodeId) {
    return texts(served().get(nodeId));
  }

  /** The offset of the value that a consumer gets for a key from a broker. */
  public OptionalLong offsetOn(int nodeId, String key) {
    return served().get(nodeId).records().entrySet().stream()
        .filter(each -> keyText(each.getKey()).equals(key))
        .mapToLong(Map.Entry::getValue)
        .findAny();
  }

  private static Map<String, String> texts(Served served) {
    Map<String, String> values = new TreeMap<>();
    served.records().forEach((key, offset) -> values.put(keyText(key), valueText(offset)));
    return values;
  }
}
