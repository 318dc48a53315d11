package org.logdiff.cli.output.text;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.FollowerReads;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.evidence.words.Words;

/** What a wrong replica means for the consumers that fetch from followers. */
public final class FollowerLines {
  private static final int MOST_NAMED = 3;

  private FollowerLines() {}

  /** Sentences; empty if the wrong replicas are read only while they lead. */
  public static Optional<String> advice(List<PlacedFinding> findings) {
    List<PlacedFinding> read = reached(findings, FollowerReads.Answer.YES);
    if (!read.isEmpty()) {
      return Optional.of(
          "Moving the leadership does not protect "
              + consumers(read)
              + (isByRack(read)
                  ? ". Unset their client.rack until the repair is done."
                  : ". Stop those consumers until the repair is done."));
    }
    List<PlacedFinding> inRacks =
        reached(findings, FollowerReads.Answer.UNKNOWN).stream()
            .filter(each -> rack(each).isPresent())
            .toList();
    return inRacks.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "If the brokers set replica.selector.class, moving the leadership does not protect "
                + consumers(inRacks)
                + ". To check, add --config server.properties.");
  }

  /** As in "consumers with client.rack=zone-2". */
  private static String consumers(List<PlacedFinding> findings) {
    if (isByRack(findings) && findings.stream().allMatch(each -> rack(each).isPresent())) {
      List<String> racks =
          findings.stream().flatMap(each -> rack(each).stream()).distinct().sorted().toList();
      return "consumers with client.rack"
          + (racks.size() > MOST_NAMED ? "" : "=" + Words.or(racks));
    }
    return (isByRack(findings)
            ? "consumers with the client.rack of "
            : "consumers that replica.selector.class sends to ")
        + Words.some(PlacedFinding.replicas(findings), MOST_NAMED);
  }

  private static List<PlacedFinding> reached(
      List<PlacedFinding> findings, FollowerReads.Answer answer) {
    return findings.stream()
        .filter(each -> each.isLoss() && each.replica().isPresent())
        .filter(each -> KindMeaning.of(each.finding()) == KindMeaning.MISSED)
        .filter(each -> reads(each).reach(nodeId(each)) == answer)
        .toList();
  }

  private static boolean isByRack(List<PlacedFinding> findings) {
    return findings.stream()
        .noneMatch(each -> reads(each).selector() == FollowerReads.Selector.CUSTOM);
  }

  static Optional<String> rack(PlacedFinding placed) {
    return reads(placed).rackOf(nodeId(placed));
  }

  private static Integer nodeId(PlacedFinding placed) {
    return placed.replica().orElseThrow().broker().nodeId();
  }

  private static FollowerReads reads(PlacedFinding placed) {
    return placed.assessment().placement().followerReads();
  }
}
