package org.logdiff.cli.explain;

import java.util.List;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.ToolJson;

/** Pages of findings as data for programs. */
public record FindingPagesJson(String schema, ToolJson tool, List<PageJson> pages) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  private static final String SCHEMA = "logdiff-pages/1";

  public static FindingPagesJson of(List<FindingPage> pages, ToolJson tool) {
    return new FindingPagesJson(
        SCHEMA, tool, /* pages= */ pages.stream().map(PageJson::of).toList());
  }

  /**
   * One page.
   *
   * @param markdown as it was written
   */
  record PageJson(String id, String severity, String markdown) {
    static PageJson of(FindingPage page) {
      return new PageJson(
          page.kind().id(), /* severity= */ Names.of(page.kind().severity()), page.markdown());
    }
  }
}
