package org.logdiff.analysis.model;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * One replica that no cleaner has visited, with values and tombstones of three producers who commit
 * and abort. It has enough keys to fill a small offset map several times.
 */
public final class UncleanedTransactions extends KafkaPartition {
  private UncleanedTransactions(SplittableRandom random, Path parent) {
    super(random, parent, new Shape(1, true, true, random.nextInt(20, 120), true));
  }

  /** Writes the log dir {@code kafka1}. All its records are in closed segments. */
  public static UncleanedTransactions writtenTo(Path parent, SplittableRandom random)
      throws IOException, GeneralSecurityException {
    UncleanedTransactions partition = new UncleanedTransactions(random, parent);
    partition.require(partition::live);
    return partition;
  }

  /**
   * The deleted keys that a consumer gets from the same log, once Kafka's cleaner has passed over
   * it with an offset map of some size, and all tombstones have expired.
   */
  public static Set<String> keysThatComeBack(
      Path parent, SplittableRandom random, int offsetMapBytes, int passes)
      throws IOException, GeneralSecurityException {
    UncleanedTransactions partition = new UncleanedTransactions(random, parent);
    partition.require(() -> partition.liveAndCompact(offsetMapBytes, passes));
    return partition.served().get(1).records().keySet().stream()
        .filter(key -> !partition.produced().records().containsKey(key))
        .map(KafkaPartition::keyText)
        .collect(Collectors.toSet());
  }

  private void require(Events events) throws IOException, GeneralSecurityException {
    if (!liveThrough(events)) {
      throw new IllegalStateException("Kafka has refused the history");
    }
  }

  private void liveAndCompact(int offsetMapBytes, int passes)
      throws IOException, GeneralSecurityException {
    live();
    KafkaReplica replica = replicas.get(0);
    replica.configure(config(1 << 30));
    for (int i = 0; i < passes; i++) {
      replica.clean(offsetMapBytes, 1 << 14);
    }
    pass(DELETE_RETENTION_MS + HOUR_MS);
    append(null, List.of(new Written(keys, false)));
    replica.log().roll();
    replica.clean();
  }

  private void live() throws IOException {
    replicas.get(0).configure(config(SEGMENT_BYTES << random.nextInt(5)));
    traffic(random.nextInt(80, 250));
    endTransactions();
    replicas.get(0).log().roll();
  }
}
