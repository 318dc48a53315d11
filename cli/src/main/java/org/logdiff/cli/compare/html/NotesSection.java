package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import org.logdiff.cli.compare.json.SessionJson;
import org.logdiff.cli.output.html.HtmlWriter;

/** The notes that somebody has taken in the shell. */
final class NotesSection {
  private NotesSection() {}

  static void write(HtmlWriter html, List<SessionJson.Note> notes) throws IOException {
    if (notes.isEmpty()) {
      return;
    }
    html.begin("section").element("h2", "Notes").begin("ul");
    for (SessionJson.Note note : notes) {
      html.begin("li").element("p", note.text()).element("p", note.origin(), "class", "note").end();
    }
    html.end().note("These notes are their author's words, not findings of logdiff.").endLine();
  }
}
