package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.samples.Effort;

/** However lost markers are grouped later, their fingerprints mute all of them, and no others. */
class RegroupedMarkersTest {
  private static final List<FindingKind> KINDS =
      List.of(
          FindingKind.LOST_COMMIT_MARKER,
          FindingKind.LOST_ABORT_MARKER,
          FindingKind.LOST_END_MARKER);
  private static final int PRODUCERS = 4;

  @ParameterizedTest
  @ValueSource(ints = {2, 5, 11, 12, 70, 1000, 20_000})
  @Tag(Effort.SLOW)
  void theLastingFingerprintsOfAllGroupsMuteJustTheirMarkers(int count) {
    Random random = new Random(count);
    List<FindingGroup> groups = FindingGroup.of(markers(count, any -> random.nextInt(3)));
    Set<String> known =
        groups.stream().map(Aliases::lasting).collect(Collectors.toCollection(HashSet::new));
    List<Finding> later = markers(count + 7, any -> random.nextInt(3));
    assertEquals(offsets(later.subList(0, count)), muted(later, known));

    known.remove(Aliases.lasting(groups.get(0)));
    assertTrue(Collections.disjoint(offsets(groups.get(0).findings()), muted(later, known)));
  }

  @Test
  void oneGroupStaysMutedWhenItSplits() {
    FindingGroup commits = FindingGroup.of(markers(3000, i -> i % 2)).get(0);
    assertEquals(
        offsets(commits.findings()),
        muted(markers(3000, i -> i % 6 == 0 ? 2 : i % 2), Set.of(Aliases.lasting(commits))));
  }

  @Test
  void theExactFingerprintsOfGroupsOutlastTheExpiriesOfAFewProducers() {
    Set<String> known =
        FindingGroup.of(markers(3000, i -> i % PRODUCERS == 1 ? 2 : 0)).stream()
            .map(FindingGroup::fingerprint)
            .collect(Collectors.toSet());
    assertEquals(3000, muted(markers(3000, any -> 2), known).size());
  }

  private static Set<Long> muted(List<Finding> findings, Set<String> known) {
    Set<String> muted = FindingGroup.knownAmong(findings, known);
    return offsets(findings.stream().filter(each -> muted.contains(each.fingerprint())).toList());
  }

  private static Set<Long> offsets(List<Finding> findings) {
    return findings.stream().map(Finding::offset).collect(Collectors.toSet());
  }

  private static List<Finding> markers(int count, IntUnaryOperator kind) {
    return IntStream.range(0, count)
        .mapToObj(i -> marker(KINDS.get(kind.applyAsInt(i)), i))
        .toList();
  }

  private static Finding marker(FindingKind kind, long offset) {
    return new FindingBuilder(
            kind,
            Fingerprint.of(kind, "foo-0", null, "node 2", null, offset),
            "broker 2",
            "missed a marker")
        .aliases(Fingerprint.aliases(kind, "foo-0", null, "node 2", offset))
        .at(offset)
        .records(offset)
        .producerId(offset % PRODUCERS)
        .build();
  }
}
