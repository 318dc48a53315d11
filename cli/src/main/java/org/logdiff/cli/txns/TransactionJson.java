package org.logdiff.cli.txns;

import java.util.List;
import org.logdiff.analysis.transaction.listing.ListedTransaction;
import org.logdiff.analysis.transaction.listing.Protocol;
import org.logdiff.analysis.transaction.listing.Remark;
import org.logdiff.cli.output.json.Names;

/** One transaction, or a lone marker. */
record TransactionJson(
    String outcome,
    long producerId,
    String protocol,
    DataJson data,
    EndJson end,
    TransactionsJson.SeenJson seen,
    List<RemarkJson> remarks) {
  static TransactionJson of(ListedTransaction transaction) {
    return new TransactionJson(
        /* outcome= */ Names.of(transaction.outcome()),
        transaction.producerId(),
        /* protocol= */ protocol(transaction.protocol()),
        /* data= */ transaction.data().map(DataJson::of).orElse(null),
        /* end= */ transaction.end().map(EndJson::of).orElse(null),
        /* seen= */ TransactionsJson.SeenJson.of(transaction.seen()),
        /* remarks= */ transaction.remarks().stream().map(RemarkJson::of).toList());
  }

  private static String protocol(Protocol protocol) {
    return switch (protocol) {
      case OLDER -> "older";
      case V2 -> "2";
      case V2_OR_FENCED -> "2-or-fenced";
      case UNKNOWN -> null;
    };
  }

  /** Its data. */
  record DataJson(
      List<Long> offsets,
      short firstEpoch,
      short lastEpoch,
      long batches,
      long emptyBatches,
      long records,
      long bytes,
      Long firstTimestampMs,
      Long lastTimestampMs) {
    static DataJson of(ListedTransaction.Data data) {
      return new DataJson(
          /* offsets= */ List.of(data.firstOffset(), data.lastOffset()),
          data.firstEpoch(),
          data.lastEpoch(),
          data.batches(),
          data.emptyBatches(),
          data.records(),
          data.bytes(),
          /* firstTimestampMs= */ data.firstTimestampMs() < 0 ? null : data.firstTimestampMs(),
          /* lastTimestampMs= */ data.lastTimestampMs() < 0 ? null : data.lastTimestampMs());
    }
  }

  /** Its end marker. */
  record EndJson(long offset, short producerEpoch, Integer coordinatorEpoch, Long timestampMs) {
    static EndJson of(ListedTransaction.End end) {
      return new EndJson(
          end.offset(),
          end.producerEpoch(),
          /* coordinatorEpoch= */ end.coordinatorEpoch() < 0 ? null : end.coordinatorEpoch(),
          /* timestampMs= */ end.timestampMs() < 0 ? null : end.timestampMs());
    }
  }

  /** Something to know about it. */
  record RemarkJson(String id, long offset) {
    static RemarkJson of(Remark remark) {
      return new RemarkJson(remark.kind().id(), remark.offset());
    }
  }
}
