package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.repair.gate.FreshCopies;
import org.logdiff.repair.gate.KeyGate;
import org.logdiff.repair.gate.Passage;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.KeyWriter;

/** Asks the gate about the saved keys of some partitions, and has its change approved. */
final class Gatekeeper {
  static final String ROUTE = "route";
  static final String SAMPLED = "sampled";
  static final String ACCEPTED = "accepted";

  private final Run run;
  private final SavedValues values;
  private final Fetches fetches;
  private final Schemas schemas;

  /** The codes whose approval is in the log. */
  private final Set<String> logged = new HashSet<>();

  private Map<TopicPartition, Known> gated = Map.of();
  private KeyGate.Writes writes = KeyGate.Writes.NEEDED;
  private String approval = "";
  private Optional<Passage> passage = Optional.empty();
  private KeyGate gate;
  private ValuesFile fileOfGate;

  /**
   * What is known of a partition beside its saved keys.
   *
   * @param plan empty if the plan has not compared it
   */
  record Known(long comparedOffset, List<Integer> provenCorrect, Optional<RepairScope> plan) {
    static Known of(RepairPlan.Keys keys) {
      return new Known(keys.comparedOffset(), keys.provenCorrect(), Optional.of(keys.scope()));
    }
  }

  Gatekeeper(Run run, SavedValues values, Fetches fetches, Schemas schemas) {
    this.run = run;
    this.values = values;
    this.fetches = fetches;
    this.schemas = schemas;
  }

  /** For a step about these partitions of the plan. */
  void select(List<TopicPartition> partitions, KeyGate.Writes which) {
    Map<TopicPartition, Known> known = new LinkedHashMap<>();
    partitions.forEach(each -> known.put(each, Known.of(run.plan.keys().get(each))));
    select(known, which);
  }

  void select(Map<TopicPartition, Known> partitions, KeyGate.Writes which) {
    gated = partitions;
    writes = which;
    beginStep();
  }

  /** An approval at the prompt counts only for the step that has asked for it. */
  void beginStep() {
    approval = run.arguments.approval();
  }

  List<TopicPartition> gated() {
    return List.copyOf(gated.keySet());
  }

  /** Empty until the gate is asked. */
  Optional<Passage> passage() {
    return passage;
  }

  List<TopicPartition> undecided() {
    return passage.map(Passage::undecided).orElse(List.of());
  }

  boolean hasRowsToWrite() {
    return passage.filter(each -> !each.written().isEmpty()).isPresent();
  }

  /** The journal lies beside the saved file, unless a script of release 0.6.0 has begun it. */
  Path journal() throws IOException {
    ValuesFile file = values.file().orElseThrow();
    return KeyWriter.hasWritten(run.state().firstJournal(), file.id())
        ? run.state().firstJournal()
        : file.journal();
  }

  /** Shows the change even if it is the last one again. */
  void askAnew() throws IOException {
    gate().forgetShown();
    ask();
  }

  void ask() throws IOException {
    ask(List.of(), false);
  }

  /** Stops if an answer is refused, which then has changed nothing. */
  void ask(List<String> answers, boolean undoes) throws IOException {
    try {
      passage = decide(writes, answers, undoes);
    } catch (KeyGate.Refusal e) {
      throw new Stop(
          answers.isEmpty()
              ? "no further replica is rebuilt, and no key is written."
              : "nothing is rebuilt or written for this answer.",
          e.reasons());
    }
  }

  /** Only shows what writing all keys would change, or why that cannot be done. */
  void offer() throws IOException {
    try {
      decide(KeyGate.Writes.OFFERED, List.of(), false);
    } catch (KeyGate.Refusal e) {
      e.reasons().forEach(run.operator::say);
    }
  }

  private Optional<Passage> decide(KeyGate.Writes which, List<String> answers, boolean undoes)
      throws IOException {
    run.picture.look();
    Map<String, Set<Integer>> rebuilt = new HashMap<>();
    run.notes()
        .rebuilt()
        .forEach((partition, brokers) -> rebuilt.put(partition.toString(), brokers));
    KeyGate.Question question =
        new KeyGate.Question(
            which,
            answers,
            undoes,
            approval,
            journal(),
            run.operator.isAttended(),
            rebuilt,
            schemas.decoder());
    try {
      return decide(question, Optional.empty());
    } catch (FreshCopies.Needed e) {
      return fetches.withPresent(gated(), (copies, _) -> decide(question, Optional.of(copies)));
    }
  }

  private Optional<Passage> decide(KeyGate.Question question, Optional<Copies> copies)
      throws IOException {
    try (EvidenceView view = run.console.view().newRun()) {
      return gate().decide(view, selection(gated()), question, copies);
    }
  }

  /** Whether each replica serves the written keys as they are decided. */
  boolean verify(List<TopicPartition> written, Map<String, Long> expiredOffsets)
      throws IOException {
    return fetches.withPresent(
        written,
        (copies, areWhole) -> {
          try {
            if (areWhole) {
              gate().verify(selection(written), copies, expiredOffsets);
            }
            return areWhole;
          } catch (BadInput e) {
            run.operator.say(e.getMessage());
            return false;
          }
        });
  }

  /** Asks for the approval of the last change, if that needs one. */
  void approve() throws IOException {
    Passage asked = passage.orElse(null);
    if (asked == null || !asked.needsApproval()) {
      if (asked != null && asked.code().equals(approval) && logged.add(approval)) {
        run.log.add("approval", "the change " + approval + ", by --approve");
      }
      return;
    }
    if (!approval.isEmpty()) {
      run.operator.say("The code " + approval + " is that of another change.");
    }
    approval = asked.code();
    run.operator.say(
        "This change needs an approval. Review its file. To approve it in a later run, add: --approve "
            + approval);
    if (run.acts() && !run.operator.approves("this change")) {
      throw new Stop("the change is not approved, so nothing is rebuilt or written for it.");
    }
    logged.add(approval);
    run.log.add("approval", "the change " + approval + ", " + run.operator.source());
    ask();
    if (passage.orElseThrow().needsApproval()) {
      throw new Stop("the change is no longer the one that was approved. Run this again.");
    }
  }

  private KeyGate gate() throws IOException {
    SavedValues.Read saved = values.read();
    if (!saved.file().equals(fileOfGate)) {
      fileOfGate = saved.file();
      gate =
          new KeyGate(
              saved.keys(),
              run.state().directory.resolve("decisions." + fileOfGate.id()),
              run.file.work(),
              run.operator::say);
    }
    return gate;
  }

  private KeyGate.Selection selection(List<TopicPartition> partitions) {
    Map<TopicPartition, Route> begun = new HashMap<>();
    for (Notes.Line line : run.notes().noted(ROUTE)) {
      begun.putIfAbsent(
          line.partition(),
          new Route(Set.copyOf(line.ids(2)), Set.copyOf(line.ids(3)), false, false));
    }
    Map<TopicPartition, Ruling.Ground> acceptances = new HashMap<>();
    run.notes()
        .notedPartitions(ACCEPTED)
        .forEach(each -> acceptances.put(each, Ruling.Ground.APPLICATION));
    run.notes()
        .notedPartitions(SAMPLED)
        .forEach(each -> acceptances.put(each, Ruling.Ground.SAMPLE));
    Map<String, ScopedPartition> scope = new LinkedHashMap<>();
    for (TopicPartition each :
        Lists.those(partitions, any -> InternalTopic.of(any.topic()).isEmpty())) {
      Known known = gated.get(each);
      scope.put(
          each.toString(),
          new ScopedPartition(
              each.topic(),
              each.partition(),
              known.comparedOffset(),
              Set.copyOf(known.provenCorrect()),
              // A dry run has foreseen the new leaders, but the change file shows what consumers
              // get today.
              run.picture.today(each).leader(),
              run.picture.topics().get(each.topic()).partitions().size(),
              known.plan(),
              Optional.ofNullable(begun.get(each)),
              Optional.ofNullable(acceptances.get(each)),
              run.plan.origin().partitionsAtCreation().getOrDefault(each.topic(), 0)));
    }
    return new KeyGate.Selection(scope, run.arguments.putBack(), run.arguments.putsBackAll());
  }
}
