package org.logdiff.cli.json;

import java.io.IOException;
import java.io.Writer;
import java.util.List;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;

/** Transactions across partitions as data for programs. */
public record WholeTransactionsJson(
    String schema,
    ToolJson tool,
    List<WholeJson> transactions,
    long transactionsNotListed,
    List<String> failures,
    List<NotExaminedJson> notExamined) {
  public static WholeTransactionsJson of(WholeTransactionsReport report, ToolJson tool) {
    return new WholeTransactionsJson(
        "logdiff-producer/1",
        tool,
        report.transactions().stream().map(WholeJson::of).toList(),
        report.notListed(),
        report.failures(),
        report.notExamined().stream().map(NotExaminedJson::of).toList());
  }

  public void write(Writer out) throws IOException {
    JsonDocument.write(this, out);
  }

  record WholeJson(
      long producerId,
      int producerEpoch,
      String outcome,
      Long endedMs,
      String joinedBy,
      boolean holdsInPart,
      List<PartJson> parts) {
    static WholeJson of(WholeTransaction whole) {
      return new WholeJson(
          whole.producerId(),
          whole.producerEpoch(),
          Names.of(whole.outcome()),
          whole.endedMs(),
          whole.isByEpoch() ? "epoch" : "clocks",
          whole.holdsInPart(),
          whole.parts().stream().map(PartJson::of).toList());
    }
  }

  record PartJson(
      String partition,
      String replica,
      List<Long> data,
      Long firstTimestampMs,
      String outcome,
      Long endOffset) {
    static PartJson of(WholeTransaction.Part part) {
      return new PartJson(
          part.partition(),
          part.replica(),
          Names.of(part.data()),
          part.firstTimestampMs(),
          Names.of(part.outcome()),
          part.endOffset());
    }
  }
}
