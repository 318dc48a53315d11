package org.logdiff.cli.shell;

import java.io.IOException;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.browse.TransactionOutcomes;
import org.logdiff.cli.inspect.InspectionStyle;
import org.logdiff.cli.inspect.InspectionText;

/** Shows where a step has led. */
final class EntryView {
  private static final int CUT_BYTES = 256;
  private static final int ROWS_BESIDE = 3;

  private final Session session;

  EntryView(Session session) {
    this.session = session;
  }

  /** An entry of one replica; of a partition on all brokers, what all have there. */
  void show(LogEntry entry) throws NotHere, IOException {
    if (session.position().broker().isEmpty() && session.replicas().size() > 1) {
      around(entry.offset(), ROWS_BESIDE, ROWS_BESIDE);
      return;
    }
    InspectionText text =
        text().asTable(new TransactionOutcomes(session.console()::wantsResults), false);
    text.render(entry.item());
    text.finished();
  }

  /** Damage. */
  void show(Item item) throws IOException {
    text().render(item);
  }

  /** What all replicas of the partition have around an offset. */
  void around(long offset, int before, int after) throws NotHere, IOException {
    var found = session.around(offset, before, after);
    session.complainOfUnread(found.failures());
    new NeighbourhoodText(
            session.console().out(),
            session.paint(),
            session.console().printable(),
            session.settings().showsKeys(),
            session.columns())
        .render(found);
  }

  private InspectionText text() {
    return new InspectionText(
        session.console().out(),
        session.paint(),
        session.console().printable(),
        new InspectionStyle(
            session.settings().showsKeys(),
            session.settings().showsValues(),
            true,
            CUT_BYTES,
            session.settings().atMs(),
            false));
  }
}
