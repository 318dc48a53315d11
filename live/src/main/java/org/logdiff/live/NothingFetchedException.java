package org.logdiff.live;

import java.io.IOException;

/** A fetch has ended without any replica. */
public final class NothingFetchedException extends IOException {
  private static final long serialVersionUID = 1L;

  private final String why;

  /**
   * @param joint what stands between "nothing was fetched" and the reason
   */
  NothingFetchedException(String joint, String why) {
    super("nothing was fetched" + joint + why);
    this.why = why;
  }

  /** The reason alone, for a caller that says itself what has failed. */
  public String why() {
    return why;
  }
}
