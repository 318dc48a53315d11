package org.logdiff.analysis.plan.words;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.assess.DifferingValues;
import org.logdiff.analysis.plan.AskedKeys;
import org.logdiff.analysis.report.Premises;

/**
 * The words for saving the values that a rebuild can lose, and for the question about their keys.
 * The renderers add the keys, because only they know how much of a key may be shown.
 */
record ExtraValueWords(Subject subject) {
  private static final String SAVING = "--disputed-keys disputed-values.jsonl";

  /** Repeated, these would replace a script that is running, or give an option twice. */
  private static final Set<String> OUTPUTS =
      Set.of("--plan-script", "--remedy-script", "--disputed-keys");

  Advice save() {
    long keys = keys();
    return new AdviceBuilder(
            keys == 1 ? "Save the disputed value" : "Save the " + keys + " disputed values")
        .say(
            "This writes each key on which the replicas of "
                + subject.partitions()
                + " differ, with the value on each replica. It needs whole copies, and not slim ones.",
            savingCommand())
        .say(
            "The file must have a line for "
                + (keys == 1 ? "that key" : "each of the " + keys + " keys")
                + ", and logdiff must not call it incomplete. Give the whole file to the "
                + owners()
                + ", whatever the answer below is, because two causes can have met.")
        .say(
            "If that command reads copies that are older than the backup, more keys may differ by now. In that case, run it a second time on the backup's directories, with --also-decided and another file name, and hand over both files.")
        .build();
  }

  Advice ask() {
    boolean isOne = AskedKeys.of(subject.action()).size() == 1;
    return new AdviceBuilder(
            "Ask the "
                + owners()
                + " whether "
                + (isOne ? "this key" : "these keys")
                + " should exist today")
        .say(
            "They must look in the system that the data comes from. The topic, or a store that was filled from it, only shows what the leader has.")
        .say(
            (isOne ? "If the key was deleted" : "If all of them were deleted")
                + ", go on with the plan.")
        .say(
            (isOne ? "If it" : "If one of them")
                + " should exist, rebuild nothing. The owners then choose a value or a tombstone for each key of the saved file, and write it while all replicas are in the ISR. Compare again afterwards, and follow the new plan.")
        .risk(
            "If the answer is wrong, or a key that was not asked about should exist, that key's value is only in the saved file and the backup after the rebuild.");
  }

  /** The command of this run where possible. Only a comparison has the option. */
  private Command savingCommand() {
    Premises.Answer known = known();
    if (known.commandLine().isEmpty()
        || known.commandLine().stream().anyMatch(Set.of("start", "risk")::contains)) {
      return Command.comparison().and(SAVING).andPartitions(subject.directories());
    }
    List<String> words = new ArrayList<>();
    for (Iterator<String> given = known.commandLine().iterator(); given.hasNext(); ) {
      String word = given.next();
      if (OUTPUTS.contains(word) && given.hasNext()) {
        given.next();
      } else if (!OUTPUTS.contains(word.split("=", 2)[0]) && !word.equals("--plan")) {
        words.add(word);
      }
    }
    return QuestionWords.again(
        new Premises.Answer(List.of(), false, words, known.stated(), false), SAVING);
  }

  private long keys() {
    return subject.action().assessments().stream().mapToLong(DifferingValues::count).sum();
  }

  private String owners() {
    return subject.topicNames().size() == 1 ? "application's owners" : "applications' owners";
  }

  private Premises.Answer known() {
    return subject.action().assessments().stream()
        .flatMap(each -> each.question().stream())
        .map(Premises.Question::likeliest)
        .findFirst()
        .orElse(Premises.Answer.NONE);
  }
}
