package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.ApplicationQuestion;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.diagnosis.assess.Application;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.evidence.words.Words;

/** The words of the one question to an application whose framework's topics differ. */
record FrameworkWords(Subject subject) {
  Advice question() {
    ApplicationQuestion question = subject.action().question().orElseThrow();
    String rebuilt = Subject.together(subject.brokers(target -> target.assessment().wrong()));
    List<Broker> sources = subject.brokers(Target::sources);
    boolean areSameEverywhere =
        subject.targets().stream().allMatch(target -> target.sources().size() == sources.size());
    String kept =
        areSameEverywhere
            ? Subject.together(sources) + (sources.size() == 1 ? " has" : " have")
            : "the other replicas have";
    String asked =
        subject.alike().size() == 1
            ? "team of " + question.application().inWords()
            : "teams of " + subject.alike().size() + " applications";
    AdviceBuilder advice =
        new AdviceBuilder(
                "Ask the "
                    + asked
                    + (subject.isBrief() ? " whether to rebuild" : " whether to keep what " + kept))
            .say(
                "The replicas of "
                    + Words.and(subject.topicNames())
                    + " differ. Only the framework should write there, so nobody decides single keys and nothing is produced. The answer yes rebuilds "
                    + subject.partitions()
                    + " on "
                    + rebuilt
                    + ". The keys stay in the saved file.");
    if (question.isProposed()) {
      advice
          .say(
              "logdiff proposes yes: tombstones or markers that "
                  + rebuilt
                  + " missed explain every difference, and the compared partitions show no sign of another cause."
                  + (question.provenIn().isEmpty()
                      ? ""
                      : " The files prove such a loss on "
                          + rebuilt
                          + " in "
                          + Words.some(question.provenIn(), 3)
                          + "."))
          .sayIf(
              !question.inputTopics().isEmpty(),
              "The application reads "
                  + Words.and(question.inputTopics())
                  + ". If all keys there were decided as "
                  + kept
                  + " them, that confirms the proposal. Otherwise there is a second cause, and the proposal does not hold.");
    } else {
      advice.say(
          "logdiff proposes no answer, because the replicas that would be copied may be wrong too. "
              + question.doubts().entrySet().stream()
                  .map(each -> inWords(each.getKey(), Words.some(each.getValue(), 3)))
                  .collect(Collectors.joining(" ")));
    }
    return advice
        .say(
            "After the answer no, stop here, and get a plan without these topics by comparing again with --exclude-topic. "
                + fromInput(question.application().framework()))
        .risk(
            "If the copied replicas have lost values, the application lacks those when it next loads its state.");
  }

  private static String inWords(ApplicationQuestion.Doubt doubt, String partitions) {
    return switch (doubt) {
      case UNCLEAN_ELECTION -> "There was an unclean leader election in " + partitions + ".";
      case NO_REPLICA_IS_LIKELY_RIGHT ->
          "In " + partitions + ", the files favour no replica for all keys.";
      case SOURCE_IS_WRONG_ELSEWHERE ->
          "A broker that would be copied seems to be wrong in " + partitions + ".";
      case NO_MAJORITY ->
          "No second replica of " + partitions + " agrees with the one that would be copied.";
    };
  }

  private static String fromInput(Application.Framework framework) {
    return switch (framework) {
      case STREAMS ->
          "The application can compute its state again, if its input topics are repaired and still have all records that it needs. Run it under a new application.id, and keep the old topics until the results are checked. It then emits all its results again.";
      case CONNECT ->
          "Save the answers to GET /connectors?expand=info and GET /connectors/NAME/offsets. Then give each named connector its intended configuration, state and offsets through the REST API, and compare again.";
      case MIRROR_MAKER ->
          "MirrorMaker 2 writes new checkpoints and offset syncs as it copies records. Check the translated offsets before a failover, and compare again later.";
      case SCHEMA_REGISTRY ->
          "Save each instance's answer to GET /schemas?deleted=true. Then register the missing versions of the named subjects with their old ids, in the mode IMPORT, and compare again.";
    };
  }
}
