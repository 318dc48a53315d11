package org.logdiff.cli.json;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.plan.words.Advice;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.rescue.ExportReport;
import org.logdiff.analysis.rescue.Hole;
import org.logdiff.analysis.rescue.SalvageReport;
import org.logdiff.analysis.rescue.UnendedTransaction;

/** What {@code export} and {@code salvage} report. */
public final class RescueJson {

  private RescueJson() {}

  public static Map<String, Object> of(ExportReport report, List<Advice> steps, ToolJson tool) {
    Map<String, Object> json = head("logdiff-export/1", tool, report.directory());
    json.put("partition", report.partition().map(Object::toString).orElse(null));
    json.put("isolation", report.isolation().id());
    json.put("records", report.records());
    json.put("offsets", report.offsets().orElse(null));
    json.put("abortedRecords", report.abortedRecords());
    json.put("heldBackRecords", report.heldBackRecords());
    json.put("refused", report.refused());
    return tail(json, report.holes(), report.unended(), steps, report.notExamined());
  }

  public static Map<String, Object> of(SalvageReport report, List<Advice> steps, ToolJson tool) {
    Map<String, Object> json = head("logdiff-salvage/1", tool, report.source());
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
            .map(
                m ->
                    new MarkerJson(
                        m.offset(), m.producerId(), m.isCommit() ? "COMMIT" : "ABORT", m.proof()))
            .toList());
    json.put("repairedMarkers", report.repairedMarkers());
    json.put("repairedEpochs", report.repairedEpochs());
    json.put("expiring", report.start().expired().orElse(null));
    json.put("errors", report.errors());
    json.put("objections", report.replacement().objections());
    return tail(json, report.holes(), report.open(), steps, report.notExamined());
  }

  private static Map<String, Object> head(String schema, ToolJson tool, Path source) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("schema", schema);
    json.put("tool", tool);
    json.put("source", source.toString());
    return json;
  }

  private static Map<String, Object> tail(
      Map<String, Object> json,
      List<Hole> holes,
      List<UnendedTransaction> unended,
      List<Advice> steps,
      List<NotExamined> notes) {
    json.put("holes", holes.stream().map(HoleJson::of).toList());
    json.put(
        "transactions",
        unended.stream()
            .map(
                t ->
                    new UnendedJson(
                        t.producerId(),
                        new OffsetRange(t.firstOffset(), t.lastOffset()),
                        Names.hyphenated(t.outcome()),
                        t.why()))
            .toList());
    json.put("steps", steps.stream().map(StepJson::of).toList());
    json.put("notExamined", notes.stream().map(NotExaminedJson::of).toList());
    return json;
  }

  record HoleJson(
      OffsetRange offsets,
      boolean endKnown,
      String file,
      long position,
      long lengthBytes,
      String why) {
    static HoleJson of(Hole hole) {
      return new HoleJson(
          hole.offsetCount() == 0 ? null : new OffsetRange(hole.firstOffset(), hole.lastOffset()),
          hole.isEndKnown(),
          hole.file().toString(),
          hole.position(),
          hole.lengthBytes(),
          hole.why());
    }
  }

  record MarkerJson(long offset, long producerId, String type, String proof) {}

  record UnendedJson(long producerId, OffsetRange offsets, String outcome, String why) {}

  record StepJson(String title, List<PlanJson.InstructionJson> instructions, String risk) {
    static StepJson of(Advice advice) {
      return new StepJson(
          advice.title(),
          advice.instructions().stream()
              .map(
                  each ->
                      new PlanJson.InstructionJson(
                          each.text(),
                          each.commands().stream().map(command -> command.text()).toList()))
              .toList(),
          advice.risk());
    }
  }
}
