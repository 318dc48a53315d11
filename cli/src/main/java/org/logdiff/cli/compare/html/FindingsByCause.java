package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;

/**
 * The findings of all partitions, in the order of the first screen's causes. Of the findings with
 * one cause and one id, the first is shown with its proof, and the others are folded away.
 */
final class FindingsByCause {
  /** A page with so few findings has the proof of each. */
  private static final int FEW_FINDINGS = 10;

  private static final int MOST_PROOFS = 200;
  private static final int MOST_LISTED_ALIKE = 200;
  private static final int MOST_LISTED = 2000;

  /** Findings with one cause and one id. */
  private final List<List<PlacedFinding>> groups = new ArrayList<>();

  /** Of the findings that the page lists. */
  private final Map<Finding, Integer> numbers = new IdentityHashMap<>();

  private final boolean provesAll;
  private int proofs;

  /**
   * @param numbered all findings, in the order of their numbers
   * @param sections the partitions whose pictures and timelines link to their findings
   * @param provesAll whether the findings that are folded away get their proofs too
   */
  FindingsByCause(
      Causes causes,
      Stream<PlacedFinding> numbered,
      List<PartitionSummary> sections,
      boolean provesAll) {
    Map<List<String>, Integer> all = new HashMap<>();
    AtomicInteger last = new AtomicInteger();
    numbered.forEachOrdered(placed -> all.put(identity(placed), last.incrementAndGet()));
    for (List<PlacedFinding> cause : causes.findingsByCause()) {
      groups.addAll(
          cause.stream()
              .collect(
                  Collectors.groupingBy(
                      placed -> placed.finding().kind(),
                      LinkedHashMap::new,
                      Collectors.toCollection(ArrayList::new)))
              .values());
    }
    // The example of a group should be a finding that all consumers can see.
    groups.forEach(group ->
        group.sort(Comparator.comparing(placed -> dependsOnIsolationLevel(placed.finding()))));
    Set<Finding> linked = Collections.newSetFromMap(new IdentityHashMap<>());
    sections.forEach(section -> linked.addAll(NumberedFindings.drawn(section)));
    for (List<PlacedFinding> group : groups) {
      for (int i = 0; i < group.size(); i++) {
        Finding finding = group.get(i).finding();
        if (i == 0
            || linked.contains(finding)
            || (i < MOST_LISTED_ALIKE && numbers.size() < MOST_LISTED)) {
          numbers.put(finding, all.get(identity(group.get(i))));
        }
      }
    }
    this.provesAll = provesAll || numbers.size() <= FEW_FINDINGS;
  }

  private static boolean dependsOnIsolationLevel(Finding finding) {
    return finding.kind() == FindingKind.LOST_TOMBSTONE
        && finding.effects().stream().anyMatch(effect -> effect.isolationLevel() != null);
  }

  /** An example of many markers is another object than the same finding in a list of them all. */
  private static List<String> identity(PlacedFinding placed) {
    Finding finding = placed.finding();
    return Arrays.asList(
        placed.partition(), finding.replica(), finding.fingerprint(), finding.summary());
  }

  /** The findings that the picture and the timeline of a partition with a section show. */
  NumberedFindings of(PartitionSummary section) {
    List<Finding> drawn = NumberedFindings.drawn(section);
    return new NumberedFindings(drawn, drawn.stream().map(numbers::get).toList());
  }

  /** Writes nothing if there are no findings. */
  void write(HtmlWriter html, FindingArticle article, KeyLine keys) throws IOException {
    if (groups.isEmpty()) {
      return;
    }
    html.begin("section", "class", "findings").element("h2", "Findings");
    boolean hasSimilar = groups.stream().anyMatch(group -> group.size() > 1);
    for (List<PlacedFinding> group : groups) {
      if (hasSimilar) {
        html.element("h3", title(group));
      }
      proofs++;
      article.write(group.get(0), number(group.get(0)));
      if (group.size() > 1) {
        similar(
            html, article, keys, group.subList(1, group.size()), PlacedFinding.count(group) - 1);
      }
    }
    html.endLine();
  }

  private static String title(List<PlacedFinding> group) {
    List<String> replicas = PlacedFinding.replicas(group);
    List<String> partitions = PlacedFinding.partitions(group);
    return group.get(0).finding().kind().id()
        + (replicas.isEmpty() ? "" : " on " + Words.some(replicas, FindingGroup.FEW))
        + ": "
        + Phrases.tally(group.stream().map(PlacedFinding::finding).toList())
        + " in "
        + (partitions.size() == 1 ? partitions.get(0) : partitions.size() + " partitions");
  }

  private void similar(
      HtmlWriter html, FindingArticle article, KeyLine keys, List<PlacedFinding> others, long count)
      throws IOException {
    html.begin("details", "class", "similar")
        .element("summary", Figures.count(count, "similar finding"));
    List<PlacedFinding> listed =
        others.stream().filter(placed -> numbers.containsKey(placed.finding())).toList();
    int proven = provesAll ? Math.max(0, Math.min(listed.size(), MOST_PROOFS - proofs)) : 0;
    proofs += proven;
    for (PlacedFinding placed : listed.subList(0, proven)) {
      article.write(placed, number(placed));
    }
    if (proven < listed.size()) {
      html.begin("ul", "class", "found");
      for (PlacedFinding placed : listed.subList(proven, listed.size())) {
        line(html, keys, placed);
      }
      html.endLine();
      html.note("For the proof of one of these, write the page with --finding FINGERPRINT.");
    }
    if (listed.size() < count) {
      html.note(
          Figures.count(count - listed.size(), "more finding is", "more findings are")
              + " not listed; --json lists them, and --keys their keys.");
    }
    html.endLine();
  }

  private void line(HtmlWriter html, KeyLine keys, PlacedFinding placed) throws IOException {
    Finding finding = placed.finding();
    html.begin("li", "id", FindingArticle.id(number(placed)));
    html.element("strong", "#" + number(placed) + " " + placed.partition());
    html.text(": " + FindingCertainty.summaryOf(finding));
    html.element(
        "div",
        (finding.key() == null ? "" : "key " + keys.of(finding) + "; ")
            + "fingerprint "
            + finding.fingerprint(),
        "class",
        "note");
    html.endLine();
  }

  private int number(PlacedFinding placed) {
    return numbers.get(placed.finding());
  }
}
