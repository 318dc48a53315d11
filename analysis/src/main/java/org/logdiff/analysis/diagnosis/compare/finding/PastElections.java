package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.compare.evidence.Leadership;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.format.TopicPartition;

/** The elections that may have lost committed records, and after which the logs agree again. */
final class PastElections {
  /** By how much a line's time can precede the controller's, with and without a known time zone. */
  private static final long CLOCK_ERROR_MS = 600_000;

  private static final long ZONE_ERROR_MS = 13 * 3_600_000L;

  private final PartitionContext context;
  private final Leadership leadership;

  PastElections(PartitionContext context) {
    this.context = context;
    leadership = context.cluster().leadership();
  }

  List<Finding> findings() throws IOException {
    List<PartitionEvent> withEmptyDisk =
        leadership.electionsWithNewLogDirs().stream()
            .filter(each -> context.startOfEpoch(each.leaderEpoch()) == 0)
            .toList();
    List<PartitionEvent> elections =
        Stream.concat(withEmptyDisk.stream(), leadership.truncatingElectionsAfter(-1).stream())
            .distinct()
            .toList();
    List<LogLine> truncations = elections.isEmpty() ? List.of() : truncations();
    List<Finding> findings = new ArrayList<>();
    Set<Long> lostFrom = new HashSet<>();
    PartitionEvent ofLastKnownLeader = null;
    for (PartitionEvent election : elections) {
      Optional<LogLine> line =
          truncations.stream()
              .filter(each -> follows(each, election))
              .max(Comparator.comparingLong(each -> truncated(each).last()));
      if (line.isPresent() && lostFrom.add(truncated(line.get()).first())) {
        findings.add(provenLoss(election, line.get(), withEmptyDisk.contains(election)));
      } else if (withEmptyDisk.contains(election)) {
        findings.add(ofEmptyDisk(election));
      } else if (election.isUnclean() && isOfAnotherLeader(election)) {
        findings.add(election(election));
      } else if (election.isUnclean()) {
        ofLastKnownLeader = election;
      }
    }
    if (ofLastKnownLeader != null) {
      findings.add(ofLastKnownLeader(ofLastKnownLeader));
    }
    return findings;
  }

  private List<LogLine> truncations() throws IOException {
    Optional<BrokerLogs> logs = context.cluster().configuration().given().brokerLogs();
    return logs.isEmpty()
        ? List.of()
        : logs.get().truncations(TopicPartition.parse(context.partition()).orElseThrow());
  }

  /**
   * A follower truncates to where the new leader's epoch begins. The time keeps out the lines about
   * an earlier topic of the same name.
   */
  private boolean follows(LogLine line, PartitionEvent election) {
    long offset = line.message().offset("offset").orElseThrow();
    return offset == context.startOfEpoch(election.leaderEpoch())
        && offset < line.message().offset("highWatermark").orElseThrow()
        && line.node() != election.leader()
        && (line.time() == null
            || line.time().ms() + (line.time().hasZone() ? CLOCK_ERROR_MS : ZONE_ERROR_MS)
                >= election.timestampMs());
  }

  private static OffsetRange truncated(LogLine line) {
    return new OffsetRange(
        line.message().offset("offset").orElseThrow(),
        line.message().offset("highWatermark").orElseThrow() - 1);
  }

  /** It has the fingerprint of the warning that the same election gets without the line. */
  private Finding provenLoss(PartitionEvent election, LogLine line, boolean hadEmptyDisk) {
    OffsetRange lost = truncated(line);
    String leader = leadership.nameOf(election.leader());
    String follower = line.node() < 0 ? "a follower" : leadership.nameOf(line.node());
    return new FindingBuilder(
            FindingKind.RECORDS_LOST_IN_ELECTION,
            context.fingerprint(FindingKind.UNCLEAN_ELECTION, null, election.leaderEpoch()),
            null,
            "the committed records at %s are lost: %s was elected %s, and %s truncated them"
                .formatted(
                    Offsets.named(lost),
                    leader,
                    hadEmptyDisk ? "with an empty disk" : "without them",
                    follower))
        .among(lost.first(), List.of(lost))
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "%s began leader epoch %d at offset %d"
                        .formatted(leader, election.leaderEpoch(), lost.first()),
                    "5.4"),
                new Step(
                    Confidence.OBSERVED,
                    "by %s, %s truncated its log to that offset, although its high watermark was %d"
                        .formatted(line.place(), follower, lost.last() + 1),
                    "5.4")))
        .detail(
            FindingDetail.NONE.citing(
                List.of(new FindingDetail.Citation(line.file(), line.number(), "the truncation"))))
        .build();
  }

  private Finding ofEmptyDisk(PartitionEvent election) {
    FindingKind kind = FindingKind.UNCLEAN_ELECTION;
    String leader = leadership.nameOf(election.leader());
    return new FindingBuilder(
            kind,
            context.fingerprint(kind, null, election.leaderEpoch()),
            null,
            leader
                + " was elected with an empty disk, so any earlier records are lost on all these replicas")
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    "%s registered with other directory ids, and then began leader epoch %d at offset 0"
                        .formatted(leader, election.leaderEpoch()),
                    "5.4")))
        .exhibits(List.of(election.at().exhibit("the election")))
        .detail(FindingDetail.of(DivergenceFacts.Type.ELECTED_WITH_EMPTY_DISK))
        .build();
  }

  /**
   * After all brokers were killed, the last leader's own return counts as unclean too ({@code
   * PartitionChangeBuilder.canElectLastKnownLeader}, Kafka 4.4.0). That is usually a harmless
   * restart.
   */
  private boolean isOfAnotherLeader(PartitionEvent election) {
    return !leadership.isOfPreviousLeader(election);
  }

  private Finding ofLastKnownLeader(PartitionEvent election) {
    return election(
        election,
        FindingKind.LAST_KNOWN_LEADER_ELECTED,
        " was elected as the last known leader",
        ", which the controller marks as unclean. If a power failure had shortened its log, committed records%s are lost on all replicas");
  }

  private Finding election(PartitionEvent election) {
    return election(
        election,
        FindingKind.UNCLEAN_ELECTION,
        " was elected uncleanly",
        "; committed records that it lacked%s are on none of these replicas");
  }

  /**
   * @param consequence has a placeholder for the first offset of the new leader epoch
   */
  private Finding election(
      PartitionEvent election, FindingKind kind, String how, String consequence) {
    String elected = leadership.nameOf(election.leader()) + how;
    long start = context.startOfEpoch(election.leaderEpoch());
    Optional<LogLine> line = leadership.logged().flatMap(logs -> logs.lineOf(election));
    return new FindingBuilder(
            kind,
            context.fingerprint(kind, null, election.leaderEpoch()),
            null,
            elected
                + consequence.formatted(
                    start == Long.MAX_VALUE ? "" : ", from offset " + start + " on,"))
        .reasoning(
            List.of(
                new Step(
                    Confidence.OBSERVED,
                    line.map(shown ->
                            "by %s, leader epoch %d began with a leader from outside the ISR"
                                .formatted(shown.place(), election.leaderEpoch()))
                        .orElseGet(() ->
                            "the record at %d of __cluster_metadata begins leader epoch %d with leaderRecoveryState 1"
                                .formatted(election.at().offset(), election.leaderEpoch())),
                    "5.4")))
        .timeline(
            line.isPresent()
                ? List.of()
                : List.of(
                    new TimelineEntry(
                        Confidence.OBSERVED,
                        elected
                            + " at "
                            + Instant.ofEpochMilli(election.timestampMs())
                            + ", by the controller's clock",
                        null,
                        election.timestampMs())))
        .exhibits(
            line.isPresent() ? List.of() : List.of(election.at().exhibit("the unclean election")))
        .detail(
            FindingDetail.NONE.citing(
                line
                    .map(shown ->
                        new FindingDetail.Citation(
                            shown.file(), shown.number(), "the unclean election"))
                    .stream()
                    .toList()))
        .build();
  }
}
