package org.logdiff.cli.risk;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.report.PartitionRisk;
import org.logdiff.analysis.report.RecordAtRisk;
import org.logdiff.analysis.report.ReplicaBounds;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.RiskReport;
import org.logdiff.analysis.report.UnreadTombstones;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.FindingJson;
import org.logdiff.cli.output.json.KeyJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.PlanJson;
import org.logdiff.cli.output.json.RemedyJson;
import org.logdiff.cli.output.json.RemedyJson.StepJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;

/**
 * What is about to be lost, as data for programs.
 *
 * @param atMs milliseconds since 1970
 */
public record RiskJson(
    String schema,
    ToolJson tool,
    long atMs,
    String answer,
    List<PartitionRiskJson> partitions,
    PlanJson plan,
    List<String> failures,
    List<NotExaminedJson> notExamined) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  private static final String SCHEMA = "logdiff-risk/1";

  public static RiskJson of(
      Result<RiskReport> result, ToolJson tool, KeyDisclosure keys, GivenInputs inputs) {
    RiskReport report = result.report();
    Remedies remedies = new Remedies(result);
    return new RiskJson(
        SCHEMA,
        tool,
        report.atMs(),
        /* answer= */ answer(report.answer()),
        /* partitions= */ report.partitions().stream()
            .map(partition ->
                PartitionRiskJson.of(
                    partition,
                    RemedyJson.steps(
                        result.partition(partition.partition()).plan(), inputs::stating),
                    remedies,
                    report.atMs(),
                    keys))
            .toList(),
        /* plan= */ PlanJson.of(result.plan(), keys, inputs),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList());
  }

  /** A time; null for never. */
  private static Long orNever(long ms) {
    return ms == Long.MAX_VALUE ? null : ms;
  }

  /** As in {@code not-at-risk}. */
  private static String answer(PartitionRisk.Answer answer) {
    return answer.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** One partition. */
  record PartitionRiskJson(
      String partition,
      String topicId,
      String answer,
      Integer replicasAssigned,
      long maxTombstoneRemovalOffset,
      long maxTransactionRemovalOffset,
      List<BoundsJson> replicas,
      List<SettingJson> settings,
      List<RecordJson> atRisk,
      long atRiskNotListed,
      List<RecordJson> kept,
      long keptNotListed,
      long held,
      List<FindingJson> findings,
      List<String> remedy,
      List<String> commands,
      long errorsElsewhere,
      List<FindingJson> errors,
      List<AbsentJson> absent,
      List<UnreadJson> unreadTombstones,
      @JsonInclude(JsonInclude.Include.NON_EMPTY) List<RetentionJson> retention,
      List<NotExaminedJson> notExamined) {
    static PartitionRiskJson of(
        PartitionRisk risk,
        List<StepJson> remedy,
        Remedies remedies,
        long atMs,
        KeyDisclosure keys) {

      return new PartitionRiskJson(
          risk.partition(),
          risk.topicId(),
          /* answer= */ RiskJson.answer(risk.answer()),
          risk.replicasAssigned(),
          risk.maxTombstoneRemovalOffset(),
          risk.maxTransactionRemovalOffset(),
          /* replicas= */ risk.replicas().stream().map(BoundsJson::of).toList(),
          /* settings= */ risk.settings().stream().map(SettingJson::of).toList(),
          /* atRisk= */ risk.atRisk().stream()
              .map(r -> RecordJson.of(risk.partition(), r, atMs, keys))
              .toList(),
          risk.atRiskNotListed(),
          /* kept= */ risk.kept().stream()
              .map(r -> RecordJson.of(risk.partition(), r, atMs, keys))
              .toList(),
          risk.keptNotListed(),
          risk.held(),
          /* findings= */ FindingJson.ofAll(risk.findings(), remedies, keys),
          /* remedy= */ remedy.stream().map(PartitionRiskJson::sentence).toList(),
          /* commands= */ remedy.stream().map(StepJson::command).filter(Objects::nonNull).toList(),
          risk.errorsElsewhere(),
          /* errors= */ FindingJson.ofAll(risk.errors(), remedies, keys),
          /* absent= */ risk.absent().stream()
              .map(each ->
                  new AbsentJson(
                      /* replica= */ each.name(),
                      each.isOutOfIsr(),
                      /* losesFromMs= */ orNever(each.losesFromMs()),
                      each.assumes(),
                      /* mayBeTooLate= */ each.mayBeTooLate(atMs),
                      each.isGiven(),
                      /* losesEarlierFromMs= */ each.losesEarlierFromMs() == null
                          ? null
                          : orNever(each.losesEarlierFromMs())))
              .toList(),
          /* unreadTombstones= */ risk.unreadTombstones().stream()
              .map(each -> UnreadJson.of(each, atMs))
              .toList(),
          /* retention= */ risk.retention().entrySet().stream()
              .map(each ->
                  new RetentionJson(/* replica= */ each.getKey(), /* text= */ each.getValue()))
              .toList(),
          /* notExamined= */ risk.notExamined().stream().map(NotExaminedJson::of).toList());
    }

    private static String sentence(StepJson step) {
      return step.text() + (step.command() == null ? "" : " " + step.command());
    }
  }

  record RetentionJson(@BrokerName String replica, String text) {}

  /** A replica that does not get what is written now. */
  record AbsentJson(
      @BrokerName String replica,
      boolean outOfIsr,
      Long losesFromMs,
      String assumes,
      boolean mayBeTooLate,
      boolean given,
      Long losesEarlierFromMs) {}

  /** A consumer group that has not read tombstones. */
  record UnreadJson(
      String group,
      long committedOffset,
      long committedAtMs,
      long count,
      long offset,
      long earliestRemovalMs,
      long timeLeftMs) {
    static UnreadJson of(UnreadTombstones unread, long atMs) {
      return new UnreadJson(
          unread.group(),
          unread.committedOffset(),
          unread.committedAtMs(),
          unread.count(),
          unread.offset(),
          unread.earliestRemovalMs(),
          /* timeLeftMs= */ Math.max(0, unread.earliestRemovalMs() - atMs));
    }
  }

  /** One replica and its bounds. */
  record BoundsJson(
      @BrokerName String name,
      String directory,
      Integer nodeId,
      Long logStartOffset,
      Long logEndOffset,
      Long lastStableOffset,
      Long cleanedTo,
      long maxCleanlyCompactedOffset,
      long maxTransactionFreeOffset,
      @JsonProperty("isHidden") boolean isHidden,
      Long highWatermark,
      long damagedBytes,
      Long remoteStartOffset) {
    static BoundsJson of(ReplicaBounds bounds) {
      ReplicaSummary replica = bounds.replica();
      return new BoundsJson(
          replica.name(),
          /* directory= */ replica.directory().toString(),
          replica.nodeId(),
          replica.logStartOffset(),
          replica.logEndOffset(),
          replica.lastStableOffset(),
          replica.cleanedTo(),
          bounds.maxCleanlyCompactedOffset(),
          bounds.maxTransactionFreeOffset(),
          bounds.isHidden(),
          replica.highWatermark(),
          replica.damagedBytes(),
          replica.remoteStartOffset());
    }
  }

  /** A configuration. */
  record SettingJson(@BrokerName List<String> replicas, String name, String value, String from) {
    static SettingJson of(PartitionRisk.Setting setting) {
      return new SettingJson(setting.replicas(), setting.name(), setting.value(), setting.from());
    }
  }

  /** A tombstone or marker. */
  record RecordJson(
      String id,
      String kind,
      long offset,
      KeyJson key,
      Long producerId,
      @JsonProperty("isLastCopy") boolean isLastCopy,
      Long earliestRemovalMs,
      Long timeLeftMs,
      List<CopyJson> copies,
      List<NeedJson> needs,
      @BrokerName List<String> goneFrom,
      @JsonProperty("isOutcomeProven") boolean isOutcomeProven) {
    static RecordJson of(String partition, RecordAtRisk record, long atMs, KeyDisclosure keys) {
      return new RecordJson(
          record.findingKind().id(),
          /* kind= */ Names.of(record.kind()),
          record.offset(),
          /* key= */ record.key() == null
              ? null
              : KeyJson.of(keys.inPartition(partition, record.key()), keys, partition, List.of()),
          record.producerId(),
          record.isLastCopy(),
          /* earliestRemovalMs= */ orNever(record.earliestRemovalMs()),
          /* timeLeftMs= */ record.earliestRemovalMs() == Long.MAX_VALUE
              ? null
              : Math.max(0, record.earliestRemovalMs() - atMs),
          /* copies= */ record.copies().stream().map(CopyJson::of).toList(),
          /* needs= */ record.needs().stream().map(NeedJson::of).toList(),
          record.goneFrom(),
          record.isOutcomeProven());
    }
  }

  /** A replica that has it. */
  record CopyJson(
      @BrokerName String replica, Long deleteHorizonMs, Long earliestRemovalMs, Long heldByOffset) {
    static CopyJson of(RecordAtRisk.Copy copy) {
      return new CopyJson(
          copy.replica(),
          copy.deleteHorizonMs(),
          /* earliestRemovalMs= */ orNever(copy.earliestRemovalMs()),
          copy.heldByOffset());
    }
  }

  /** A replica that needs it. */
  record NeedJson(@BrokerName String replica, String reason, long orphanOffset) {
    static NeedJson of(RecordAtRisk.Need need) {
      return new NeedJson(
          need.replica(), /* reason= */ Names.of(need.reason()), need.orphanOffset());
    }
  }
}
