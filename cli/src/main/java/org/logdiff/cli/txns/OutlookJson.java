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
          /* reason= */ of(outlook.isOnlyLikely()),
          /* outcome= */ hasOutcome
              ? of(outlook.isOutcomeOnlyLikely())
              : Names.of(FindingCertainty.UNDECIDED),
          /* since= */ of(outlook.caveats().mayBeginLate()),
          /* asOf= */ of(outlook.caveats().isAgeInferred()));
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
        /* producerEpoch= */ data.epoch(),
        outlook.transactionalId(),
        /* offsets= */ List.of(data.firstOffset(), data.lastOffset()),
        data.records(),
        outlook.sinceMs(),
        outlook.asOfMs(),
        /* waiting= */ Names.hyphenated(outlook.waiting()),
        /* reason= */ Names.hyphenated(outlook.reason()),
        outlook.abortsAtMs(),
        outlook.timeoutMs(),
        /* outcome= */ !hasOutcome ? null : outlook.isCommitted() ? "commit" : "abort",
        /* coordinatorEventMs= */ outlook.eventMs(),
        /* markerBeforeOffset= */ data.markerBefore() == null ? null : data.markerBefore().offset(),
        outlook.isAbandoned(),
        outlook.isYoung(),
        /* missingState= */ outlook.missing().stream()
            .map(each ->
                new MissingStateJson(/* why= */ Names.hyphenated(each.why()), each.partitions()))
            .toList(),
        /* pendingOffsets= */ data.pendingOffsets().stream()
            .map(each -> new PendingOffsetsJson(each.group(), each.partitions()))
            .toList(),
        /* shortIsrs= */ outlook.shortIsrs().stream()
            .map(each ->
                new ShortIsrJson(
                    each.statePartition(),
                    each.isr(),
                    /* outOfIsr= */ each.awaited(),
                    /* minInsyncReplicas= */ each.minIsr()))
            .toList(),
        /* certainty= */ CertaintyJson.of(outlook, hasOutcome),
        /* unless= */ outlook.caveats().provisos().stream()
            .sorted()
            .map(Names::hyphenated)
            .toList());
  }
}
