package org.logdiff.cli.risk;

import java.util.List;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.evidence.fetched.ObservedAbsence;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.cli.output.json.EarlierFindingsJson;
import org.logdiff.cli.output.json.GapJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.PlanJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.live.ReportedTransactions.Transaction;
import org.logdiff.live.state.OutageForecast;

/** The result of {@code risk --metadata-only} as data for programs. The schema has the meanings. */
record ForecastJson(
    String schema,
    ToolJson tool,
    String clusterId,
    long atMs,
    String answer,
    int compactedPartitions,
    List<Integer> runningBrokers,
    List<OutageJson> outages,
    List<TransactionJson> stuckTransactions,
    List<TransactionJson> longOpenTransactions,
    List<String> pausedTopics,
    List<String> pauseCommands,
    List<String> resumeCommands,
    List<NotExaminedJson> notExamined,
    List<GapJson> gaps,
    List<String> hiddenPartitions,
    List<String> topicsWithoutWarning,
    List<EarlierFindingsJson> earlierFindings,
    int known,
    PlanJson plan) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  private static final String SCHEMA = "logdiff-outages/1";

  record OutageJson(
      String partition,
      int nodeId,
      String stage,
      Long lastInIsrMs,
      long firstSeenOutMs,
      Long backMs,
      Long deleteRetentionMs,
      Long secondsLeft,
      long horizonMs,
      String fingerprint) {
    static OutageJson of(OutageForecast.Outage outage) {
      ObservedAbsence absence = outage.absence();
      return new OutageJson(
          /* partition= */ outage.partition().toString(),
          /* nodeId= */ absence.node(),
          /* stage= */ Names.hyphenated(outage.stage()),
          /* lastInIsrMs= */ absence.earliestMs().isPresent() ? absence.sinceMs() : null,
          /* firstSeenOutMs= */ absence.firstMs(),
          /* backMs= */ absence.isOver() ? absence.endedMs().getAsLong() : null,
          /* deleteRetentionMs= */ absence.deleteRetentionMs() == ObservedPeriod.UNKNOWN
              ? null
              : absence.deleteRetentionMs(),
          /* secondsLeft= */ outage.stage().isCountingDown() ? outage.secondsLeft() : null,
          outage.horizonMs(),
          outage.fingerprint());
    }
  }

  /** An object, because {@code --known} reads the fields with this name. */
  record MuteJson(String fingerprint) {}

  record TransactionJson(
      String partition,
      long producerId,
      long firstOffset,
      List<Integer> openOn,
      List<Integer> endedOn,
      Long sinceMs,
      List<MuteJson> mutedBy) {
    static TransactionJson of(Transaction open, Long sinceMs, List<String> fingerprints) {
      return new TransactionJson(
          /* partition= */ open.partition().toString(),
          open.producerId(),
          open.firstOffset(),
          open.openOn(),
          open.endedOn(),
          sinceMs,
          /* mutedBy= */ fingerprints.stream().map(MuteJson::new).toList());
    }
  }

  static ForecastJson of(Result<OutageForecast> result, ToolJson tool) {
    OutageForecast forecast = result.report();
    return new ForecastJson(
        SCHEMA,
        tool,
        forecast.observation().clusterId(),
        forecast.observation().atMs(),
        /* answer= */ Names.hyphenated(forecast.answer()),
        forecast.compactedPartitions(),
        /* runningBrokers= */ List.copyOf(forecast.observation().runningBrokers()),
        /* outages= */ forecast.outages().stream().map(OutageJson::of).toList(),
        /* stuckTransactions= */ forecast.stuck().stream()
            .map(each -> TransactionJson.of(each.transaction(), null, each.fingerprints()))
            .toList(),
        /* longOpenTransactions= */ forecast.longOpen().stream()
            .map(each ->
                TransactionJson.of(each.transaction(), each.sinceMs(), List.of(each.fingerprint())))
            .toList(),
        forecast.pausedTopics(),
        /* pauseCommands= */ commands(result.plan(), ClusterAction.PAUSE_COMPACTION),
        /* resumeCommands= */ commands(result.plan(), ClusterAction.RESUME_COMPACTION),
        /* notExamined= */ forecast.notExamined().stream().map(NotExaminedJson::of).toList(),
        /* gaps= */ GapJson.of(forecast.gaps()),
        /* hiddenPartitions= */ forecast.hidden().stream().map(Object::toString).toList(),
        /* topicsWithoutWarning= */ forecast.shortTopics(),
        /* earlierFindings= */ forecast.errors().stream()
            .map(each -> EarlierFindingsJson.of(each, true))
            .toList(),
        forecast.known(),
        /* plan= */ PlanJson.of(result.plan()));
  }

  /** Those of the last instruction that has any, which makes the change. */
  private static List<String> commands(Plan plan, ClusterAction type) {
    return plan.actions().stream()
        .filter(action -> action.type() == type)
        .flatMap(action ->
            PlanWords.of(action).instructions().reversed().stream()
                .map(Advice.Instruction::commands)
                .filter(commands -> !commands.isEmpty())
                .limit(1))
        .flatMap(List::stream)
        .map(Command::text)
        .toList();
  }
}
