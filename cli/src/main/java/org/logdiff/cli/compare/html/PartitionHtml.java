package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.compare.summary.ReaderLines;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.text.Phrases;

/** Writes the summary of one partition as a section of the page, with its picture and timeline. */
final class PartitionHtml {
  private final HtmlWriter html;
  private final FindingArticle article;

  PartitionHtml(HtmlWriter html, FindingArticle article) {
    this.html = html;
    this.article = article;
  }

  /**
   * Writes the section.
   *
   * @param number of the partition on the page
   * @param isFolded whether only its name and verdict are shown until it is opened
   */
  void write(PartitionSummary summary, int number, NumberedFindings shown, boolean isFolded)
      throws IOException {
    PartitionReport partition = summary.report();
    html.begin(isFolded ? "details" : "section", "class", "partition", "id", id(number));
    html.begin(isFolded ? "summary" : "h2").text(summary.name() + " ");
    VerdictBadge.write(html, partition);
    html.text(isFolded ? " " + Phrases.tally(partition.findings()) : "").endLine();
    facts(summary);
    if (number > 1 && partition.outline() != null) { // the first is on the first screen
      new OutlineFigure(html, partition, shown).draw();
    }
    article.impacts(summary);
    html.element(
        "p", Words.capital(String.join(", ", summary.particulars())) + ".", "class", "extent");
    findingLinks(summary, shown);
    new TimelineSection(html).write(partition, shown);
    if (summary.readers().isPresent()) {
      readers(summary.readers().get());
    }
    new NotExaminedList(html).write("h3", partition.notExamined());
    new PartitionAppendix(html).write(summary, isFolded);
    html.endLine();
  }

  static String id(int number) {
    return "partition-" + number;
  }

  private void facts(PartitionSummary summary) throws IOException {
    Optional<String> consequence = summary.consequence();
    if (consequence.isPresent()) {
      html.prose("p", consequence.get());
    }
    List<PartitionSummary.Fact> facts = summary.facts();
    if (!facts.isEmpty()) {
      html.begin("dl", "class", "brief");
      for (PartitionSummary.Fact fact : facts) {
        html.element("dt", fact.label()).afterLabel("dd", Times.readableIn(fact.text()));
      }
      html.endLine();
    }
  }

  private void findingLinks(PartitionSummary summary, NumberedFindings shown) throws IOException {
    if (shown.findings().isEmpty()) {
      int known = summary.report().findingsKnown();
      html.element(
          "p",
          known == 0
              ? "No findings."
              : "No findings except " + Figures.count(known, "known one") + ".");
      return;
    }
    html.begin("p").text("Findings:");
    for (int number : shown.numbers().stream().sorted().toList()) {
      html.text(" ").element("a", "#" + number, "href", "#" + FindingArticle.id(number));
    }
    long others = FurtherKeys.count(summary.report().findings()) - shown.findings().size();
    html.text(others > 0 ? " and " + others + " more like them" : "").endLine();
    for (String sentence : summary.findingsLeftOut()) {
      html.note(sentence);
    }
  }

  private void readers(List<GroupStanding> readers) throws IOException {
    html.element("h3", ReaderLines.TITLE).begin("ul", "class", "found");
    for (GroupStanding reader : readers) {
      html.begin("li")
          .element("strong", ReaderLines.lead(reader))
          .element("div", Times.readableIn(reader.statement()), "class", "what")
          .end();
    }
    html.endLine();
    html.note(readers.isEmpty() ? ReaderLines.NOBODY : GroupStanding.CAVEAT);
  }
}
