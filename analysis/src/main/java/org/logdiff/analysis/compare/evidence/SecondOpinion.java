package org.logdiff.analysis.compare.evidence;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.bulk.LazyList;
import org.logdiff.analysis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.transaction.CoordinatorWord;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.TransactionPart;

/**
 * The coordinator's word, and that of a transaction's other partitions where the first proves
 * nothing.
 */
public final class SecondOpinion implements CoordinatorWord {
  /** Of one partition: each reads segments of the others. */
  private static final int MOST_QUESTIONS = 100;

  private final CoordinatorWord coordinator;
  private final CoordinatorWord siblings;
  private final Map<List<Long>, CoordinatorWord.Decision> answers = new HashMap<>();
  private int questions;

  SecondOpinion(CoordinatorWord coordinator, CoordinatorWord siblings) {
    this.coordinator = coordinator;
    this.siblings = siblings;
  }

  /**
   * Asks about parts whose outcome is not proven; by one thread. Tells whether that brought
   * anything new.
   */
  boolean askAbout(List<TransactionPart> parts) {
    int known = answers.size();
    List<TransactionPart> open =
        parts.stream()
            .filter(
                part ->
                    part.outcome() == Outcomes.Outcome.UNPROVEN
                        || part.outcome() == Outcomes.Outcome.OPEN)
            .toList();
    prepare(LazyList.map(open, TransactionPart::question));
    for (int i = 0; i < open.size() && questions < MOST_QUESTIONS; i++) {
      TransactionPart part = open.get(i);
      ask(
          part.producerId(),
          part.producerEpoch(),
          part.data().get(0).lastTimestamp(),
          part.question().lastMs());
    }
    return answers.size() > known;
  }

  @Override
  public void prepare(List<Question> coming) {
    siblings.prepare(
        coming.stream()
            .filter(
                each ->
                    decision(each.producerId(), each.epoch(), each.lastMs(), each.lastMs())
                        .filter(SecondOpinion::isProof)
                        .isEmpty())
            .limit(Math.max(0, MOST_QUESTIONS - questions))
            .toList());
  }

  /** As {@link #decision}, after asking the siblings if that is needed. */
  Optional<CoordinatorWord.Decision> ask(long producerId, short epoch, long firstMs, long lastMs) {
    Optional<CoordinatorWord.Decision> first = decision(producerId, epoch, firstMs, lastMs);
    if (first.filter(SecondOpinion::isProof).isEmpty() && questions++ < MOST_QUESTIONS) {
      siblings
          .decision(producerId, epoch, firstMs, lastMs)
          .filter(second -> first.isEmpty() || isProof(second))
          .ifPresent(second -> answers.put(List.of(producerId, (long) epoch, lastMs), second));
    }
    return decision(producerId, epoch, firstMs, lastMs);
  }

  /** Reads no sibling. */
  @Override
  public Optional<Decision> decision(long producerId, short epoch, long firstMs, long lastMs) {
    return decisionAfter(-1, producerId, epoch, firstMs, lastMs);
  }

  @Override
  public Optional<Decision> decisionAfter(
      long markerMs, long producerId, short epoch, long firstMs, long lastMs) {
    CoordinatorWord.Decision second =
        answers.isEmpty() ? null : answers.get(List.of(producerId, (long) epoch, lastMs));
    return second == null
        ? coordinator.decisionAfter(markerMs, producerId, epoch, firstMs, lastMs)
        : Optional.of(second);
  }

  private static boolean isProof(CoordinatorWord.Decision decision) {
    return decision.confidence() != Confidence.INFERRED;
  }
}
