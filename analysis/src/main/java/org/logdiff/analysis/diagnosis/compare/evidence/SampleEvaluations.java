package org.logdiff.analysis.diagnosis.compare.evidence;

import java.lang.ref.SoftReference;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.transaction.RecentAnswers;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.format.Bytes;

/**
 * Keeps the evaluations of the samples, for one thread. A dozen rules go through all samples in
 * order, so a cache of only the recent ones would lose each before the next rule asks for it. The
 * first ones therefore stay, as far as a small part of the heap holds them.
 */
final class SampleEvaluations {
  private static final long KEPT_BYTES = Runtime.getRuntime().maxMemory() / 256;

  /** An estimate for a record with its transaction, and for the rest of an evaluation. */
  private static final int ENTRY_BYTES = 320;

  private final RecentAnswers<Integer, KeyEvaluation> recent;
  private final List<SoftReference<KeyEvaluation>> first = new ArrayList<>();
  private long keptBytes;

  private SampleEvaluations(List<KeyEvaluation> made) {
    recent = new RecentAnswers<>(made::get);
  }

  /**
   * @param made makes an evaluation each time that it is read
   */
  static List<KeyEvaluation> keptFrom(List<KeyEvaluation> made) {
    return LazyList.of(made.size(), new SampleEvaluations(made)::get);
  }

  private KeyEvaluation get(int index) {
    KeyEvaluation kept = index < first.size() ? first.get(index).get() : null;
    if (kept != null) {
      return kept;
    }
    KeyEvaluation key = recent.to(index);
    if (index == first.size() && keptBytes < KEPT_BYTES) {
      first.add(new SoftReference<>(key));
      Bytes bytes = key.history.key();
      keptBytes +=
          (bytes == null ? 0 : bytes.length()) + (key.history.records().size() + 1L) * ENTRY_BYTES;
    }
    return key;
  }
}
