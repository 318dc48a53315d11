package org.logdiff.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.evidence.config.CompactionPause;
import org.logdiff.cli.Reports;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * The program can die at any request, and the brokers can describe the cluster a moment late. The
 * next run goes on or restores, and no replica ever copies the wrong one.
 */
@Tag(Effort.SLOW)
class KillLawTest {
  private static final String[] EXECUTE = {"--execute", "--throttle", "1M", Host.SERVER};

  @TempDir Path directory;

  private ModelCluster cluster;
  private Host host;
  private String before;

  /** What the operator does after the kill. */
  enum Next {
    SAME_SCRIPT,
    NEW_SCRIPT,
    RESTORE
  }

  private void stage() throws IOException {
    cluster = new ModelCluster();
    cluster.topic("foo").settings.put(CompactionPause.MIN_LAG, "60000");
    cluster.topic("bar").settings.put("follower.replication.throttled.replicas", "4:1");
    host = new Host(directory, cluster);
    host.environment.put("BATCH_PARTITIONS", "1");
    before = cluster.state();
    writeScript();
  }

  private void writeScript() throws IOException {
    host.write(
        "script",
        Comparison.resultOf(
                EvidenceView.shared(),
                Reports.of(Compared.lostTombstone("foo"), Compared.lostTombstone("bar")))
            .plan());
  }

  @ParameterizedTest
  @EnumSource
  void afterAKillTheClusterEndsAsItBegan(Next next) throws IOException {
    stage();
    host.run("script", "", EXECUTE).ends(0);
    List<String> calls = List.copyOf(cluster.calls);
    for (int call = 1; call <= calls.size(); call++) {
      // A kill at a read differs from one at the next change only in what the state has noted.
      boolean isChange = calls.get(call - 1).matches("(configure|reassign|elect).*");
      if (isChange || call % 5 == next.ordinal()) {
        killAt(call, false, next);
      }
      if (isChange) {
        killAt(call, true, next);
      }
    }
  }

  private void killAt(int call, boolean isAfter, Next next) throws IOException {
    stage();
    cluster.killAtCall = call;
    cluster.isKilledAfterCall = isAfter;
    String killed = host.run("script", "", EXECUTE).ends(1, "killed").said();
    if (next == Next.NEW_SCRIPT) {
      writeScript();
    }
    Host.Run run =
        next == Next.RESTORE
            ? host.run("script", "yes\n", "--restore", Host.SERVER)
            : host.run("script", "", EXECUTE);
    assertEquals(0, run.status(), killed + run.said());
    assertEquals(before, cluster.state(), killed + run.said());
    for (ModelCluster.Topic topic : cluster.topics.values()) {
      assertFalse(topic.copiedLeaders.contains(2), killed + run.said());
      assertTrue(next == Next.RESTORE || !topic.copiedLeaders.isEmpty(), killed + run.said());
    }
  }

  @Test
  void aBrokerThatIsAMomentBehindCausesNoStop() throws IOException {
    for (int seed = 0; seed < 40; seed++) {
      stage();
      cluster.lag = new Random(new SplittableRandom(seed).nextLong());
      String said = host.run("script", "", EXECUTE).ends(0, "is carried out").said();
      assertEquals(before, cluster.state(), said);
      cluster.topics.values().forEach(topic -> assertEquals(List.of(1), topic.copiedLeaders, said));
    }
  }
}
