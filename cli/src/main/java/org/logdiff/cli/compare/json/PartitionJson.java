package org.logdiff.cli.compare.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.plan.PartitionResult;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ReplicaState;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.cli.compare.summary.PartitionSummary;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.FindingJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.RemedyJson;
import org.logdiff.cli.output.json.ReplicaJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.start.StartJson;

/** One partition. */
record PartitionJson(
    String partition,
    String topicId,
    String verdict,
    List<Long> compared,
    CoverageJson coverage,
    List<ReplicaJson> replicas,
    List<TouchedTransactionJson> transactions,
    long transactionsNotListed,
    List<FindingJson> findings,
    long findingsNotListed,
    int findingsKnown,
    List<ReaderJson> readers,
    RemedyJson remedy,
    PremisesJson premises,
    List<NotExaminedJson> notExamined,
    String clusterId,
    String topic,
    int partitionNumber,
    @BrokerName List<String> wrong,
    @BrokerName List<String> probablyWrong,
    @BrokerName List<String> right,
    @BrokerName List<String> onlyMostLikely,
    Long sinceMs,
    String since,
    String now,
    List<GroupJson> groups,
    List<ImpactJson> impacts,
    DifferingKeysJson differingKeys,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<StartJson.MetadataCopyJson> quorum,
    PlacementJson placement,
    String consequence,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<LossFactsJson> losses) {
  /** The partition's assignment, leader and ISR, as last known. */
  record PlacementJson(List<Integer> replicas, Integer leader, List<Integer> isr, Long asOfMs) {
    static PlacementJson of(Placement placement) {
      return placement.isKnown()
          ? new PlacementJson(
              placement.replicas(),
              /* leader= */ placement.leader() < 0 ? null : placement.leader(),
              placement.isr(),
              placement.asOfMs())
          : null;
    }
  }

  /**
   * The findings of one cause. Its own fingerprint has another name, so that whoever collects all
   * of that name gets the findings'.
   */
  record GroupJson(
      String findingId,
      @BrokerName String replica,
      String summary,
      String groupFingerprint,
      List<String> fingerprints) {
    static GroupJson of(ListedFindings.Group listed) {
      FindingGroup group = listed.group();
      return new GroupJson(
          /* findingId= */ group.first().kind().id(),
          group.first().replica(),
          group.summary(),
          /* groupFingerprint= */ group.fingerprint(),
          listed.fingerprints());
    }
  }

  /**
   * @param counter runs for each finding that is written
   */
  static PartitionJson of(
      PartitionReport report,
      PartitionResult result,
      Remedies remedies,
      KeyDisclosure keys,
      GivenInputs inputs,
      int mostKeys,
      Runnable counter) {
    ListedFindings listed = new ListedFindings(report.findings(), mostKeys);
    boolean needsAttention = result.assessment().needsAttention();
    Optional<TimelineEntry> since = needsAttention ? result.assessment().since() : Optional.empty();
    return new PartitionJson(
        report.partition(),
        report.topicId(),
        /* verdict= */ Names.of(report.verdict()),
        /* compared= */ Names.of(report.compared()),
        /* coverage= */ CoverageJson.of(report.background().coverage()),
        /* replicas= */ report.replicas().stream()
            .map(replica -> ReplicaJson.of(replica, evidence(report, replica.name())))
            .toList(),
        /* transactions= */ report.transactions().listed().stream()
            .map(TouchedTransactionJson::of)
            .toList(),
        /* transactionsNotListed= */ report.transactions().notListed(),
        /* findings= */ listed.map((each, example) -> {
          counter.run();
          return FindingJson.of(each, remedies.of(example), keys);
        }),
        /* findingsNotListed= */ report.findingsNotListed() + listed.notListed(),
        report.findingsKnown(),
        /* readers= */ report.background().readers() == null
            ? null
            : report.background().readers().stream()
                .map(each -> ReaderJson.of(each, keys))
                .toList(),
        /* remedy= */ RemedyJson.of(result, inputs::stating),
        /* premises= */ PremisesJson.of(report.background().premises()),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList(),
        report.background().clusterId(),
        report.topic(),
        /* partitionNumber= */ report.number(),
        /* wrong= */ result.assessment().names(ReplicaState.WRONG),
        /* probablyWrong= */ result.assessment().names(ReplicaState.PROBABLY_WRONG),
        /* right= */ result.assessment().correctNames(),
        result.assessment().onlyMostLikely(),
        /* sinceMs= */ since.map(TimelineEntry::fromMs).orElse(null),
        /* since= */ since.map(TimelineEntry::statement).orElse(null),
        /* now= */ needsAttention ? Remedies.urgent(result.plan()) : null,
        /* groups= */ listed.groups().stream().map(GroupJson::of).toList(),
        /* impacts= */ LazyList.map(
            report.background().impacts(), impact -> ImpactJson.of(impact, keys)),
        /* differingKeys= */ DifferingKeysJson.of(
            ListedFindings.first(report.background().differingKeys(), mostKeys), keys),
        /* quorum= */ report.background().quorum().stream()
            .map(StartJson.MetadataCopyJson::of)
            .toList(),
        /* placement= */ PlacementJson.of(report.background().placement()),
        /* consequence= */ new PartitionSummary(report, result).consequence().orElse(null),
        /* losses= */ LossJson.entries(report, result.assessment())
            .flatMap(group -> LossFactsJson.of(group, result.assessment(), keys).stream())
            .toList());
  }

  private static Optional<ReplicaEvidence> evidence(PartitionReport report, String replica) {
    return report.evidence().stream().filter(e -> e.replica().equals(replica)).findFirst();
  }
}
