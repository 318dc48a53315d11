package org.logdiff.cli.txns;

import java.util.List;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.transaction.health.HealthFigures;
import org.logdiff.analysis.diagnosis.transaction.survey.BlockedPartition;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.PlanJson;
import org.logdiff.cli.output.json.ToolJson;

/** The transactions of a broker or a cluster. */
public record SurveyJson(
    String schema,
    ToolJson tool,
    List<BrokerJson> brokers,
    long partitions,
    List<BlockedJson> blocked,
    List<AbortJson> aborts,
    long abortsNotListed,
    List<OfTopicJson> topics,
    List<OfProducerJson> producers,
    List<LostMarkerJson> lostMarkers,
    PlanJson plan,
    List<String> failures,
    List<NotExaminedJson> notExamined) {

  public static SurveyJson of(Result<SurveyReport> result, ToolJson tool) {
    SurveyReport report = result.report();
    return new SurveyJson(
        /* schema= */ "logdiff-survey/1",
        tool,
        /* brokers= */ BrokerJson.of(report.brokers()),
        report.partitions(),
        /* blocked= */ report.blocked().stream().map(BlockedJson::of).toList(),
        /* aborts= */ report.aborts().stream()
            .map(abort -> AbortJson.of(abort, report.isOfCluster() ? null : abort.directory()))
            .toList(),
        report.abortsNotListed(),
        /* topics= */ report.topics().stream()
            .map(each ->
                new OfTopicJson(each.topic(), /* figures= */ FiguresJson.of(each.figures())))
            .toList(),
        /* producers= */ report.producers().stream()
            .map(each ->
                new OfProducerJson(
                    each.transactionalId(),
                    each.producerIds(),
                    /* figures= */ FiguresJson.of(each.figures())))
            .toList(),
        /* lostMarkers= */ LostMarkerJson.of(report.lostMarkers()),
        /* plan= */ PlanJson.of(result.plan()),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList());
  }

  record BrokerJson(@BrokerName String name, Integer nodeId) {
    static List<BrokerJson> of(List<Broker> brokers) {
      return brokers.stream().map(each -> new BrokerJson(each.name(), each.nodeId())).toList();
    }
  }

  record BlockedJson(
      String partition,
      List<BrokerJson> heldOn,
      List<BrokerJson> notHeldOn,
      Integer leader,
      long lastStableOffset,
      long logEndOffset,
      long waitingRecords,
      String waiting,
      List<OutlookJson> open,
      List<GroupJson> groups) {
    static BlockedJson of(BlockedPartition blocked) {
      return new BlockedJson(
          blocked.partition(),
          /* heldOn= */ BrokerJson.of(blocked.heldOn()),
          /* notHeldOn= */ BrokerJson.of(blocked.notHeldOn()),
          /* leader= */ blocked.placement().leader() < 0 ? null : blocked.placement().leader(),
          blocked.lastStableOffset(),
          blocked.logEndOffset(),
          blocked.waitingRecords(),
          /* waiting= */ Names.hyphenated(blocked.worst().waiting()),
          /* open= */ blocked.open().stream().map(OutlookJson::of).toList(),
          /* groups= */ blocked.groups() == null
              ? null
              : blocked.groups().stream()
                  .map(each ->
                      new GroupJson(
                          each.group(),
                          each.offset(),
                          each.committedAtMs(),
                          /* waits= */ each.isWaiting()))
                  .toList());
    }
  }

  record GroupJson(String group, long offset, long committedAtMs, boolean waits) {}

  record OfTopicJson(String topic, FiguresJson figures) {}

  record OfProducerJson(String transactionalId, List<Long> producerIds, FiguresJson figures) {}

  record FiguresJson(
      long committed,
      long aborted,
      long open,
      long untimed,
      Double abortShare,
      Long medianMs,
      Long percentile99Ms,
      Double markersPerSecond,
      Double recordsPerTransaction,
      long lastStableOffsetLag,
      Double heldShare,
      Long fromMs,
      Long untilMs) {
    static FiguresJson of(HealthFigures figures) {
      return new FiguresJson(
          figures.committed(),
          figures.aborted(),
          figures.open(),
          figures.untimed(),
          figures.abortShare(),
          figures.medianMs(),
          figures.percentile99Ms(),
          figures.markersPerSecond(),
          figures.recordsPerTransaction(),
          /* lastStableOffsetLag= */ figures.stableOffsetLag(),
          figures.heldShare(),
          figures.fromMs(),
          figures.untilMs());
    }
  }
}
