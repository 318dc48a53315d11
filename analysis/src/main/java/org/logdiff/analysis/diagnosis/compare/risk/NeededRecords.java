package org.logdiff.analysis.diagnosis.compare.risk;

import org.logdiff.analysis.report.RecordAtRisk;

/**
 * What somebody needs and is still there: apart what the cleaners may remove, and what they may not
 * as long as the configuration stays as it is. Told by several threads.
 */
record NeededRecords(MostUrgent atRisk, MostUrgent kept) {
  /**
   * @param most kept of each
   */
  NeededRecords(int most) {
    this(new MostUrgent(most), new MostUrgent(most));
  }

  void add(RecordAtRisk record) {
    (record.isKept() ? kept : atRisk).add(record);
  }
}
