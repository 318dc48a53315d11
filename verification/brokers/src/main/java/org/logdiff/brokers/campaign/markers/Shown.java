package org.logdiff.brokers.campaign.markers;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * What the given files show of one partition.
 *
 * @param offsets of the records and markers that the segments still have, also below the log start
 * @param hasCoordinators whether all coordinators' logs were given, with every entry
 */
record Shown(BitSet offsets, boolean isAtRest, boolean hasCoordinators, boolean hasTextLogs) {

  static Shown of(Path history, Variety variety, Copy copy, Evidence evidence, String partition)
      throws IOException {

    BitSet offsets = new BitSet();
    for (RecordBatch batch : TrueLogs.batches(copy.in(history), partition)) {
      batch.forEach(record -> offsets.set((int) record.offset()));
    }
    return new Shown(
        offsets,
        copy.isAtRest(),
        evidence.hasAllCoordinators() && !(copy == Copy.CLEANED && variety.compactsCoordinators()),
        evidence == Evidence.WITH_TEXT_LOGS);
  }

  /** Whether logdiff must report this wrong record. */
  boolean reveals(TrueRecord record) {
    if (record.isStuck()) {
      // Without the coordinator's log, the transaction may still be running.
      return hasCoordinators;
    }
    if (offsets.nextClearBit((int) record.offset()) > record.markerOffset()) {
      return hasCoordinators || record.isLeftBehind();
    }
    // The marker could have been in a gap, but the coordinator has logged that it skipped it.
    return hasCoordinators && hasTextLogs;
  }
}
