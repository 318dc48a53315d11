package org.logdiff.cli.txns;

import java.util.List;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.transaction.listing.CoordinatorStatement;
import org.logdiff.analysis.transaction.listing.ListedReplica;
import org.logdiff.analysis.transaction.listing.Seen;
import org.logdiff.analysis.transaction.listing.Standstill;
import org.logdiff.analysis.transaction.listing.Totals;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.PlanJson;
import org.logdiff.cli.output.json.ToolJson;

/**
 * The transactions of one replica.
 *
 * @param failures what was asked for and could not be done
 */
public record TransactionsJson(
    String schema,
    ToolJson tool,
    String partition,
    ReplicaOffsetsJson replica,
    TotalsJson totals,
    List<TransactionJson> transactions,
    long transactionsNotListed,
    StandstillJson standstill,
    List<CoordinatorJson> coordinator,
    SiblingJson sibling,
    List<OutlookJson> open,
    List<AbortJson> aborts,
    List<LostMarkerJson> lostMarkers,
    PlanJson plan,
    List<String> failures,
    List<NotExaminedJson> notExamined) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  static final String SCHEMA = "logdiff-transactions/1";

  public static TransactionsJson of(Result<TransactionsReport> result, ToolJson tool) {
    TransactionsReport report = result.report();
    return new TransactionsJson(
        SCHEMA,
        tool,
        /* partition= */ report.partition().orElse(null),
        /* replica= */ report.replica().map(ReplicaOffsetsJson::of).orElse(null),
        /* totals= */ report.totals().map(TotalsJson::of).orElse(null),
        /* transactions= */ report.transactions().stream().map(TransactionJson::of).toList(),
        /* transactionsNotListed= */ report.notListed(),
        /* standstill= */ report.standstill().map(StandstillJson::of).orElse(null),
        /* coordinator= */ report.coordinator().stream().map(CoordinatorJson::of).toList(),
        /* sibling= */ report
            .sibling()
            .map(word ->
                new SiblingJson(
                    /* outcome= */ word.isCommit() ? "commit" : "abort",
                    /* statement= */ word.text(),
                    word.assumptions()))
            .orElse(null),
        /* open= */ report.fates().open().stream().map(OutlookJson::of).toList(),
        /* aborts= */ report.fates().aborts().stream()
            .map(abort -> AbortJson.of(abort, null))
            .toList(),
        /* lostMarkers= */ LostMarkerJson.of(report.fates().lostMarkers()),
        /* plan= */ PlanJson.of(result.plan()),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList());
  }

  /** The replica. */
  record ReplicaOffsetsJson(
      @BrokerName String name,
      String directory,
      Integer nodeId,
      long logStartOffset,
      long logEndOffset,
      long lastStableOffset,
      Long consumersStopAt,
      Long highWatermark,
      int segments,
      long bytes,
      Long remoteStartOffset) {
    static ReplicaOffsetsJson of(ListedReplica replica) {
      return new ReplicaOffsetsJson(
          replica.name(),
          /* directory= */ replica.directory().toString(),
          /* nodeId= */ replica.nodeId().orElse(null),
          replica.logStartOffset(),
          replica.logEndOffset(),
          replica.lastStableOffset(),
          /* consumersStopAt= */ Names.orNull(replica.consumersStopAt()),
          /* highWatermark= */ Names.orNull(replica.storedHighWatermark()),
          replica.segments(),
          replica.bytes(),
          /* remoteStartOffset= */ Names.orNull(replica.remoteStartOffset()));
    }
  }

  /** Records that consumers get. */
  record SeenJson(long readUncommitted, long readCommitted, long waiting) {
    static SeenJson of(Seen seen) {
      return new SeenJson(seen.readUncommitted(), seen.readCommitted(), seen.waiting());
    }
  }

  /** Counts over the whole log. */
  record TotalsJson(
      long committed,
      long aborted,
      long open,
      long loneMarkers,
      long emptyControlBatches,
      SeenJson inTransactions,
      SeenJson outside) {
    static TotalsJson of(Totals totals) {
      return new TotalsJson(
          totals.committed(),
          totals.aborted(),
          totals.open(),
          totals.loneMarkers(),
          totals.emptyControlBatches(),
          /* inTransactions= */ SeenJson.of(totals.inTransactions()),
          /* outside= */ SeenJson.of(totals.outside()));
    }
  }

  /** What holds the last stable offset. */
  record StandstillJson(
      TransactionJson transaction,
      long records,
      long batches,
      long bytes,
      long endedTransactions,
      long nextStableOffset) {
    static StandstillJson of(Standstill standstill) {
      return new StandstillJson(
          /* transaction= */ TransactionJson.of(standstill.transaction()),
          standstill.records(),
          standstill.batches(),
          standstill.bytes(),
          standstill.endedTransactions(),
          standstill.nextStableOffset());
    }
  }

  /** What a transaction coordinator says of a producer id. */
  record CoordinatorJson(
      long producerId,
      String transactionalId,
      int producerEpoch,
      String state,
      long lastUpdateMs,
      String outcome,
      Long decidedMs,
      List<String> assumptions,
      Long markerBeforeData) {
    static CoordinatorJson of(CoordinatorStatement statement) {
      return new CoordinatorJson(
          statement.producerId(),
          statement.lastEntry().transactionalId(),
          statement.lastEntry().producerEpoch(),
          /* state= */ statement.lastEntry().status().name(),
          statement.lastEntry().lastUpdateMs(),
          /* outcome= */ statement
              .outcome()
              .map(o -> o.isCommit() ? "commit" : "abort")
              .orElse(null),
          /* decidedMs= */ statement
              .outcome()
              .flatMap(o -> o.markerTime())
              .map(t -> t.decidedMs())
              .orElse(null),
          /* assumptions= */ statement.outcome().map(o -> o.assumptions()).orElse(List.of()),
          /* markerBeforeData= */ statement.markerBeforeData().orElse(null));
    }
  }

  /** What another partition of a transaction says. */
  record SiblingJson(String outcome, String statement, List<String> assumptions) {}
}
