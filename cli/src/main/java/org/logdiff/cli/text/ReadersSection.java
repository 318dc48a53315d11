package org.logdiff.cli.text;

import java.io.IOException;
import java.util.List;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.cli.console.Paint;

/** Which groups have read what is wrong in a partition. */
public final class ReadersSection {
  public static final String TITLE = "Who has read it";
  public static final String NOBODY =
      "No group has committed an offset of this partition in the log dirs given.";
  private static final int MOST_SHOWN = 20;

  private ReadersSection() {}

  /** As in {@code Has read: group billing}. */
  public static String lead(GroupStanding reader) {
    return switch (reader.standing()) {
          case AHEAD_OF_LOG -> "Has read what is lost";
          case HAS_READ -> "Has read from " + reader.replica();
          case MAY_HAVE_READ -> "May have read from " + reader.replica();
          case HELD_UP -> "Held up, if read_committed";
          case NOT_YET -> "Not yet";
          case SPARED -> "Spared";
        }
        + (reader.isShareGroup() ? ": share group " : ": group ")
        + reader.group();
  }

  static void render(List<GroupStanding> readers, Page page) throws IOException {
    page.blank();
    page.heading(0, Paint.Style.STRONG, TITLE);
    if (readers.isEmpty()) {
      page.paragraph(2, NOBODY);
      return;
    }
    for (GroupStanding reader : readers.stream().limit(MOST_SHOWN).toList()) {
      page.item(2, "- ", lead(reader));
      page.paragraph(4, reader.statement());
    }
    if (readers.size() > MOST_SHOWN) {
      page.paragraph(2, (readers.size() - MOST_SHOWN) + " more are in the JSON.");
    }
    page.paragraph(2, GroupStanding.CAVEAT);
  }
}
