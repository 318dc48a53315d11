package org.logdiff.analysis.model;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.SplittableRandom;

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
    if (!partition.liveThrough(partition::live)) {
      throw new IllegalStateException("Kafka has refused the history");
    }
    return partition;
  }

  private void live() throws IOException {
    replicas.get(0).configure(config(SEGMENT_BYTES << random.nextInt(5)));
    traffic(random.nextInt(80, 250));
    endTransactions();
    replicas.get(0).log().roll();
  }
}
