package org.logdiff.cli.txns;

import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.health.WholeFates;
import org.logdiff.analysis.transaction.listing.Atomicity;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.ToolJson;

/** Transactions across partitions as data for programs. */
public record WholeTransactionsJson(
    String schema,
    ToolJson tool,
    List<WholeJson> transactions,
    long transactionsNotListed,
    List<LostMarkerJson> lostMarkers,
    List<String> failures,
    List<NotExaminedJson> notExamined) {
  public static WholeTransactionsJson of(WholeTransactionsReport report, ToolJson tool) {
    return new WholeTransactionsJson(
        /* schema= */ "logdiff-producer/1",
        tool,
        /* transactions= */ report.transactions().stream()
            .map(whole -> WholeJson.of(whole, report.fates()))
            .toList(),
        /* transactionsNotListed= */ report.notListed(),
        /* lostMarkers= */ LostMarkerJson.of(report.fates().lostMarkers()),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList());
  }

  record WholeJson(
      long producerId,
      int producerEpoch,
      String outcome,
      Long endedMs,
      String joinedBy,
      boolean confirmedByOrder,
      boolean holdsInPart,
      AbortJson.CauseJson abortCause,
      List<PartJson> parts) {
    static WholeJson of(WholeTransaction whole, WholeFates fates) {
      return new WholeJson(
          whole.producerId(),
          whole.producerEpoch(),
          /* outcome= */ Names.of(whole.outcome()),
          whole.endedMs(),
          /* joinedBy= */ whole.isByEpoch() ? "epoch" : "clocks",
          /* confirmedByOrder= */ whole.isByOrder(),
          /* holdsInPart= */ new Atomicity(fates).isNotAtomic(whole),
          /* abortCause= */ fates
              .causeOf(whole.producerId(), whole.producerEpoch(), whole.endedMs())
              .map(AbortJson.CauseJson::of)
              .orElse(null),
          /* parts= */ whole.parts().stream()
              .map(part -> PartJson.of(part, whole.producerId(), fates))
              .toList());
    }
  }

  record PartJson(
      String partition,
      @BrokerName String replica,
      List<Long> data,
      Long firstTimestampMs,
      String outcome,
      Long endOffset,
      OutlookJson open) {
    static PartJson of(WholeTransaction.Part part, long producerId, WholeFates fates) {
      return new PartJson(
          part.partition(),
          part.replica(),
          /* data= */ Names.of(part.data()),
          part.firstTimestampMs(),
          /* outcome= */ Names.of(part.outcome()),
          part.endOffset(),
          /* open= */ part.outcome() == Outcome.OPEN && part.data() != null
              ? fates
                  .outlookOf(part.partition(), producerId, part.data().last())
                  .map(OutlookJson::of)
                  .orElse(null)
              : null);
    }
  }
}
