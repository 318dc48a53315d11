package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.RescuePlan;
import org.logdiff.analysis.advice.plan.RescueStep;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.command.export.ExportReport;
import org.logdiff.analysis.command.export.Hole;
import org.logdiff.analysis.command.export.TopicExportReport;
import org.logdiff.analysis.command.export.UnendedTransaction;
import org.logdiff.analysis.command.salvage.SalvageReport;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.GivenInputs;

/** What {@code export} and {@code salvage} report. */
public final class RescueJson {

  private RescueJson() {}

  public static Map<String, Object> of(ExportReport report, RescuePlan plan, ToolJson tool) {
    return withSteps(withExport(head("logdiff-export/1", tool), report), plan);
  }

  public static Map<String, Object> of(TopicExportReport report, RescuePlan plan, ToolJson tool) {
    Map<String, Object> json = head("logdiff-topic-export/1", tool);
    json.put("records", report.records());
    json.put("complete", report.isComplete());
    json.put(
        "partitions",
        report.partitions().stream().map(each -> withExport(new LinkedHashMap<>(), each)).toList());
    json.put(
        "absentPartitions",
        report.absentPartitions().stream()
            .map(each ->
                new AbsentJson(/* partition= */ each.partition().toString(), each.replicas()))
            .toList());
    json.put("failures", report.failures());
    json.put("notExamined", report.notExamined().stream().map(NotExaminedJson::of).toList());
    return withSteps(json, plan);
  }

  private static Map<String, Object> withExport(Map<String, Object> json, ExportReport report) {
    json.put("source", report.directory().toString());
    json.put("partition", report.partition().map(Object::toString).orElse(null));
    json.put("isolation", report.isolation().id());
    json.put("records", report.records());
    json.put("offsets", report.offsets().orElse(null));
    json.put("abortedRecords", report.abortedRecords());
    json.put("heldBackRecords", report.heldBackRecords());
    json.put("refused", report.refused());
    json.put("aboveHighWatermark", report.aboveHighWatermark().orElse(null));
    json.put("complete", report.isComplete());
    json.put("deletedKeys", report.deletedKeys());
    json.put("keylessRecords", report.keylessRecords());
    json.put("compactedElsewhere", report.compactedElsewhere());
    json.put("topicState", Names.hyphenated(report.origin().topic()));
    json.put("unverifiedGaps", report.balance().unverifiedGaps());
    return tail(json, report.holes(), report.omissions(), report.unended(), report.notExamined());
  }

  public static Map<String, Object> of(
      SalvageReport report, RescuePlan withoutDowntime, RescuePlan plan, ToolJson tool) {
    Map<String, Object> json = head("logdiff-salvage/1", tool);
    json.put("source", report.source().toString());
    json.put("partition", report.replacement().partition().toString());
    json.put("out", report.replacement().directory().toString());
    json.put("topicId", report.topicId().map(Object::toString).orElse(null));
    json.put("logEndOffset", report.logEndOffset());
    json.put("keptRecords", report.keptRecords());
    json.put("kept", report.kept());
    json.put("filled", report.filled());
    json.put("unusedReplicas", report.unusedReplicas());
    json.put(
        "restoredMarkers",
        report.restoredMarkers().stream()
            .map(m ->
                new MarkerJson(
                    m.offset(),
                    m.producerId(),
                    /* type= */ m.isCommit() ? "COMMIT" : "ABORT",
                    m.proof()))
            .toList());
    json.put("repairedMarkers", report.repairedMarkers());
    json.put("repairedEpochs", report.repairedEpochs());
    json.put("expiring", report.start().expired().orElse(null));
    json.put("errors", report.errors());
    json.put("objections", report.replacement().objections());
    json.put("complete", !report.hasLoss() && !report.isOpen());
    json.put("filledRecords", report.filledRecords());
    json.put("retentionAssumes", report.start().retentionAssumes().orElse(null));
    json.put("resetEpochs", report.resetEpochs());
    json.put("mayBeCompacted", report.mayBeCompacted());
    json.put("hasTransactions", report.hasTransactions());
    json.put("topicState", Names.hyphenated(report.replacement().topic()));
    json.put("unverifiedGaps", report.balance().unverifiedGaps());
    tail(json, report.holes(), report.omissions(), report.open(), report.notExamined());
    json.put("stepsWithoutDowntime", withoutDowntime.steps().stream().map(StepJson::of).toList());
    json.put("variablesWithoutDowntime", PlanWords.variables(PlanWords.of(withoutDowntime)));
    return withSteps(json, plan);
  }

  private static Map<String, Object> withSteps(Map<String, Object> json, RescuePlan plan) {
    json.put("steps", plan.steps().stream().map(StepJson::of).toList());
    json.put("variables", PlanWords.variables(PlanWords.of(plan)));
    return json;
  }

  private static Map<String, Object> head(String schema, ToolJson tool) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("schema", schema);
    json.put("tool", tool);
    return json;
  }

  private static Map<String, Object> tail(
      Map<String, Object> json,
      List<Hole> holes,
      List<Entry> omissions,
      List<UnendedTransaction> unended,
      List<NotExamined> notes) {
    json.put("holes", holes.stream().map(HoleJson::of).toList());
    json.put(
        "transactions",
        unended.stream()
            .map(t ->
                new UnendedJson(
                    t.producerId(),
                    /* offsets= */ new OffsetRange(t.firstOffset(), t.lastOffset()),
                    /* outcome= */ Names.hyphenated(t.outcome()),
                    t.why()))
            .toList());
    json.put("leftOut", omissions.stream().map(LeftOutJson::of).toList());
    json.put(
        "notExamined",
        Stream.concat(omissions.stream().map(RescueJson::asNote), notes.stream())
            .map(NotExaminedJson::of)
            .toList());
    return json;
  }

  /** For programs that look for everything that leaves the answer open in notExamined. */
  private static NotExamined asNote(Entry omission) {
    OffsetRange offsets = omission.offsets();
    return new NotExamined(
        null,
        "offsets " + offsets.first() + " to " + offsets.last(),
        omission.toString(),
        !omission.isIntended());
  }

  record LeftOutJson(
      OffsetRange offsets, String location, String directory, String why, boolean intended) {
    static LeftOutJson of(Entry entry) {
      return new LeftOutJson(
          entry.offsets(),
          /* location= */ Names.hyphenated(entry.location()),
          /* directory= */ entry.directory().toString(),
          /* why= */ entry.toString(),
          entry.isIntended());
    }
  }

  record AbsentJson(String partition, List<Integer> replicas) {}

  record HoleJson(
      OffsetRange offsets,
      boolean endKnown,
      String file,
      long position,
      long lengthBytes,
      String why,
      long fromOffset) {
    static HoleJson of(Hole hole) {
      return new HoleJson(
          /* offsets= */ hole.offsetCount() == 0
              ? null
              : new OffsetRange(hole.firstOffset(), hole.lastOffset()),
          hole.isEndKnown(),
          /* file= */ hole.file().toString(),
          hole.position(),
          hole.lengthBytes(),
          hole.why(),
          /* fromOffset= */ hole.firstOffset());
    }
  }

  record MarkerJson(long offset, long producerId, String type, String proof) {}

  record UnendedJson(long producerId, OffsetRange offsets, String outcome, String why) {}

  record StepJson(
      String title,
      List<PlanJson.InstructionJson> instructions,
      String risk,
      String type,
      @JsonInclude(JsonInclude.Include.NON_NULL) String partition,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OperationJson> operations,
      String effect,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> saves,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<PlanJson.UndoJson> undo) {
    static StepJson of(RescuePlan.Step reviewed) {
      Advice advice = PlanWords.of(reviewed);
      RescueStep step = reviewed.action();
      return new StepJson(
          advice.title(),
          /* instructions= */ advice.instructions().stream()
              .map(each -> PlanJson.InstructionJson.of(each, GivenInputs.UNKNOWN))
              .toList(),
          advice.risk(),
          /* type= */ step.id(),
          /* partition= */ step instanceof RescueStep.OfSalvage salvage
                  && salvage.action() == RescueStep.SalvageAction.REPLACE_DIRECTORY
              ? salvage.replacement().partition().toString()
              : null,
          /* operations= */ OperationJson.of(step.operations(), advice),
          /* effect= */ Names.hyphenated(step.effect()),
          /* saves= */ reviewed.saves().stream().map(save -> save.type().id()).toList(),
          /* undo= */ advice.undo().stream().map(PlanJson.UndoJson::of).toList());
    }
  }
}
