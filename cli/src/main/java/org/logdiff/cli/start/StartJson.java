package org.logdiff.cli.start;

import java.util.List;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.command.start.Recovery;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.diagnosis.assess.CitedFindings;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.start.LoadedLog;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.MetadataCopy;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.console.GivenInputs;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.FindingJson;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.json.NotExaminedJson;
import org.logdiff.cli.output.json.PlanJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.format.TopicPartition;

/** A replayed start as data for programs. */
public record StartJson(
    String schema,
    ToolJson tool,
    long atMs,
    String answer,
    List<BrokerJson> brokers,
    List<MetadataCopyJson> quorum,
    List<FindingJson> otherErrors,
    PlanJson plan,
    List<String> failures,
    List<NotExaminedJson> notExamined,
    List<ReplicaErrorJson> replicaErrors,
    boolean recordsRead) {
  /** Changes when a reader of the old shape would misunderstand the new one. */
  private static final String SCHEMA = "logdiff-start/1";

  public static StartJson of(Result<StartReport> result, ToolJson tool, GivenInputs inputs) {
    StartReport report = result.report();
    Remedies remedies = new Remedies(result);
    return new StartJson(
        SCHEMA,
        tool,
        report.atMs(),
        /* answer= */ word(report.answer()),
        /* brokers= */ report.brokers().stream()
            .map(each -> BrokerJson.of(each, remedies))
            .toList(),
        /* quorum= */ report.quorum().stream().map(MetadataCopyJson::of).toList(),
        /* otherErrors= */ findings(
            report.otherErrors().stream().map(StartReport.ReplicaError::finding), remedies),
        /* plan= */ PlanJson.of(result.plan(), KeyDisclosure.of(false), inputs),
        report.failures(),
        /* notExamined= */ report.notExamined().stream().map(NotExaminedJson::of).toList(),
        /* replicaErrors= */ Stream.concat(
                report.brokers().stream().flatMap(broker -> broker.replicaErrors().stream()),
                report.otherErrors().stream())
            .flatMap(ReplicaErrorJson::of)
            .toList(),
        /* recordsRead= */ report.areRecordsRead());
  }

  /** The partition of a finding that the comparison of the replicas has made. */
  record ReplicaErrorJson(
      String partition,
      @BrokerName String replica,
      String findingFingerprint,
      boolean preferredLeader) {
    static Stream<ReplicaErrorJson> of(StartReport.ReplicaError error) {
      return CitedFindings.listed(CitedFindings.of(List.of(error.finding()))).stream()
          .map(fingerprint ->
              new ReplicaErrorJson(
                  error.partition(),
                  error.finding().replica(),
                  /* findingFingerprint= */ fingerprint,
                  /* preferredLeader= */ error.isOfPreferredLeader()));
    }
  }

  private static String word(Enum<?> constant) {
    return Names.of(constant).replace('_', '-');
  }

  private static List<FindingJson> findings(Stream<Finding> findings, Remedies remedies) {
    return FindingJson.ofAll(findings.toList(), remedies, KeyDisclosure.of(false));
  }

  public record MetadataCopyJson(
      @BrokerName String name,
      int nodeId,
      Boolean voter,
      int lastEpoch,
      long logStartOffset,
      long logEndOffset,
      boolean latest,
      Boolean electable,
      String joining) {
    public static MetadataCopyJson of(MetadataCopy copy) {
      return new MetadataCopyJson(
          copy.name(),
          copy.nodeId(),
          copy.isVoter(),
          copy.lastEpoch(),
          copy.logStartOffset(),
          copy.logEndOffset(),
          copy.isLatest(),
          /* electable= */ copy.canBeElected(),
          /* joining= */ word(copy.joining()));
    }
  }

  record RecoveryJson(
      int partitions,
      int segments,
      long bytes,
      long estimatedMs,
      long cachedMs,
      List<RecoveredLogJson> largest) {
    public static RecoveryJson of(Recovery recovery) {
      return new RecoveryJson(
          recovery.partitions(),
          recovery.segments(),
          recovery.bytes(),
          recovery.estimatedMs(),
          recovery.cachedMs(),
          /* largest= */ recovery.largest().stream()
              .map(log ->
                  new RecoveredLogJson(/* directory= */ log.directory().toString(), log.bytes()))
              .toList());
    }
  }

  record RecoveredLogJson(String directory, long bytes) {}

  record BrokerJson(
      @BrokerName String name,
      boolean processStarts,
      List<LogDirJson> logDirs,
      List<LogJson> partitions,
      List<DropoutJson> dropouts,
      List<String> absentPartitions,
      List<String> uncheckedElections,
      RecoveryJson recovery,
      List<FindingJson> findings,
      boolean mustNotStart,
      List<GapJson> unverifiedGaps) {
    static BrokerJson of(StartReport.StartedBroker broker, Remedies remedies) {
      return new BrokerJson(
          broker.name(),
          broker.processStarts(),
          /* logDirs= */ broker.logDirs().stream()
              .map(logDir ->
                  new LogDirJson(
                      /* path= */ logDir.path().toString(),
                      /* cleanShutdown= */ logDir.wasCleanShutdown(),
                      /* offline= */ logDir.goesOffline()))
              .toList(),
          /* partitions= */ broker.logs().stream().map(LogJson::of).toList(),
          /* dropouts= */ broker.balances().stream()
              .flatMap(log ->
                  log.dropouts().stream().map(entry -> DropoutJson.of(log.partition(), entry)))
              .toList(),
          /* absentPartitions= */ broker.absent().stream().map(Object::toString).toList(),
          /* uncheckedElections= */ broker.uncheckedElections().stream()
              .map(Object::toString)
              .toList(),
          /* recovery= */ RecoveryJson.of(Recovery.of(broker.logs())),
          /* findings= */ StartJson.findings(
              Stream.concat(
                      broker.findings().stream(),
                      broker.replicaErrors().stream().map(StartReport.ReplicaError::finding))
                  .sorted(PartitionReport.ORDER),
              remedies),
          broker.mustNotStart(),
          /* unverifiedGaps= */ broker.balances().stream()
              .flatMap(log ->
                  log.unverifiedGaps().stream()
                      .map(gap ->
                          new GapJson(
                              /* partition= */ log.partition().toString(),
                              /* firstOffset= */ gap.first(),
                              /* lastOffset= */ gap.last())))
              .toList());
    }
  }

  record GapJson(String partition, long firstOffset, long lastOffset) {}

  record DropoutJson(
      String partition,
      String directory,
      long firstOffset,
      long lastOffset,
      String location,
      boolean intended,
      String why) {
    public static DropoutJson of(TopicPartition partition, Entry dropout) {
      return new DropoutJson(
          /* partition= */ partition.toString(),
          /* directory= */ dropout.directory().toString(),
          /* firstOffset= */ dropout.offsets().first(),
          /* lastOffset= */ dropout.offsets().last(),
          /* location= */ word(dropout.location()),
          dropout.isIntended(),
          dropout.why());
    }
  }

  record LogDirJson(String path, boolean cleanShutdown, boolean offline) {}

  record LogJson(
      String partition,
      String directory,
      String use,
      Long logStartOffset,
      Long logEndOffset,
      List<SegmentJson> segments,
      String retentionAssumes) {
    public static LogJson of(LoadedLog log) {
      boolean isLoaded = log.logEndOffset() >= 0;
      return new LogJson(
          /* partition= */ log.partition().toString(),
          /* directory= */ log.directory().toString(),
          /* use= */ word(log.use()),
          /* logStartOffset= */ isLoaded ? log.logStartOffset() : null,
          /* logEndOffset= */ isLoaded ? log.logEndOffset() : null,
          /* segments= */ log.segments().stream()
              .map(segment ->
                  new SegmentJson(
                      segment.baseOffset(),
                      /* fate= */ word(segment.fate()),
                      segment.keptBytes(),
                      segment.isRecovered(),
                      segment.isExpired()))
              .toList(),
          log.retentionAssumes());
    }
  }

  record SegmentJson(
      long baseOffset, String fate, long keptBytes, boolean recovered, boolean expired) {}
}
