package org.logdiff.fuzz;

import static org.logdiff.fuzz.Laws.require;

import org.logdiff.format.Decoded;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.snapshot.ProducerSnapshot;

/**
 * The input is read as a producer snapshot, and as each of a broker's small text files. What gives
 * no value says why.
 */
public final class Snapshots {
  private Snapshots() {}

  public static void fuzzerTestOneInput(byte[] input) {
    explained(ProducerSnapshot.decode(input));
    byte[] sealed = Checksums.ofSnapshot(input);
    Decoded<ProducerSnapshot> snapshot = explained(ProducerSnapshot.decode(sealed));
    if (snapshot.value().isPresent()) {
      ProducerSnapshot.headLayout(sealed);
      for (int i = 0; i < snapshot.value().get().producerEntries().size(); i++) {
        ProducerSnapshot.layout(sealed, i);
      }
    }
    explained(CleanShutdownMarker.decode(input));
    explained(LeaderEpochCheckpoint.decode(input));
    explained(MetaProperties.decode(input));
    explained(OffsetCheckpoint.decode(input));
    explained(PartitionMetadata.decode(input));
  }

  private static <T> Decoded<T> explained(Decoded<T> decoded) {
    require(decoded.value().isPresent() || !decoded.damages().isEmpty(), "no value, no reason");
    return decoded;
  }
}
