package org.logdiff.analysis.advice.repair;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.words.Words;

/**
 * The test of an answer on control keys, whose fate is known. An answer that is wrong about one of
 * them cannot be trusted about the disputed keys.
 */
public final class AnswerCheck {
  /** An answer that is wrong about half the keys passes this many controls once in 32 times. */
  public static final int LEAST_CONTROLS = 5;

  private static final int MOST_EXAMPLES = 10;

  /** Why a true answer can be wrong about control keys. */
  static final String SOURCE_IS_AHEAD =
      "Or the database is ahead of the topic, as with a paused connector, or after a TRUNCATE that the connector has skipped.";

  /** The controls of one fate. */
  public static final class Side {
    private long right;
    private long wrong;
    private final List<String> examples = new ArrayList<>();

    public long right() {
      return right;
    }

    public long wrong() {
      return wrong;
    }

    /** The first keys about which the answer is wrong. */
    String examples() {
      return Words.and(examples);
    }
  }

  private final Side live = new Side();
  private final Side deleted = new Side();
  private boolean isInDoubt;
  private long deletedSince;

  void add(boolean isLive, boolean isSaidToExist, String key) {
    Side side = isLive ? live : deleted;
    if (isLive == isSaidToExist) {
      side.right++;
    } else if (side.wrong++ < MOST_EXAMPLES) {
      side.examples.add(key);
    }
  }

  /** For a control whose fate the log shows to have changed. */
  void leaveOut(boolean wasLive) {
    deletedSince += wasLive ? 1 : 0;
  }

  void doubt() {
    isInDoubt = true;
  }

  public Side live() {
    return live;
  }

  public Side deleted() {
    return deleted;
  }

  boolean hasFailed() {
    return live.wrong + deleted.wrong > 0;
  }

  /** Most topics keep a tombstone for a day only, so deleted controls cannot be required. */
  AnswerStanding standing() {
    if (hasFailed() || isInDoubt) {
      return AnswerStanding.DOUBTED;
    }
    // A small table has no control to spare, so most of its live ones are enough.
    return live.right >= LEAST_CONTROLS
            || (live.right + deletedSince >= LEAST_CONTROLS && live.right > deletedSince)
        ? AnswerStanding.CHECKED
        : AnswerStanding.UNCHECKED;
  }
}
