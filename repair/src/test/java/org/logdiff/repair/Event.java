package org.logdiff.repair;

/** What can happen between two operations of a repair. {@link Disturbance} makes it happen. */
enum Event {
  BROKER_DIES(2, false),
  LEADER_DIES_DURING_COPY(3, false),
  SOURCE_MISSES_TOMBSTONES(3, false),
  SOURCE_LOSES_SEGMENT(3, false),
  TOPIC_IS_DELETED(1, false),
  PAUSE_IS_LIFTED(1, false),
  UNCLEAN_ELECTION_IS_ENABLED(1, false),
  THROTTLE_IS_SET(1, true),
  THROTTLE_IS_REMOVED(1, true),
  PRODUCER_WRITES(2, true),
  PROGRAM_IS_KILLED(2, true);

  /** How often a seed draws the event. */
  final int weight;

  /** Whether the repair must get to its end anyway, at the latest when it is run again. */
  final boolean isHarmless;

  Event(int weight, boolean isHarmless) {
    this.weight = weight;
    this.isHarmless = isHarmless;
  }
}
