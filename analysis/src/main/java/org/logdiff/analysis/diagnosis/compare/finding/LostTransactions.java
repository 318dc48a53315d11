package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Difference;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyProgress;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.bulk.Spool;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/**
 * Adds the transactional id, the keys and the .txnindex entries of its transaction to each finding
 * about a marker.
 */
public final class LostTransactions {
  private final PartitionEvidence evidence;
  private final PartitionContext context;
  private final CoordinatorWord coordinator;

  public LostTransactions(PartitionEvidence evidence, CoordinatorWord coordinator) {
    this.evidence = evidence;
    context = evidence.context();
    this.coordinator = coordinator;
  }

  /**
   * Of a transaction whose records are gone, and which shows only in the keys that differ.
   *
   * @param count of all those keys, of which some are given
   */
  static FindingDetail withoutRecords(LossDetail loss, Collection<Difference> some, int count) {
    LossDetail.Keys keys =
        LossDetail.Keys.of(some.stream().map(each -> each.key().history.key()), true);
    return FindingDetail.of(it -> it.marker.isTransactionGone = true)
        .with(
            loss.with(
                count <= some.size()
                    ? keys
                    : new LossDetail.Keys(keys.examples(), count, true, null)));
  }

  public List<Finding> addedTo(
      List<Finding> examples, DifferingKeys differing, ScanRequest request, ParallelWalk walk)
      throws IOException {
    Map<Boolean, List<Finding>> areOfMarker =
        examples.stream()
            .collect(
                Collectors.partitioningBy(each ->
                    KindTable.of(each).lack().isMarker()
                        && each.key() == null
                        && each.kind() != FindingKind.MARKER_LOST_ON_ALL_REPLICAS));
    List<Finding> findings = EachMarker.in(areOfMarker.get(true));
    ScanRequest.Listing listing = request.listing();
    Spool<Finding> complete =
        new Spool<>(listing.scratch(), Finding.class, listing.options().fewKeys());
    List<TransactionKeys.Data> unread =
        findings.stream()
            .filter(LostTransactions::hasProducer)
            .flatMap(each -> unreadData(each).stream())
            .distinct()
            .toList();
    boolean makesDigests = !listing.options().postponed().contains(LossOptions.Work.KEY_DIGESTS);
    try (TransactionKeys reader = new TransactionKeys(unread, makesDigests, request.memory())) {
      Map<TransactionKeys.Data, LossDetail.Keys> keys =
          unread.isEmpty()
              ? Map.of()
              : reader.read(
                  walk,
                  context.ranges(),
                  request.progress().apply("reading the keys of transactions"));
      KeyProgress progress =
          new KeyProgress(request, "listing the lost markers", findings.size(), "findings");
      CitedIndexEntries indexes = new CitedIndexEntries(context.replicas());
      ObsoleteRecords obsolete = new ObsoleteRecords(evidence, examples, differing, reader);
      for (Finding each : findings) {
        Finding named = each;
        if (hasProducer(each)) {
          Finding cited = indexes.addedTo(each.withDetail(detail(each, keys)));
          named = unreadData(each).map(data -> obsolete.notedIn(cited, data)).orElse(cited);
        }
        complete.accept(
            listing.options().storesFindings() && findings.size() > listing.options().fewKeys()
                ? listing.withExhibits().apply(named)
                : named);
        progress.advance(1);
      }
    }
    return Stream.concat(
            areOfMarker.get(false).stream(),
            new MarkerLosses(context, request, complete.toList())
                .examples(listing.options().choices()).stream())
        .toList();
  }

  private static boolean hasProducer(Finding finding) {
    return finding.producerId() != null;
  }

  private static Optional<TransactionKeys.Data> unreadData(Finding finding) {
    return LossDetail.recordsOf(finding)
        .filter(any -> finding.detail().loss().keys() == null)
        .map(data -> new TransactionKeys.Data(finding.producerId(), data));
  }

  private FindingDetail detail(Finding finding, Map<TransactionKeys.Data, LossDetail.Keys> keys) {
    long producerId = finding.producerId();
    LossDetail loss =
        finding
            .detail()
            .loss()
            .withTransactionalId(coordinator.transactionalId(producerId).orElse(null));
    return finding
        .detail()
        .with(unreadData(finding).map(keys::get).map(loss::with).orElse(loss))
        .with(it -> it.marker.needsCoordinatorLog |= coordinator.mayBeElsewhere(producerId));
  }
}
