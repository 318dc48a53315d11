package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.diagnosis.check.account.BrokerAccount;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.replica.walk.SpareThreads;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Severity;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/** The check of one replica, which may run beside others, and what came of it. */
public final class ReplicaJob {
  static final String STEP = ": checking";

  private final EvidenceView view;
  private CheckTarget target;
  private final CheckRequest request;
  private final Coordinator coordinator;
  private final ClusterMetadataLog metadata;
  private final Optional<BrokerAccount> account;
  private final Progress progress;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();
  private CheckedPartition checked;

  /**
   * @param coordinator shared by all replicas of the log dirs
   * @param metadata of the log dirs
   * @param account of the broker; empty if the caller simulates the start and reads the account
   *     itself
   */
  public ReplicaJob(
      EvidenceView view,
      CheckTarget target,
      CheckRequest request,
      Coordinator coordinator,
      ClusterMetadataLog metadata,
      Optional<BrokerAccount> account,
      Progress progress) {
    this.view = view;
    this.account = account;
    this.target = target;
    this.request = request;
    this.coordinator = coordinator;
    this.metadata = metadata;
    this.progress = progress;
  }

  /** After {@link #run}: what could not be done. */
  public List<String> failures() {
    return failures;
  }

  /** After {@link #run}: what was not examined because the whole replica was not. */
  public List<NotExamined> notes() {
    return notes;
  }

  public ReplicaSource source() {
    return target.source();
  }

  /** After {@link #run}; empty if there was nothing to check, or no way to. */
  public Optional<CheckedPartition> checked() {
    return Optional.ofNullable(checked);
  }

  /** After {@link #run}: adds findings that need the logs of other partitions. */
  void addFindings(List<Finding> more) {
    Stream<Finding> findings = Stream.concat(checked.findings().stream(), more.stream());
    checked =
        new CheckedPartition(
            checked.partition(),
            checked.topicId(),
            checked.replica(),
            findings.sorted(Comparator.comparing(Finding::severity)).toList(),
            checked.findingsNotListed(),
            checked.notExamined(),
            checked.placement());
  }

  /**
   * After {@link #run}: whether the whole replica was checked, without an error or an open
   * question.
   */
  boolean isWholeAndSound() {
    return target.isWhole()
        && checked != null
        && checked.replica() != null
        && checked.findings().stream()
            .noneMatch(finding -> finding.kind().severity() == Severity.ERROR)
        && checked.notExamined().stream().noneMatch(NotExamined::leavesVerdictOpen);
  }

  /**
   * Checks it. Bad input is in the failures, never an exception.
   *
   * @param spare threads that may help
   */
  public void run(SpareThreads spare) {
    String name = target.source().partition().toString();
    try {
      Optional<SlimCopy> slim = target.source().logDir().slim();
      if (slim.isPresent()) {
        checked = QuotedCheck.in(slim.get()).ofTarget(slim.get(), target);
        return;
      }
      checked =
          new RepeatedCheckup(target.source().view(), target.source().directory())
              .run(complaints -> look(name, complaints, spare), failures);
      if (checked.replica() == null && view.describe(target.source().directory()) == null) {
        checked = null;
        notes.add(
            new NotExamined(
                target.source().name(),
                Shown.partition(name),
                "the broker has deleted it since",
                false));
      }
    } catch (IOException e) {
      failures.add(
          Shown.partition(name) + " of " + target.source().name() + ": " + Unreadable.why(e));
      notes.add(
          new NotExamined(
              target.source().name(),
              Shown.path(target.source().directory()),
              Unreadable.why(e),
              true));
    }
  }

  private CheckedPartition look(String name, List<String> complaints, SpareThreads spare)
      throws IOException {
    target = new CheckTarget(coordinator.copies().settled(target.source()), target.file());
    String topic = target.source().partition().topic();
    TopicConfiguration configuration =
        TopicConfiguration.of(
            topic,
            request.config(),
            metadata,
            metadata.topic(topic),
            target.source().logDir().hasCleaned(topic));
    long[] done = {0};
    return new PartitionCheckup(
            target, request.level(), coordinator, metadata, account, configuration, complaints)
        .run(spare, (bytes, total) -> progress.advanced(name + STEP, done[0] += bytes, total));
  }
}
