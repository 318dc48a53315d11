package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.logdiff.analysis.report.ReplicaSummary;

/** The properties that the tables of replicas show, in the text and on the HTML page. */
public enum ReplicaProperty {
  NODE_ID("node id", "node", "id", ReplicaSummary::nodeId),
  LOG_START("log start offset", "log", "start", ReplicaSummary::logStartOffset),
  LOCAL_LOG_START("local log start offset", "local", "start", ReplicaSummary::logStartOffset),
  LOG_END("log end offset", "log", "end", ReplicaSummary::logEndOffset),
  HIGH_WATERMARK("high watermark", "high", "watermark", ReplicaSummary::highWatermark),
  LAST_STABLE_OFFSET("last stable offset", "", "LSO", ReplicaSummary::lastStableOffset),
  COMPACTED_TO("compacted up to", "compacted", "up to", ReplicaSummary::cleanedTo),
  SEGMENTS("segments", "", "segments", ReplicaSummary::segments),
  BYTES("bytes of logs", "", "bytes", ReplicaSummary::bytes),
  DAMAGED_BYTES("bytes damaged", "bytes", "damaged", ReplicaSummary::damagedBytes);

  private final String label;

  /** The two lines of a narrow column's heading. */
  final String above;

  final String below;
  final Function<ReplicaSummary, Object> value;

  ReplicaProperty(
      String label, String above, String below, Function<ReplicaSummary, Object> value) {
    this.label = label;
    this.above = above;
    this.below = below;
    this.value = value;
  }

  /**
   * Returns the properties that apply to these replicas.
   *
   * @param isTiered whether the topic is known to use tiered storage, whatever the replicas show
   */
  public static List<ReplicaProperty> of(List<ReplicaSummary> replicas, boolean isTiered) {
    List<ReplicaProperty> shown = new ArrayList<>(List.of(values()));
    boolean isLocal =
        isTiered || replicas.stream().anyMatch(replica -> replica.remoteStartOffset() != null);
    shown.remove(isLocal ? LOG_START : LOCAL_LOG_START);
    if (replicas.stream().allMatch(replica -> replica.damagedBytes() == 0)) {
      shown.remove(DAMAGED_BYTES);
    }
    return shown;
  }

  public String label() {
    return label;
  }

  /** Empty if the value is unknown. */
  public Optional<String> valueOf(ReplicaSummary replica) {
    return Optional.ofNullable(value.apply(replica)).map(Object::toString);
  }
}
