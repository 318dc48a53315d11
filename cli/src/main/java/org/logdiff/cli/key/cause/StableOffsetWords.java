package org.logdiff.cli.key.cause;

import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.KeyCause;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.command.key.Write;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;

/** Adds to the answer about a key that read_committed consumers stop before its latest record. */
public final class StableOffsetWords {
  /** The answers for these causes promise no record to such consumers. */
  private static final Set<KeyCause> UNAFFECTED =
      EnumSet.of(KeyCause.ABOVE_HIGH_WATERMARK, KeyCause.UNCOMMITTED_VALUE, KeyCause.DELETED);

  private StableOffsetWords() {}

  /**
   * @param compared empty if the key's partition was not compared
   */
  public static void addTo(Answer answer, Optional<Assessment> compared) {
    KeyAnswer facts = answer.facts().orElseThrow();
    StoredKey key = facts.subject();
    if (key.stops().isEmpty() || UNAFFECTED.contains(facts.cause())) {
      return;
    }
    Write latest =
        Stream.concat(key.value().stream(), key.tombstone().stream())
            .max(Comparator.comparingLong(Write::offset))
            .orElseThrow();
    List<AffectedTransaction> stuck =
        AffectedTransaction.among(
            compared.map(Assessment::findings).orElse(List.of()),
            each ->
                each.records().stream().allMatch(records -> records.first() <= latest.offset())
                    && key.stops().stream().anyMatch(stop -> isOpenOn(stop, each)));
    List<StoredKey.Stop> stops =
        key.stops().stream()
            .filter(
                stop -> !stop.mayBeLag() || stuck.stream().anyMatch(each -> isOpenOn(stop, each)))
            .toList();
    boolean isSaid = facts.cause() == KeyCause.TOMBSTONE_BEYOND_LAST_STABLE_OFFSET;
    if (stops.isEmpty() || (isSaid && stuck.isEmpty())) {
      return;
    }
    if (!isSaid) {
      answer
          .details()
          .add(
              0,
              "Once the last stable offset has advanced, "
                  + Character.toLowerCase(answer.summary().charAt(0))
                  + answer.summary().substring(1));
    }
    answer.summary(summary(key, latest, stops, compared));
    String partition = key.partition().toString();
    if (stuck.isEmpty()) {
      Answer.Step ask =
          new Answer.Step(
              "Find out whether waiting helps:",
              Optional.of(
                  Command.of(
                      "logdiff txns",
                      Command.DIRS,
                      ComparisonWords.selected(partition),
                      "--open")));
      answer.advice().remove(ask);
      answer.advice().add(0, ask);
    } else {
      answer
          .details()
          .add(
              0,
              "Waiting does not help: " + FindingCertainty.summaryOf(stuck.get(0).finding()) + ".");
      ComparisonWords.adviseOnlyPlan(answer, partition);
    }
  }

  private static boolean isOpenOn(StoredKey.Stop stop, AffectedTransaction transaction) {
    return transaction
        .servedBy(stop.replica())
        .equals(Optional.of(AffectedTransaction.Served.OPEN));
  }

  private static String summary(
      StoredKey key, Write latest, List<StoredKey.Stop> stops, Optional<Assessment> compared) {
    Optional<StoredKey.Stop> leader =
        stops.stream()
            .filter(stop ->
                compared
                    .flatMap(partition ->
                        partition
                            .replica(stop.replica())
                            .filter(replica -> partition.placement().isLeader(replica.broker())))
                    .isPresent())
            .findFirst();
    List<String> names = stops.stream().map(StoredKey.Stop::replica).toList();
    boolean isOnAll = names.containsAll(key.servedBy().keySet());
    return "%s with read_committed do not get the %s at %s, because an open transaction holds the last stable offset at %s%s."
        .formatted(
            isOnAll || leader.isPresent()
                ? "Consumers"
                : "If " + String.join(" or ", names) + " is the leader, consumers",
            latest.isTombstone() ? "tombstone" : "value",
            AnswerWords.at(key, latest),
            leader.map(List::of).orElse(stops).stream()
                .map(stop -> Long.toString(stop.lastStableOffset()))
                .distinct()
                .collect(Collectors.joining(" or ")),
            isOnAll
                ? ""
                : leader.map(stop -> " on " + stop.replica() + ", the leader").orElse(" there"));
  }
}
