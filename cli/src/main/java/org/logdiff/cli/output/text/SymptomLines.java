package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.Words;

/** What consumers get from one broker in each of its partitions, now and under another leader. */
final class SymptomLines {
  private static final int SYMPTOMS_SHOWN = 3;

  private final String broker;
  private final List<PlacedFinding> findings;
  private final List<String> partitions;

  SymptomLines(String broker, List<PlacedFinding> findings) {
    this.broker = broker;
    this.findings = findings;
    partitions = PlacedFinding.partitions(findings);
  }

  boolean areSeveral() {
    return symptoms(findings).size() > 1;
  }

  /** By symptom, the gravest first. */
  private static Map<Symptom, List<PlacedFinding>> symptoms(List<PlacedFinding> some) {
    Map<Symptom, List<PlacedFinding>> bySymptom = new EnumMap<>(Symptom.class);
    for (PlacedFinding placed : some) {
      bySymptom.computeIfAbsent(Symptom.of(placed), any -> new ArrayList<>()).add(placed);
    }
    bySymptom.remove(Symptom.NONE_SEEN);
    return bySymptom;
  }

  /** A line for each symptom in the partitions that the broker is the leader of. */
  List<String> now() {
    List<String> points = new ArrayList<>();
    symptoms(findings.stream().filter(PlacedFinding::isOnLeader).toList())
        .forEach((symptom, alike) ->
            points.add(
                alike.stream().map(Present::of).max(Comparator.naturalOrder()).orElseThrow().words()
                    + (partitions.size() == 1
                        ? ""
                        : " in " + Phrases.partitions(PlacedFinding.partitions(alike)))
                    + ": "
                    + symptom.words()
                    + place(symptom, alike)
                    + "."));
    return points;
  }

  /** One line for all other partitions. */
  Optional<String> later() {
    List<PlacedFinding> others = findings.stream().filter(placed -> !placed.isOnLeader()).toList();
    List<String> clauses = new ArrayList<>();
    symptoms(others)
        .forEach((symptom, alike) ->
            clauses.add(
                (others.getFirst().isLeaderKnown() ? symptom.future() : symptom.words())
                    + place(symptom, alike)));
    if (clauses.isEmpty()) {
      return partitions.size() == 1 || others.isEmpty()
          ? Optional.empty()
          : Optional.of(
              "No effect on consumers was found in "
                  + Phrases.partitions(PlacedFinding.partitions(others))
                  + ".");
    }
    String names = Phrases.partitions(PlacedFinding.partitions(others));
    String effects = Words.and(clauses.subList(0, Math.min(clauses.size(), SYMPTOMS_SHOWN))) + ".";
    if (!others.getFirst().isLeaderKnown()) {
      return Optional.of(
          (partitions.size() == 1 ? "" : "Affected: " + names + ". ")
              + "If "
              + broker
              + " is the leader, "
              + effects);
    }
    if (others.stream().anyMatch(placed -> Exposure.of(placed).mayBeFollowerRead())) {
      return Optional.of(
          (partitions.size() == 1 ? "If " : "In " + names + ", if ")
              + broker
              + " is read as a follower or becomes the leader, "
              + effects);
    }
    return Optional.of(
        (partitions.size() == 1
                ? "If "
                : PlacedFinding.hasUnseenLeader(others)
                    ? "In " + names + ", if "
                    : "Not happening now in " + names + ", but if ")
            + broker
            + " becomes the leader, "
            + effects);
  }

  private String place(Symptom symptom, List<PlacedFinding> alike) {
    return symptom == Symptom.STUCK && partitions.size() == 1
        ? " at offset " + Symptom.stuckAt(alike.get(0).finding()).orElseThrow()
        : "";
  }
}
