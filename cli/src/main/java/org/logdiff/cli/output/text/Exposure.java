package org.logdiff.cli.output.text;

import org.logdiff.analysis.diagnosis.assess.FollowerReads;

/** How consumers come to read the replica of a finding. Every view of a loss goes by this. */
enum Exposure {
  LEADER,
  /** A replica selector sends the consumers of a rack to it. */
  FOLLOWER,
  /** Another replica leads, and nothing shows whether consumers fetch from followers. */
  PERHAPS_FOLLOWER,
  /** Another replica leads, or none does. */
  IF_ELECTED,
  LEADER_UNKNOWN;

  static Exposure of(PlacedFinding placed) {
    FollowerReads.Answer asFollower = placed.isReadAsFollower();
    if (asFollower == FollowerReads.Answer.YES) {
      return FOLLOWER;
    } else if (placed.isOnLeader()) {
      return LEADER;
    } else if (!placed.isLeaderKnown()) {
      return LEADER_UNKNOWN;
    }
    return asFollower == FollowerReads.Answer.UNKNOWN ? PERHAPS_FOLLOWER : IF_ELECTED;
  }

  boolean isServedNow() {
    return this == LEADER || this == FOLLOWER;
  }

  boolean mayBeFollowerRead() {
    return this == FOLLOWER || this == PERHAPS_FOLLOWER;
  }
}
