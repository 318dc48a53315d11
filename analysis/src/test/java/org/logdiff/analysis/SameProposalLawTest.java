package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.Planner;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.model.History;
import org.logdiff.format.batch.Record;
import org.logdiff.samples.Effort;

/** A script proposes what {@code --disputed-keys} does, whatever its own backup suggests. */
class SameProposalLawTest {
  @Test
  void underMixedCauses() {
    int mixed = 0;
    for (int seed = 0; seed < Effort.of(120, 1000); seed++) {
      String history = history(new Random(seed));
      RealLife life = new RealLife(History.history(history), 3);
      PartitionResult result =
          Planner.resultOf(
              PartitionFacts.of(life.compare(Knowledge.NO_METADATA).partitions().get(0)));
      if (result.assessment().keyRepair().isEmpty()) {
        continue;
      }
      RepairScope scope = RepairScope.of(result.plan(), result.assessment());
      for (DisputedKey key : life.savedKeys(result.assessment())) {
        OptionalLong own =
            key.proposal().stream().mapToLong(DisputedKey.Proposal::valueOffset).findAny();
        for (OptionalLong ofBackup :
            List.of(OptionalLong.empty(), OptionalLong.of(SavedKey.NONE))) {
          assertEquals(saved(key, own).proposal(), scope.proposal(saved(key, ofBackup)), history);
        }
        mixed += scope.basis() == RepairScope.Basis.PER_KEY && own.isPresent() ? 1 : 0;
      }
    }
    assertTrue(mixed > 0, "no history had mixed causes");
  }

  private static String history(Random random) {
    StringBuilder history =
        new StringBuilder("replicas 3 | brokers 4 | a0=1 a1=1 a2=1 b0=1 b1=1 b2=1");
    List<String> losses =
        List.of(
            " | cut %2$d | a%1$d=- b%1$d=- | f=1 | clean | back %2$d",
            " | cut %2$d | a%1$d=2 b%1$d=2 | f=1 | clean | unclean %2$d at once | back %3$d %4$d",
            " | p%1$d: begin a%1$d=- b%1$d=3 | cut %2$d | p%1$d: abort | f=1 | clean | back %2$d | p%1$d: begin f=2 commit");
    for (int outage = 0; outage < 3; outage++) {
      int broker = 1 + random.nextInt(3);
      history
          .append(
              losses
                  .get(random.nextInt(losses.size()))
                  .formatted(outage, broker, broker % 3 + 1, (broker + 1) % 3 + 1))
          .append(" | f=3 | clean");
    }
    return history + " | away 2 | back 2 | away 1 | back 1 | away 3 | back 3 | f=5 | clean";
  }

  private static SavedKey saved(DisputedKey key, OptionalLong proposedOffset) {
    List<SavedKey.Version> versions = new ArrayList<>();
    for (DisputedKey.OnReplica replica : key.replicas()) {
      versions.add(version(replica, replica.committed(), false));
      replica.open().ifPresent(any -> versions.add(version(replica, replica.open(), true)));
    }
    Collections.reverse(versions);
    return new SavedKey(
        0,
        "foo",
        0,
        null,
        key.key().bytes(),
        "",
        Long.MAX_VALUE,
        versions,
        proposedOffset,
        false,
        false);
  }

  private static SavedKey.Version version(
      DisputedKey.OnReplica replica, Optional<Record> record, boolean isOpen) {
    return new SavedKey.Version(
        replica.broker().name(),
        replica.broker().nodeId(),
        isOpen,
        record.map(Record::offset).orElse(-1L),
        0,
        record.flatMap(Record::value),
        "",
        Optional.empty(),
        Optional.of(replica.isOutdated()));
  }
}
