package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.ConsumerView;
import org.logdiff.analysis.model.IsolationLevel;
import org.logdiff.analysis.model.ModelBatch;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.ModelTransaction;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;

/** What findings say that consumers see, held against what the model's consumers get. */
final class EffectsCheck {
  private final Aftermath aftermath;
  private final Set<String> keys;

  EffectsCheck(Aftermath aftermath) {
    this.aftermath = aftermath;
    keys =
        aftermath.replicas().stream()
            .flatMap(replica -> replica.records().stream())
            .map(ModelRecord::key)
            .filter(key -> key != null)
            .collect(Collectors.toSet());
  }

  /** The effects that are not so. */
  List<String> problems(List<Finding> findings) {
    List<String> problems = new ArrayList<>();
    for (Finding finding : findings) {
      for (Effect effect : finding.effects()) {
        for (String replica : effect.replicas()) {
          if (!isTrue(finding, effect, replica)) {
            problems.add("no consumer sees that: " + effect + " of " + finding.summary());
          }
        }
      }
    }
    return problems;
  }

  private boolean isTrue(Finding finding, Effect effect, String replica) {
    Effect.Seen seen = effect.seen();
    if (seen == null) {
      return finding.key() == null;
    }
    boolean isServed = seen.kind() == Effect.Kind.DATA_SERVED;
    return switch (seen.kind()) {
      case STUCK -> isHeldAt(replica, seen.offset());
      case RECORD_HIDDEN ->
          has(replica, IsolationLevel.READ_UNCOMMITTED, seen.offset())
              && !has(replica, IsolationLevel.READ_COMMITTED, seen.offset());
      case DATA_SERVED, DATA_HIDDEN ->
          seen.offset() >= 0
              ? isHeldAt(replica, seen.offset()) && dataOf(finding).last() >= seen.offset()
              : seen.isCommitted() == null
                  ? isServed(finding, replica, isServed)
                  : isServed(
                      finding,
                      replica,
                      seen.isCommitted() ? Outcome.COMMIT : Outcome.ABORT,
                      isServed);
      case NOTHING, VALUE, TOMBSTONE ->
          (finding.key() == null ? keys : Set.of(key(finding)))
              .stream()
                  .anyMatch(key ->
                      isLast(effect, replica, key)
                          && (seen.elsewhere() == null
                              || isLast(seen.elsewhere(), seen.elsewhere().replica(), key)));
    };
  }

  private boolean isHeldAt(String replica, long offset) {
    return state(replica).lastStableOffset() == offset || mayHaveForgotten(state(replica));
  }

  /**
   * A broker that was killed may know no more, when it starts again, that a transaction began below
   * its log start; the model tells what it knew before.
   */
  private static boolean mayHaveForgotten(ReplicaState state) {
    long first =
        state.batches().stream()
            .filter(batch -> batch.lastOffset() >= state.logStartOffset())
            .mapToLong(ModelBatch::baseOffset)
            .findFirst()
            .orElse(state.logEndOffset());
    return !state.cleanlyStopped()
        && state.lastStableOffset() <= Math.max(first, state.logStartOffset());
  }

  private static String key(Finding finding) {
    return finding.key().bytes().toString();
  }

  private boolean isServed(Finding finding, String replica, boolean isServed) {
    return isServed(finding, replica, Outcome.COMMIT, isServed)
        || isServed(finding, replica, Outcome.ABORT, isServed);
  }

  /** Whether a replica serves data of such a transaction, or hides it; true if none is left. */
  private boolean isServed(Finding finding, String replica, Outcome outcome, boolean isServed) {
    List<ModelTransaction> ended =
        aftermath.transactions().stream()
            .filter(t -> t.producerId() == finding.producerId())
            .filter(t -> t.outcome().equals(Optional.of(outcome)))
            .toList();
    Predicate<ModelRecord> isOfThese =
        record ->
            ended.stream()
                .flatMap(t -> t.batches().stream())
                .flatMap(batch -> batch.records().stream())
                .anyMatch(written -> written.offset() == record.offset());
    OffsetRange data = dataOf(finding);
    List<ModelRecord> left =
        ConsumerView.of(state(replica), IsolationLevel.READ_UNCOMMITTED).stream()
            .filter(isOfThese.and(record -> data.contains(record.offset())))
            .toList();
    return !ended.isEmpty()
        && (left.isEmpty()
            || left.stream()
                .anyMatch(
                    r -> has(replica, IsolationLevel.READ_COMMITTED, r.offset()) == isServed));
  }

  /** Where the data lies that the finding speaks of. */
  private static OffsetRange dataOf(Finding finding) {
    List<OffsetRange> data = finding.fault().records();
    return new OffsetRange(data.get(0).first(), data.get(data.size() - 1).last());
  }

  private boolean has(String replica, IsolationLevel isolation, long offset) {
    return ConsumerView.of(state(replica), isolation).stream()
        .anyMatch(record -> record.offset() == offset);
  }

  /** Whether that is the last of the key that consumers get, of both kinds if none is named. */
  private boolean isLast(Effect effect, String replica, String key) {
    for (IsolationLevel isolation : IsolationLevel.values()) {
      boolean isMeant =
          effect.isolationLevel() == null
              || effect.isolationLevel().equalsIgnoreCase(isolation.name());
      boolean isKnown =
          isolation == IsolationLevel.READ_UNCOMMITTED || !mayHaveForgotten(state(replica));
      if (isMeant
          && isKnown
          && !last(replica, isolation, key)
              .equals(new Effect.Seen(effect.seen().kind(), effect.seen().offset()))) {
        return false;
      }
    }
    return true;
  }

  private Effect.Seen last(String replica, IsolationLevel isolation, String key) {
    return ConsumerView.of(state(replica), isolation).stream()
        .filter(record -> key.equals(record.key()))
        .reduce((earlier, later) -> later)
        .map(r ->
            new Effect.Seen(
                r.isTombstone() ? Effect.Kind.TOMBSTONE : Effect.Kind.VALUE, r.offset()))
        .orElse(new Effect.Seen(Effect.Kind.NOTHING, -1));
  }

  private ReplicaState state(String replica) {
    return aftermath.replica(Integer.parseInt(replica.substring("kafka".length())));
  }
}
