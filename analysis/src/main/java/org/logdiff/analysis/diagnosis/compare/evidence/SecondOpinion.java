package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions.Decision;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.DataRange;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.diagnosis.transaction.leaderless.BatchesAround;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.witness.alignment.AlignmentBudget;
import org.logdiff.analysis.evidence.witness.alignment.ProducerBatch;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.OffsetRange;

/**
 * Asks the coordinator's log for a transaction's outcome. If the producer epoch alone does not
 * identify the transaction, it tries the order of the producer's batches, and then the
 * transaction's other partitions.
 */
public final class SecondOpinion implements CoordinatorWord {
  /** Of one partition: each reads segments of the others. */
  private static final int MOST_QUESTIONS = 100;

  private final CoordinatorWord coordinator;
  private final CoordinatorWord siblings;
  private final Map<List<Long>, CoordinatorWord.Decision> answers = new HashMap<>();
  private int questions;
  private final BatchesAround neighbours;
  private final AlignmentBudget budget = new AlignmentBudget();
  private final Set<OffsetRange> aligned = new HashSet<>();
  private final Map<OffsetRange, Decision> provenByOrder = new HashMap<>();

  SecondOpinion(CoordinatorWord coordinator, CoordinatorWord siblings, BatchesAround neighbours) {
    this.neighbours = neighbours;
    this.coordinator = coordinator;
    this.siblings = siblings;
  }

  /**
   * Asks about parts whose outcome is not proven; by one thread. Tells whether that brought
   * anything new.
   */
  boolean askAbout(List<TransactionPart> parts) throws IOException {
    int known = answers.size() + provenByOrder.size();
    List<TransactionPart> open =
        parts.stream()
            .filter(part ->
                part.outcome() == Outcomes.Outcome.UNPROVEN
                    || part.outcome() == Outcomes.Outcome.OPEN)
            .collect(Collectors.toCollection(ArrayList::new));
    align(open);
    open.removeIf(
        part -> provenByOrder.containsKey(new OffsetRange(part.firstOffset(), part.lastOffset())));
    prepare(LazyList.map(open, TransactionPart::question));
    for (int i = 0; i < open.size() && questions < MOST_QUESTIONS; i++) {
      TransactionPart part = open.get(i);
      ask(
          part.producerId(),
          part.producerEpoch(),
          part.data().get(0).lastTimestamp(),
          part.question().lastMs());
    }
    return answers.size() + provenByOrder.size() > known;
  }

  /** An outage leaves a long way to the producer's next batch, so those parts come first. */
  private void align(List<TransactionPart> parts) throws IOException {
    for (TransactionPart part :
        parts.stream()
            .sorted(Comparator.comparingLong(each -> each.lastOffset() - each.nextOffset()))
            .toList()) {
      ProducerBatch data = DataRange.asOneBatch(part.producerEpoch(), part.data());
      if (!budget.isSpent()
          && coordinator.transactionalId(part.producerId()).isPresent()
          && aligned.add(data.offsets())) {
        neighbours
            .of(part.producerId(), data.offsets())
            .flatMap(batches -> coordinator.decisionAmong(batches, part.producerId(), data, budget))
            .filter(SecondOpinion::isProof)
            .ifPresent(proof -> provenByOrder.put(data.offsets(), proof));
      }
    }
  }

  @Override
  public void prepare(List<Question> coming) {
    siblings.prepare(
        coming.stream()
            .filter(each ->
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
    return ofSiblings(producerId, epoch, lastMs)
        .or(() -> coordinator.decision(producerId, epoch, firstMs, lastMs));
  }

  @Override
  public Optional<Decision> decisionAfter(long markerMs, long producerId, ProducerBatch data) {
    return Optional.ofNullable(provenByOrder.get(data.offsets()))
        .or(() -> ofSiblings(producerId, data.epoch(), data.lastMs()))
        .or(() -> coordinator.decisionAfter(markerMs, producerId, data));
  }

  private Optional<Decision> ofSiblings(long producerId, short epoch, long lastMs) {
    return answers.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(answers.get(List.of(producerId, (long) epoch, lastMs)));
  }

  private static boolean isProof(CoordinatorWord.Decision decision) {
    return decision.confidence() != Confidence.INFERRED;
  }
}
