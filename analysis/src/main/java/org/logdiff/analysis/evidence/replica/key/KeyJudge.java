package org.logdiff.analysis.evidence.replica.key;

import java.util.ArrayList;
import java.util.List;

/**
 * Applies the rows of {@link KeyCase} to the final states of one key. States count only records
 * within the replica's range.
 */
public final class KeyJudge {
  /**
   * Says which replicas have lost a value by a fault that is reported elsewhere (row "superseded by
   * aborted data").
   */
  public interface Excuse {

    /** Whether a replica's own cleaner may have removed a value of the key, having been misled. */
    boolean excuses(int replica, long offset);
  }

  private final ReplicaRange[] ranges;
  private final CatchUp catchUp;
  private final boolean hasDamage;

  public KeyJudge(List<ReplicaRange> ranges) {
    this.ranges = ranges.toArray(new ReplicaRange[0]);
    this.catchUp = new CatchUp(ranges);
    boolean isAnyHidden = false;
    for (ReplicaRange range : this.ranges) {
      isAnyHidden |= !range.unknown().isEmpty();
    }
    hasDamage = isAnyHidden;
  }

  /** Whether all states are the same; the quick way out for most keys. */
  public static boolean areEqual(long[] states, int from, int count) {
    for (int i = from + 1; i < from + count; i++) {
      if (states[i] != states[from]) {
        return false;
      }
    }
    return true;
  }

  /**
   * What the states say, at most one judgement per replica; empty for a healthy key. What is
   * excused is no fault.
   *
   * @param states one per replica, see {@link KeyState}
   */
  public List<KeyJudgement> judge(long[] states, Excuse excuse) {
    List<KeyJudgement> judgements = new ArrayList<>();
    if (areEqual(states, 0, ranges.length)) {
      return judgements;
    }
    for (int p = 0; p < ranges.length; p++) {
      KeyJudgement judgement = KeyState.isValue(states[p]) ? judgeValue(p, states, excuse) : null;
      if (judgement == null) {
        judgement = judgeLoss(p, states, excuse);
      }
      if (judgement != null) {
        judgements.add(judgement);
      }
    }
    return judgements;
  }

  /** The rows for a replica whose final state is a value. */
  private KeyJudgement judgeValue(int p, long[] states, Excuse excuse) {
    long offset = KeyState.offset(states[p]);
    int latest = latestAbove(states, p, offset);
    if (latest >= 0 && KeyState.offset(states[latest]) >= ranges[p].end()) {
      boolean comes =
          KeyState.isTombstone(states[latest])
              || !isGoneSomewhere(states, KeyState.offset(states[latest]), excuse);
      if (comes || ranges[p].partsAtEnd()) {
        return comesWithCatchUp(p, latest, offset, states);
      }
    }
    if (latest >= 0 && KeyState.isTombstone(states[latest])) {
      long tombstone = KeyState.offset(states[latest]);
      KeyCase row =
          ranges[p].mayHideAtOrAbove(tombstone) || mayHideLaterValue(p, tombstone)
              ? KeyCase.HIDDEN_BY_DAMAGE
              : KeyCase.TOMBSTONE_ELSEWHERE;
      return new KeyJudgement(row, p, latest, offset, tombstone);
    }
    return judgeDeleted(p, states, excuse);
  }

  /**
   * Row "key gone elsewhere", and the end of row "older value": this replica's value, or a later
   * one that it should have too, is gone from a replica that covers it. Of several such replicas
   * one that hides nothing, with the lowest end, since the tombstone lies below it.
   */
  private KeyJudgement judgeDeleted(int p, long[] states, Excuse excuse) {
    long offset = KeyState.offset(states[p]);
    int witness = -1;
    boolean isHidden = true;
    for (long state : states) {
      long seen = KeyState.offset(state);
      if (!KeyState.isValue(state) || seen < offset || !ranges[p].covers(seen)) {
        continue;
      }
      for (int x = 0; x < states.length; x++) {
        if (!isGone(x, seen, states, excuse)) {
          continue;
        }
        boolean hides =
            hasDamage
                && (ranges[p].mayHideAtOrAbove(offset + 1) || ranges[x].mayHideAtOrAbove(seen));
        boolean isBetter =
            witness < 0 || (hides == isHidden ? ranges[x].end() < ranges[witness].end() : isHidden);
        if (isBetter) {
          witness = x;
          isHidden = hides;
        }
      }
    }
    return witness < 0
        ? null
        : new KeyJudgement(
            isHidden || mayHideLaterValue(p, offset)
                ? KeyCase.HIDDEN_BY_DAMAGE
                : KeyCase.KEY_GONE_ELSEWHERE,
            p,
            witness,
            offset,
            -1);
  }

  /**
   * Whether the key can have been written again where only a damaged log reaches. That would come
   * with the catching up.
   */
  private boolean mayHideLaterValue(int p, long offset) {
    if (!hasDamage) {
      return false;
    }
    long seenBelow = ranges[p].end();
    for (ReplicaRange range : ranges) {
      if (!range.mayHideAtOrAbove(offset)) {
        seenBelow = Math.max(seenBelow, range.end());
      }
    }
    for (ReplicaRange range : ranges) {
      if (range.end() > seenBelow && range.mayHide(seenBelow, range.end() - 1)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Row "tombstone not fetched": a later record lies past the replica's end and will come, unless
   * it can be gone by then.
   */
  private KeyJudgement comesWithCatchUp(int p, int latest, long offset, long[] states) {
    if (ranges[p].partsAtEnd() || !KeyState.isTombstone(states[latest])) {
      return null;
    }
    long tombstone = KeyState.offset(states[latest]);
    for (int y = 0; y < states.length; y++) {
      if (y != p
          && ranges[y].covers(tombstone)
          && catchUp.isSource(y, p, offset, tombstone)
          && KeyState.offset(states[y]) < tombstone
          && !ranges[y].mayHideAtOrAbove(tombstone)) {
        return new KeyJudgement(KeyCase.TOMBSTONE_NOT_FETCHED, p, latest, offset, tombstone);
      }
    }
    return null;
  }

  /**
   * Row "older value": a value that others have, that this replica covers, and lacks without a
   * reason.
   */
  private KeyJudgement judgeLoss(int x, long[] states, Excuse excuse) {
    if (KeyState.isNone(states[x]) || isBehind(x, states)) {
      return null;
    }
    long own = KeyState.offset(states[x]);
    int holder = -1;
    for (int p = 0; p < states.length; p++) {
      long offset = KeyState.offset(states[p]);
      if (KeyState.isValue(states[p])
          && offset > own
          && ranges[x].covers(offset)
          && (holder < 0 || offset > KeyState.offset(states[holder]))) {
        holder = p;
      }
    }
    if (holder < 0) {
      return null;
    }
    long offset = KeyState.offset(states[holder]);
    if (excuse.excuses(x, offset)) {
      return null;
    }
    int latest = latestAbove(states, holder, offset);
    boolean isDeleted = latest >= 0 && KeyState.isTombstone(states[latest]);
    if (isDeleted || isGoneSomewhere(states, offset, excuse)) {
      return null;
    }
    KeyCase row =
        ranges[x].mayHideAtOrAbove(offset) ? KeyCase.HIDDEN_BY_DAMAGE : KeyCase.OLDER_VALUE;
    return new KeyJudgement(row, x, holder, offset, -1);
  }

  /** Whether a record of the key lies past a replica's end, and will come with the catching up. */
  private boolean isBehind(int x, long[] states) {
    for (long state : states) {
      if (KeyState.offset(state) >= ranges[x].end()) {
        return true;
      }
    }
    return false;
  }

  /** The replica with the latest record above an offset, other than p; -1 if there is none. */
  private static int latestAbove(long[] states, int p, long offset) {
    int latest = -1;
    for (int x = 0; x < states.length; x++) {
      if (x != p
          && KeyState.offset(states[x]) > offset
          && (latest < 0 || states[x] > states[latest])) {
        latest = x;
      }
    }
    return latest;
  }

  /** Whether a value is gone from some replica that covers its offset. */
  private boolean isGoneSomewhere(long[] states, long offset, Excuse excuse) {
    for (int x = 0; x < states.length; x++) {
      if (isGone(x, offset, states, excuse)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Whether a replica shows a value gone: it has nothing of the key, or only an older tombstone.
   */
  public boolean isGone(int x, long offset, long[] states, Excuse excuse) {
    boolean isGone =
        KeyState.isNone(states[x])
            || (KeyState.isTombstone(states[x]) && KeyState.offset(states[x]) < offset);
    return isGone && ranges[x].covers(offset) && !excuse.excuses(x, offset);
  }
}
