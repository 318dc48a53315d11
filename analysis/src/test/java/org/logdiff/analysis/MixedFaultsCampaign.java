package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.report.PartitionReport;

/**
 * Compares the replicas after each history of {@link MixedFaults} in which they serve different
 * keys. Arguments: the first seed, and the number of histories.
 */
final class MixedFaultsCampaign {
  private final List<String> problems = new ArrayList<>();
  private int differing;

  MixedFaultsCampaign(LongStream seeds) {
    seeds.forEach(this::judge);
  }

  public static void main(String[] args) {
    long first = Long.parseLong(args[0]);
    MixedFaultsCampaign campaign =
        new MixedFaultsCampaign(LongStream.range(first, first + Long.parseLong(args[1])));
    campaign.problems.forEach(System.out::println);
    System.out.printf(
        "The replicas differ in %d histories. %d answers are false.%n",
        campaign.differing, campaign.problems.size());
    System.exit(campaign.problems.isEmpty() ? 0 : 1);
  }

  List<String> problems() {
    return problems;
  }

  int differing() {
    return differing;
  }

  /**
   * The served keys then only show how far consumers get. {@code TransactionsCampaign} judges that
   * case.
   */
  private static boolean areAllStuck(Aftermath aftermath) {
    return aftermath.replicas().stream()
        .allMatch(replica -> replica.lastStableOffset() < replica.logEndOffset());
  }

  /** A replica that lacks a marker is called wrong even if its keys happen to be right. */
  private void judge(long seed) {
    AcknowledgedHistory drawn = MixedFaults.draw(seed);
    RealLife life = new RealLife(drawn.history(), seed);
    Map<String, Set<String>> wrongKeys = drawn.wrongKeys(life.aftermath());
    if (Set.copyOf(wrongKeys.values()).size() == 1 || areAllStuck(life.aftermath())) {
      return;
    }
    differing++;
    for (Knowledge knowledge : EnumSet.range(Knowledge.METADATA, Knowledge.STATEMENTS)) {
      PartitionReport report = life.compare(knowledge).partitions().get(0);
      List<String> claims =
          AcknowledgedHistory.falseClaims(
              report,
              wrongKeys,
              replica -> AcknowledgedHistory.isSaidToLackMarker(report, replica));
      drawn.keysHarmedByPlan(life, report).forEach(key -> claims.add(key + " is harmed"));
      if (!claims.isEmpty()) {
        problems.add(
            "seed %d: %s: %s: %s %s"
                .formatted(seed, knowledge, claims, ComparedHistory.findings(report), drawn));
      }
    }
  }
}
