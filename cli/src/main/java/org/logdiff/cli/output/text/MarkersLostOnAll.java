package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.transaction.health.LostOnAllFindings;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.output.text.Summary.Paragraph;

/** The markers that all replicas have lost in a change of leader. */
record MarkersLostOnAll(List<PlacedFinding> findings) implements CauseParagraph {
  private static final int SHOWN = 3;

  MarkersLostOnAll {
    findings = findings.stream().sorted(Comparator.comparing(Symptom::of)).toList();
  }

  @Override
  public Urgency urgency() {
    return Urgency.AFFECTS_CONSUMERS_NOW;
  }

  @Override
  public Optional<String> consequence() {
    PlacedFinding first = findings.get(0);
    if (Symptom.of(first).isPast()) {
      return Optional.of(Words.capital(Symptom.of(first).words()) + ".");
    }

    boolean isOnAll = isOnAll(first) && !mayHaveEndedElsewhere(first);
    return Optional.of(
        (isOnAll
                ? "Whichever broker leads, "
                : "If " + String.join(" or ", serving(first)) + " is the leader, ")
            + (first.finding().certainty() == FindingCertainty.PROVEN ? "" : "most likely ")
            + Symptom.of(first).words()
            + ".");
  }

  /**
   * Whether only one replica is known to have the transaction open. That replica may be behind, and
   * a later marker may have ended the transaction on the others.
   */
  private boolean mayHaveEndedElsewhere(PlacedFinding placed) {
    return Symptom.stuckAt(placed.finding()).isPresent()
        && findings.stream()
                .filter(each -> each.finding().fingerprint().equals(placed.finding().fingerprint()))
                .filter(each -> Symptom.stuckAt(each.finding()).isPresent())
                .flatMap(each -> serving(each).stream())
                .distinct()
                .count()
            == 1;
  }

  /** By partition, whether consumers are affected now. */
  Map<String, Present> present() {
    Map<String, Present> all = new LinkedHashMap<>();
    findings.forEach(each -> all.merge(each.partition(), Present.of(each), Present::graver));
    return all;
  }

  private static List<String> serving(PlacedFinding placed) {
    return placed.finding().effects().stream()
        .flatMap(effect -> effect.replicas().stream())
        .toList();
  }

  static boolean isOnAll(PlacedFinding placed) {
    int serving = serving(placed).size();
    return placed.assessment() == null
        || serving == 0
        || serving >= placed.assessment().replicas().size();
  }

  @Override
  public Paragraph shortParagraph(boolean namesPartitions, boolean isFirst) {
    return new Paragraph(
        Paint.Style.BAD,
        heading(namesPartitions, Phrases::partitionsInShort),
        List.of(point(findings.get(0), PlacedFinding.partitions(findings).size() > 1)));
  }

  @Override
  public Paragraph paragraph(boolean namesPartitions, boolean isFirst) {
    List<String> partitions = PlacedFinding.partitions(findings);
    // The check has the same finding on each replica.
    List<String> all =
        findings.stream().map(each -> point(each, partitions.size() > 1)).distinct().toList();
    List<String> points = new ArrayList<>(all.subList(0, Math.min(SHOWN, all.size())));
    if (all.size() > SHOWN) {
      points.add("--verbose has " + (all.size() - SHOWN) + " more.");
    }
    points.add(cause());
    return new Paragraph(Paint.Style.BAD, heading(namesPartitions, Phrases::partitions), points);
  }

  private String heading(boolean namesPartitions, Function<List<String>, String> naming) {
    List<String> partitions = PlacedFinding.partitions(findings);
    return "error: "
        + findings.get(0).finding().kind().id()
        + (namesPartitions && !partitions.isEmpty() ? " in " + naming.apply(partitions) : "");
  }

  /** Below rows that identify the markers. */
  Paragraph paragraphBelowRows(Room room) {
    if (room.isTight()) {
      return new Paragraph(causeInShort());
    }
    return new Paragraph(
        cause()
            + " No rebuild restores "
            + (findings.size() == 1 ? "that marker." : "those markers."));
  }

  private String point(PlacedFinding placed, boolean namesPartition) {
    Finding finding = placed.finding();
    String id = finding.detail().loss().transactionalId();
    return (namesPartition ? placed.partition() + ": " : "")
        + placed.sentence()
        + (id == null ? "" : " The transactional id is " + id + ".")
        + " "
        + Words.capital(
            (mayHaveEndedElsewhere(placed) ? "on " + serving(placed).get(0) + ", " : "")
                + finding.effects().get(0).statement())
        + ".";
  }

  /** One example of each kind of cause. */
  private String cause() {
    Map<LifeEvent, List<PlacedFinding>> byEvent = new LinkedHashMap<>();
    findings.forEach(each ->
        byEvent
            .computeIfAbsent(
                each.finding().fault() == null ? LifeEvent.UNKNOWN : each.finding().fault().event(),
                any -> new ArrayList<>())
            .add(each));
    List<String> sentences = new ArrayList<>();
    for (List<PlacedFinding> alike : byEvent.values()) {
      List<String> partitions = PlacedFinding.partitions(alike);
      sentences.add(
          (PlacedFinding.partitions(findings).size() > 1 ? partitions.get(0) + ": " : "")
              + LostOnAllFindings.causeOf(alike.get(0).finding())
              + (partitions.size() > 1
                  ? " The same happened in "
                      + Words.some(partitions.subList(1, partitions.size()), SHOWN)
                      + "."
                  : ""));
    }
    return String.join(" ", sentences);
  }

  private String causeInShort() {
    boolean areSkipped =
        findings.stream()
            .map(each -> each.finding().fault())
            .allMatch(fault -> fault != null && fault.event() == LifeEvent.NO_LEADER);
    List<String> partitions = PlacedFinding.partitions(findings);
    return "All replicas of "
        + Words.some(partitions, SHOWN)
        + (findings.stream()
                .noneMatch(each -> each.finding().certainty() == FindingCertainty.PROVEN)
            ? " probably"
            : "")
        + (findings.size() == 1 ? " lack a marker" : " lack markers")
        + (areSkipped ? " (KAFKA-20734)." : ".");
  }
}
