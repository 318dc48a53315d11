package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.Provision;
import org.logdiff.analysis.advice.plan.RebuildBatches;
import org.logdiff.analysis.advice.plan.ShortReplicas;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.CheckpointEntries;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.advice.plan.words.SaveWords;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.text.Wrapping;

/**
 * A script that carries out a plan, without its alternatives. Each action is a call of a function
 * of the resources beside this class, which says what rows it takes.
 */
public final class PlanScript {
  private static final String SAVE_KEYS = "save_disputed_values";
  private static final String DECIDE_KEYS = "decide_keys";
  private static final String FINISH_KEYS = "finish_keys";
  private static final Set<ActionType> MARKERS =
      Set.of(ClusterAction.ABORT_TRANSACTION, ClusterAction.COMMIT_TRANSACTION);

  private final ToolJson tool;
  private final RunJson run;
  private final Optional<Path> stateFile;
  private final RecordDecoder decoder;
  private final List<String> schemaOptions;
  private GivenInputs inputs = GivenInputs.UNKNOWN;

  /**
   * A function with its arguments, and its rows.
   *
   * @param tombstones null unless it writes some
   */
  private record Call(String function, List<String> rows, Tombstones tombstones) {
    Call(String function, List<String> rows) {
      this(function, rows, null);
    }

    /** The same, with lines for people among its rows. They begin with a blank. */
    Call with(List<String> text) {
      return new Call(function, Stream.concat(text.stream(), rows.stream()).toList(), tombstones);
    }
  }

  /**
   * @param number of the plan's step, which may take several calls
   */
  private record Step(int number, String title, Call call) {}

  /**
   * @param stateFile of the comparison, which the script's own comparison then updates
   * @param schemaOptions give the script's own runs of logdiff the same decoder
   */
  public PlanScript(
      ToolJson tool,
      RunJson run,
      Optional<Path> stateFile,
      RecordDecoder decoder,
      List<String> schemaOptions) {
    this.decoder = decoder;
    this.schemaOptions = schemaOptions;
    this.stateFile = stateFile;
    this.tool = tool;
    this.run = run;
  }

  /** Has the commands that the script shows repeat the statements of a run. */
  public PlanScript with(GivenInputs given) {
    inputs = given;
    return this;
  }

  /** Writes it. Even without steps, it undoes what the scripts of earlier rounds have changed. */
  public ScriptedKeys render(Plan plan, Appendable out) throws IOException {
    ScriptText script = new ScriptText(out, inputs);
    DecisionRows keyRows = new DecisionRows(plan, decoder);
    Steps steps = new Steps(plan, keyRows, script);
    steps.collect();
    script.comment(
        "Carries out the plan that %s %s made at %s."
            .formatted(tool.name(), tool.version(), run.finishedAt()));
    script.comment(steps.outline());
    script.comment(
        List.of(
            "",
            "    bash FILE HOST:PORT [CLIENT.PROPERTIES]             checks, and shows what it would do",
            "    bash FILE --execute HOST:PORT [CLIENT.PROPERTIES]   does it; --throttle 50M limits a rebuild",
            "    bash FILE --restore HOST:PORT [CLIENT.PROPERTIES]   gives up, and undoes the changes",
            "",
            "    --decisions [TOPIC=]FILE   the filled table, or a list of the keys that exist",
            "    --approve CODE             approves the change that an earlier run has shown",
            "    --write-keys SAVED_VALUES  only decides, writes and verifies the keys of that file",
            "    --only NAME                limits --write-keys to a topic or a partition",
            "    --put-back KEY             only writes the saved value of one key again",
            "    --put-back-all             only undoes all that the repair has changed in the saved keys",
            ""));
    script.comment(
        "It needs Kafka's tools 3.2 or later on the PATH, and runs logdiff if that is there too. It checks its ACLs first and the cluster before each step, and stops with status 1 if something is not as the step needs it. It shows what it can neither do nor see, and asks you to confirm. After a stop or an interruption, run it again. All scripts for one cluster keep their progress and the cluster's earlier state in STATE_DIR.");
    script.comment(ScriptText.resource("plan-variables.txt").lines().toList());
    script.comment(
        "The function \"steps\" below has the partitions, brokers and keys of each step.");
    FixedPart.PLAN.describe(script);
    script.beginCode();
    script.lastComparison(stateFile);
    // Distinguishes this script's steps in the state directory from those of other scripts.
    script.line("PLAN_ID=" + UUID.randomUUID());
    script.line("HAS_STEPS=" + !plan.steps().isEmpty());
    script.line(
        schemaOptions.stream()
            .map(PosixShell::quoted)
            .collect(Collectors.joining(" ", "SCHEMA_OPTIONS=(", ")")));
    script.line("PAUSED_MIN_LAG_MS=" + CompactionPause.MIN_LAG_BASE_MS);
    script.line("PAUSED_MAX_LAG_MS=" + CompactionPause.MAX_LAG_BASE_MS);
    script.line(
        "RESET_CLEANER="
            + PosixShell.quoted(CheckpointEntries.resetCleaner(List.of("NAMES")).text()));
    steps.write();
    keyRows.writeTables(script);
    script.identity(
        plan.assessments(),
        steps.partitions,
        plan.actions().stream()
            .flatMap(action -> action.targets(Provision.ACCEPT_REPLACED_MARKERS).stream())
            .flatMap(target -> target.replacedMarkers().stream())
            .toList());
    script.table(
        "repaired_partitions", steps.repaired.stream().map(PlanScript::partition).toList());
    Postponable postponable = new Postponable(plan);
    script.table(
        "waiting_partitions",
        postponable.waitingForAnswer().stream().map(PlanScript::partition).toList());
    script.table(
        "partitions_needing_all_brokers",
        postponable.needingAllBrokers().stream()
            .filter(steps.partitions::contains)
            .map(PlanScript::partition)
            .toList());
    script.table("partitions_without_repair", withoutRepair(plan, steps.repaired));
    script.line("STARTED_BROKERS=" + list(postponable.startedBrokers()));
    script.line("BATCH_PARTITIONS=${BATCH_PARTITIONS:-" + RebuildBatches.PARTITIONS + "}");
    script.table("rights", steps.rights.rows());
    script.table("other_ways", OtherWays.of(plan).stream().map(script::printable).toList());
    plan.assessments().stream()
        .filter(Assessment::hasUnlistedFindings)
        .filter(partition -> partition.provenSources().isEmpty())
        .forEach(partition -> steps.omissions.add(unlisted(partition)));
    script.omissions(steps.omissions);
    script.end(FixedPart.PLAN);
    return steps.keys;
  }

  /**
   * The compared partitions of paused topics that the script leaves alone. The script compares all
   * other partitions of those topics before it resumes compaction.
   */
  private static List<String> withoutRepair(Plan plan, Collection<Assessment> repaired) {
    Set<String> topics =
        plan.actions().stream()
            .filter(action ->
                action.type() == ClusterAction.PAUSE_COMPACTION
                    || action.type() == ClusterAction.RESUME_COMPACTION)
            .flatMap(action -> action.assessments().stream())
            .map(Assessment::topic)
            .collect(Collectors.toSet());
    return plan.assessments().stream()
        .filter(each -> topics.contains(each.topic()) && ScriptText.isOfTopic(each))
        .filter(each -> !repaired.contains(each))
        .map(PlanScript::partition)
        .toList();
  }

  /** Writes the function with the steps, and collects what they need. */
  private static final class Steps {
    private final Plan plan;
    private final DecisionRows keyRows;
    private final ScriptText script;
    private final Set<Assessment> partitions = new LinkedHashSet<>();
    private final Set<Assessment> repaired = new LinkedHashSet<>();
    private final Rights rights = new Rights();
    private final List<String> omissions = new ArrayList<>();
    private final ScriptedKeys keys = new ScriptedKeys();
    private final List<Step> all = new ArrayList<>();
    private final Map<Action, Integer> numbers = new IdentityHashMap<>();
    private final Set<Assessment> asked = new HashSet<>();
    private int number;

    Steps(Plan plan, DecisionRows keyRows, ScriptText script) {
      this.keyRows = keyRows;
      this.plan = plan;
      this.script = script;
      for (int i = 0; i < plan.steps().size(); i++) {
        for (Action action : plan.steps().get(i).inOrder()) {
          numbers.put(action, i + 1);
        }
      }
    }

    void collect() {
      // A topic that an earlier round has paused must stay so, and is paused again if need be.
      List<Target> paused =
          plan.actions().stream()
              .filter(action ->
                  action.type() == ClusterAction.PAUSE_COMPACTION
                      || action.type() == ClusterAction.RESUME_COMPACTION)
              .flatMap(action -> targetsOfTopics(action).stream())
              .toList();
      boolean isPauseDue = !paused.isEmpty();
      // The round that follows the answer compares these, and only then undoes their changes.
      repaired.addAll(new Postponable(plan).waitingForAnswer());
      partitions.addAll(repaired);
      for (Action action : plan.actions()) {
        number = numbers.get(action);
        if (isPauseDue && isDuringPause(action)) {
          isPauseDue = false;
          add(
              action.type() == ClusterAction.PAUSE_COMPACTION
                  ? PlanWords.of(action).title()
                  : "Keep compaction paused",
              ofTopics("pause_compaction", paused, partition -> ""));
        }
        addConfirmationBefore(action);
        addGateBefore(action);
        List<Action> ifRunning = reassignmentsInsteadOf(action);
        Optional<Call> runnable = onCluster(action, keyRows, script);
        if (!ifRunning.isEmpty() && runnable.isPresent()) {
          ifRunning.forEach(this::note);
          List<String> rows =
              ifRunning.stream()
                  .flatMap(each -> onCluster(each, keyRows, script).orElseThrow().rows().stream())
                  .toList();
          add(
              PlanWords.rebuildTitle(action) + bytes(action),
              new Call("rebuild " + action.broker().nodeId(), rows));
          continue;
        }
        if (runnable.isPresent()) {
          note(action);
        }
        if (action.type() != ClusterAction.PAUSE_COMPACTION || runnable.isEmpty()) {
          add(
              PlanWords.of(action).title() + bytes(action),
              runnable
                  .or(() -> marker(action))
                  .or(() -> save(action))
                  .orElseGet(() -> byHand(action, script)));
        }
      }
      keyRows.sampled().stream()
          .filter(Assessment::allowsRebuild)
          .forEach(each -> rights.add(ClusterAction.REBUILD_BY_REASSIGNMENT, each));
      endWithRequestForReplicas();
    }

    /**
     * Each broker's rebuild has its own question, and another step needs just one for a partition.
     */
    private void addConfirmationBefore(Action action) {
      List<Assessment> unconfirmed =
          action.targets().stream()
              .filter(each ->
                  action.phase() == Phase.REBUILD
                      ? each.awaitsConfirmation()
                      : each.preconditions().contains(Precondition.FAULT_CONFIRMED)
                          && !asked.contains(each.assessment()))
              .map(Target::assessment)
              .toList();
      asked.addAll(unconfirmed);
      if (!unconfirmed.isEmpty()) {
        add(
            "Ask whether the fault is confirmed"
                + (action.broker() == null ? "" : " on " + action.broker().name()),
            new Call(
                "confirm_fault",
                unconfirmed.stream()
                        .allMatch(each -> ScriptText.isOfTopic(each) && !each.isMetadataLog())
                    ? unconfirmed.stream().map(PlanScript::partition).toList()
                    : List.of()));
      }
    }

    /**
     * A plan has no steps for the keys of a proven rebuild, or for what other answers than the
     * expected ones need.
     */
    private void addGateBefore(Action action) {
      if (action.type() != ClusterAction.DECIDE_KEYS
          && targetsOfTopics(action).stream()
              .anyMatch(each -> DecisionRows.isGated(action, each.assessment()))) {
        addOnce("Save the keys that differ", SAVE_KEYS, keyRows::savedRows);
        addOnce("Show what changes for each key", DECIDE_KEYS, keyRows::gatedRows);
      } else if (action.phase() == Phase.FINISH && has(DECIDE_KEYS)) {
        addOnce("Rebuild or write what else the answers need", FINISH_KEYS, keyRows::gatedRows);
      }
    }

    /** Only a partition's last marker can be expected to move its LSO. */
    private Optional<Call> marker(Action action) {
      if (!MARKERS.contains(action.type())) {
        return Optional.empty();
      }
      List<Action> markers =
          plan.actions().stream().filter(each -> MARKERS.contains(each.type())).toList();
      Map<String, Long> lastStarts = new TreeMap<>();
      for (int i = 0; i < markers.size(); i++) {
        for (Target target : targetsOfTopics(markers.get(i))) {
          if (i > markers.indexOf(action)) {
            lastStarts.remove(target.partition());
          } else {
            target
                .startOffsets()
                .forEach(each -> lastStarts.merge(target.partition(), each, Math::max));
          }
        }
      }
      List<String> rows =
          targetsOfTopics(action).stream()
              .map(each ->
                  partition(each.assessment())
                      + " "
                      + lastStarts.getOrDefault(each.partition(), -1L))
              .toList();
      return Optional.of(new Call("marker_by_hand", rows).with(script.lines(PlanWords.of(action))));
    }

    /** A save that logdiff can make. Each row is an option of {@code export}. */
    private Optional<Call> save(Action action) {
      boolean isOfTails = action.type() == Note.KEEP_UNCOMMITTED_TAIL && action.isPrecaution();
      if (!isOfTails
          && action.type() != Note.SAVE_OPEN_RECORDS
          && action.type() != Note.SAVE_WRONG_OUTCOMES) {
        return Optional.empty();
      }
      String brokers =
          list(
              Stream.ofNullable(action.broker())
                  .map(Broker::nodeId)
                  .filter(Objects::nonNull)
                  .toList());
      return Optional.of(
              new Call(
                      isOfTails ? "save_tails " + brokers : "save_transactions",
                      SaveWords.selection(action))
                  .with(script.lines(PlanWords.of(action))))
          .filter(call -> action.assessments().stream().allMatch(ScriptText::isOfTopic));
    }

    private void addOnce(String title, String function, Supplier<List<String>> rows) {
      if (!has(function)) {
        add(title, new Call(function, rows.get()));
      }
    }

    private boolean has(String function) {
      return all.stream().anyMatch(each -> each.call().function().equals(function));
    }

    /** The number that the plan shows, with a letter if that step has several calls. */
    private String label(int index) {
      int own = all.get(index).number();
      if (all.stream().filter(each -> each.number() == own).count() == 1) {
        return Integer.toString(own);
      }
      int earlier = (int) all.stream().limit(index).filter(each -> each.number() == own).count();
      return own + "z".repeat(earlier / 26) + Character.toString('a' + earlier % 26);
    }

    /** The other partitions are repaired meanwhile, but the script must not end as if all were. */
    private void endWithRequestForReplicas() {
      for (Action action : plan.actions()) {
        if (action.phase() == Phase.ASK_FOR_REPLICAS) {
          Advice advice = PlanWords.of(action);
          number = numbers.get(action);
          if (all.get(all.size() - 1).title().equals(advice.title())) {
            all.remove(all.size() - 1);
          }
          add(advice.title(), new Call("ask_question", script.lines(advice)));
        }
      }
    }

    /** The titles of the steps, for the top of the script. */
    List<String> outline() {
      List<String> lines = new ArrayList<>(List.of(""));
      if (all.isEmpty()) {
        lines.add("The plan has no steps. The script only undoes the changes of earlier scripts.");
      }
      for (int i = 0; i < all.size(); i++) {
        String lead = "%3s. ".formatted(label(i));
        for (String line : Wrapping.of(all.get(i).title(), ScriptText.WIDTH - lead.length())) {
          lines.add(lead + line);
          lead = " ".repeat(lead.length());
        }
      }
      return lines;
    }

    void write() throws IOException {
      script.line("steps() {");
      for (int i = 0; i < all.size(); i++) {
        write(label(i), all.get(i).title(), all.get(i).call());
      }
      script.line("  return 0");
      script.line("}");
    }

    private void add(String title, Call call) {
      all.add(new Step(number, title, call));
    }

    /** A broker that was stopped in the evidence may have been started when the script runs. */
    private List<Action> reassignmentsInsteadOf(Action action) {
      return plan.steps().stream()
          .filter(step -> step.actions().contains(action))
          .flatMap(step -> step.alternatives().stream())
          .filter(other -> other.type() == ClusterAction.REBUILD_BY_REASSIGNMENT)
          .toList();
    }

    private void note(Action action) {
      for (Target target : targetsOfTopics(action)) {
        partitions.add(target.assessment());
        rights.add((ClusterAction) action.type(), target.assessment());
        if (action.phase() == Phase.FINISH) {
          repaired.add(target.assessment());
        }
      }
    }

    private void write(String label, String title, Call call) throws IOException {
      if (call.tombstones() != null) {
        call.tombstones().comment(script);
        omissions.addAll(call.tombstones().omissions());
        keys.add(call.tombstones().counts());
      }
      script.rows("step " + label + " " + script.word(title) + " " + call.function(), call.rows());
    }

    private static boolean isDuringPause(Action action) {
      return action.phase().compareTo(Phase.PRESERVE) >= 0
          && action.phase().compareTo(Phase.FINISH) < 0;
    }

    private static String bytes(Action action) {
      OptionalLong bytes = action.bytesToCopy();
      return bytes.isEmpty() ? "" : " (about " + Figures.bytes(bytes.getAsLong()) + " to copy)";
    }
  }

  static String unlisted(Assessment partition) {
    return "the keys of "
        + partition.partition()
        + " for which the heap had no room. Compare again with a larger heap.";
  }

  /** Those that are partitions of a topic, which Kafka's tools can be asked about. */
  static List<Target> targetsOfTopics(Action action) {
    return action.targets().stream()
        .filter(target -> ScriptText.isOfTopic(target.assessment()))
        .filter(target -> !target.assessment().isMetadataLog())
        .toList();
  }

  /** Empty if it is not done on the cluster, or the evidence lacks the ids that this takes. */
  private static Optional<Call> onCluster(Action action, DecisionRows keyRows, ScriptText script) {
    if (!(action.type() instanceof ClusterAction type)
        || targetsOfTopics(action).size() < action.targets().size()) {
      return Optional.empty();
    }
    Integer broker = action.broker() == null ? null : action.broker().nodeId();
    boolean hasSources =
        broker != null && action.targets().stream().allMatch(each -> hasId(each.sources()));
    List<String> text = script.lines(PlanWords.of(action));
    return Optional.ofNullable(
        switch (type) {
          case PAUSE_RECONCILIATION ->
              ofTopics("pause_reconciliation", action.targets(), partition -> "").with(text);
          case RESUME_RECONCILIATION ->
              ofTopics("resume_reconciliation", action.targets(), partition -> "").with(text);
          case MOVE_LEADERSHIP ->
              canMove(action)
                  ? call(
                      "move_leadership",
                      action,
                      target ->
                          ids(target.leaders().candidates())
                              + " "
                              + ids(target.assessment().wrong())
                              + " "
                              + target.preconditions().contains(Precondition.ALL_REPLICAS_IN_ISR)
                              + comparedReplicas(target.assessment())
                              + shortReplicas(target))
                  : null;
          case RESTORE_PREFERRED_LEADERS ->
              canMove(action) ? call("restore_preferred_leaders", action) : null;
          case PAUSE_COMPACTION -> ofTopics("pause_compaction", action.targets(), partition -> "");
          case RESUME_COMPACTION ->
              ofTopics(
                  action.preconditions().contains(Precondition.OUTCOME_CONFIRMED)
                      ? "resume_after_marker "
                          + action.preconditions().contains(Precondition.COMPARISON_CLEAN)
                      : "resume_compaction",
                  action.targets(),
                  partition -> lags(partition.lagsBeforePause()));
          case SAVE_COPIES -> call("save_copies", action).with(text);
          case SAVE_VALUES ->
              broker == null ? null : call("save_values " + broker, action).with(text);
          case SAVE_DISPUTED_VALUES -> new Call(SAVE_KEYS, keyRows.savedRows()).with(text);
          case DECIDE_KEYS -> new Call(DECIDE_KEYS, keyRows.gatedRows()).with(keyRows.sampleText());
          case WRITE_KEYS -> new Call(FINISH_KEYS, keyRows.gatedRows());
          case WRITE_FOR_CONSUMERS ->
              new Call("offer_keys", action.assessments().stream().map(keyRows::scopeRow).toList())
                  .with(script.sentences(PlanWords.of(action)));
          case ASK_ABOUT_APPLICATIONS ->
              call("ask_about_application", action).with(DecisionRows.entries(action)).with(text);
          case ASK_ABOUT_ENTRIES ->
              call("ask_about_entries", action, target -> ids(target.sources()))
                  .with(DecisionRows.entries(action))
                  .with(text);
          case COMPARE -> call("compare", action).with(text);
          case CATCH_UP -> broker == null ? null : call("catch_up " + broker, action);
          case START_BROKER ->
              broker == null ? null : call("start_broker " + broker, action).with(text);
          case REBUILD_BY_REASSIGNMENT ->
              hasSources
                  ? call(
                      "rebuild_by_reassignment " + broker,
                      action,
                      target -> ids(target.sources()) + " " + list(target.leaders().assigned()))
                  : null;
          case REBUILD_ON_DISK ->
              hasSources
                  ? call("rebuild_on_disk " + broker, action, target -> ids(target.sources()))
                  : null;
          case WRITE_TOMBSTONES -> tombstones(action);
          default -> null;
        });
  }

  /** The script shows the action. It asks only where there is work that it cannot see. */
  private static Call byHand(Action action, ScriptText script) {
    Integer broker = action.broker() == null ? null : action.broker().nodeId();
    if (action.phase() == Phase.COPY_LOG_TAILS) {
      return new Call("for_next_round", script.lines(PlanWords.of(action)));
    }
    if (action.phase() == Phase.APPLICATIONS) {
      return new Call("for_owners", script.lines(PlanWords.of(action)));
    }
    boolean isOnDisk = action.type() == ClusterAction.REBUILD_ON_DISK;
    if (broker != null && (isOnDisk || action.type() == ClusterAction.REBUILD_BY_REASSIGNMENT)) {
      return new Call(
              "rebuild_by_hand " + (isOnDisk ? "MOVE " : "REASSIGN ") + broker,
              targetsOfTopics(action).stream()
                  .map(each -> partition(each.assessment()) + " " + ids(each.sources()))
                  .toList())
          .with(script.lines(PlanWords.of(action)));
    }
    // The last comparison accepts a replaced marker, so the operator must have checked it.
    String function =
        action.type() instanceof Note
                && !action.isPrecaution()
                && !List.of(
                        Note.CHECK_LATER_MARKER,
                        Note.RELEASE_CONSUMERS,
                        Note.HOLD_PRODUCER,
                        Note.DECIDE_BEFORE_COORDINATOR,
                        Note.COMMIT_BEFORE_COORDINATOR,
                        Note.KEEP_SHARED_PRODUCER,
                        Note.CONFIRM_LOG_STARTS,
                        Note.SAVE_OPEN_RECORDS,
                        Note.SAVE_WRONG_OUTCOMES)
                    .contains(action.type())
            ? shown(action.type())
            : "by_hand_while_paused";
    if (action.type() instanceof ClusterAction type) {
      function =
          switch (type) {
            // The rebuild checks the ISR, and the comparison at the end finds what is undecided.
            case KEEP_STOPPED, START_IN_ORDER, WIDEN_ISR, COMPLETE_EVIDENCE -> "remark";
            case DECIDE -> "ask_question";
            case COPY_AGAIN -> isRepairedOnceConfirmed(action) ? "remark" : "for_next_round";
            case SAVE_COPIES -> "save_copies";
            case COMPARE -> "compare";
            case START_BROKER -> broker == null ? function : "start_by_hand " + broker;
            default -> function;
          };
    }
    return new Call(function, script.lines(PlanWords.of(action)));
  }

  /** The comparison's plan goes on after the check of a copy, and asks for its result in time. */
  private static boolean isRepairedOnceConfirmed(Action check) {
    return check.targets().stream()
        .allMatch(each ->
            each.assessment().isCompared()
                && each.findings().stream().anyMatch(Finding::mayBeOfIncompleteCopy));
  }

  /** The script must not end as if it had made a change that it has only shown. */
  private static String shown(ActionType note) {
    return note.effect() == ActionType.Effect.NONE || note == Note.KEEP_COMMITTED_TRANSACTION
        ? "remark"
        : "for_operator";
  }

  private static boolean canMove(Action action) {
    return action.targets().stream().allMatch(target -> hasId(target.leaders().candidates()));
  }

  private static Call call(String function, Action action) {
    return call(function, action, target -> "");
  }

  private static Call call(String function, Action action, Function<Target, String> columns) {
    return new Call(
        function,
        action.targets().stream()
            .map(target -> (partition(target.assessment()) + " " + columns.apply(target)).strip())
            .toList());
  }

  private static Call ofTopics(
      String function, List<Target> targets, Function<Assessment, String> columns) {
    Map<String, String> rows = new TreeMap<>();
    for (Target target : targets) {
      String topic = target.assessment().topic();
      rows.putIfAbsent(topic, (topic + " " + columns.apply(target.assessment())).strip());
    }
    return new Call(function, List.copyOf(rows.values()));
  }

  private static Call tombstones(Action action) {
    Tombstones tombstones = new Tombstones();
    action.targets().forEach(target -> tombstones.add(target.assessment(), target.findings()));
    return new Call("delete_keys", tombstones.rows(), tombstones);
  }

  static String partition(Assessment assessment) {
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

  static String ids(List<AssessedReplica> replicas) {
    return list(
        replicas.stream().map(each -> each.broker().nodeId()).filter(Objects::nonNull).toList());
  }

  static String list(List<?> items) {
    return items.isEmpty()
        ? ScriptText.UNKNOWN
        : items.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  /** Empty unless the partition may have other replicas, from which no leadership is taken. */
  private static String comparedReplicas(Assessment partition) {
    return partition.unseen().exist() || partition.unseen().areLikely()
        ? " compared=" + ids(partition.replicas())
        : "";
  }

  private static String shortReplicas(Target target) {
    List<AssessedReplica> replicas = new ShortReplicas(target.assessment()).replicas();
    return replicas.isEmpty() ? "" : " short=" + ids(replicas);
  }
}
