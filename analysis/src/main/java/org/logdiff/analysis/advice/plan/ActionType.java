package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Locale;

/** A kind of action. Each family has its own words. */
public sealed interface ActionType
    permits ApplicationAction, ClusterAction, FileAction, Note, SpaceAction {
  /** What an action does to the cluster. */
  enum Effect {
    NONE,
    /** It can be undone, or costs no record. */
    CHANGES,
    /**
     * Records or committed offsets can be gone, hidden or replaced afterwards. {@link Stake} says
     * which.
     */
    DESTROYS
  }

  String name();

  Phase phase();

  Effect effect();

  /** What the operator checks at the time, whatever the partition. */
  List<Precondition> preconditions();

  /** As in {@code move-leadership}. It is public, and never changes. */
  default String id() {
    return id(name());
  }

  static String id(String constant) {
    return constant.toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
