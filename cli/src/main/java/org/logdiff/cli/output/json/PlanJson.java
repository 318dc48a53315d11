package org.logdiff.cli.output.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ApplicationAction;
import org.logdiff.analysis.advice.plan.AskedEntries;
import org.logdiff.analysis.advice.plan.AskedKeys;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.RebuildBatches;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.key.KeyDisclosure;

/** What to do, as data for programs. */
public record PlanJson(
    List<PresentJson> partitions, List<StepJson> steps, Map<String, String> variables) {

  /** Of a command that shows no keys, and takes no statement. */
  public static PlanJson of(Plan plan) {
    return of(plan, KeyDisclosure.of(false), GivenInputs.UNKNOWN);
  }

  public static PlanJson of(Plan plan, KeyDisclosure keys, GivenInputs inputs) {
    return new PlanJson(
        /* partitions= */ plan.assessments().stream()
            .filter(each -> !each.isLogDir())
            .map(PresentJson::of)
            .toList(),
        /* steps= */ plan.steps().stream()
            .map(step ->
                new StepJson(
                    /* title= */ PlanWords.title(step),
                    /* actions= */ ActionJson.of(step.inOrder(), keys, inputs),
                    /* alternatives= */ ActionJson.of(step.alternatives(), keys, inputs)))
            .toList(),
        /* variables= */ PlanWords.variables(plan));
  }

  /** A partition as last known. */
  record PresentJson(
      String partition,
      String topicId,
      Integer leader,
      Long leaderSinceMs,
      Integer preferredLeader,
      List<Integer> replicas,
      List<Integer> isr,
      List<Integer> elr,
      Long asOfMs,
      List<StateJson> states) {
    static PresentJson of(Assessment assessment) {
      Placement placement = assessment.placement();
      boolean isKnown = placement.isKnown();
      return new PresentJson(
          assessment.partition(),
          assessment.topicId(),
          /* leader= */ isKnown ? placement.leader() : null,
          placement.leaderSinceMs(),
          /* preferredLeader= */ isKnown ? placement.replicas().get(0) : null,
          /* replicas= */ isKnown ? placement.replicas() : null,
          /* isr= */ isKnown ? placement.isr() : null,
          /* elr= */ isKnown ? placement.elr() : null,
          placement.asOfMs(),
          /* states= */ assessment.replicas().stream()
              .map(replica ->
                  new StateJson(
                      /* replica= */ replica.name(),
                      replica.broker().nodeId(),
                      /* state= */ Names.hyphenated(replica.state())))
              .toList());
    }
  }

  record StateJson(@BrokerName String replica, Integer nodeId, String state) {}

  record StepJson(String title, List<ActionJson> actions, List<ActionJson> alternatives) {}

  record ActionJson(
      String type,
      String effect,
      @BrokerName String broker,
      Integer nodeId,
      List<TargetJson> targets,
      List<PreconditionJson> preconditions,
      String title,
      List<InstructionJson> instructions,
      String risk,
      @JsonInclude(JsonInclude.Include.NON_NULL) Long bytesToCopy,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<OperationJson> operations,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<UndoJson> undo) {
    static List<ActionJson> of(List<Action> actions, KeyDisclosure keys, GivenInputs inputs) {
      return actions.stream()
          .flatMap(action -> RebuildBatches.of(action).stream())
          .map(action -> of(action, keys, inputs))
          .toList();
    }

    private static ActionJson of(Action action, KeyDisclosure keys, GivenInputs inputs) {
      Advice advice = PlanWords.of(action);
      List<AskedKeys.Key> asked = AskedKeys.of(action);
      return new ActionJson(
          /* type= */ action.type().id(),
          /* effect= */ Names.hyphenated(action.effect()),
          /* broker= */ action.broker() == null ? null : action.broker().name(),
          /* nodeId= */ action.broker() == null ? null : action.broker().nodeId(),
          /* targets= */ action.targets().stream()
              .map(target -> TargetJson.of(action, target, asked, keys))
              .toList(),
          /* preconditions= */ action.preconditions().stream()
              .map(each ->
                  new PreconditionJson(
                      /* type= */ each.id(), /* text= */ PlanWords.of(each, action)))
              .toList(),
          advice.title(),
          /* instructions= */ advice.instructions().stream()
              .map(each -> InstructionJson.of(each, inputs))
              .toList(),
          advice.risk(),
          /* bytesToCopy= */ action.bytesToCopy().stream().boxed().findFirst().orElse(null),
          /* operations= */ OperationJson.of(action.operations(), advice),
          /* undo= */ advice.undo().stream().map(UndoJson::of).toList());
    }
  }

  record TargetJson(
      String partition,
      @BrokerName List<String> sources,
      List<Integer> replicas,
      List<String> files,
      List<KeyJson> keys,
      List<Long> offsets,
      List<String> preconditions,
      @JsonInclude(JsonInclude.Include.NON_NULL) ReliefJson relief) {
    private static List<KeyEvidence> askedIn(Target target, List<AskedKeys.Key> asked) {
      return asked.stream()
          .filter(key -> key.partition() == target.assessment())
          .map(key -> key.example().key())
          .toList();
    }

    static TargetJson of(
        Action action, Target target, List<AskedKeys.Key> asked, KeyDisclosure keys) {
      boolean isOfKeys =
          action.type() == ClusterAction.WRITE_TOMBSTONES
              || action.type() == ClusterAction.CHOOSE_VALUES;
      boolean isOfOffsets =
          action.type() == ClusterAction.ABORT_TRANSACTION
              || action.type() == ClusterAction.EXPORT_RECORDS;
      return new TargetJson(
          /* partition= */ target.assessment().isLogDir() ? null : target.partition(),
          /* sources= */ target.sources().stream().map(AssessedReplica::name).toList(),
          /* replicas= */ action.type() == ClusterAction.RESTORE_PREFERRED_LEADERS
              ? target.leaders().assigned()
              : target.leaders().order(),
          target.files(),
          /* keys= */ LazyList.map(
              isOfKeys
                  ? target.keys()
                  : action.type() == ClusterAction.ASK_ABOUT_ENTRIES
                      ? AskedEntries.in(target.assessment())
                      : action.type() == ApplicationAction.CHECK_REWRITTEN_KEYS
                          ? target.assessment().disputes().downstream().rewrittenKeys()
                          : askedIn(target, asked),
              key -> KeyJson.of(key, keys, target.partition(), List.of())),
          /* offsets= */ action.type() == ClusterAction.COMMIT_TRANSACTION
              ? target.startOffsets()
              : isOfOffsets ? target.offsets() : List.of(),
          /* preconditions= */ target.preconditions().stream().map(Precondition::id).toList(),
          /* relief= */ target.relief() == null ? null : ReliefJson.of(target.relief()));
    }
  }

  record ReliefJson(
      long bytes,
      boolean estimate,
      Long logStartOffset,
      long records,
      long recordsStillKept,
      Map<String, String> settings) {
    static ReliefJson of(Relief relief) {
      return new ReliefJson(
          relief.bytes(),
          relief.isEstimate(),
          /* logStartOffset= */ relief.offset() < 0 ? null : relief.offset(),
          relief.records(),
          relief.recordsStillKept(),
          relief.settings());
    }
  }

  /** A program that runs every field {@code commands} of a plan must not find these. */
  record UndoJson(String text, List<String> undoCommands) {
    static UndoJson of(Advice.Instruction instruction) {
      return new UndoJson(
          instruction.text(),
          /* undoCommands= */ instruction.commands().stream().map(Command::text).toList());
    }
  }

  record PreconditionJson(String type, String text) {}

  record InstructionJson(
      String text,
      List<String> commands,
      @JsonInclude(JsonInclude.Include.NON_NULL) OperationJson.NodesJson hosts,
      @JsonInclude(JsonInclude.Include.NON_NULL) Path logDir) {
    static InstructionJson of(Advice.Instruction instruction, GivenInputs inputs) {
      return new InstructionJson(
          instruction.text(),
          /* commands= */ instruction.commands().stream()
              .map(inputs::stating)
              .map(Command::text)
              .toList(),
          /* hosts= */ instruction.hosts() == null
              ? null
              : OperationJson.NodesJson.of(instruction.hosts()),
          instruction.logDir());
    }
  }
}
