package org.logdiff.brokers.campaign.markers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.logdiff.brokers.campaign.Questions;

/**
 * What the given files show of one partition.
 *
 * @param offsets of the records and markers that the segments still have, also below the log start
 *     offset unless the evidence is fetched
 * @param hasCoordinators whether all coordinators' logs were given, with every entry
 * @param truncated the records of the copy that a later leader did not have
 */
record Shown(
    BitSet offsets,
    boolean isAtRest,
    boolean hasCoordinators,
    boolean hasTextLogs,
    List<TrueRecord> truncated) {

  static Shown of(Path history, Told told, Copy copy, Evidence evidence, String partition)
      throws IOException {

    BitSet offsets = new BitSet();
    for (RecordBatch batch : TrueLogs.batches(copy.in(history), partition)) {
      batch.forEach(record -> offsets.set((int) record.offset()));
    }
    if (evidence == Evidence.RUNNING_CLUSTER) {
      offsets.clear(0, logStartOffset(copy.in(history), partition));
    }
    return new Shown(
        offsets,
        copy.isAtRest(),
        evidence.hasAllCoordinators()
            && !(copy == Copy.CLEANED && told.variety().compactsCoordinators()),
        evidence == Evidence.WITH_TEXT_LOGS,
        copy.isAtRest() ? List.of() : TrueLogs.truncated(history, told, copy, partition));
  }

  private static int logStartOffset(Path copy, String partition) throws IOException {
    String entry = partition.replaceFirst("-(\\d+)$", " $1 ");
    Path checkpoint = Questions.logDir(copy, Variety.VICTIM).resolve("log-start-offset-checkpoint");
    return Files.readAllLines(checkpoint).stream()
        .filter(line -> line.startsWith(entry))
        .mapToInt(line -> Integer.parseInt(line.substring(entry.length())))
        .findFirst()
        .orElse(0);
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
