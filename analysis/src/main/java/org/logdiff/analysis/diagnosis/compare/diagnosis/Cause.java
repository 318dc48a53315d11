package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;

/**
 * One way in which Kafka can leave a value on some replicas and not on others.
 *
 * <p>A healthy cleaner removes a key's last value only because of a tombstone ({@code
 * Cleaner.shouldRetainRecord}). So {@link TombstoneSearch} first looks for that tombstone, and its
 * result selects one of these methods. The method calls {@link Inquiry#add} for each replica that
 * the cause can have happened to. A cause is ruled out wherever it does not override the method.
 */
public interface Cause {
  /** A replica has the tombstone, at or beyond the holder's log end offset. */
  default void ifTombstoneIsAhead(Inquiry inquiry) {}

  /** A file still has the committed tombstone, which proves that the key was deleted. */
  default void ifTombstoneExists(Inquiry inquiry, Tombstone.Exists tombstone) throws IOException {}

  /** No file proves a tombstone, but the logs have an offset at which one can have been. */
  default void ifTombstoneFits(Inquiry inquiry, Tombstone.Fits tombstone) throws IOException {}

  /**
   * No offset shows a missed tombstone, but the holder has removed a committed transaction that can
   * have had one.
   */
  default void ifOnlyLostTransactionFits(Inquiry inquiry) throws IOException {}

  /** No tombstone that the losers have received explains why they lack the value. */
  default void ifNoTombstoneFits(Inquiry inquiry, Tombstone.NoneFits none) throws IOException {}

  /**
   * The difference has ended in a {@link Doubt}, which this cause may extend to further replicas.
   */
  default void ifInDoubt(Inquiry inquiry) throws IOException {}
}
