package org.logdiff.cli.compare.script;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Random;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.command.key.Partitioner;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.Reports;
import org.logdiff.format.Bytes;

class TombstonesTest {
  @Test
  void noKeyEntersAScriptOnTheDiagnosisOfAnother() {
    FurtherKeys unchecked =
        new FurtherKeys(List.of(new FurtherKeys.Member(Bytes.ofUtf8("b"), 1, () -> "b", null)));
    Finding example =
        Reports.finding(FindingKind.LOST_TOMBSTONE, Bytes.ofUtf8("a")).withCauses(List.of());
    List<Finding> loss = List.of(example.withDetail(example.detail().with(unchecked)));
    assertThrows(IllegalStateException.class, () -> new Tombstones().add(null, loss));
  }

  @Test
  void hashesAreThoseOfKafka() {
    Random random = new Random(1);
    for (int i = 0; i < 2000; i++) {
      byte[] key = new byte[random.nextInt(20)];
      random.nextBytes(key);
      int partitions = 1 + random.nextInt(1000);
      assertEquals(
          BuiltInPartitioner.partitionForKey(key, partitions),
          Partitioner.JAVA.partitionOf(Bytes.copyOf(key), partitions));
    }
  }
}
