package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Impact;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Picture;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.cli.compare.summary.LossSheet;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.text.EffectLines;
import org.logdiff.cli.output.text.FindingWords;
import org.logdiff.cli.output.text.IndexTable;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Loss;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.PlacedFinding;

/** All about one finding. */
final class FindingArticle {
  /** Beyond, marks take the place of words. */
  private static final int MOST_COLUMNS = 4;

  private static final int MOST_IMPACTS = 20;

  private final HtmlWriter html;
  private final KeyLine keys;
  private final ExhibitItem exhibits;

  FindingArticle(HtmlWriter html, KeyLine keys, ExhibitItem exhibits) {
    this.html = html;
    this.keys = keys;
    this.exhibits = exhibits;
  }

  /**
   * Writes it.
   *
   * @param number on the page
   */
  void write(PlacedFinding placed, int number) throws IOException {
    Finding finding = placed.finding();
    String severity = Phrases.name(finding.severity());
    html.begin("article", "class", "finding " + severity, "id", id(number));
    html.begin("h4");
    html.element("span", "#" + number, "class", "number").text(" ");
    html.element("span", severity, "class", "badge " + severity).text(" ");
    html.text(finding.kind().id() + " in " + placed.partition() + where(finding)).endLine();
    html.prose("p", placed.sentence(), "class", "summary");
    if (finding.key() != null) {
      html.element("p", "Key: " + keys.of(finding), "class", "key");
    }
    Optional<Loss> loss = Loss.ofOnly(placed);
    if (loss.isPresent()) {
      loss(loss.get());
    }
    list("What consumers see", "ul", EffectLines.of(finding));
    html.begin("details").element("summary", "Evidence and reasoning");
    facts(finding);
    picture(finding.picture());
    reasoning(finding);
    exhibits(finding);
    html.end();
    html.endLine();
  }

  private void loss(Loss loss) throws IOException {
    html.begin("dl", "class", "facts");
    for (PartitionSummary.Fact fact : LossSheet.of(loss, keys)) {
      fact(fact.label(), fact.text());
    }
    html.endLine();
    Map<String, String> columns = IndexTable.columns(loss.indexEntries());
    if (columns.isEmpty()) {
      return;
    }
    html.element("h5", IndexTable.title(loss.first().finding().producerId()));
    html.begin("table", "class", "picture").begin("thead").begin("tr");
    for (String replica : columns.keySet()) {
      html.element("th", replica);
    }
    html.end().end().begin("tbody").begin("tr");
    for (String offsets : columns.values()) {
      html.element("td", offsets);
    }
    html.end().end().endLine();
  }

  /** What a partition's findings mean together. */
  void impacts(PartitionSummary partition) throws IOException {
    Map<String, List<Impact>> byLead = partition.impacts();
    if (!byLead.isEmpty()) {
      html.element("h3", "Effect on applications");
    }
    for (Map.Entry<String, List<Impact>> replica : byLead.entrySet()) {
      List<Impact> all = replica.getValue();
      html.element("p", replica.getKey() + ":").begin("ul");
      for (Impact impact : all.subList(0, Math.min(all.size(), MOST_IMPACTS))) {
        html.element("li", keys.of(impact.statement()));
      }
      if (all.size() > MOST_IMPACTS) {
        html.element("li", "and " + (all.size() - MOST_IMPACTS) + " more; the JSON has all.");
      }
      html.endLine();
    }
  }

  /** Of a finding's place on the page. */
  static String id(int number) {
    return "finding-" + number;
  }

  private static String where(Finding finding) {
    String on = finding.replica() == null ? "" : " on " + finding.replica();
    return finding.hasAssumedPlace() ? on : on + place(finding);
  }

  private static String place(Finding finding) {
    if (finding.offset() != null) {
      return " at offset " + finding.offset();
    }
    return finding.candidateOffsets().isEmpty()
        ? ""
        : ", somewhere in " + Phrases.offsets(finding.candidateOffsets());
  }

  private void facts(Finding finding) throws IOException {
    html.begin("dl", "class", "facts");
    if (finding.producerId() != null) {
      fact("producer id", Long.toString(finding.producerId()));
    }
    if (finding.hasAssumedPlace()) {
      fact("offset", "probably" + place(finding));
    }
    fact("basis", FindingWords.certainty(finding.confidence()));
    fact("fingerprint", finding.fingerprint());
    html.endLine();
  }

  private void fact(String name, String value) throws IOException {
    html.begin("div").element("dt", name).element("dd", value).end();
  }

  private void picture(Picture picture) throws IOException {
    if (picture == null) {
      return;
    }
    html.element("h5", "Which replica has what");
    boolean inWords = picture.replicas().size() <= MOST_COLUMNS;
    if (!inWords) {
      html.element(
          "p",
          "# has it, - lacks it, X different or damaged, . outside its log; from left to right: "
              + String.join(", ", picture.replicas()),
          "class",
          "note");
    }
    html.begin("table", "class", "picture").begin("thead").begin("tr");
    html.element("th", "offset");
    for (String replica : inWords ? picture.replicas() : List.of("replicas")) {
      html.element("th", replica);
    }
    html.element("th", "what").end().end().begin("tbody");
    for (Picture.Row row : picture.rows()) {
      html.begin("tr", "class", row.isSubject() ? "subject" : "other");
      html.element("th", (row.isSubject() ? "\u25b8 " : "") + offsets(row.offsets()));
      StringBuilder marks = new StringBuilder();
      for (Picture.Cell cell : row.cells()) {
        if (inWords) {
          html.element("td", Phrases.cell(cell), "class", Phrases.name(cell));
        }
        marks.append(Phrases.mark(cell));
      }
      if (!inWords) {
        html.element("td", marks.toString(), "class", "marks");
      }
      html.element("td", row.what()).end();
    }
    html.end().endLine();
  }

  private static String offsets(OffsetRange range) {
    return range.first() == range.last()
        ? Long.toString(range.first())
        : range.first() + "\u2013" + range.last();
  }

  private void reasoning(Finding finding) throws IOException {
    if (!finding.reasoning().isEmpty()) {
      html.element("h5", "Reasoning").begin("ol", "class", "reasoning");
      for (Step step : finding.reasoning()) {
        html.begin("li").text(step.statement() + " ");
        confidence(html, step.confidence());
        html.end();
      }
      html.endLine();
    }
    list("Kafka's rules behind this", "ul", FindingWords.rules(finding));
    list("Assumptions", "ul", finding.assumptions());
    for (Reading reading : finding.readings()) {
      list(
          FindingWords.cause(finding, reading),
          "ul",
          reading.assumptions().isEmpty()
              ? List.of("This needs no further assumption.")
              : reading.assumptions());
    }
  }

  /** How a statement is known, after it. */
  static void confidence(HtmlWriter html, Confidence confidence) throws IOException {
    String word = confidence.name().toLowerCase(Locale.ROOT);
    html.begin("span", "class", "how " + word).text(word);
    html.end();
  }

  private void list(String title, String element, List<String> items) throws IOException {
    if (items.isEmpty()) {
      return;
    }
    html.element("h5", title).begin(element);
    for (String item : items) {
      html.element("li", item);
    }
    html.endLine();
  }

  private void exhibits(Finding finding) throws IOException {
    if (finding.exhibits().isEmpty()) {
      return;
    }
    html.element("h5", "Evidence (" + finding.exhibits().size() + ")")
        .begin("ul", "class", "exhibits");
    for (Exhibit exhibit : finding.exhibits()) {
      exhibits.write(exhibit);
    }
    html.endLine();
  }
}
