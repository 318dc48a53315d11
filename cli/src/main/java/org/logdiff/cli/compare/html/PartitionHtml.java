package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingGroup;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.compare.summary.ReaderLines;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.text.EffectLines;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Times;

/** Writes the summary of one partition as a section of the page, with its picture and proofs. */
final class PartitionHtml {
  private static final int MOST_SUMMARIES = 10;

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
   * @param proven how many of the findings get their proof
   */
  void write(PartitionSummary summary, int number, NumberedFindings shown, int proven)
      throws IOException {
    PartitionReport partition = summary.report();
    html.begin("section", "class", "partition", "id", id(number));
    html.begin("h2").text(summary.name() + " ");
    VerdictBadge.write(html, partition);
    html.endLine();
    facts(summary);
    if (number > 1 && partition.outline() != null) { // the first is on the first screen
      new OutlineFigure(html, partition, shown).draw();
    }
    article.impacts(summary);
    for (FindingGroup group : summary.groups()) {
      if (group.isMany()) {
        html.prose(
            "p",
            Times.readableIn(group.summary())
                + ". The first "
                + FindingGroup.FEW
                + " are shown; the JSON has all.",
            "class",
            "summary");
      }
    }
    html.element(
        "p", Phrases.capital(String.join(", ", summary.particulars())) + ".", "class", "extent");
    findingList(summary, shown, proven);
    new TimelineSection(html).write(partition, shown);
    if (summary.readers().isPresent()) {
      readers(summary.readers().get());
    }
    if (proven > 0) {
      html.element("h3", "Findings");
    }
    for (int i = 0; i < proven; i++) {
      article.write(shown.findings().get(i), shown.numbers().get(i));
    }
    new NotExaminedList(html).write("h3", partition.notExamined());
    new PartitionAppendix(html).write(summary);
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
        html.element("dt", fact.label()).prose("dd", Times.readableIn(fact.text()));
      }
      html.endLine();
    }
  }

  /** Lists each finding in one line, with a link to its proof if the page has that. */
  private void findingList(PartitionSummary summary, NumberedFindings shown, int proven)
      throws IOException {
    if (shown.count() == 0) {
      int known = summary.report().findingsKnown();
      html.element(
          "p",
          known == 0
              ? "No findings."
              : "No findings except " + Phrases.count(known, "known one", "known ones") + ".");
      return;
    }
    boolean isMany = shown.count() > MOST_SUMMARIES;
    html.element("h3", "What was found");
    html.begin("ul", "class", isMany ? "found many" : "found");
    for (int i = 0; i < shown.count(); i++) {
      Finding finding = shown.findings().get(i);
      int number = shown.numbers().get(i);
      String severity = Phrases.name(finding.severity());
      html.begin("li");
      if (i < proven) {
        html.element("a", "#" + number, "href", "#" + FindingArticle.id(number));
      } else {
        html.text("#" + number);
      }
      html.text(" ").element("span", severity, "class", "badge " + severity);
      html.text(" " + finding.kind().id() + FindingArticle.where(finding));
      if (!isMany) {
        html.element("div", finding.summary(), "class", "what");
        harm(finding);
      }
      html.end();
    }
    html.endLine();
    if (proven < shown.count()) {
      html.note("Those without a link have no proof on this page; the JSON has it.");
    }
    for (String sentence : summary.findingsLeftOut()) {
      html.note(sentence);
    }
  }

  /** The first thing that consumers see of the replica at fault. */
  private void harm(Finding finding) throws IOException {
    Optional<Effect> first =
        finding.effects().stream()
            .filter(effect -> effect.replica() != null)
            .filter(effect -> effect.replica().equals(finding.replica()))
            .findFirst();
    if (first.isPresent()) {
      html.element("div", EffectLines.of(finding, first.get()), "class", "harm");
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
