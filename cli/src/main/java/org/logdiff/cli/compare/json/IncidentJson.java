package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.summary.ComparisonSummary;
import org.logdiff.cli.compare.summary.ConsumerEffect;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;

/**
 * The short document for an incident report, as docs/schema/logdiff-incident-1.schema.json
 * describes it.
 */
public record IncidentJson(
    String schema,
    ToolJson tool,
    RunJson run,
    @JsonInclude(JsonInclude.Include.NON_NULL) RequestJson request,
    @JsonProperty("isRedacted") boolean isRedacted,
    String verdict,
    long replicasNotCompared,
    List<EffectJson> effects,
    List<EventJson> timeline,
    List<CauseJson> causes,
    List<LossJson> losses,
    List<ActionJson> plan,
    List<ComparedJson> partitions,
    List<String> healthyPartitions,
    List<String> failures,
    List<NotExaminedJson> notExamined,
    @JsonInclude(JsonInclude.Include.NON_NULL) SessionJson session,
    @JsonInclude(JsonInclude.Include.NON_NULL) StateSummaryJson state) {
  public static final String SCHEMA = "logdiff-incident/1";

  record EffectJson(
      String effect,
      List<String> partitions,
      String affectedNow,
      List<GroupJson> groups,
      String summary) {
    static EffectJson of(ConsumerEffect effect) {
      return new EffectJson(
          /* effect= */ Names.hyphenated(effect.symptom()),
          effect.partitions(),
          /* affectedNow= */ LossFactsJson.affectedNow(effect.present()),
          /* groups= */ effect.readers().stream()
              .map(each ->
                  new GroupJson(each.group(), /* standing= */ Names.hyphenated(each.standing())))
              .distinct()
              .toList(),
          /* summary= */ effect.inWords());
    }
  }

  record GroupJson(String group, String standing) {}

  record EventJson(
      String at, String summary, @JsonInclude(JsonInclude.Include.NON_NULL) JoinJson join) {}

  record CauseJson(@BrokerName String replica, Long outageMs, String summary) {}

  record ActionJson(
      String type,
      String effect,
      @JsonInclude(JsonInclude.Include.NON_NULL) @BrokerName String broker,
      List<String> partitions,
      String title) {
    static ActionJson of(Action action) {
      return new ActionJson(
          /* type= */ action.type().id(),
          /* effect= */ Names.hyphenated(action.effect()),
          /* broker= */ action.broker() == null ? null : action.broker().name(),
          /* partitions= */ action.targets().stream()
              .filter(target -> !target.assessment().isLogDir())
              .map(Target::partition)
              .distinct()
              .toList(),
          PlanWords.of(action).title());
    }
  }

  record ComparedJson(
      String partition,
      String topicId,
      String verdict,
      List<DirectoryJson> replicas,
      long differingKeys,
      int findingsKnown,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) String premises,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<NotExaminedJson> notExamined) {
    static ComparedJson of(PartitionReport report) {
      DifferingKeys differing = report.background().differingKeys();
      return new ComparedJson(
          report.partition(),
          report.topicId(),
          /* verdict= */ Names.of(report.verdict()),
          /* replicas= */ report.replicas().stream()
              .map(each -> new DirectoryJson(each.name(), each.nodeId(), each.directory()))
              .toList(),
          /* differingKeys= */ differing.listed().size() + differing.notListed(),
          report.findingsKnown(),
          /* premises= */ report.background().premises().inWords(),
          /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList());
    }
  }

  record DirectoryJson(@BrokerName String name, Integer nodeId, Path directory) {}

  static IncidentJson of(
      Result<ComparisonReport> result,
      ToolJson tool,
      RunJson run,
      RequestJson request,
      KeyDisclosure keys,
      SessionJson session,
      StateSummaryJson state) {
    ComparisonReport report = result.report();
    ComparisonSummary summary = new ComparisonSummary(result);
    Map<Boolean, List<PartitionReport>> byHealth =
        summary.partitions().stream()
            .collect(
                Collectors.partitioningBy(
                    each ->
                        each.isHealthy()
                            && each.report().findingsKnown() == 0
                            && each.report().notExamined().isEmpty(),
                    Collectors.mapping(PartitionSummary::report, Collectors.toList())));
    Map<String, Integer> lossesAlike = new HashMap<>();
    return new IncidentJson(
        SCHEMA,
        tool,
        run,
        request,
        /* isRedacted= */ keys.salt().isPresent(),
        /* verdict= */ Names.of(report.verdict()),
        report.replicasNotCompared(),
        /* effects= */ summary.effects().stream().map(EffectJson::of).toList(),
        /* timeline= */ summary.history().timeline().stream()
            .map(each ->
                new EventJson(
                    /* at= */ Times.of(each.atMs()),
                    /* summary= */ each.sentence(),
                    /* join= */ each.join().map(JoinJson::of).orElse(null)))
            .toList(),
        /* causes= */ summary.history().causes().stream()
            .map(each ->
                new CauseJson(
                    /* replica= */ each.broker(),
                    /* outageMs= */ each.outageMs().orElse(null),
                    /* summary= */ each.sentences()))
            .toList(),
        /* losses= */ summary.gravestFirst().stream()
            .map(PartitionSummary::report)
            .flatMap(each ->
                LossJson.allOf(
                    each, result.partition(each.partition()).assessment(), keys, lossesAlike))
            .toList(),
        /* plan= */ result.plan().actions().stream().map(ActionJson::of).toList(),
        /* partitions= */ byHealth.get(false).stream().map(ComparedJson::of).toList(),
        /* healthyPartitions= */ byHealth.get(true).stream()
            .map(PartitionReport::partition)
            .toList(),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList(),
        session,
        state);
  }
}
