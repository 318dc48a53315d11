package org.logdiff.analysis.inspect;

/** Is told what is found, in order. */
public interface InspectionListener {
  /** Something to show. */
  void found(Item item);

  /**
   * A batch with all its records, which may be had faster than one by one.
   *
   * @return whether it was taken; if not, its items are told
   */
  default boolean takes(WholeBatch batch) {
    return false;
  }

  /**
   * Says that more of a log was read, whether or not anything in it was wanted.
   *
   * @param offset up to which, or down to which, the log has now been read
   */
  default void passed(long offset, long bytes) {}

  /** Whether anybody still looks; if not, the inspection ends. */
  boolean wantsMore();

  /** Something that was asked for could not be done. */
  void failed(String complaint);
}
