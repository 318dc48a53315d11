package org.logdiff.analysis.diagnosis.transaction;

import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;

/**
 * A cache of fixed size for answers that are soon needed again. A new answer replaces the one whose
 * question has the same slot. Serves several threads.
 */
public final class RecentAnswers<Q, A> {
  private static final int PLACES_BITS = 12;

  /** 2^32 by the golden ratio: questions at equal distances, as of producers in turn, get apart. */
  private static final int SPREAD = 0x9E3779B9;

  private record Answered<Q, A>(Q question, A answer) {}

  private final AtomicReferenceArray<SoftReference<Answered<Q, A>>> places =
      new AtomicReferenceArray<>(1 << PLACES_BITS);
  private final Function<Q, A> work;

  /**
   * @param work finds an answer; always the same one for a question
   */
  public RecentAnswers(Function<Q, A> work) {
    this.work = work;
  }

  public A to(Q question) {
    int place = question.hashCode() * SPREAD >>> Integer.SIZE - PLACES_BITS;
    SoftReference<Answered<Q, A>> kept = places.get(place);
    Answered<Q, A> last = kept == null ? null : kept.get();
    if (last != null && last.question().equals(question)) {
      return last.answer();
    }
    A answer = work.apply(question);
    places.set(place, new SoftReference<>(new Answered<>(question, answer)));
    return answer;
  }
}
