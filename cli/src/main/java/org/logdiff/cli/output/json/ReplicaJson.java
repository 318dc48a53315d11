package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;

/** One replica of a partition. Each component of {@link ReplicaSummary} is a field of its own. */
public record ReplicaJson(
    @JsonUnwrapped ReplicaSummary summary,
    List<LeaderEpochJson> leaderEpochs,
    List<ConfigurationJson> configuration,
    List<ExaminedFileJson> files) {
  public static ReplicaJson of(ReplicaSummary replica, Optional<ReplicaEvidence> evidence) {
    return new ReplicaJson(
        /* summary= */ replica,
        /* leaderEpochs= */ evidence.map(ReplicaEvidence::lineage).orElse(List.of()).stream()
            .map(entry -> new LeaderEpochJson(entry.epoch(), entry.startOffset()))
            .toList(),
        /* configuration= */ evidence.map(ReplicaEvidence::configuration).orElse(List.of()).stream()
            .map(each -> new ConfigurationJson(each.name(), each.value(), each.from()))
            .toList(),
        /* files= */ evidence.map(ReplicaEvidence::files).orElse(List.of()).stream()
            .map(ExaminedFileJson::of)
            .toList());
  }

  /** What the broker goes by, and where that is from. */
  record ConfigurationJson(String name, String value, String from) {}

  /** An epoch of the replica's lineage, and the offset from which on it led. */
  record LeaderEpochJson(int epoch, long startOffset) {}
}
