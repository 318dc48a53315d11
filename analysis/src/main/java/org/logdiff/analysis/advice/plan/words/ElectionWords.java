package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.advice.plan.Operation;
import org.logdiff.analysis.advice.plan.SafeElection;
import org.logdiff.analysis.advice.plan.TailCopies;
import org.logdiff.analysis.evidence.words.Words;

/** The words for getting a replica elected that has all committed records. */
record ElectionWords(Subject subject) {
  private static final KafkaTools TOOLS = KafkaTools.WITH_VARIABLES;
  private static final String FILE = "unclean-election.json";

  Advice advice() {
    SafeElection election = SafeElection.of(subject.action().assessments());
    String postponed = subject.partitions(target -> !election.covers(target.assessment()));
    Command describe = TOOLS.describe(subject.topicNames());
    AdviceBuilder advice =
        new AdviceBuilder(title(election))
            .headed("Elect a replica with all records")
            .sayIf(
                !election.perhapsRunning().isEmpty(),
                "The files do not show whether Kafka still runs on "
                    + Subject.together(election.perhapsRunning())
                    + ". If Kafka runs there, skip this step, because a broker that starts now can truncate its records. Run logdiff compare on new copies instead.")
            .sayIf(
                !election.unseen().isEmpty(),
                (election.areUnseenLogsMissing() ? "A missing log" : "A replica that was not given")
                    + " may have more records, which this election would discard. If its log dir still exists, run logdiff again with it, and follow that plan instead.");
    if (!election.toStop().isEmpty()) {
      advice
          .say("Stop " + Subject.together(election.toStop()) + " with a clean shutdown.")
          .asking(Operation.Type.STOP);
    }
    if (!election.excluded().isEmpty()) {
      advice.say(
          "Keep "
              + Subject.together(election.excluded())
              + " stopped until the election is over. If the brokers are also controllers, run enough of the others for a majority.");
    }
    if (!election.toStart().isEmpty()) {
      advice
          .say(
              "Simulate the next start, and follow that plan first if it is not safe.",
              HostCommands.SIMULATE_START)
          .asking(Operation.Type.SIMULATE_START)
          .say(
              "If that plan waits in turn for a broker that must stay stopped here, "
                  + (TailCopies.canReplace(subject.action())
                      ? "take this step's alternative, which --verbose shows."
                      : "some records cannot be kept in place: read them from the copies with logdiff export, and give their finding to --known."))
          .say("Start " + Subject.together(election.toStart()) + ".")
          .asking(Operation.Type.START);
    }
    if (!election.byHand().isEmpty()) {
      advice.say(
          "Ask for an unclean election. The controller takes the first replica that runs, and leaves a partition alone that has a leader. Later comparisons warn of this election, although it keeps the records.",
          TOOLS.writeAssignment(FILE, election.byHand()),
          TOOLS.electUncleanly(FILE));
    }
    return advice
        .say("Check that the election has given " + covered(election) + " a leader.", describe)
        .ifFails(
            !election.byHand().isEmpty(),
            "If a partition still has no leader, repeat the election. A controller that has just started takes some seconds to fence a crashed leader.")
        .sayIf(
            !postponed.isEmpty(),
            "Other brokers have the records of "
                + postponed
                + ", so run logdiff again for that election.")
        .say("Start the stopped brokers one by one, each when logdiff start finds no fault.")
        .asking(Operation.Type.START_WHEN_SAFE)
        .build();
  }

  private String covered(SafeElection election) {
    return subject.partitions(target -> election.covers(target.assessment()));
  }

  private String title(SafeElection election) {
    List<String> parts = new ArrayList<>();
    if (!election.unseen().isEmpty()) {
      parts.add(
          (election.areUnseenLogsMissing()
                  ? "bring back the missing logs of " + Subject.together(election.unseen())
                  : "run logdiff with " + Subject.together(election.unseen()) + " too")
              + "; if that is impossible");
    }
    if (!election.perhapsRunning().isEmpty()) {
      parts.add("only if Kafka is down on " + Subject.together(election.perhapsRunning()));
    }
    if (!election.toStop().isEmpty()) {
      parts.add("stop " + Subject.together(election.toStop()));
    }
    if (!election.toStart().isEmpty()) {
      parts.add("start " + Subject.together(election.toStart()) + " first");
    }
    String leaders = Subject.together(election.leaders());
    parts.add(
        election.byHand().isEmpty()
            ? "wait for the election in " + covered(election)
            : "elect " + leaders + " in " + covered(election) + " with an unclean election");
    String title = String.join(", ", parts) + ", and then start the others";
    return Words.capital(title);
  }
}
