package org.logdiff.cli.clean;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.diagnosis.cleaner.CleaningRange;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.Explanation;
import org.logdiff.analysis.diagnosis.cleaner.ListedBatch;
import org.logdiff.analysis.diagnosis.cleaner.OffsetPlace;
import org.logdiff.analysis.diagnosis.cleaner.PassListener.BatchDecision;
import org.logdiff.analysis.diagnosis.cleaner.PassResult;
import org.logdiff.analysis.diagnosis.cleaner.ReturningKeys;
import org.logdiff.analysis.diagnosis.cleaner.SegmentTotals;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.HeaderJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.ToolJson;

/**
 * What passes of the cleaner would do to one replica.
 *
 * @param failures what was asked for and could not be done
 */
public record CleaningJson(
    String schema,
    ToolJson tool,
    String partition,
    CleanedReplicaJson replica,
    long atMs,
    String profile,
    List<ConfigJson> config,
    List<PassJson> passes,
    List<BatchJson> batches,
    long recordsNotListed,
    ExplanationJson explanation,
    List<String> failures,
    List<NotExaminedJson> notExamined,
    List<ObstacleJson> obstacles,
    boolean profileKnown,
    Long expiredBelowOffset,
    ReturningKeysJson returningKeys) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  static final String SCHEMA = "logdiff-clean/1";

  public static CleaningJson of(CleaningReport report, ToolJson tool) {
    return new CleaningJson(
        SCHEMA,
        tool,
        /* partition= */ report.partition().orElse(null),
        /* replica= */ report.replica().map(CleanedReplicaJson::of).orElse(null),
        report.atMs(),
        /* profile= */ report.profile().id(),
        /* config= */ report.config().stream().map(ConfigJson::of).toList(),
        /* passes= */ report.passes().stream().map(PassJson::of).toList(),
        /* batches= */ report.listed().stream().map(BatchJson::of).toList(),
        /* recordsNotListed= */ report.notListed(),
        /* explanation= */ report.explanation().map(ExplanationJson::of).orElse(null),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList(),
        /* obstacles= */ report.obstacles().stream()
            .map(each -> new ObstacleJson(each.id(), each.bytes(), each.why(), each.outlook()))
            .toList(),
        report.isProfileKnown(),
        /* expiredBelowOffset= */ report.expiredBelowOffset().isPresent()
            ? report.expiredBelowOffset().getAsLong()
            : null,
        /* returningKeys= */ report.returningKeys().map(ReturningKeysJson::of).orElse(null));
  }

  /** The deleted keys that come back. */
  record ReturningKeysJson(long count, long skippedBySimulation, List<TombstoneJson> tombstones) {
    static ReturningKeysJson of(ReturningKeys keys) {
      return new ReturningKeysJson(
          keys.count(),
          /* skippedBySimulation= */ keys.skipped(),
          /* tombstones= */ keys.listed().stream()
              .map(key ->
                  new TombstoneJson(
                      key.offset(), /* deleteHorizonMs= */ Names.orNull(key.deleteHorizonMs())))
              .toList());
    }
  }

  record TombstoneJson(long offset, Long deleteHorizonMs) {}

  record ObstacleJson(String id, long bytes, String why, String outlook) {}

  /** The replica. */
  record CleanedReplicaJson(
      @BrokerName String name,
      String directory,
      Integer nodeId,
      long logStartOffset,
      long logEndOffset,
      long lastStableOffset,
      Long cleanerCheckpoint,
      int segments,
      long bytes,
      int activeProducers,
      Long remoteStartOffset) {
    static CleanedReplicaJson of(CleaningReport.CleanedReplica replica) {
      return new CleanedReplicaJson(
          replica.name(),
          /* directory= */ replica.directory().toString(),
          /* nodeId= */ replica.nodeId().orElse(null),
          replica.logStartOffset(),
          replica.logEndOffset(),
          replica.lastStableOffset(),
          /* cleanerCheckpoint= */ replica.checkpoint().orElse(null),
          replica.segments(),
          replica.bytes(),
          replica.activeProducers(),
          /* remoteStartOffset= */ Names.orNull(replica.remoteStartOffset()));
    }
  }

  /** A setting. */
  record ConfigJson(
      String name, String value, String origin, String setAs, boolean assumed, String from) {
    static ConfigJson of(ConfigValue value) {
      return new ConfigJson(
          /* name= */ value.key().kafkaName(),
          /* value= */ value.text(),
          /* origin= */ Names.hyphenated(value.origin()),
          value.setAs(),
          /* assumed= */ !value.isKnown(),
          value.from());
    }
  }

  /** One pass, or why there is none. */
  record PassJson(
      String choice,
      long firstDirtyOffset,
      String firstDirtyFrom,
      long stopOffset,
      String stop,
      long firstUncleanableOffset,
      long cleanBytes,
      long dirtyBytes,
      double dirtyRatio,
      long overdueMs,
      long keys,
      long keysPerPass,
      boolean mapFull,
      long cleanedTo,
      List<GroupJson> groups,
      String obstacle) {
    static PassJson of(PassResult pass) {
      CleaningRange range = pass.range();
      return new PassJson(
          /* choice= */ Names.hyphenated(range.choice()),
          range.firstDirtyOffset(),
          /* firstDirtyFrom= */ Names.hyphenated(range.dirtyFrom()),
          range.stopOffset(),
          /* stop= */ Names.hyphenated(range.stop()),
          range.firstUncleanableOffset(),
          range.cleanBytes(),
          range.dirtyBytes(),
          range.dirtyRatio(),
          range.overdueMs(),
          pass.keys(),
          pass.keysPerPass(),
          pass.isMapFull(),
          pass.cleanedTo(),
          /* groups= */ pass.groups().stream().map(GroupJson::of).toList(),
          /* obstacle= */ pass.obstacle().orElse(null));
    }
  }

  /** Segments cleaned into one. */
  record GroupJson(
      long baseOffset,
      long bytes,
      int indexEntries,
      int timeIndexEntries,
      int txnIndexEntries,
      List<SegmentJson> segments) {
    static GroupJson of(PassResult.Group group) {
      return new GroupJson(
          group.baseOffset(),
          /* bytes= */ group.after().sizeBytes(),
          /* indexEntries= */ group.after().offsetIndexEntries(),
          group.after().timeIndexEntries(),
          /* txnIndexEntries= */ group.after().transactionIndexEntries(),
          /* segments= */ group.segments().stream().map(SegmentJson::of).toList());
    }
  }

  /** One segment before the pass. */
  record SegmentJson(
      long baseOffset,
      long bytes,
      Map<String, Long> batches,
      Map<String, Long> records,
      long horizonsSet) {
    static SegmentJson of(SegmentTotals totals) {
      Map<String, Long> batches = new TreeMap<>();
      totals.batches().forEach((fate, count) -> batches.put(Names.hyphenated(fate), count));
      Map<String, Long> records = new TreeMap<>();
      totals.records().forEach((row, count) -> records.put(Names.hyphenated(row), count));
      return new SegmentJson(
          totals.baseOffset(),
          /* bytes= */ totals.sizeBytes(),
          batches,
          records,
          totals.horizonsSet());
    }
  }

  /** The decision on a batch. */
  record BatchJson(
      long segment,
      long position,
      long baseOffset,
      long lastOffset,
      String rule,
      String keptFor,
      String fate,
      Long deleteHorizonMs,
      List<RecordJson> records,
      boolean control,
      Long storedDeleteHorizonMs) {
    static BatchJson of(ListedBatch batch) {
      BatchDecision decision = batch.decision();
      return new BatchJson(
          /* segment= */ decision.segmentBaseOffset(),
          decision.position(),
          decision.header().baseOffset(),
          decision.header().lastOffset(),
          /* rule= */ Character.toString(decision.row().letter()),
          /* keptFor= */ Names.hyphenated(decision.keptFor()),
          /* fate= */ Names.hyphenated(decision.fate()),
          /* deleteHorizonMs= */ decision.deleteHorizonMs().isPresent()
              ? decision.deleteHorizonMs().getAsLong()
              : null,
          /* records= */ batch.records().stream().map(RecordJson::of).toList(),
          decision.header().isControl(),
          /* storedDeleteHorizonMs= */ Names.orNull(decision.header().deleteHorizonMs()));
    }
  }

  /** The decision on a record. */
  record RecordJson(long offset, String rule, boolean kept, String reason, Long latestOffset) {
    static RecordJson of(ListedBatch.ListedRecord record) {
      return new RecordJson(
          record.offset(),
          /* rule= */ Character.toString(record.row().letter()),
          /* kept= */ record.row().keeps(),
          /* reason= */ Names.hyphenated(record.row()),
          /* latestOffset= */ record.latestOffset() < 0 ? null : record.latestOffset());
    }
  }

  /** Why an offset is there, or is not. */
  record ExplanationJson(
      long offset,
      boolean byFullPass,
      String where,
      String content,
      Long missingFrom,
      Long missingTo,
      BatchJson batch,
      Integer passNumber,
      PassJson pass,
      HeaderJson header,
      List<AbortedJson> abortedAround) {
    static ExplanationJson of(Explanation explanation) {
      Optional<OffsetPlace> gap = explanation.place().filter(place -> place.batch().isEmpty());
      return new ExplanationJson(
          explanation.offset(),
          explanation.isByFullPass(),
          /* where= */ Names.hyphenated(explanation.where()),
          /* content= */ explanation
              .place()
              .map(place -> Names.hyphenated(place.content()))
              .orElse(null),
          /* missingFrom= */ gap.map(OffsetPlace::missingFrom).orElse(null),
          /* missingTo= */ gap.map(OffsetPlace::missingTo).orElse(null),
          /* batch= */ explanation.holder().map(BatchJson::of).orElse(null),
          /* passNumber= */ explanation.isByFullPass() ? null : explanation.passNumber(),
          /* pass= */ PassJson.of(explanation.pass()),
          /* header= */ explanation
              .place()
              .flatMap(OffsetPlace::batch)
              .map(header -> HeaderJson.of(header, header.isControl()))
              .orElse(null),
          /* abortedAround= */ explanation.abortedAround().stream()
              .map(each ->
                  new AbortedJson(
                      each.producerId(), each.firstOffset(), /* markerOffset= */ each.lastOffset()))
              .toList());
    }
  }

  /** An aborted transaction, as the transaction index lists it. */
  record AbortedJson(long producerId, long firstOffset, long markerOffset) {}
}
