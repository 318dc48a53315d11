package org.logdiff.analysis.repair;

/**
 * The test of an answer on control keys, whose fate is known. An answer that is wrong about one of
 * them cannot be trusted about the disputed keys.
 */
public final class AnswerCheck {
  /** An answer that is wrong about half the keys passes this many controls once in 32 times. */
  public static final int LEAST_CONTROLS = 5;

  /** The controls of one fate. */
  public static final class Side {
    private long right;
    private long wrong;
    private String example;

    public long right() {
      return right;
    }

    public long wrong() {
      return wrong;
    }

    /** The first key about which the answer is wrong. */
    public String example() {
      return example;
    }
  }

  private final Side live = new Side();
  private final Side deleted = new Side();
  private boolean isInDoubt;

  void add(boolean isLive, boolean isSaidToExist, String key) {
    Side side = isLive ? live : deleted;
    if (isLive == isSaidToExist) {
      side.right++;
    } else if (side.wrong++ == 0) {
      side.example = key;
    }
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
  Standing standing() {
    if (hasFailed() || isInDoubt) {
      return Standing.DOUBTED;
    }
    return live.right >= LEAST_CONTROLS ? Standing.CHECKED : Standing.UNCHECKED;
  }
}
