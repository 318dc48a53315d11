package org.logdiff.analysis.advice.plan.words;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.Stop;

class StopWordsTest {
  @Test
  void theTitleWarnsOfALostQuorumAlthoughEveryIsrIsLargeEnough() {
    assertTrue(
        new StopWords(new Stop(List.of(2), Map.of(), true, List.of(3)))
            .remark()
            .contains("lose their majority"));
    assertEquals("", new StopWords(new Stop(List.of(2), Map.of(), false, List.of())).remark());
  }
}
