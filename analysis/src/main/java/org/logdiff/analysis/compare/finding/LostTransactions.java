package org.logdiff.analysis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.KindTable;
import org.logdiff.analysis.assess.LossDetail;
import org.logdiff.analysis.compare.diagnosis.Difference;
import org.logdiff.analysis.compare.evidence.PartitionContext;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.Segment;
import org.logdiff.analysis.replica.walk.BatchLocator;
import org.logdiff.analysis.replica.walk.BatchLocator.Located;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.transaction.CoordinatorWord;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.RecordCursor;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.batch.SpanKind;

/** Adds the transactional id and the keys of its transaction to each finding about a marker. */
public final class LostTransactions {
  /** Of one transaction. The keys of a larger one are counted as "at least". */
  private static final int MOST_RECORDS = 1000;

  /** Of one transaction on one replica, with the batches of other producers in between. */
  private static final int MOST_BATCHES = 5000;

  private final PartitionContext context;
  private final CoordinatorWord coordinator;
  private final BatchLocator locator = new BatchLocator();
  private final SegmentCursor batch = new SegmentCursor();
  private final RecordCursor record = new RecordCursor();

  public LostTransactions(PartitionContext context, CoordinatorWord coordinator) {
    this.context = context;
    this.coordinator = coordinator;
  }

  /** Of a transaction whose records are gone, and which shows only in the keys that differ. */
  static Detail withoutRecords(LossDetail loss, Collection<Difference> keys) {
    return Detail.of(Detail.Fact.TRANSACTION_IS_GONE)
        .with(
            loss.with(
                LossDetail.Keys.of(keys.stream().map(each -> each.key().history.key()), true)));
  }

  public List<Finding> addedTo(List<Finding> findings) throws IOException {
    List<Finding> named = new ArrayList<>();
    for (Finding finding : findings) {
      boolean isOfMarker = KindTable.of(finding).lack().isMarker() && finding.producerId() != null;
      named.add(isOfMarker ? finding.withDetail(detail(finding)) : finding);
    }
    return named;
  }

  private Detail detail(Finding finding) throws IOException {
    long producerId = finding.producerId();
    LossDetail loss =
        finding
            .detail()
            .loss()
            .withTransactionalId(coordinator.transactionalId(producerId).orElse(null));
    Optional<OffsetRange> data = LossDetail.recordsOf(finding);
    if (data.isPresent()) {
      loss = loss.with(keys(producerId, data.get()));
    }
    return finding
        .detail()
        .with(loss)
        .with(Detail.Fact.COORDINATOR_LOG_NOT_GIVEN, coordinator.mayBeElsewhere(producerId));
  }

  /** Each replica's cleaner may have left other records of the transaction, so all are read. */
  private LossDetail.Keys keys(long producerId, OffsetRange data) throws IOException {
    SortedMap<Long, Bytes> byOffset = new TreeMap<>();
    boolean areAll = true;
    for (Replica replica : context.replicas()) {
      areAll &= replica.segments().isEmpty() || read(replica, producerId, data, byOffset);
    }
    return LossDetail.Keys.of(byOffset.values().stream().limit(MOST_RECORDS), areAll);
  }

  /** Returns whether all records of the producer in the range were read. */
  private boolean read(Replica replica, long producerId, OffsetRange data, Map<Long, Bytes> keys)
      throws IOException {
    Optional<Located> next = locator.firstEndingAtOrAbove(replica, data.first());
    for (int batches = 0;
        next.isPresent() && next.get().header().baseOffset() <= data.last();
        batches++) {
      RecordBatchHeader header = next.get().header();
      boolean isData =
          header.producerId() == producerId && !header.isControl() && header.recordsCount() > 0;
      if (batches == MOST_BATCHES || (isData && !read(next.get(), keys))) {
        return false;
      }
      next = locator.after(replica, next.get());
    }
    return true;
  }

  private boolean read(Located located, Map<Long, Bytes> keys) throws IOException {
    Segment segment = located.segment();
    batch.open(
        segment.log(),
        segment.baseOffset(),
        located.position(),
        located.position() + 1,
        segment.baseOffset());
    if (batch.next() != SpanKind.BATCH || !record.open(batch.array(), batch.at())) {
      return false;
    }
    while (keys.size() <= MOST_RECORDS && record.next()) {
      record.key().ifPresent(key -> keys.put(record.offset(), key));
    }
    return keys.size() <= MOST_RECORDS && record.trouble() == null;
  }
}
