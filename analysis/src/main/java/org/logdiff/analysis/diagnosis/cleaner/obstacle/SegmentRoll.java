package org.logdiff.analysis.diagnosis.cleaner.obstacle;

import java.util.OptionalLong;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.words.Times;

/**
 * When the active segment is closed: only by a write, and by the timestamps of the records, not by
 * the broker's clock. Source: {@code LogSegment.shouldRoll}, {@code LogConfig.maxSegmentMs}, Kafka
 * 4.2.1.
 */
public record SegmentRoll(ConfigValue age, ConfigValue size) {
  public SegmentRoll(ReplicaConfig config) {
    this(
        config.isCompacted()
                && config.longValue(ConfigKey.MAX_COMPACTION_LAG_MS)
                    < config.longValue(ConfigKey.SEGMENT_MS)
            ? config.value(ConfigKey.MAX_COMPACTION_LAG_MS)
            : config.value(ConfigKey.SEGMENT_MS),
        config.value(ConfigKey.SEGMENT_BYTES));
  }

  /**
   * A sentence about the active segment.
   *
   * @param firstMs the timestamp of its first batch; negative for none
   */
  public String inWords(long firstMs) {
    OptionalLong rollMs =
        firstMs < 0 ? OptionalLong.empty() : Ages.reachedAtMs(firstMs, age.asLong());
    return "It rolls at "
        + size.readable()
        + (rollMs.isEmpty()
            ? ""
            : ". Because of "
                + age.readable()
                + ", it also rolls at the first record with a timestamp after "
                + Times.readable(rollMs.getAsLong()))
        + ".";
  }
}
