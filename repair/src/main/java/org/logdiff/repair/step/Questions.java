package org.logdiff.repair.step;

import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.gate.KeyGate;
import org.logdiff.repair.gate.Passage;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;

/**
 * The questions about the disputed keys, about a framework's application, and about the entries of
 * internal topics. The answers none, some and yes never write a record.
 */
record Questions(
    Run run,
    SavedValues values,
    Look look,
    Gatekeeper gate,
    Routing routing,
    Leadership leadership,
    RebuildGate rebuildGate,
    Postponement postponement) {

  /** Notes how many keys the answer none has covered without naming them. */
  static final String UNCHECKED = "unchecked";

  private static final String TABLE_OR_LIST =
      "the path of the filled table, or TOPIC=FILE for a list:";

  void decideKeys(Step step) throws IOException {
    List<String> answers = run.arguments.answers();
    gate.select(step.partitions(), KeyGate.Writes.NEEDED);
    if (!values.areSaved()) {
      if (!answers.isEmpty()) {
        throw new Stop("--decisions cannot be read, because the keys are not saved.");
      }
      if (!run.acts()) {
        run.operator.say(
            "It would show the change, and ask for the decisions that the comparison leaves open.");
        run.operator.show(step.text());
      }
      values.checkUnchanged();
      return;
    }
    if (!answers.isEmpty() && !run.notes().isDone(Verification.COMPARED)) {
      look.at(step.partitions());
    }
    // An answer to a plan that somebody else has carried out is about no key.
    gate.ask(values.read().keys().size() == 0 ? List.of() : answers, false);
    if (!gate.undecided().isEmpty()) {
      if (!run.acts() && !answers.isEmpty()) {
        throw new Stop("the answer leaves keys undecided.");
      } else if (!run.acts()) {
        return;
      }
      askUntilDecided();
    }
    if (!gate.undecided().isEmpty()) {
      if (run.notes().noted(Gatekeeper.SAMPLED).isEmpty()) {
        throw new Stop(
            "nothing is rebuilt without the answer for each key. Run this again with --decisions FILE when you have it.");
      }
      postponement.hold(
          gate.undecided(),
          "a sample cannot decide its keys. Run this again with --decisions FILE.");
    }
    routing.take();
  }

  private void askUntilDecided() throws IOException {
    Map<TopicPartition, RepairPlan.Sample> samples = samples();
    int named = offer(samples);
    while (!gate.undecided().isEmpty()) {
      String answer =
          run.operator.ask(
              "",
              "Type "
                  + (named > 0
                      ? "none if all named keys were deleted, some if one should exist, "
                      : "")
                  + TABLE_OR_LIST);
      if (named > 0 && answer.equals("none")) {
        takeNone(samples, named);
      } else if (named > 0 && answer.equals("some")) {
        takeSome(samples);
      } else if (List.of("", "yes", "none", "some").contains(answer)) {
        if (!answer.isEmpty()) {
          run.operator.say("The word " + answer + " is no answer to this question.");
        }
        return;
      } else {
        values.checkUnchanged();
        look.at(gate.gated());
        gate.ask(List.of(answer), false);
      }
      named = 0;
    }
  }

  private Map<TopicPartition, RepairPlan.Sample> samples() {
    Map<TopicPartition, RepairPlan.Sample> samples = new LinkedHashMap<>(run.plan.samples());
    samples
        .keySet()
        .retainAll(Lists.except(gate.undecided(), run.notes().notedPartitions(Gatekeeper.ROUTE)));
    return samples;
  }

  /**
   * A key that was written after the evidence was taken says nothing about the cause.
   *
   * @return how many keys it has named
   */
  private int offer(Map<TopicPartition, RepairPlan.Sample> samples) throws IOException {
    if (samples.isEmpty() || gate.passage().orElseThrow().suggestsSecondCause()) {
      return 0;
    }
    Map<String, String> lines = new LinkedHashMap<>();
    samples.forEach((partition, sample) ->
        sample.asked().forEach((id, key) -> lines.put(id, "    " + partition + ": " + key)));
    Set<String> stillSaved = new HashSet<>();
    values
        .read()
        .keys()
        .forEach(key -> {
          if (lines.containsKey(key.id())) {
            stillSaved.add(key.id());
          }
        });
    lines.keySet().retainAll(stillSaved);
    if (!lines.isEmpty()) {
      run.operator.say(
          "Or they only say whether these keys should exist today. After none, the script rebuilds %s without the values that only some replicas have, and writes no key there. That loses any other key that should exist, and consumers keep the deleted keys that they have stored."
              .formatted(Lists.names(samples.keySet())));
      lines.values().forEach(run.operator::say);
    }
    return lines.size();
  }

  private void takeNone(Map<TopicPartition, RepairPlan.Sample> samples, int named)
      throws IOException {
    long keys = samples.keySet().stream().mapToLong(values.read().summary()::keysOf).sum();
    run.notes().markDone("%s %s of the %s keys".formatted(UNCHECKED, keys - named, keys));
    run.log.add(
        "answer",
        "none stands for %s keys of %s, of which %s were named"
            .formatted(keys, Lists.names(samples.keySet()), named));
    // In this order, a kill between the two leaves no route without its reason.
    run.notes().notePartitions(Gatekeeper.SAMPLED, samples.keySet());
    routing.rebuildHolders(samples);
    values.checkUnchanged();
    gate.ask();
  }

  private void takeSome(Map<TopicPartition, RepairPlan.Sample> samples) throws IOException {
    Map<TopicPartition, Step.Move> returning = new LinkedHashMap<>();
    for (TopicPartition partition :
        Lists.those(run.state().order.partitions(), samples::containsKey)) {
      if (!samples.get(partition).leadersAfterSome().isEmpty()) {
        returning.put(partition, Step.Move.to(samples.get(partition).leadersAfterSome()));
      }
    }
    if (!returning.isEmpty()) {
      run.operator.say(
          "Moving the leadership has hidden live keys from consumers. The leadership of %s goes back now, so consumers also get the deleted keys again."
              .formatted(Lists.names(returning.keySet())));
      run.notes().notePartitions(Routing.RETURNED, returning.keySet());
      look.at(returning.keySet());
      leadership.leadFrom(returning);
    }
    run.operator.say(
        "A sample cannot say which other keys should exist, so nothing is rebuilt until each key is decided. Until then, consumers miss any live key that the leader lacks; --put-back KEY writes one at once.");
  }

  /** The step has the partitions of one framework's application. */
  void askAboutApplication(Step step) throws IOException {
    gate.beginStep();
    run.operator.show(step.text());
    if (gate.passage().filter(Passage::suggestsSecondCause).isPresent()) {
      run.operator.say(
          "The answers about other topics contradict the likelier history. There may be a second cause here too.");
    }
    if (!run.operator.agrees(
        "Should the application keep what these replicas have?", "Type yes to go on:")) {
      postponement.hold(step.partitions(), "nobody has accepted what the replicas have.");
    } else if (values.areSaved() && (run.acts() || gate.undecided().isEmpty())) {
      run.notes().notePartitions(Gatekeeper.ACCEPTED, step.partitions());
      gate.askAnew();
      routing.take();
    }
  }

  /** The step's text names the groups and transactional ids. */
  void askAboutEntries(Step step) throws IOException {
    run.operator.show(step.text());
    if (!run.acts()) {
      run.operator.say(
          "It would ask whether any of these is still in use, and rebuild only if none is.");
      return;
    }
    rebuildGate.showChange(step.rebuilds());
    switch (run.operator.ask(
        "",
        "Is any of these groups or transactional ids still in use? Type none, or some if at least one is:")) {
      case "none" -> run.notes().markDone(step.number());
      case "some" ->
          postponement.hold(
              step.targets(),
              "entries there are still in use. Have their applications write them again, as the question says, and then compare again with --plan-script.");
      default ->
          throw new Stop(
              "nothing is rebuilt without the answer none or some. Run this again when you know it.");
    }
  }
}
