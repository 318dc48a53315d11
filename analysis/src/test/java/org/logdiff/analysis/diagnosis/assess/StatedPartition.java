package org.logdiff.analysis.diagnosis.assess;

import static org.logdiff.analysis.report.FindingKind.LOST_COMMIT_MARKER;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.BrokerCopy;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.BeyondStable;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Premises;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.Bytes;

/** A partition on the replicas k1, k2 and k3, whose facts a test states without writing any log. */
public final class StatedPartition {
  private final List<Finding> findings;
  private final List<NotExamined> notes = new ArrayList<>();
  private final List<Disputes.Key> keys = new ArrayList<>();
  private final List<ReplicaEvidence.Setting> settings = new ArrayList<>();
  private String name = "foo-0";
  private String logs = "0-20 0-20 0-20";
  private Placement placement = Placement.UNKNOWN;
  private Premises premises = Premises.NONE;
  private long logBytes = 100;
  private long endOffset = 20;
  private boolean hasUnlistedFindings;
  private boolean mayHaveLed = true;
  private Coverage coverage = Coverage.NONE;
  private Downstream downstream = Downstream.UNKNOWN;

  public StatedPartition(FindingBuilder... found) {
    findings = Stream.of(found).map(FindingBuilder::build).toList();
  }

  /** A finding at offset 5. */
  public static FindingBuilder finding(FindingKind kind, String replica) {
    return new FindingBuilder(kind, kind + " " + replica, replica, "").at(5);
  }

  public static FindingBuilder ofKey(String key, FindingKind kind, String replica) {
    return finding(kind, replica).key(new KeyEvidence(Bytes.ofUtf8(key)));
  }

  /** Adds a rival cause, by which another replica has missed a COMMIT marker. */
  public static FindingBuilder orBlaming(String other, FindingBuilder finding) {
    return finding.causes(
        List.of(
            new Reading(finding.build().kind(), List.of()),
            new Reading(LOST_COMMIT_MARKER, other, List.of())));
  }

  static String names(List<AssessedReplica> replicas) {
    return replicas.stream().map(AssessedReplica::name).collect(Collectors.joining(" "));
  }

  public StatedPartition named(String partition) {
    name = partition;
    return this;
  }

  StatedPartition with(Premises stated) {
    premises = stated;
    return this;
  }

  public StatedPartition withSetting(String key, String value) {
    settings.add(ReportedSettings.withoutHistory(key, value, "", true));
    return this;
  }

  StatedPartition with(Downstream readers) {
    downstream = readers;
    return this;
  }

  StatedPartition withLogBytes(long bytes) {
    logBytes = bytes;
    return this;
  }

  StatedPartition withEndOffset(long offset) {
    endOffset = offset;
    return this;
  }

  StatedPartition withUnlistedFindings() {
    hasUnlistedFindings = true;
    return this;
  }

  /**
   * Each replica's log start offset and log end offset, as in {@code 0-20 0-15}. An LSO may stand
   * between them, as in {@code 0-4-20}.
   */
  public StatedPartition logs(String ranges) {
    logs = ranges;
    return this;
  }

  public StatedPartition ledBy(int leader, Integer... isr) {
    placement =
        new Placement(
            replicas().stream().map(ReplicaSummary::nodeId).toList(),
            List.of(isr),
            List.of(),
            leader,
            null,
            null,
            Set.of(1, 2, 3),
            Map.of());
    return this;
  }

  /** Call this after {@link #ledBy}. */
  public StatedPartition copied(int nodeId, BrokerCopy.Reason reason) {
    placement = placement.with(Optional.of(nodeId), BrokerCopy.because(reason));
    return this;
  }

  /** The broker's log is shorter only because it was copied first. */
  StatedPartition copiedFirst(int nodeId) {
    placement = placement.withCopiedEarlier(Set.of(nodeId));
    return this;
  }

  /** The wrong replicas have never been the leader. */
  StatedPartition onFollowers(FollowerReads reads) {
    mayHaveLed = false;
    placement = placement.with(reads);
    return this;
  }

  StatedPartition withGap(String replica, NotExamined.Cause cause) {
    notes.add(new NotExamined(replica, "", "", true).withCause(cause));
    return this;
  }

  /** No given replica is known to be correct, and a fourth one was not given. */
  public StatedPartition undecided() {
    coverage =
        new Coverage(
            4, 1, List.of(new Coverage.MissingReplica(4, true, false)), false, List.of(), false);
    List.of("k1", "k2", "k3").forEach(replica -> withGap(replica, NotExamined.Cause.OTHER));
    return this;
  }

  /** Only one replica has a value of this key. The keys lie at offsets 0, 1 and so on. */
  public StatedPartition withValue(String key, int nodeId) {
    List<Disputes.Last> none = Collections.nCopies(3, Disputes.Last.NONE);
    List<Disputes.Last> committed = new ArrayList<>(none);
    committed.set(nodeId - 1, new Disputes.Last(keys.size(), true));
    keys.add(new Disputes.Key(new KeyEvidence(Bytes.ofUtf8(key)), committed, none, Silence.NONE));
    return this;
  }

  public Assessment assess() {
    DifferingKeys differing =
        new DifferingKeys(
            List.of(),
            0,
            false,
            Disputes.of(keys, endOffset, Set.of()).withLeadership(mayHaveLed).with(downstream));
    return Assessment.of(
        new PartitionFacts(
            name,
            "topic id",
            replicas(),
            placement,
            findings,
            List.of(),
            Verdict.INCONSISTENT,
            new PartitionFacts.OfComparison(
                "cluster id",
                hasUnlistedFindings,
                notes,
                coverage,
                settings,
                premises,
                List.of(),
                differing),
            PartitionFacts.OfCommand.NONE,
            SlimCopies.none()));
  }

  private List<ReplicaSummary> replicas() {
    List<ReplicaSummary> replicas = new ArrayList<>();
    for (String range : logs.split(" ")) {
      int node = replicas.size() + 1;
      long[] offsets = Stream.of(range.split("-")).mapToLong(Long::parseLong).toArray();
      long end = offsets[offsets.length - 1];
      replicas.add(
          new ReplicaSummary(
              "k" + node,
              Path.of("k" + node),
              node,
              offsets[0],
              end,
              end,
              offsets[1],
              end,
              1,
              logBytes,
              0,
              offsets[1] < end ? new BeyondStable(1, 1, 1) : null,
              null));
    }
    return replicas;
  }
}
