package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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
  private static final Pattern SERVES = Pattern.compile("serves (.+) where (\\w+) serves (.+)");
  private static final Pattern PINNED =
      Pattern.compile(
          "the last stable offset is stuck at (\\d+): consumers stop there, (\\d+) offsets? .*");
  private static final Pattern HIDES =
      Pattern.compile("hides the (value|tombstone) at (\\d+), (?:which was superseded.*|still .*)");

  private static final Pattern SAME_WAY =
      Pattern.compile("the (COMMIT|ABORT) at \\d+ ended the transaction there in the same way: .*");

  private static final Pattern DATA = Pattern.compile("transaction at (\\d+)(?:\\.\\.(\\d+))?");

  private static final Pattern NOT_YET =
      Pattern.compile("once the last stable offset passes (\\d+): .*");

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
        for (String replica : effect.replica().split(", | and ")) {
          if (!isTrue(finding, effect, replica)) {
            problems.add("no consumer sees that: " + effect + " of " + finding.summary());
          }
        }
      }
    }
    return problems;
  }

  private boolean isTrue(Finding finding, Effect effect, String replica) {
    String statement = effect.statement();
    Matcher serves = SERVES.matcher(statement);
    Matcher pinned = PINNED.matcher(statement);
    Matcher hides = HIDES.matcher(statement);
    if (serves.matches()) {
      return keys.stream()
          .anyMatch(
              key ->
                  isLast(effect, replica, key, serves.group(1))
                      && isLast(effect, serves.group(2), key, serves.group(3)));
    }
    if (pinned.matches()) {
      ReplicaState state = state(replica);
      long stable = Long.parseLong(pinned.group(1));
      return (state.lastStableOffset() == stable || mayHaveForgotten(state))
          && state.logEndOffset() - stable == Long.parseLong(pinned.group(2));
    }
    if (hides.matches()) {
      long offset = Long.parseLong(hides.group(2));
      return has(replica, IsolationLevel.READ_UNCOMMITTED, offset)
          && !has(replica, IsolationLevel.READ_COMMITTED, offset);
    }
    Matcher notYet = NOT_YET.matcher(statement);
    if (notYet.matches()) {
      return state(replica).lastStableOffset() == Long.parseLong(notYet.group(1));
    }
    Matcher sameWay = SAME_WAY.matcher(statement);
    if (sameWay.matches()) {
      Outcome outcome = Outcome.valueOf(sameWay.group(1));
      return isServed(finding, replica, outcome, outcome == Outcome.COMMIT);
    }
    return switch (statement) {
      case "committed data of the transaction is hidden" ->
          isServed(finding, replica, Outcome.COMMIT, false);
      case "aborted data of the transaction is served as committed" ->
          isServed(finding, replica, Outcome.ABORT, true);
      case "data of the transaction is served as committed" -> isServed(finding, replica, true);
      case "data of the transaction is hidden as aborted" -> isServed(finding, replica, false);
      default -> finding.key() == null || isLast(effect, replica, key(finding), statement);
    };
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

  /** Where the data lies that the finding speaks of; anywhere if it does not say so. */
  private static OffsetRange dataOf(Finding finding) {
    Matcher data = DATA.matcher(finding.summary());
    if (!data.find()) {
      return new OffsetRange(0, Long.MAX_VALUE);
    }
    long first = Long.parseLong(data.group(1));
    return new OffsetRange(first, data.group(2) == null ? first : Long.parseLong(data.group(2)));
  }

  private boolean has(String replica, IsolationLevel isolation, long offset) {
    return ConsumerView.of(state(replica), isolation).stream()
        .anyMatch(record -> record.offset() == offset);
  }

  /** Whether that is the last of the key that consumers get, of both kinds if none is named. */
  private boolean isLast(Effect effect, String replica, String key, String what) {
    for (IsolationLevel isolation : IsolationLevel.values()) {
      boolean isMeant =
          effect.isolationLevel() == null
              || effect.isolationLevel().equalsIgnoreCase(isolation.name());
      boolean isKnown =
          isolation == IsolationLevel.READ_UNCOMMITTED || !mayHaveForgotten(state(replica));
      if (isMeant && isKnown && !last(replica, isolation, key).equals(what)) {
        return false;
      }
    }
    return true;
  }

  private String last(String replica, IsolationLevel isolation, String key) {
    return ConsumerView.of(state(replica), isolation).stream()
        .filter(record -> key.equals(record.key()))
        .reduce((earlier, later) -> later)
        .map(r -> (r.isTombstone() ? "the tombstone at " : "the value at ") + r.offset())
        .orElse("nothing of the key");
  }

  private ReplicaState state(String replica) {
    return aftermath.replica(Integer.parseInt(replica.substring("kafka".length())));
  }
}
