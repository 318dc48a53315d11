package org.logdiff.cli.compare.json;

import java.util.List;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.cli.output.json.KeyJson;
import org.logdiff.cli.output.key.KeyDisclosure;

/** The keys on which consumers of the replicas disagree. */
record DifferingKeysJson(List<Entry> listed, long notListed, boolean hasUnreadableRecords) {
  record Entry(KeyJson key, String isolationLevel, List<Long> valueOffsets) {
    static Entry of(DifferingKeys.Key key, KeyDisclosure disclosure) {
      return new Entry(
          /* key= */ KeyJson.of(key.key(), disclosure),
          /* isolationLevel= */ key.isReadCommitted() ? "read_committed" : "read_uncommitted",
          /* valueOffsets= */ key.valueOffsets().stream()
              .map(offset -> offset < 0 ? null : offset)
              .toList());
    }
  }

  static DifferingKeysJson of(DifferingKeys keys, KeyDisclosure disclosure) {
    return new DifferingKeysJson(
        /* listed= */ LazyList.map(keys.listed(), key -> Entry.of(key, disclosure)),
        keys.notListed(),
        keys.hasUnreadableRecords());
  }
}
