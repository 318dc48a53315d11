package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.logdiff.samples.Effort;

/** The shortest of {@link SmallWorlds}. */
@Tag(Effort.LONG)
class SmallWorldsTest {
  @Test
  void noLifeOfFourEventsGetsAHarmfulAnswer() {
    SmallWorlds worlds = new SmallWorlds(2);
    for (int events = 0; events < 4; events++) {
      worlds.grow();
    }
    assertEquals(List.of(), worlds.failures);
    assertTrue(worlds.counts.containsKey("with losses, answered"), worlds.counts::toString);
  }
}
