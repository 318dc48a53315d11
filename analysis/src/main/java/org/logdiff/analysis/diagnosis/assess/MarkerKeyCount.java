package org.logdiff.analysis.diagnosis.assess;

import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.format.Bytes;

/** Counts the distinct keys of the lost markers of one replica. */
public final class MarkerKeyCount {
  /** The examples of so many markers are kept. They are all the keys of small transactions. */
  private static final int FEW_MARKERS = 100;

  private final Set<Bytes> examples = new LinkedHashSet<>();
  private final BitSet shared = new BitSet();
  private long unshared;

  /** Of transactions whose records are gone. Each such key is blamed on one marker only. */
  private long withoutRecords;

  private int markers;
  private boolean areCountsExact = true;
  private boolean areAllExamples = true;

  private MarkerKeyCount() {}

  public static LossDetail.Keys of(List<Finding> findings) {
    MarkerKeyCount count = new MarkerKeyCount();
    EachMarker.in(findings).forEach(each -> count.add(each.detail().loss().keys()));
    return count.total();
  }

  private void add(LossDetail.Keys keys) {
    areCountsExact &= keys != null && keys.isCountExact();
    if (keys == null || keys.count() == 0) {
      return;
    }
    markers++;
    areAllExamples &= markers <= FEW_MARKERS && keys.count() == keys.examples().size();
    if (markers <= FEW_MARKERS) {
      keys.examples().forEach(key -> examples.add(key.bytes()));
    }
    if (keys.shared() == null) {
      withoutRecords += keys.count();
    } else {
      unshared += keys.count() - keys.shared().count();
      keys.shared().addTo(shared);
    }
  }

  /** Nothing tells whether a key without a record is also among those that were read. */
  private LossDetail.Keys total() {
    long read = unshared + shared.cardinality();
    return new LossDetail.Keys(
        examples.stream().limit(LossDetail.Keys.MOST_EXAMPLES).map(KeyEvidence::new).toList(),
        areAllExamples
            ? examples.size()
            : Math.max(examples.size(), Math.max(read, withoutRecords)),
        areCountsExact && (areAllExamples || read == 0 || withoutRecords == 0),
        null);
  }
}
