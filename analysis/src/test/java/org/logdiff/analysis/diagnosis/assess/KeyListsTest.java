package org.logdiff.analysis.diagnosis.assess;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.format.Bytes;

class KeyListsTest {
  private int computedFingerprints;

  /** A loss of values that are given as in "key@offset". The first value is the example. */
  private List<Finding> loss(String replica, String... values) {
    Finding example =
        new FindingBuilder(FindingKind.LOST_TOMBSTONE, replica + values[0], replica, "")
            .confidence(Confidence.INFERRED)
            .key(new KeyEvidence(Bytes.ofUtf8(values[0].split("@", -1)[0])))
            .build();
    FurtherKeys further =
        new FurtherKeys(Stream.of(values).skip(1).map(each -> member(replica, each)).toList());
    return List.of(example.withDetail(example.detail().with(further)));
  }

  private FurtherKeys.Member member(String replica, String value) {
    String[] parts = value.split("@", -1);
    return new FurtherKeys.Member(
        Bytes.ofUtf8(parts[0]),
        Long.parseLong(parts[1]),
        () -> {
          computedFingerprints++;
          return replica + value;
        },
        null);
  }

  @Test
  void aRepeatedLossNeedsNoFingerprintOfItsFurtherKeys() {
    assertEquals(
        List.of(),
        KeyLists.withNews(
            loss("kafka2", "a@1", "b@2", "c@3"), loss("kafka2", "a@1", "b@2", "c@3")));
    assertEquals(0, computedFingerprints);
  }

  @Test
  void anotherKeyOffsetOrReplicaIsNew() {
    for (List<Finding> later :
        List.of(
            loss("kafka2", "a@1", "b@2", "d@3"),
            loss("kafka2", "a@1", "b@2", "c@4"),
            loss("kafka2", "a@1", "b@2", "c@3", "d@4"),
            loss("kafka2", "a@0", "b@2", "c@3"),
            loss("kafka3", "a@1", "b@2", "c@3"))) {
      assertEquals(later, KeyLists.withNews(later, loss("kafka2", "a@1", "b@2", "c@3")));
    }
  }

  @Test
  void fewerKeysOrAnotherExampleAreNotNew() {
    for (List<Finding> later :
        List.of(loss("kafka2", "a@1", "c@3"), loss("kafka2", "b@2", "a@1", "c@3"))) {
      assertEquals(List.of(), KeyLists.withNews(later, loss("kafka2", "a@1", "b@2", "c@3")));
    }
  }
}
