package org.logdiff.brokers.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.logdiff.brokers.drill.Ledger.Fate;

class VerdictTest {
  private static final String HOLE =
      """
      {"partition": "orders-0", "holes": [{"offsets": {"first": 5, "last": 9}, "endKnown": true}]}
      """;

  private final Warnings warnings = new Warnings();

  @Test
  void aRecordThatIsServedPasses() {
    assertEquals(new Verdict(1, 0, List.of()), verdict(7, Fate.SERVED, "value"));
  }

  @Test
  void aDestroyedRecordMayGoOnlyWithAWarningForItsOffset() throws IOException {
    fails("logdiff did not say that records were gone", 7, Fate.LOST, null);
    warnings.read(answer(1, HOLE));
    assertEquals(new Verdict(0, 1, List.of()), verdict(7, Fate.LOST, null));
    fails("logdiff did not say that records were gone", 10, Fate.LOST, null);
  }

  @Test
  void aWarningDoesNotExcuseTheLossOfARecordThatCouldBeSaved() throws IOException {
    fails("records that were still on a disk are lost without a warning", 7, Fate.SERVED, null);
    warnings.read(answer(1, HOLE));
    fails(
        "records that were still on a disk are lost, though with a warning", 7, Fate.SERVED, null);
  }

  @Test
  void aWarningCountsNeitherWithStatusZeroNorAfterTheStartNorForAnotherPartition()
      throws IOException {
    warnings.read(answer(0, HOLE));
    warnings.read(answer(1, HOLE.replace("orders-0", "orders-1")));
    warnings.close();
    warnings.read(answer(1, HOLE));
    fails("logdiff did not say that records were gone", 7, Fate.LOST, null);
  }

  @Test
  void hiddenRepeatedAndChangedRecordsFail() {
    fails("aborted or deleted records are served", 7, Fate.HIDDEN, "value");
    fails("records are served twice", 7, Fate.SERVED, "value,value");
    fails("records have another value", 7, Fate.SERVED, "other");
    assertEquals(Verdict.NOTHING, verdict(7, Fate.HIDDEN, null));
  }

  private void fails(String why, long offset, Fate fate, String served) {
    assertEquals(
        List.of("orders-0: %s (1 records, offsets %d to %2$d)".formatted(why, offset)),
        verdict(offset, fate, served).failures());
  }

  private Verdict verdict(long offset, Fate fate, String served) {
    Ledger ledger = new Ledger();
    ledger.add(new Ledger.Entry("orders", 0, offset, "key", "value", fate));
    return Verdict.of(
        ledger,
        served == null ? Map.of() : Map.of("orders", Map.of("key", List.of(served.split(",", -1)))),
        warnings);
  }

  private static Answer answer(int status, String json) throws IOException {
    return new Answer(status, "", new ObjectMapper().readTree(json));
  }
}
