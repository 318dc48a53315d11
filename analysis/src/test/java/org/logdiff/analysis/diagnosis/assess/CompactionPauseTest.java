package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.analysis.evidence.config.CompactionPause.MAX_LAG;
import static org.logdiff.analysis.evidence.config.CompactionPause.MIN_LAG;

import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.config.CompactionPause;

class CompactionPauseTest {
  @ParameterizedTest
  @CsvSource({
    ",",
    "0,",
    ",1",
    "60000,86400000",
    "5,9223372036854775807",
    ",9223372036854775807",
    ",100000000000000"
  })
  void thePauseHoldsTheEarlierLags(String min, String max) {
    Map<String, String> before = new HashMap<>();
    before.compute(MIN_LAG, (name, none) -> min);
    before.compute(MAX_LAG, (name, none) -> max);
    Map<String, String> topic = new HashMap<>(before);
    topic.putAll(CompactionPause.settings(before));
    assertTrue(CompactionPause.isOwn(MIN_LAG, topic.get(MIN_LAG)));
    assertTrue(Long.parseLong(topic.get(MIN_LAG)) <= Long.parseLong(topic.get(MAX_LAG)));

    for (String lag : new String[] {MIN_LAG, MAX_LAG}) {
      topic.compute(
          lag,
          (name, value) ->
              CompactionPause.isOwn(name, value)
                  ? CompactionPause.earlier(name, value).orElse(null)
                  : value);
    }
    assertEquals(before, topic);
  }

  @ParameterizedTest
  @CsvSource({",,", ",,1000", "1000,604800000,1000", "1000,604800000,", "1000,,1000"})
  void aSecondPauseHoldsTheSameMaximum(String min, String max, String revertedMin) {
    Map<String, String> topic = new HashMap<>();
    topic.compute(MIN_LAG, (_, _) -> min);
    topic.compute(MAX_LAG, (_, _) -> max);
    for (int pauses = 0; pauses < 3; pauses++) {
      topic.putAll(CompactionPause.settings(topic));
      assertTrue(CompactionPause.isOwn(MAX_LAG, topic.get(MAX_LAG)), topic::toString);
      assertEquals(max, CompactionPause.earlier(MAX_LAG, topic.get(MAX_LAG)).orElse(null));
      assertTrue(Long.parseLong(topic.get(MIN_LAG)) <= Long.parseLong(topic.get(MAX_LAG)));
      topic.compute(MIN_LAG, (_, _) -> revertedMin);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "400000604800000, 604800000",
    "399999999999999,",
    "299999999999999,",
    "499999999999999,"
  })
  void aMaximumThatAnEarlierReleaseHasPausedTwiceIsDecoded(String doubled, String earlier) {
    assertTrue(CompactionPause.isOwn(MAX_LAG, doubled));
    assertEquals(earlier, CompactionPause.earlier(MAX_LAG, doubled).orElse(null));
  }

  @Test
  void otherLongLagsAreTheTopicsOwn() {
    assertFalse(CompactionPause.isOwn(MIN_LAG, Long.toString(Long.MAX_VALUE)));
    assertFalse(CompactionPause.isOwn(MIN_LAG, "31536000000"));
    assertFalse(CompactionPause.isOwn(MIN_LAG, "for ever"));
    assertFalse(CompactionPause.isOwn(MAX_LAG, "315360000000000"));
    assertFalse(CompactionPause.isOwn(MAX_LAG, "400000000000000"));
    assertFalse(CompactionPause.isOwn("retention.ms", "99999999999999"));
  }
}
