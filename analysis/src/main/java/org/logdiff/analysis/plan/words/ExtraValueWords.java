package org.logdiff.analysis.plan.words;

import org.logdiff.analysis.assess.DifferingValues;
import org.logdiff.analysis.plan.AskedKeys;
import org.logdiff.analysis.report.Premises;

/**
 * The words for saving the values that a rebuild can lose, and for the question about their keys.
 * The renderers add the keys, because only they know how much of a key may be shown.
 */
record ExtraValueWords(Subject subject) {
  Advice save() {
    long keys = keys();
    return new AdviceBuilder(
            keys == 1 ? "Save the disputed value" : "Save the " + keys + " disputed values")
        .say(
            "This writes each key on which the replicas of "
                + subject.partitions()
                + " differ, with the value on each replica. It needs whole copies, and not slim ones.",
            QuestionWords.again(known(), "--disputed-keys disputed-values.jsonl"))
        .say(
            "The file must have a line for "
                + (keys == 1 ? "that key" : "each of the " + keys + " keys")
                + ", and logdiff must not call it incomplete. Give the whole file to the "
                + owners()
                + ", whatever the answer below is, because two causes can have met.")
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
