package org.logdiff.cli.output.text;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.report.OffsetRange;

/** The replicas' .txnindex entries for one transaction, with a column for each replica. */
public final class IndexTable {
  private IndexTable() {}

  public static String title(long producerId) {
    return "Aborted offsets of producer " + producerId + " in each .txnindex";
  }

  /** The cell below each replica's name. */
  public static Map<String, String> columns(List<LossDetail.IndexEntry> entries) {
    Map<String, String> columns = new LinkedHashMap<>();
    for (LossDetail.IndexEntry entry : entries) {
      OffsetRange aborted = entry.aborted();
      columns.merge(
          entry.replica(),
          aborted == null ? "none found" : aborted.first() + ".." + aborted.last(),
          (one, other) -> one + ", " + other);
    }
    return columns;
  }
}
