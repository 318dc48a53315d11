package org.logdiff.analysis.model;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/** Three replicas, of which one has had one fault. The partition has lived on. */
public final class OneFault extends KafkaPartition {
  /** What a broker misses in an outage that is longer than delete.retention.ms. */
  public enum Race {
    TOMBSTONE,
    ABORT,
    COMMIT
  }

  private final KafkaReplica faulty;

  private OneFault(SplittableRandom random, Path parent, Shape shape) {
    super(random, parent, shape);
    faulty = replicas.get(random.nextInt(3));
  }

  interface Mishap {
    void happenTo(OneFault cluster) throws IOException, GeneralSecurityException;
  }

  /** Empty if Kafka cannot load, follow, clean or read the log after that fault. */
  public static Optional<OneFault> of(FileFault fault, FileFault.Place place, long seed) {
    return live(seed, false, !fault.isOfSegment(), cluster -> cluster.suffer(fault, place));
  }

  void suffer(FileFault fault, FileFault.Place place) throws IOException {
    stop(faulty);
    fault.strike(faulty.directory(), place, random);
    start(faulty);
  }

  public static Optional<OneFault> of(Race race, long seed) {
    return live(seed, true, race != Race.TOMBSTONE, cluster -> cluster.miss(race));
  }

  public static Optional<OneFault> healthy(long seed) {
    return live(seed, false, false, cluster -> {});
  }

  static Optional<OneFault> live(
      long seed, boolean isRace, boolean needsTransactions, Mishap mishap) {
    SplittableRandom random = new SplittableRandom(seed);
    boolean hasTransactions = needsTransactions || random.nextBoolean();
    boolean isCompacted = isRace || random.nextInt(4) > 0;
    boolean hasTombstones = isCompacted && random.nextBoolean();
    Shape shape =
        new Shape(3, isCompacted, hasTombstones, random.nextBoolean() ? 12 : 150, hasTransactions);
    try (RamDirectory directory = new RamDirectory()) {
      OneFault cluster = new OneFault(random, directory.path(), shape);
      return cluster.liveThrough(() -> cluster.live(mishap))
          ? Optional.of(cluster)
          : Optional.empty();
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException("seed " + seed, e);
    }
  }

  private void live(Mishap mishap) throws IOException, GeneralSecurityException {
    rounds(random.nextInt(1, 3));
    if (random.nextBoolean()) {
      // An outage that costs nothing gives the diagnosis another replica to suspect.
      KafkaReplica other = replicas.get((faulty.nodeId + random.nextInt(2)) % 3);
      endTransactions();
      stop(other);
      pass(random.nextInt(1, 100) * HOUR_MS);
      start(other);
    }
    traffic(random.nextInt(10, 60));
    mishap.happenTo(this);
    rounds(random.nextInt(4));
  }

  private void miss(Race race) throws IOException, GeneralSecurityException {
    endTransactions();
    // No other write touches this key.
    append(race == Race.TOMBSTONE ? null : producers.get(0), List.of(new Written(keys, false)));
    stop(faulty);
    if (race == Race.TOMBSTONE) {
      append(null, List.of(new Written(keys, true)));
    } else {
      end(producers.get(0), race == Race.COMMIT);
    }
    rounds(4);
    start(faulty);
  }

  public int faultyNodeId() {
    return faulty.nodeId;
  }
}
