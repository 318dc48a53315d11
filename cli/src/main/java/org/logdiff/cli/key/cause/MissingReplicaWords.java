package org.logdiff.cli.key.cause;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.command.key.TopicFacts;
import org.logdiff.analysis.diagnosis.compare.evidence.LongOutages;
import org.logdiff.format.privacy.Shown;

/** What an answer about a key cannot say, because a replica was not given. */
public final class MissingReplicaWords {
  private MissingReplicaWords() {}

  /**
   * Takes the answer back if the leader may have other records than the given replicas.
   *
   * @return what leaves the answer incomplete
   */
  public static Optional<String> addTo(Answer answer, KeyDiagnosis diagnosis) {
    List<TopicFacts.Searched> partitions = partitionsOf(answer, diagnosis);
    Optional<TopicFacts.Searched> inDoubt =
        partitions.stream()
            .filter(each -> each.missingLeader().stream().anyMatch(each.awayForLong()::contains))
            .findFirst();
    if (inDoubt.isPresent()) {
      answer.replaceBy(
          answer.cause(),
          leaderOf(inDoubt.get())
              + ", so these files do not show what consumers get for this key."
              + (answer.facts().isEmpty() ? " The given replicas have no record of it." : ""));
      answer.advise("Add the log dir of that broker, and look at the key again.");
      return Optional.of(outagesOf(inDoubt.get()));
    }
    partitions.stream()
        .filter(each -> each.missingLeader().isPresent())
        .findFirst()
        .ifPresent(each ->
            answer.detail(leaderOf(each) + ". This answer assumes that it has the same records."));
    return partitions.stream()
        .filter(MissingReplicaWords::hasUncheckedOutage)
        .findFirst()
        .map(MissingReplicaWords::outagesOf);
  }

  /** Whether the search cannot show what some replica has missed in a long outage. */
  public static boolean mayAnyLackTombstones(KeyDiagnosis diagnosis) {
    return diagnosis.topics().stream()
        .flatMap(topic -> topic.partitions().stream())
        .anyMatch(MissingReplicaWords::hasUncheckedOutage);
  }

  private static boolean hasUncheckedOutage(TopicFacts.Searched searched) {
    return !searched.awayForLong().isEmpty() || searched.onlyReplicaAfterOutage().isPresent();
  }

  private static String outagesOf(TopicFacts.Searched searched) {
    return "Not all replicas of %s were given, and %s"
        .formatted(
            Shown.partition(searched.partition()),
            LongOutages.inWords(
                Stream.concat(
                        searched.onlyReplicaAfterOutage().stream(), searched.awayForLong().stream())
                    .sorted()
                    .toList()));
  }

  /** A key without a record may belong to any partition. */
  private static List<TopicFacts.Searched> partitionsOf(Answer answer, KeyDiagnosis diagnosis) {
    return answer
        .facts()
        .map(facts ->
            facts.all().stream().map(StoredKey::partition).distinct().map(facts.topic()::partition))
        .orElseGet(() -> diagnosis.topics().stream().flatMap(topic -> topic.partitions().stream()))
        .toList();
  }

  private static String leaderOf(TopicFacts.Searched searched) {
    return "Broker %d is the leader of %s, and was not given"
        .formatted(searched.missingLeader().orElseThrow(), Shown.partition(searched.partition()));
  }
}
