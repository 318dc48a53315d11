package org.logdiff.analysis.diagnosis.compare.risk;

import org.logdiff.analysis.report.RecordAtRisk;

/**
 * Collects the tombstones and markers that still exist and that some replica needs. It keeps those
 * that a cleaner may remove apart from those that the present settings protect. Serves several
 * threads.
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
