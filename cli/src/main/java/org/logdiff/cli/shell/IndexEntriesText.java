package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.transaction.ComparedIndexes;
import org.logdiff.analysis.evidence.replica.Replica.AbortedIn;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.IndexTable;
import org.logdiff.cli.output.text.Page;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.layout.SmallFile;

/** The replicas' .txnindex entries for one transaction, side by side. */
final class IndexEntriesText {
  private final ShellSession session;
  private final Page page;
  private final long producerId;
  private final List<String> gaps = new ArrayList<>();

  IndexEntriesText(ShellSession session, Page page, long producerId) {
    this.session = session;
    this.page = page;
    this.producerId = producerId;
  }

  /** Reads the files, so that it needs no comparison. */
  void render(OffsetRange offsets) throws IOException, NotHere {
    Map<String, List<AbortedIn>> entries = new LinkedHashMap<>();
    for (HeldReplica replica : session.allReplicas()) {
      entries.put(replica.broker(), read(replica));
    }
    render(
        new ComparedIndexes(entries)
            .about(producerId, offsets).stream().map(ComparedIndexes.Row::toEntry).toList());
    for (String gap : gaps) {
      page.item(0, "Not examined: ", gap);
    }
  }

  void render(List<LossDetail.IndexEntry> entries) throws IOException {
    if (entries.isEmpty()) {
      page.paragraph(0, "No .txnindex entry was found that marks this transaction as aborted.");
      return;
    }
    page.paragraph(0, IndexTable.title(producerId) + ":");
    StringBuilder names = new StringBuilder();
    StringBuilder cells = new StringBuilder();
    for (Map.Entry<String, String> column : IndexTable.columns(entries).entrySet()) {
      String name = page.shown(column.getKey());
      int width = Math.max(Printable.columns(name), column.getValue().length());
      if (!cells.isEmpty() && cells.length() + 2 + width > page.tableWidth()) {
        flush(names, cells);
      }
      names.append("  " + name + " ".repeat(width - Printable.columns(name)));
      cells.append("  " + column.getValue() + " ".repeat(width - column.getValue().length()));
    }
    flush(names, cells);
  }

  private void flush(StringBuilder... lines) throws IOException {
    for (StringBuilder line : lines) {
      page.row(List.of(Page.Piece.plain(line.toString().stripTrailing())));
      line.setLength(0);
    }
  }

  private List<AbortedIn> read(HeldReplica replica) {
    List<AbortedIn> entries = new ArrayList<>();
    try {
      for (SegmentFiles segment :
          PartitionDirectory.listExisting(session.view(), replica.directory()).segments()) {
        if (segment.transactionIndex().isPresent()) {
          LogFile file = segment.transactionIndex().get();
          SmallFile<TransactionIndex> index =
              PartitionDirectory.readTransactionIndex(session.view(), file);
          index.value().stream()
              .flatMap(all -> AbortedIn.allOf(file.path(), all).stream())
              .filter(each -> each.entry().producerId() == producerId)
              .forEach(entries::add);
          if (!index.damages().isEmpty()) {
            gaps.add(file.path() + " is damaged, and may have had other entries");
          }
        }
      }
    } catch (IOException e) {
      gaps.add(Unreadable.why(e));
    }
    return entries;
  }
}
