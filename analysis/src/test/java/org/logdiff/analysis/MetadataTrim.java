package org.logdiff.analysis;

import java.util.List;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.logdiff.analysis.model.Brokers;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.Witnessed;

/** Where the brokers' copies of the metadata log begin. A snapshot stands for all before. */
enum MetadataTrim {
  /** By the seed: no metadata log, one with nothing but a snapshot, or one with the later part. */
  ANYWHERE,

  /**
   * With Kafka's defaults, which keep between 1.4 and 7 days. Snapshots are deleted after seven
   * days, and sooner while the files exceed 100 MiB. The controller's NoOpRecords alone fill that
   * in 8.4 days, and a segment spans seven. So all before the active segment goes once that segment
   * is 1.4 days old. Source: {@code MetadataLogConfig}, {@code KafkaRaftLog.maybeClean}, Kafka
   * 4.4.0.
   */
  AS_KAFKA;

  private static final long RETENTION_MS = 604_800_000;
  private static final long SEGMENT_MS = 604_800_000;
  private static final long RETENTION_BYTES = 104_857_600;
  private static final long IDLE_INTERVAL_MS = 500;
  private static final long NO_OP_BATCH_BYTES = 72;

  /** Empty if there is no metadata log, as on ZooKeeper. */
  OptionalLong beginMs(Witnessed life, long seed) {
    if (life.brokers() == Brokers.V3 || (this == ANYWHERE && seed % 3 == 0)) {
      return OptionalLong.empty();
    }
    if (this == AS_KAFKA) {
      long activeSegmentAgeMs = new SplittableRandom(~seed).nextLong(SEGMENT_MS);
      return OptionalLong.of(life.aftermath().nowMs() - keptMs(activeSegmentAgeMs));
    }
    double share = new SplittableRandom(seed).nextDouble();
    List<ControllerNote> notes = life.controllerNotes();
    int last = seed % 3 == 1 ? notes.size() - 1 : (int) (share * notes.size());
    return OptionalLong.of(notes.get(last).atMs() + 1);
  }

  private static long keptMs(long activeSegmentAgeMs) {
    long bytes = (SEGMENT_MS + activeSegmentAgeMs) / IDLE_INTERVAL_MS * NO_OP_BATCH_BYTES;
    return bytes > RETENTION_BYTES ? activeSegmentAgeMs : RETENTION_MS;
  }
}
