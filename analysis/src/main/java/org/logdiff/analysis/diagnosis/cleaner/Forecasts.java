package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.Map;
import java.util.SortedSet;
import java.util.function.LongConsumer;

/** Says what the coming passes of one replica's cleaner do to a few records. */
public interface Forecasts {
  /**
   * The forecast for each offset. The dirty part of the log is read once, if any of them has a key.
   *
   * @throws IOException if the medium fails
   */
  Map<Long, Forecast> of(SortedSet<Long> offsets, LongConsumer bytesRead) throws IOException;

  /** Whether an open transaction prevents every pass, even after a roll. */
  boolean isBlocked();
}
