package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.compare.summary.IncidentHistory;
import org.logdiff.cli.output.html.HtmlWriter;

/** The time line and the cause of the whole incident. */
final class HistorySection {
  private HistorySection() {}

  /** Writes nothing if the evidence shows no outage. */
  static void write(HtmlWriter html, IncidentHistory history) throws IOException {
    List<IncidentHistory.Cause> causes = history.causes();
    List<IncidentHistory.Event> events = history.timeline();
    if (causes.isEmpty() && events.isEmpty()) {
      return;
    }
    html.begin("div", "class", "history").element("h2", "What happened").begin("ul");
    for (IncidentHistory.Event event : events) {
      html.begin("li")
          .element("time", Times.readable(event.atMs()), "datetime", Times.of(event.atMs()))
          .text(": " + event.sentence())
          .endLine();
    }
    html.endLine();
    for (IncidentHistory.Cause cause : causes) {
      html.prose("p", cause.sentences());
    }
    html.endLine();
  }
}
