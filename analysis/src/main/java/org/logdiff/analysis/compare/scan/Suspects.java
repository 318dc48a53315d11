package org.logdiff.analysis.compare.scan;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.Stream;
import org.logdiff.analysis.replica.key.KeyHash;
import org.logdiff.analysis.replica.key.KeyJudge;
import org.logdiff.analysis.replica.key.KeyJudgement;
import org.logdiff.analysis.replica.key.KeyNotes;
import org.logdiff.analysis.replica.key.KeyState;
import org.logdiff.analysis.replica.key.KeyTable;
import org.logdiff.analysis.replica.key.ReplicaRange;

/**
 * The keys under suspicion, those with the lowest offsets kept, the others counted. Which ones are
 * kept does not depend on the order in which they are met.
 */
public final class Suspects implements KeyTable.Visitor {
  /** The views that make a key suspicious. A further one ends at the last stable offset. */
  private static final int FINAL_VIEWS = 3;

  private final List<ReplicaRange> ranges;
  private final KeyJudge judge;
  private final int replicaCount;
  private final int limit;
  private final PriorityQueue<Suspect> kept = new PriorityQueue<>(Collections.reverseOrder());
  private long notKept;

  private int blamedByNotKeptMask;
  private boolean differsBelowStableOffset;

  public Suspects(List<ReplicaRange> ranges, int limit) {
    this.ranges = ranges;
    this.judge = new KeyJudge(ranges);
    this.replicaCount = ranges.size();
    this.limit = limit;
  }

  /**
   * Judges all keys of a table, with several threads.
   *
   * @throws IOException if this thread is interrupted
   */
  public void addAll(KeyTable table, int threads) throws IOException {
    List<Suspects> parts = parts(threads);
    table.forEach(parts);
    addAll(parts);
  }

  /**
   * Judges all keys of some notes, with several threads.
   *
   * @param states of each key
   * @throws IOException if this thread is interrupted
   */
  public void addAll(KeyNotes notes, int states, KeyNotes.StatesOfMet statesOfMet, int threads)
      throws IOException {
    List<Suspects> parts = parts(threads);
    notes.forEach(states, statesOfMet, parts);
    addAll(parts);
  }

  private List<Suspects> parts(int threads) {
    return Stream.generate(() -> new Suspects(ranges, limit)).limit(threads).toList();
  }

  private void addAll(List<Suspects> parts) {
    for (Suspects part : parts) {
      notKept += part.notKept;
      differsBelowStableOffset |= part.differsBelowStableOffset;
      blamedByNotKeptMask |= part.blamedByNotKeptMask;
      part.kept.forEach(this::keep);
    }
  }

  @Override
  public void key(KeyHash hash, long[] states) {
    if (KeyJudge.areEqual(states, 0, states.length)) {
      return;
    }
    List<KeyJudgement> judgements = new ArrayList<>();
    int finalStates = Math.min(states.length, FINAL_VIEWS * replicaCount);
    for (int from = 0; from < finalStates; from += replicaCount) {
      judgements.addAll(judgeView(states, from));
    }
    if (finalStates < states.length && !judgeView(states, finalStates).isEmpty()) {
      differsBelowStableOffset = true;
    }
    if (judgements.isEmpty()) {
      return;
    }
    long lowest = judgements.stream().mapToLong(KeyJudgement::offset).min().orElseThrow();
    keep(new Suspect(hash, Arrays.copyOf(states, finalStates), judgements, lowest));
  }

  private List<KeyJudgement> judgeView(long[] states, int from) {
    return KeyJudge.areEqual(states, from, replicaCount) || isAsBefore(states, from)
        ? List.of()
        : judge.judge(Arrays.copyOfRange(states, from, from + replicaCount), this::hasParted);
  }

  private void keep(Suspect suspect) {
    kept.add(suspect);
    if (kept.size() > limit) {
      kept.poll()
          .judgements()
          .forEach(judgement -> blamedByNotKeptMask |= 1 << judgement.replica());
      notKept++;
    }
  }

  /** Whether the states of one view are those of the view before. */
  private boolean isAsBefore(long[] states, int from) {
    return from > 0
        && Arrays.equals(states, from, from + replicaCount, states, from - replicaCount, from);
  }

  /**
   * Whether consumers may disagree on a key until a running transaction ends, because the record
   * that ends the difference lies beyond the last stable offset.
   */
  public boolean differsBelowStableOffset() {
    return differsBelowStableOffset;
  }

  /** Suspects that were not kept. */
  public long notKept() {
    return notKept;
  }

  public boolean isBlamedByOneNotKept(int replica) {
    return (blamedByNotKeptMask & 1 << replica) != 0;
  }

  public boolean isEmpty() {
    return kept.isEmpty();
  }

  private boolean hasParted(int replica, long offset) {
    return ranges.get(replica).partsAtEnd();
  }

  public List<Suspect> sorted() {
    return kept.stream().sorted().toList();
  }

  /** The lowest offset of any final state of a suspect; MAX_VALUE without suspects. */
  public long lowestOffset() {
    return kept.stream()
        .flatMapToLong(suspect -> Arrays.stream(suspect.states()))
        .filter(state -> !KeyState.isNone(state))
        .map(KeyState::offset)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  public Map<KeyHash, Suspect> byHash() {
    Map<KeyHash, Suspect> all = new HashMap<>();
    kept.forEach(suspect -> all.put(suspect.hash(), suspect));
    return all;
  }
}
