package org.logdiff.analysis.evidence.config;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class FetchFitTest {
  /** These sizes kept a replica of Kafka 3.9.1 empty. */
  @Test
  void aSegmentFromBeforeTheSettingWasLoweredIsNotCopied() {
    assertTrue(FetchFit.withDefaultFetch(10_000).failsOn(48_019));
    assertTrue(FetchFit.withDefaultFetch(16_384).failsOn(63_385));
  }

  @Test
  void aSmallSegmentOrASmallFetchFits() {
    assertFalse(FetchFit.withDefaultFetch(10_000).failsOn(10_000));
    assertFalse(new FetchFit(10_000, 10_000).failsOn(48_019));
  }

  @Test
  void theSafeSettingFitsAnySegment() {
    FetchFit large = new FetchFit(2 << 20, 10 << 20);
    assertTrue(large.failsOn(1 << 30));
    assertFalse(new FetchFit(large.safeSegmentBytes(), 10 << 20).failsOn(1 << 30));
  }
}
