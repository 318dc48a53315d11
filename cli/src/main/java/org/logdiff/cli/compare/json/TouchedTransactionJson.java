package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import org.logdiff.analysis.report.TouchedTransaction;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;

/** A transaction that has written to a partition. */
record TouchedTransactionJson(
    long producerId,
    int producerEpoch,
    List<Long> data,
    @BrokerName List<String> dataOn,
    String outcome,
    String proof,
    @JsonProperty("isCertainlyOne") boolean isCertainlyOne,
    EndJson end,
    @BrokerName List<String> endLostOn) {
  static TouchedTransactionJson of(TouchedTransaction transaction) {
    return new TouchedTransactionJson(
        transaction.producerId(),
        transaction.producerEpoch(),
        /* data= */ Names.of(transaction.data()),
        transaction.dataOn(),
        /* outcome= */ Names.of(transaction.outcome()),
        transaction.proof(),
        transaction.isCertainlyOne(),
        /* end= */ transaction.end() == null ? null : EndJson.of(transaction.end()),
        transaction.endLostOn());
  }

  /** Its end marker, or what is left of it. */
  record EndJson(
      long offset,
      String kind,
      Long timestampMs,
      @BrokerName List<String> fullOn,
      @BrokerName List<String> emptiedOn) {
    static EndJson of(TouchedTransaction.End end) {
      return new EndJson(
          end.offset(),
          /* kind= */ end.kind() == null ? null : Names.of(end.kind()),
          /* timestampMs= */ end.timestampMs() < 0 ? null : end.timestampMs(),
          end.fullOn(),
          end.emptiedOn());
    }
  }
}
