package org.logdiff.cli.output.text;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.cli.console.Paint.Style;

/**
 * Everything about one finding, in the order in which a reader asks: what it does and since when,
 * then how it is known.
 */
public final class FindingSection {
  private final Page page;
  private final KeyLine keys;
  private final PictureDrawing pictures;

  public FindingSection(Page page, KeyLine keys) {
    this.page = page;
    this.keys = keys;
    this.pictures = new PictureDrawing(page);
  }

  public void render(Finding finding) throws IOException {
    render(finding, Map.of());
  }

  /**
   * @param loss labelled lines that take the place of the offset and the transaction's names
   */
  public void render(Finding finding, Map<String, String> loss) throws IOException {
    body(finding, loss);
    page.blank();
    page.paragraph(2, "Fingerprint: " + finding.fingerprint());
  }

  private void body(Finding finding, Map<String, String> loss) throws IOException {
    page.blank();
    page.heading(0, Phrases.style(finding.severity()), title(finding));
    page.paragraph(2, FindingCertainty.summaryOf(finding));
    for (Map.Entry<String, String> line : loss.entrySet()) {
      page.spaced(2, line.getKey() + ": ", line.getValue());
    }
    if (loss.isEmpty() && finding.hasAssumedPlace()) {
      page.item(2, "Offset: ", "probably" + where(finding) + ", if the assumptions below hold");
    }
    if (finding.key() != null) {
      page.item(2, "Key: ", keys.of(finding) + keys.howToShow(finding.key().bytes()));
    }
    if (finding.producerId() != null) {
      page.paragraph(2, "Producer id: " + finding.producerId());
    }
    if (loss.isEmpty()) {
      transaction(finding);
    }
    proof(finding);
  }

  private void transaction(Finding finding) throws IOException {
    LossDetail loss = finding.detail().loss();
    if (loss.transactionalId() != null) {
      page.spaced(2, "Transactional id: ", keys.quoted(loss.transactionalId()));
    }
    if (loss.keys() != null && loss.keys().count() > 0) {
      KeyLine line = keys.among("", loss.keys().examples(), finding.exhibits());
      List<String> examples = line.inShort("", loss.keys().examples(), finding.exhibits());
      page.spaced(
          2,
          "Keys: ",
          examples.isEmpty()
              ? "hidden" + keys.howToShow("keys")
              : String.join(", ", examples)
                  + (loss.keys().count() > examples.size() ? " and more" : ""));
    }
  }

  private void proof(Finding finding) throws IOException {
    bullets("What consumers see", EffectLines.of(finding));
    timeline(finding.timeline());
    if (finding.picture() != null) {
      title("Which replica has what");
      pictures.render(finding.picture());
    }
    reasoning(finding.reasoning());
    bullets("Kafka's rules behind this", FindingWords.rules(finding));
    certainty(finding);
    exhibits(finding.exhibits());
  }

  /** The first few by a line, and the very first in full. */
  public void render(FindingGroup group) throws IOException {
    page.blank();
    page.heading(0, Phrases.style(group.first().severity()), title(group));
    page.paragraph(2, group.summary());
    for (Finding finding : group.findings().subList(0, FindingGroup.FEW)) {
      page.item(
          2,
          "- ",
          FindingCertainty.summaryOf(finding)
              + (finding.key() == null ? "" : "; key: " + keys.of(finding)));
    }
    page.item(
        2,
        "- ",
        "and "
            + (group.count() - FindingGroup.FEW)
            + " more: --all and --json list each. The proof of the first follows.");
    page.paragraph(2, "Fingerprint: " + Aliases.lasting(group));
    body(group.first(), Map.of());
  }

  public void renderBriefly(FindingGroup group) throws IOException {
    for (FindingGroup told :
        group.isMany()
            ? List.of(group)
            : group.findings().stream()
                .map(finding -> new FindingGroup(List.of(finding)))
                .toList()) {
      page.paragraph(2, told.isMany() ? title(told) : title(told.first()));
      page.paragraph(2, "Fingerprint: " + told.fingerprint());
    }
  }

  private static String title(FindingGroup group) {
    Finding first = group.first();
    return Phrases.tally(group.findings())
        + ": "
        + first.kind().id()
        + (first.replica() == null ? "" : " on " + first.replica());
  }

  public static String title(Finding finding) {
    return Phrases.name(finding.severity())
        + ": "
        + finding.kind().id()
        + (finding.replica() == null ? "" : " on " + finding.replica())
        + (finding.hasAssumedPlace() ? "" : where(finding));
  }

  private static String where(Finding finding) {
    if (finding.offset() != null) {
      return " at offset " + finding.offset();
    }
    return finding.candidateOffsets().isEmpty()
        ? ""
        : " somewhere in " + Phrases.offsets(finding.candidateOffsets());
  }

  private void reasoning(List<Step> steps) throws IOException {
    if (!steps.isEmpty()) {
      title("Reasoning");
    }
    int number = 1;
    for (Step step : steps) {
      page.item(
          4, number++ + ". ", step.statement() + " [" + Phrases.name(step.confidence()) + "]");
    }
  }

  /** One sentence, each clause with how it is known. */
  private void timeline(List<TimelineEntry> clauses) throws IOException {
    if (!clauses.isEmpty()) {
      title("When");
      page.paragraph(
          4,
          clauses.stream()
              .map(clause -> clause.statement() + " [" + Phrases.name(clause.confidence()) + "]")
              .collect(Collectors.joining("; ")));
    }
  }

  private void certainty(Finding finding) throws IOException {
    title("How sure");
    page.paragraph(4, FindingWords.certainty(finding.confidence()));
    if (!finding.assumptions().isEmpty()) {
      page.paragraph(4, "Assumptions:");
      bullets(finding.assumptions());
    }
    for (Reading reading : finding.readings()) {
      page.paragraph(4, FindingWords.cause(finding, reading));
      bullets(reading.assumptions());
    }
  }

  private void exhibits(List<Exhibit> exhibits) throws IOException {
    if (!exhibits.isEmpty()) {
      title("Evidence");
    }
    for (Exhibit exhibit : exhibits) {
      page.path(4, "- ", exhibit.file().toString());
      String place = FindingWords.place(exhibit, page.brokerNames());
      page.paragraph(6, (place.isEmpty() ? "" : place + ": ") + exhibit.shows());
    }
  }

  private void bullets(String title, List<String> items) throws IOException {
    if (!items.isEmpty()) {
      title(title);
    }
    bullets(items);
  }

  private void bullets(List<String> items) throws IOException {
    for (String item : items) {
      page.item(4, "- ", item);
    }
  }

  private void title(String text) throws IOException {
    page.blank();
    page.heading(2, Style.STRONG, text);
  }
}
