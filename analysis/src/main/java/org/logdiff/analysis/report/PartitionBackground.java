package org.logdiff.analysis.report;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Placement;

/**
 * What is known around a partition's findings.
 *
 * @param knownFindings left out of the report because they are being dealt with; they still tell
 *     who is wrong
 * @param readers the gravest first; null if there is nothing to ask about, or no groups' logs were
 *     given
 * @param clusterId null if unknown
 * @param leaders who led when, the latest ones; empty without findings
 * @param impacts what the losses do to coordinators, Streams or Connect; by replica, the gravest
 *     first
 * @param coverage what there was to be compared
 * @param premises what the answer takes from the operator, and what it would still need
 * @param placement for logdiff's own planning; its type is not exported
 * @param quorum of {@code __cluster_metadata-0}, each node's part in it; else empty
 * @param differingKeys the keys on which consumers of the replicas disagree
 */
@SuppressWarnings("exports")
public record PartitionBackground(
    List<Finding> knownFindings,
    List<GroupStanding> readers,
    String clusterId,
    List<TimelineEntry> leaders,
    List<Impact> impacts,
    Coverage coverage,
    Premises premises,
    Placement placement,
    List<MetadataCopy> quorum,
    DifferingKeys differingKeys) {
  public static final PartitionBackground NONE =
      new PartitionBackground(List.of(), null, null, List.of());

  public PartitionBackground {
    knownFindings = List.copyOf(knownFindings);
    impacts = List.copyOf(impacts);
  }

  /** Without the keys that differ. */
  public PartitionBackground(
      List<Finding> knownFindings,
      List<GroupStanding> readers,
      String clusterId,
      List<TimelineEntry> leaders,
      List<Impact> impacts,
      Coverage coverage,
      Premises premises,
      Placement placement,
      List<MetadataCopy> quorum) {
    this(
        knownFindings,
        readers,
        clusterId,
        leaders,
        impacts,
        coverage,
        premises,
        placement,
        quorum,
        DifferingKeys.NONE);
  }

  /** Without knowing where the cluster has the partition. */
  public PartitionBackground(
      List<Finding> knownFindings,
      List<GroupStanding> readers,
      String clusterId,
      List<TimelineEntry> leaders,
      List<Impact> impacts,
      Coverage coverage,
      Premises premises) {
    this(
        knownFindings,
        readers,
        clusterId,
        leaders,
        impacts,
        coverage,
        premises,
        Placement.UNKNOWN,
        List.of());
  }

  /** Without impacts and coverage. */
  public PartitionBackground(
      List<Finding> knownFindings,
      List<GroupStanding> readers,
      String clusterId,
      List<TimelineEntry> leaders) {
    this(knownFindings, readers, clusterId, leaders, List.of(), Coverage.NONE, Premises.NONE);
  }

  public PartitionBackground withImpacts(List<Impact> others) {
    return new PartitionBackground(
        knownFindings,
        readers,
        clusterId,
        leaders,
        others,
        coverage,
        premises,
        placement,
        quorum,
        differingKeys);
  }

  public PartitionBackground withCoverage(Coverage other) {
    return new PartitionBackground(
        knownFindings,
        readers,
        clusterId,
        leaders,
        impacts,
        other,
        premises,
        placement,
        quorum,
        differingKeys);
  }

  public PartitionBackground withPlacement(Placement other) {
    return new PartitionBackground(
        knownFindings,
        readers,
        clusterId,
        leaders,
        impacts,
        coverage,
        premises,
        other,
        quorum,
        differingKeys);
  }

  public PartitionBackground withPremises(Premises others) {
    return new PartitionBackground(
        knownFindings,
        readers,
        clusterId,
        leaders,
        impacts,
        coverage,
        others,
        placement,
        quorum,
        differingKeys);
  }

  public PartitionBackground withQuorum(List<MetadataCopy> copies) {
    return new PartitionBackground(
        knownFindings,
        readers,
        clusterId,
        leaders,
        impacts,
        coverage,
        premises,
        placement,
        List.copyOf(copies),
        differingKeys);
  }

  public PartitionBackground withDifferingKeys(DifferingKeys keys) {
    return new PartitionBackground(
        knownFindings,
        readers,
        clusterId,
        leaders,
        impacts,
        coverage,
        premises,
        placement,
        quorum,
        keys);
  }

  public PartitionBackground withReaders(List<GroupStanding> others) {
    return new PartitionBackground(
        knownFindings,
        List.copyOf(others),
        clusterId,
        leaders,
        impacts,
        coverage,
        premises,
        placement,
        quorum,
        differingKeys);
  }

  public PartitionBackground withCluster(String id, List<TimelineEntry> reigns) {
    return new PartitionBackground(
        knownFindings,
        readers,
        id,
        List.copyOf(reigns),
        impacts,
        coverage,
        premises,
        placement,
        quorum,
        differingKeys);
  }

  /** Readers, impacts and keys of nothing but known findings are left out with them. */
  PartitionBackground withKnown(Stream<Finding> further) {
    List<Finding> known = Stream.concat(knownFindings.stream(), further).toList();
    Set<String> fingerprints = known.stream().map(Finding::fingerprint).collect(Collectors.toSet());
    return new PartitionBackground(
        known,
        readers == null
            ? null
            : readers.stream()
                .filter(reader -> !fingerprints.containsAll(reader.fingerprints()))
                .toList(),
        clusterId,
        leaders,
        impacts.stream()
            .filter(impact -> !fingerprints.containsAll(impact.fingerprints()))
            .toList(),
        coverage,
        premises,
        placement,
        quorum,
        differingKeys.without(
            known.stream()
                .filter(finding -> finding.key() != null)
                .map(finding -> finding.key().bytes())
                .collect(Collectors.toSet())));
  }
}
