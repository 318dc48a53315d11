package org.logdiff.cli.txns;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.health.Abort;
import org.logdiff.analysis.diagnosis.transaction.health.AbortCause;
import org.logdiff.analysis.diagnosis.transaction.health.AbortedData;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;

/** An aborted transaction in one partition. */
record AbortJson(
    String partition,
    long producerId,
    List<Long> offsets,
    long records,
    long markerOffset,
    long markerMs,
    CauseJson cause,
    @JsonInclude(JsonInclude.Include.NON_NULL) Path directory,
    @JsonInclude(JsonInclude.Include.NON_NULL) @BrokerName List<String> replicas,
    @JsonInclude(JsonInclude.Include.NON_NULL) Boolean lacksEarlierMarker) {
  /**
   * @param directory null to leave it out
   */
  static AbortJson of(Abort abort, Path directory) {
    AbortedData data = abort.data();
    return new AbortJson(
        abort.partition(),
        data.producerId(),
        /* offsets= */ List.of(data.firstOffset(), data.lastOffset()),
        data.records(),
        /* markerOffset= */ data.marker().offset(),
        /* markerMs= */ data.marker().timestampMs(),
        /* cause= */ abort.cause() == null ? null : CauseJson.of(abort.cause()),
        directory,
        /* replicas= */ abort.isDisputed()
            ? abort.views().stream().map(view -> view.broker().name()).toList()
            : null,
        /* lacksEarlierMarker= */ abort.isDisputed() ? abort.lacksEarlierMarker() : null);
  }

  /** Why it was aborted. */
  record CauseJson(String id, String transactionalId, int timeoutMs, long startMs, long decidedMs) {
    static CauseJson of(AbortCause cause) {
      return new CauseJson(
          /* id= */ Names.hyphenated(cause.kind()),
          cause.transactionalId(),
          cause.timeoutMs(),
          cause.startMs(),
          cause.decidedMs());
    }
  }
}
