package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.List;
import org.logdiff.cli.output.cleaner.CleanerGrid;
import org.logdiff.cli.output.html.HtmlWriter;

/**
 * The cleaners' tables of a page.
 *
 * @param omissions sentences about the tables that are missing
 */
public record CleanerSection(List<CleanerGrid> grids, List<String> omissions) {
  public static final CleanerSection NONE = new CleanerSection(List.of(), List.of());

  void write(HtmlWriter html) throws IOException {
    if (equals(NONE)) {
      return;
    }
    html.begin("section", "class", "cleaners").element("h2", "The log cleaners");
    for (CleanerGrid grid : grids) {
      write(html, grid);
    }
    for (String omission : omissions) {
      html.note(omission);
    }
    html.endLine();
  }

  private static void write(HtmlWriter html, CleanerGrid grid) throws IOException {
    html.element("h3", grid.title()).begin("table").begin("thead").begin("tr");
    for (String heading : grid.headings()) {
      html.element("th", heading, "scope", "col");
    }
    html.end().endLine();
    for (CleanerGrid.Block block : grid.blocks()) {
      html.begin("tbody");
      if (!block.caption().isEmpty()) {
        html.begin("tr")
            .element("td", block.caption(), "colspan", grid.headings().size(), "class", "loss")
            .endLine();
      }
      for (List<String> row : block.rows()) {
        html.begin("tr").element("th", row.get(0), "scope", "row");
        for (String cell : row.subList(1, row.size())) {
          html.element("td", cell);
        }
        html.endLine();
      }
      html.end();
    }
    html.endLine();
    if (!grid.notes().isEmpty()) {
      html.note(String.join(" ", grid.notes()));
    }
  }
}
