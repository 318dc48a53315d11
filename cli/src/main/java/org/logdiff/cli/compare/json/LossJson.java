package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KeyListDigest;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.GroupStanding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.KeyJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.Loss;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.format.Bytes;

/**
 * One entry of an {@link IncidentJson}: the findings of one cause on one replica of a partition.
 */
record LossJson(
    String partition,
    String id,
    String severity,
    String fingerprint,
    @JsonInclude(JsonInclude.Include.NON_NULL) String lastingFingerprint,
    String summary,
    @JsonInclude(JsonInclude.Include.NON_NULL) LossFactsJson facts,
    long count,
    @BrokerName String replica,
    @BrokerName List<String> wrong,
    @BrokerName List<String> probablyWrong,
    @BrokerName List<String> correct,
    @BrokerName List<String> onlyMostLikely,
    String confidence,
    String certainty,
    @JsonInclude(JsonInclude.Include.NON_NULL) MarkerJson marker,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> otherCauses,
    List<OutageJson> outages,
    List<Long> offsets,
    List<Long> likeliestOffsets,
    List<Long> producerIds,
    List<String> transactionalIds,
    Long keys,
    String keysDigest,
    List<GroupJson> groups,
    List<ExampleJson> examples) {
  /** Up to so many findings without a key get an entry each, although they have one cause. */
  private static final int SINGLE_ENTRIES = 10;

  /** An outage hits each partition of a broker, and the proof is alike in all of them. */
  private static final int WITH_EXAMPLES = 20;

  record OutageJson(String from, String until, boolean onlyPossibleOutage) {
    static OutageJson of(TimelineEntry absence, boolean isOnlyOne) {
      return new OutageJson(
          /* from= */ Instant.ofEpochMilli(absence.fromMs()).toString(),
          /* until= */ absence.untilMs() == null
              ? null
              : Instant.ofEpochMilli(absence.untilMs()).toString(),
          /* onlyPossibleOutage= */ isOnlyOne);
    }
  }

  record GroupJson(String group, String standing) {}

  record ExampleJson(
      KeyJson key, List<String> reasoning, List<String> assumptions, List<PlaceJson> exhibits) {
    static ExampleJson of(Finding finding, KeyDisclosure keys) {
      return new ExampleJson(
          /* key= */ KeyJson.of(finding.key(), keys, "", finding.exhibits()),
          /* reasoning= */ finding.reasoning().stream()
              .map(step -> step.statement() + " [" + Names.of(step.confidence()) + "]")
              .toList(),
          finding.assumptions(),
          /* exhibits= */ finding.exhibits().stream()
              .map(each -> PlaceJson.of(each, keys))
              .toList());
    }
  }

  record PlaceJson(
      @BrokerName String replica,
      Path file,
      long position,
      long length,
      String shows,
      String sha256) {
    static PlaceJson of(Exhibit exhibit, KeyDisclosure keys) {
      return new PlaceJson(
          exhibit.replica(),
          exhibit.file(),
          exhibit.position(),
          exhibit.length(),
          exhibit.shows(),
          /* sha256= */ exhibit.content() == null || !keys.showsHashOf(exhibit)
              ? null
              : exhibit.content().sha256());
    }
  }

  /**
   * @param earlier counts the document's losses by their kind and replica
   */
  static Stream<LossJson> allOf(
      PartitionReport report,
      Assessment assessment,
      KeyDisclosure keys,
      Map<String, Integer> earlier) {
    return entries(report, assessment)
        .map(group -> {
          int alike =
              earlier.merge(
                  group.first().kind().id() + " " + group.first().replica(), 1, Integer::sum);
          return of(group, report, assessment, keys, alike <= WITH_EXAMPLES ? FindingGroup.FEW : 0);
        });
  }

  /** The findings of each entry, in the order of the first screen. */
  static Stream<FindingGroup> entries(PartitionReport report, Assessment assessment) {
    Map<Finding, Integer> ranks = new IdentityHashMap<>();
    new Causes(PlacedFinding.of(report.partition(), report.findings(), assessment))
        .findingsByCause()
        .forEach(cause -> cause.forEach(each -> ranks.put(each.finding(), ranks.size())));
    return FindingGroup.of(report.findings()).stream()
        .flatMap(group ->
            group.first().key() != null || group.count() > SINGLE_ENTRIES
                ? Stream.of(group)
                : group.findings().stream().map(each -> new FindingGroup(List.of(each))))
        .sorted(Comparator.comparing(group -> ranks.get(group.first())));
  }

  private static LossJson of(
      FindingGroup group,
      PartitionReport report,
      Assessment assessment,
      KeyDisclosure disclosure,
      int examples) {
    List<Finding> findings = group.findings();
    Finding first = group.first();
    Loss loss = new Loss(PlacedFinding.of(report.partition(), findings, assessment));
    // If its keys are counted with another lost COMMIT, their number is unknown, and not 0.
    Optional<LossDetail.Keys> keys =
        keysOf(group).filter(all -> all.count() > 0 || !first.detail().marker().doKeysFitOthers());
    String lasting = Aliases.lasting(group);
    return new LossJson(
        report.partition(),
        first.kind().id(),
        /* severity= */ Names.of(first.severity()),
        group.fingerprint(),
        /* lastingFingerprint= */ lasting.equals(group.fingerprint()) ? null : lasting,
        group.summary(),
        /* facts= */ LossFactsJson.of(group, assessment, disclosure).orElse(null),
        group.count(),
        first.replica(),
        /* wrong= */ assessment.names(ReplicaState.WRONG),
        /* probablyWrong= */ assessment.names(ReplicaState.PROBABLY_WRONG),
        /* correct= */ assessment.correctNames(),
        assessment.onlyMostLikely(),
        /* confidence= */ Names.of(
            findings.stream()
                .map(Finding::confidence)
                .max(Comparator.naturalOrder())
                .orElseThrow()),
        /* certainty= */ Names.of(FindingCertainty.of(findings)),
        /* marker= */ MarkerJson.of(findings),
        /* otherCauses= */ otherCauses(first),
        /* outages= */ first.timeline().stream()
            .filter(TimelineEntry::isAbsence)
            .map(absence ->
                OutageJson.of(absence, findings.stream().allMatch(LossDetail::hasOnlyOneOutage)))
            .toList(),
        /* offsets= */ loss.offsets().map(offsets -> Names.of(offsets.span())).orElse(null),
        /* likeliestOffsets= */ loss.likeliestOffsets().map(Names::of).orElse(null),
        /* producerIds= */ EachMarker.in(findings).stream()
            .map(Finding::producerId)
            .filter(Objects::nonNull)
            .distinct()
            .toList(),
        /* transactionalIds= */ EachMarker.in(findings).stream()
            .map(each -> each.detail().loss().transactionalId())
            .filter(Objects::nonNull)
            .distinct()
            .toList(),
        /* keys= */ keys.map(LossDetail.Keys::count).orElse(null),
        /* keysDigest= */ keys.map(LossDetail.Keys::digest)
            .map(disclosure::digestOfKeysOrNull)
            .orElse(null),
        /* groups= */ groups(findings, report.background().readers()),
        /* examples= */ findings.stream()
            .limit(examples)
            .map(each -> ExampleJson.of(each, disclosure))
            .toList());
  }

  private static List<String> otherCauses(Finding finding) {
    return finding.readings().stream()
        .filter(cause -> cause.kind() != finding.kind() || cause.replica() != null)
        .map(cause -> cause.kind().id() + (cause.replica() == null ? "" : " on " + cause.replica()))
        .distinct()
        .toList();
  }

  /** A key counts once for each lost marker whose transaction wrote it. */
  private static Optional<LossDetail.Keys> keysOf(FindingGroup group) {
    if (group.first().key() != null) {
      List<Bytes> all = FurtherKeys.keys(group.findings());
      return Optional.of(new LossDetail.Keys(List.of(), all.size(), true, KeyListDigest.of(all)));
    }
    List<LossDetail.Keys> each =
        EachMarker.in(group.findings()).stream()
            .map(finding -> finding.detail().loss().keys())
            .toList();
    return each.stream().anyMatch(keys -> keys == null || !keys.isCountExact())
        ? Optional.empty()
        : each.stream()
            .reduce((one, other) ->
                new LossDetail.Keys(
                    List.of(),
                    one.count() + other.count(),
                    true,
                    KeyListDigest.sum(one.digest(), other.digest())));
  }

  /** Each group once, with its gravest standing; null if no committed offsets were read. */
  private static List<GroupJson> groups(List<Finding> findings, List<GroupStanding> readers) {
    Set<String> fingerprints =
        findings.stream().map(Finding::fingerprint).collect(Collectors.toSet());
    Set<String> named = new HashSet<>();
    return readers == null
        ? null
        : readers.stream()
            .filter(reader ->
                !Collections.disjoint(fingerprints, reader.fingerprints())
                    && named.add(reader.group()))
            .map(reader ->
                new GroupJson(reader.group(), /* standing= */ Names.hyphenated(reader.standing())))
            .toList();
  }
}
