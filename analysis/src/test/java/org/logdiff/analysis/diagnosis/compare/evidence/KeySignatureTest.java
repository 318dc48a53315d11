package org.logdiff.analysis.diagnosis.compare.evidence;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySignature.OfRecord;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySignature.Particular;
import org.logdiff.analysis.diagnosis.compare.evidence.KeySignature.SegmentEnd;

class KeySignatureTest {
  /** Keys that differ in a forgotten component would share one diagnosis. */
  @Test
  void eachComponentTellsSignaturesApart() {
    int components = OfRecord.class.getRecordComponents().length;
    for (int i = -1; i < components; i++) {
      for (int other = -1; other < components; other++) {
        assertEquals(i == other, changedIn(i).equals(changedIn(other)));
        assertEquals(i == other, changedIn(i).hash().equals(changedIn(other).hash()));
      }
    }
  }

  private static KeySignature changedIn(int component) {
    return new KeySignature(
        List.of(
            new OfRecord(
                component == 0 ? 1 : 3,
                component == 1,
                new Particular(7, component == 2 ? 1 : 0),
                component == 3 ? 1 : 0,
                List.of(new SegmentEnd(0, component == 4 ? 1 : 0)),
                component == 5 ? 1 : 0)));
  }
}
