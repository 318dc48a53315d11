package org.logdiff.analysis.report;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.bulk.LazyList;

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
      new PartitionBackground(
          List.of(),
          null,
          null,
          List.of(),
          List.of(),
          Coverage.NONE,
          Premises.NONE,
          Placement.UNKNOWN,
          List.of(),
          DifferingKeys.NONE);

  public PartitionBackground {
    knownFindings = List.copyOf(knownFindings);
    impacts = LazyList.copyOf(impacts);
  }

  public PartitionBackground withImpacts(List<Impact> others) {
    return changed(copy -> copy.impacts = others);
  }

  public PartitionBackground withPlacement(Placement other) {
    return changed(copy -> copy.placement = other);
  }

  public PartitionBackground withPremises(Premises others) {
    return changed(copy -> copy.premises = others);
  }

  public PartitionBackground withDifferingKeys(DifferingKeys keys) {
    return changed(copy -> copy.differingKeys = keys);
  }

  public PartitionBackground withReaders(List<GroupStanding> others) {
    return changed(copy -> copy.readers = List.copyOf(others));
  }

  /** Readers, impacts and keys of nothing but known findings are left out with them. */
  PartitionBackground withKnown(Stream<Finding> further) {
    List<Finding> known = Stream.concat(knownFindings.stream(), further).toList();
    Set<String> fingerprints = known.stream().map(Finding::fingerprint).collect(Collectors.toSet());
    Copy copy = new Copy();
    copy.knownFindings = known;
    copy.readers =
        readers == null
            ? null
            : readers.stream()
                .filter(reader -> !fingerprints.containsAll(reader.fingerprints()))
                .toList();
    copy.impacts =
        LazyList.filter(impacts, impact -> !fingerprints.containsAll(impact.fingerprints()));
    copy.differingKeys = differingKeys.without(FurtherKeys.keys(known));
    return copy.build();
  }

  private PartitionBackground changed(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return copy.build();
  }

  /** The components that a copy can replace. It takes the others from this record. */
  private final class Copy {
    List<Finding> knownFindings = PartitionBackground.this.knownFindings;
    List<GroupStanding> readers = PartitionBackground.this.readers;
    List<Impact> impacts = PartitionBackground.this.impacts;
    Premises premises = PartitionBackground.this.premises;
    Placement placement = PartitionBackground.this.placement;
    DifferingKeys differingKeys = PartitionBackground.this.differingKeys;

    PartitionBackground build() {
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
          differingKeys);
    }
  }
}
