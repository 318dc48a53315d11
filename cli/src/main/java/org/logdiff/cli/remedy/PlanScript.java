package org.logdiff.cli.remedy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.assess.AssessedReplica;
import org.logdiff.analysis.assess.Assessment;
import org.logdiff.analysis.plan.Action;
import org.logdiff.analysis.plan.ClusterAction;
import org.logdiff.analysis.plan.Note;
import org.logdiff.analysis.plan.Plan;
import org.logdiff.analysis.plan.Precondition;
import org.logdiff.analysis.plan.Target;
import org.logdiff.analysis.plan.words.PlanWords;
import org.logdiff.analysis.report.KafkaCommands;
import org.logdiff.cli.json.RunJson;
import org.logdiff.cli.json.ToolJson;

/**
 * A script that carries out a plan, without its alternatives. Each action is a call of a function
 * of plan.sh, which says what rows it takes.
 */
public final class PlanScript {
  private final ToolJson tool;
  private final RunJson run;

  /**
   * A function with its arguments, and its rows.
   *
   * @param tombstones null unless it writes some
   */
  private record Call(String function, List<String> rows, Tombstones tombstones) {}

  public PlanScript(ToolJson tool, RunJson run) {
    this.tool = tool;
    this.run = run;
  }

  /** Writes it. */
  public void render(Plan plan, Appendable out) throws IOException {
    ScriptText script = new ScriptText(out);
    script.comment(
        "Carries out the plan that %s %s made at %s."
            .formatted(tool.name(), tool.version(), run.finishedAt()));
    if (plan.steps().isEmpty()) {
      script.line("echo 'There is nothing to do.'");
      return;
    }
    script.comment(
        List.of(
            "",
            "    bash FILE HOST:PORT [CLIENT.PROPERTIES]             checks, and shows what it would do",
            "    bash FILE --execute HOST:PORT [CLIENT.PROPERTIES]   does it",
            ""));
    script.comment(
        "It needs Kafka's tools 3.2 or later on the PATH. Before each step it checks the cluster, and stops with status 1 if something is not as the step needs it. What it cannot do or check, it shows, and asks you to confirm. After a stop or an interruption run it again: it keeps what it has done in the directory FILE.state.");
    script.beginCode();
    // Tells this script's steps in FILE.state from those of an earlier script of the same name.
    script.line("PLAN_ID=" + UUID.randomUUID());
    script.line("PAUSED_LAG_MS=" + KafkaCommands.NO_CLEANING_MS);
    Set<Assessment> onCluster = new LinkedHashSet<>();
    List<String> omissions = new ArrayList<>();
    script.line("steps() {");
    int number = 0;
    for (Action action : plan.actions()) {
      Optional<Call> runnable = onCluster(action);
      if (runnable.isPresent()) {
        action.targets().forEach(target -> onCluster.add(target.assessment()));
      }
      Call call = runnable.orElseGet(() -> byHand(action, script));
      if (call.tombstones() != null) {
        call.tombstones().comment(script);
        omissions.addAll(call.tombstones().omissions());
      }
      String title = script.word(PlanWords.of(action).title());
      script.rows("step " + ++number + " " + title + " " + call.function(), call.rows());
    }
    script.line("}");
    script.identity(onCluster);
    plan.assessments().stream()
        .filter(Assessment::hasUnlistedFindings)
        .filter(partition -> partition.correct().isEmpty())
        .forEach(partition -> omissions.add(unlisted(partition)));
    script.omissions(omissions);
    script.end("cluster.sh", "tombstones.sh", "plan.sh");
  }

  static String unlisted(Assessment partition) {
    return "the keys of "
        + partition.partition()
        + " beyond --max-keys. Compare again with a higher --max-keys.";
  }

  /** Empty if it is not done with Kafka's tools, or the evidence lacks the ids that these need. */
  private static Optional<Call> onCluster(Action action) {
    if (!(action.type() instanceof ClusterAction type)
        || !action.targets().stream().map(Target::assessment).allMatch(ScriptText::isOfTopic)) {
      return Optional.empty();
    }
    Integer broker = action.broker() == null ? null : action.broker().nodeId();
    boolean hasSources =
        broker != null && action.targets().stream().allMatch(each -> hasId(each.sources()));
    return switch (type) {
      case MOVE_LEADERSHIP ->
          call(
                  "move_leadership",
                  action,
                  target ->
                      ids(target.leaders().candidates())
                          + " "
                          + ids(target.assessment().lacking())
                          + " "
                          + target.preconditions().contains(Precondition.ALL_REPLICAS_IN_ISR))
              .filter(any -> canMove(action));
      case RESTORE_PREFERRED_LEADERS ->
          call("restore_preferred_leaders", action, target -> "").filter(any -> canMove(action));
      case PAUSE_COMPACTION -> ofTopics("pause_compaction", action, partition -> "");
      case RESUME_COMPACTION ->
          ofTopics("resume_compaction", action, partition -> lags(partition.lagsBeforePause()));
      case REBUILD_BY_REASSIGNMENT ->
          call(
                  "rebuild_by_reassignment " + broker,
                  action,
                  target -> ids(target.sources()) + " " + list(target.leaders().assigned()))
              .filter(any -> hasSources);
      case REBUILD_ON_DISK ->
          call("rebuild_on_disk " + broker, action, target -> ids(target.sources()))
              .filter(any -> hasSources);
      case WRITE_TOMBSTONES -> Optional.of(tombstones(action));
      default -> Optional.empty();
    };
  }

  private static Call byHand(Action action, ScriptText script) {
    String function = "by_hand";
    if (action.type() instanceof Note) {
      function = "remark";
    } else if (action.type() == ClusterAction.SAVE_COPIES) {
      function = "save_copies";
    } else if (action.type() == ClusterAction.COMPARE) {
      function = "compare";
    }
    return new Call(function, script.lines(PlanWords.of(action)), null);
  }

  private static boolean canMove(Action action) {
    return action.targets().stream().allMatch(target -> hasId(target.leaders().candidates()));
  }

  private static Optional<Call> call(
      String function, Action action, Function<Target, String> columns) {
    List<String> rows =
        action.targets().stream()
            .map(target -> (partition(target) + " " + columns.apply(target)).strip())
            .toList();
    return Optional.of(new Call(function, rows, null));
  }

  private static Optional<Call> ofTopics(
      String function, Action action, Function<Assessment, String> columns) {
    Map<String, String> rows = new TreeMap<>();
    for (Target target : action.targets()) {
      String topic = target.assessment().topic();
      rows.putIfAbsent(topic, (topic + " " + columns.apply(target.assessment())).strip());
    }
    return Optional.of(new Call(function, List.copyOf(rows.values()), null));
  }

  private static Call tombstones(Action action) {
    Tombstones tombstones = new Tombstones();
    action.targets().forEach(target -> tombstones.add(target.assessment(), target.findings()));
    return new Call("delete_keys", tombstones.rows(), tombstones);
  }

  private static String partition(Target target) {
    Assessment assessment = target.assessment();
    return assessment.topic() + " " + assessment.topicPartition().orElseThrow().partition();
  }

  /** Both lags are numbers; a settings file can say anything. */
  private static String lags(Map<String, String> byName) {
    return list(
        byName.entrySet().stream()
            .filter(lag -> lag.getValue().matches("\\d+"))
            .map(lag -> lag.getKey() + "=" + lag.getValue())
            .toList());
  }

  private static boolean hasId(List<AssessedReplica> replicas) {
    return !ids(replicas).equals(ScriptText.UNKNOWN);
  }

  private static String ids(List<AssessedReplica> replicas) {
    return list(
        replicas.stream().map(each -> each.broker().nodeId()).filter(Objects::nonNull).toList());
  }

  private static String list(List<?> items) {
    return items.isEmpty()
        ? ScriptText.UNKNOWN
        : items.stream().map(Object::toString).collect(Collectors.joining(","));
  }
}
