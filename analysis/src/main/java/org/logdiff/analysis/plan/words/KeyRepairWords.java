package org.logdiff.analysis.plan.words;

import java.util.List;
import java.util.Set;
import org.logdiff.analysis.assess.DifferingValues;
import org.logdiff.analysis.plan.AskedEntries;
import org.logdiff.analysis.plan.AskedKeys;
import org.logdiff.analysis.plan.Precondition;
import org.logdiff.analysis.plan.Provision;
import org.logdiff.analysis.report.Premises;

/**
 * The words for saving, deciding and writing the disputed keys. The renderers add keys and names,
 * because only they know how much of a key may be shown.
 */
record KeyRepairWords(Subject subject) {
  private static final String SAVED = "disputed-values.jsonl";
  private static final String SCRIPT = "write-keys.sh";
  private static final String SAVING = "--disputed-keys " + SAVED;
  private static final String CLUSTER = "\"$BOOTSTRAP_SERVER\" \"${COMMAND_CONFIG:-}\"";

  Advice save() {
    long keys = keys();
    return new AdviceBuilder(keys == 1 ? "Save the key" : "Save the " + keys + " keys")
        .say(
            "This writes each key on which the logs of "
                + subject.partitions()
                + " differ, with the record of each replica. It needs whole copies, and not slim ones.",
            savingCommand())
        .say(
            "The file must have a line for "
                + (keys == 1 ? "that key" : "each of the " + keys + " keys")
                + ", and logdiff must not call it incomplete.")
        .say(
            "If that command reads copies from before the pause of compaction, other keys may differ by now. In that case, give it the backup's directories instead, and add --also-decided.")
        .build();
  }

  Advice decide() {
    return new AdviceBuilder(
            keys() == 1
                ? "Have the topic's owners decide the key"
                : "Have the owners decide the keys, or list the keys that exist")
        .say(
            "This changes nothing. It writes a table of the keys that the files do not decide, with each replica's value and a proposal.",
            Command.of("bash " + SCRIPT, "--write-keys " + SAVED, CLUSTER))
        .say(
            "The "
                + owners()
                + " fill in the table's column \"decision\", and save the table as decisions.csv. Or they export a list of all keys that exist today. A list cannot choose between two values of a key.")
        .say(
            "They must look in the system that the data comes from. The topic, or a store that was filled from it, only shows what the leader has.")
        .say(
            "If a key exists that the leader lacks, consumers miss that key now. Then write the decided keys at once, before any rebuild.")
        .build();
  }

  Advice askAboutSample() {
    boolean isOne = AskedKeys.of(subject.action()).size() == 1;
    return new AdviceBuilder(
            "Ask the "
                + owners()
                + " whether "
                + (isOne ? "this key" : "these keys")
                + " should exist today")
        .say(
            (isOne ? "If the key was deleted" : "If all of them were deleted")
                + ", give the script of --plan-script the answer none. The script then rebuilds "
                + subject.partitions()
                + " on "
                + Subject.together(
                    subject.brokers(
                        target -> target.assessment().extraValues().orElseThrow().holders()))
                + ", and writes no key. Otherwise each key has to be decided.")
        .risk(
            "A sample decides no other key. If another key should exist, its value is only in the saved file and the backup afterwards. Consumers keep the deleted keys that they have stored.");
  }

  Advice askAboutEntries() {
    long names = AskedEntries.of(subject.action()).count();
    return new AdviceBuilder(
            "Ask the owners whether "
                + (names == 1
                    ? "a group or transactional id is"
                    : names + " groups or transactional ids are")
                + " still in use")
        .say(
            "The rebuild of "
                + subject.partitions()
                + " removes entries of these groups or transactional ids. The saved file has each entry. If none of them is in use, or will be used again, go on with the plan.")
        .say(
            "Otherwise leave the partition of that entry out of the rebuild. Have the group commit its offsets again, or set the offsets with kafka-consumer-groups.sh --reset-offsets. Restart the producer of a transactional id. Then compare again. Never produce records to Kafka's internal topics.")
        .risk("A group that loses its committed offsets starts where auto.offset.reset says.");
  }

  Advice write() {
    boolean isOffer = subject.targets(Provision.KEYS_ARE_PROVEN).size() == subject.targets().size();
    String keys = keys() == 1 ? "key" : "keys";
    return new AdviceBuilder(
            isOffer
                ? "If consumers store what they read, write the saved " + keys + " again"
                : "Write the decided " + keys + " again")
        .sayIf(
            subject.has(Provision.KEYS_ARE_PROVEN),
            "Consumers may have read a wrong replica of "
                + subject.partitions(Provision.KEYS_ARE_PROVEN)
                + ", and a rebuild does not correct what they have stored. The correct replicas decide those keys.")
        .say(
            subject.checks(
                Precondition.DISPUTED_VALUES_SAVED,
                Precondition.KEYS_DECIDED,
                Precondition.SAME_TOPIC_ID,
                Precondition.ALL_REPLICAS_IN_ISR))
        .say(
            "This writes the right record or a tombstone for each key, and verifies that every replica serves it. It skips the keys that were written since, so producers can keep running. Without --execute, it only shows what it would write."
                + (isOffer
                    ? ""
                    : " For a list of keys, give TOPIC=FILE in place of decisions.csv."),
            Command.of("bash " + SCRIPT, "--execute", "--write-keys " + SAVED)
                .and(isOffer ? List.of() : List.of("--decisions decisions.csv"))
                .and(CLUSTER))
        .risk(
            "Consumers see these records as new events, and a tombstone also deletes the key from their stores."
                + (subject.has(Provision.RESTS_ON_STATEMENT)
                    ? " If your statement is false, this can delete keys that should exist."
                    : ""));
  }

  /** The command of this run where possible. Only a comparison has the options. */
  private Command savingCommand() {
    Premises.Answer known = known();
    boolean writesKeys =
        subject.action().assessments().stream().anyMatch(each -> !each.isInternal());
    String options = SAVING + (writesKeys ? " --plan-script " + SCRIPT : "");
    if (known.commandLine().isEmpty()
        || known.commandLine().stream().anyMatch(Set.of("start", "risk")::contains)) {
      return Command.comparison()
          .and(options, "--also-decided")
          .andPartitions(subject.directories());
    }
    return QuestionWords.again(
        new Premises.Answer(
            List.of(), false, OutputArguments.without(known.commandLine()), known.stated(), false),
        options);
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
