package org.logdiff.cli.closing;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.cli.output.html.HtmlWriter;
import org.logdiff.cli.output.html.PageHead;

/** The closing document for people. It leads with the result, and has no command of the plan. */
final class ClosingPage {
  private static final int MOST_ITEMS = 40;
  private static final int MOST_NAMES = 5;

  private final ClosingJson closing;
  private final HtmlWriter html;

  private ClosingPage(ClosingJson closing, Appendable out) {
    this.closing = closing;
    html = new HtmlWriter(out, BrokerNames.STORED);
  }

  static String of(ClosingJson closing) throws IOException {
    StringBuilder page = new StringBuilder();
    new ClosingPage(closing, page).write();
    return page.toString();
  }

  private void write() throws IOException {
    boolean isRepaired = closing.status().equals(ClosingJson.REPAIRED);
    html.doctype();
    html.begin("html", "lang", "en");
    PageHead.write(html, "logdiff: " + (isRepaired ? "repaired" : "not repaired yet"));
    html.begin("body").begin("header", "class", isRepaired ? "consistent" : "undetermined");
    html.element("h1", isRepaired ? closing.summary() : "Not repaired yet.");
    if (isRepaired && !closing.forApplications().isEmpty()) {
      html.element("p", "Work is left for the applications.");
    }
    html.element(
        "p", "Closing report by logdiff " + closing.tool().version() + ".", "class", "kind");
    html.endLine().begin("main");
    if (!isRepaired) {
      section("What is still open", closing.stillOpen(), "");
    }
    boolean hasEvidence = !closing.backups().isEmpty();
    section(
        "What was wrong",
        closing.losses().stream().map(ClosingPage::inWords).toList(),
        hasEvidence ? "The backup shows no fault." : "The repair has not compared a backup yet.");
    if (!closing.losses().isEmpty()) {
      section(
          "Who may have read it",
          closing.readers().stream().map(ClosingPage::inWords).toList(),
          "The backup shows no group that has read wrong data.");
      html.note(GroupStanding.CAVEAT);
    }
    section(
        "What is left for the applications",
        closing.forApplications(),
        "The plan has no step for them.");
    if (!closing.losses().isEmpty()) {
      sinceWhen();
    }
    changes();
    section(
        "What was proven afterwards",
        closing.proofs().stream().map(each -> time(each.at()) + ": " + each.summary()).toList(),
        "Nothing was proven.");
    if (hasEvidence) {
      evidence();
    }
    html.endLine().endLine().endLine();
  }

  private void sinceWhen() throws IOException {
    section(
        "Since when",
        closing.timeline().stream()
            .map(each ->
                time(each.path("at").asString("")) + ": " + each.path("summary").asString(""))
            .toList(),
        "The backup does not show that. The controllers' metadata log has the outages and the leaders.");
    for (String cause : closing.causes()) {
      html.element("p", cause);
    }
  }

  /** One line for each step, which opens to show its requests. */
  private void changes() throws IOException {
    html.element("h2", "What was changed");
    if (closing.changes().isEmpty()) {
      html.element("p", "Nothing was changed.");
    }
    List<List<ClosingJson.ChangeJson>> steps = new ArrayList<>();
    for (ClosingJson.ChangeJson change : closing.changes()) {
      if (steps.isEmpty()
          || !steps.getLast().getLast().step().equals(change.step())
          || !steps.getLast().getLast().by().equals(change.by())) {
        steps.add(new ArrayList<>());
      }
      steps.getLast().add(change);
    }
    for (List<ClosingJson.ChangeJson> step : steps) {
      ClosingJson.ChangeJson first = step.getFirst();
      html.begin("details")
          .element("summary", "%s, %s: %s".formatted(time(first.at()), first.by(), first.step()));
      list(step.stream().map(each -> time(each.at()) + ": " + each.summary()).toList());
      html.endLine();
    }
  }

  private void evidence() throws IOException {
    html.element("h2", "The evidence");
    html.element(
        "p",
        "The repair's folder has the replicas as they were, with their keys and values, so do not attach it to a ticket. In that folder, the first command verifies this page without the cluster, and the second shows the incident as it stood at the backup, with the keys:");
    html.lines(
        "pre",
        List.of(
            "logdiff verify-evidence .",
            "logdiff " + closing.backups().getFirst().directory() + " --show-keys"),
        "class",
        "command");
  }

  private void section(String heading, List<String> items, String ifNone) throws IOException {
    html.element("h2", heading);
    if (items.isEmpty()) {
      html.element("p", ifNone);
    } else {
      list(items);
    }
  }

  private void list(List<String> items) throws IOException {
    html.begin("ul");
    for (String item : items.stream().limit(MOST_ITEMS).toList()) {
      html.element("li", item);
    }
    html.endLine();
    if (items.size() > MOST_ITEMS) {
      html.note(
          Figures.number(items.size() - MOST_ITEMS)
              + " more are in "
              + IncidentFolder.CLOSING
              + ".");
    }
  }

  private static String inWords(ClosingJson.LossJson loss) {
    return loss.partition()
        + ": "
        + Times.readableIn(loss.summary())
        + (loss.transactionalId() == null
            ? ""
            : ", transactional id \"" + loss.transactionalId() + "\"")
        + "."
        + (loss.effect() == null
            ? ""
            : " The comparison of the backup said: \"" + loss.effect() + "\"")
        + (loss.firstLeaderAt() == null
            ? ""
            : " That broker became the leader at " + time(loss.firstLeaderAt()) + ".");
  }

  private static String inWords(ClosingJson.ReaderJson reader) {
    return "The group %s %s in %s."
        .formatted(
            reader.group(),
            switch (reader.standing()) {
              case "ahead-of-log" -> "has read records that are now lost";
              case "has-read" -> "has read wrong data";
              case "may-miss-tombstone" -> "may have stored keys that were deleted";
              case "held-up" -> "may have been stuck";
              default -> "may have read wrong data";
            },
            Words.some(reader.partitions(), MOST_NAMES));
  }

  private static String time(String at) {
    return Times.readable(Instant.parse(at).toEpochMilli());
  }
}
