package org.logdiff.cli.txns;

import java.util.List;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.cli.output.json.Names;

/** An open transaction, and whether waiting helps. */
record OutlookJson(
    long producerId,
    int producerEpoch,
    String transactionalId,
    List<Long> offsets,
    long records,
    Long sinceMs,
    Long asOfMs,
    String waiting,
    String reason,
    Long abortsAtMs,
    Integer timeoutMs,
    String outcome,
    Long coordinatorEventMs,
    Long markerBeforeOffset,
    boolean abandoned,
    boolean young,
    List<MissingStateJson> missingState,
    List<PendingOffsetsJson> pendingOffsets,
    List<ShortIsrJson> shortIsrs,
    CertaintyJson certainty,
    List<String> unless) {

  record CertaintyJson(String reason, String outcome, String since, String asOf) {
    static CertaintyJson of(Outlook outlook, boolean hasOutcome) {
      return new CertaintyJson(
          of(outlook.isOnlyLikely()),
          hasOutcome ? of(outlook.isOutcomeOnlyLikely()) : Names.of(FindingCertainty.UNDECIDED),
          of(outlook.caveats().mayBeginLate()),
          of(outlook.caveats().isAgeInferred()));
    }

    private static String of(boolean isOnlyLikely) {
      return Names.of(isOnlyLikely ? FindingCertainty.PROBABLE : FindingCertainty.PROVEN);
    }
  }

  record MissingStateJson(String why, List<Integer> partitions) {}

  record PendingOffsetsJson(String group, List<String> partitions) {}

  record ShortIsrJson(
      Integer statePartition,
      List<Integer> isr,
      List<Integer> outOfIsr,
      Integer minInsyncReplicas) {}

  static OutlookJson of(Outlook outlook) {
    OpenData data = outlook.data();
    boolean hasOutcome = outlook.isCommitted() != null && !outlook.hasLaterData();
    return new OutlookJson(
        data.producerId(),
        data.epoch(),
        outlook.transactionalId(),
        List.of(data.firstOffset(), data.lastOffset()),
        data.records(),
        outlook.sinceMs(),
        outlook.asOfMs(),
        Names.hyphenated(outlook.waiting()),
        Names.hyphenated(outlook.reason()),
        outlook.abortsAtMs(),
        outlook.timeoutMs(),
        !hasOutcome ? null : outlook.isCommitted() ? "commit" : "abort",
        outlook.eventMs(),
        data.markerBefore() == null ? null : data.markerBefore().offset(),
        outlook.isAbandoned(),
        outlook.isYoung(),
        outlook.missing().stream()
            .map(each -> new MissingStateJson(Names.hyphenated(each.why()), each.partitions()))
            .toList(),
        data.pendingOffsets().stream()
            .map(each -> new PendingOffsetsJson(each.group(), each.partitions()))
            .toList(),
        outlook.shortIsrs().stream()
            .map(each ->
                new ShortIsrJson(each.statePartition(), each.isr(), each.awaited(), each.minIsr()))
            .toList(),
        CertaintyJson.of(outlook, hasOutcome),
        outlook.caveats().provisos().stream().sorted().map(Names::hyphenated).toList());
  }
}
