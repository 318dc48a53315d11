package org.logdiff.analysis.advice.plan;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.command.start.GivenCluster;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Fact;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.format.disk.EvidenceView;

/** Makes the judgements in a result wrong, and lets the product plan again. What was read stays. */
public enum Misdiagnosis {
  /** Committed is called aborted, a wrong replica is called correct, and the other way round. */
  OPPOSITE,
  /** A stuck transaction is called running, a running one abandoned, and a tail uncommitted. */
  HARMLESS;

  private static final List<Fact> STUCK =
      List.of(Fact.ABANDONED, Fact.JOINS_LATER_TRANSACTION, Fact.LOST_IN_LEADER_CHANGE);
  private static final List<Fact> PERHAPS_COMMITTED =
      List.of(Fact.COMMITTED, Fact.MAY_BE_COMMITTED, Fact.MAY_BEGIN_EARLIER);
  private static final Map<Fact, Fact> OPPOSITES =
      Map.of(
          Fact.LACKS_COMMIT, Fact.LACKS_ABORT,
          Fact.NEEDS_COMMIT, Fact.NEEDS_ABORT,
          Fact.REPLACED_BY_COMMIT, Fact.REPLACED_BY_ABORT);

  public <R> Plan planFor(Result<R> right, List<List<Path>> directories, long nowMs) {
    List<PartitionResult> all = new ArrayList<>();
    List<PartitionResult> planned = new ArrayList<>();
    for (PartitionResult each : right.partitions()) {
      PartitionResult wrong = Planner.resultOf(of(each.assessment().facts()));
      all.add(wrong);
      if (right.planned().contains(each)) {
        planned.add(wrong);
      }
    }
    Result<R> wrong = Results.of(right.report(), all, planned);
    if (right.report() instanceof StartReport) {
      return wrong.plan();
    }
    return new GivenCluster(
            EvidenceView.shared(), directories, GivenConfig.NONE, false, BrokerNames.STORED, nowMs)
        .complete(wrong, Set.of(), Progress.NONE)
        .plan();
  }

  private PartitionFacts of(PartitionFacts facts) {
    List<String> names = facts.replicas().stream().map(ReplicaSummary::name).toList();
    return new PartitionFacts(
            facts.partition(),
            facts.topicId(),
            facts.replicas(),
            facts.placement(),
            facts.findings().stream()
                .flatMap(each -> blamed(each, facts.findings(), names).map(name -> of(each, name)))
                .toList(),
            facts.knownFindings(),
            facts.verdict(),
            facts.comparison(),
            facts.command(),
            facts.copies())
        .withOpen(
            facts.command().open().stream()
                .map(
                    each ->
                        new PartitionFacts.OpenTransaction(
                            each.producerId(), each.firstOffset(), of(each.detail())))
                .toList());
  }

  /** The replicas without blame get it. If all are blamed, each finding moves to the next one. */
  private Stream<String> blamed(Finding finding, List<Finding> all, List<String> names) {
    if (this == HARMLESS || !blames(finding)) {
      return Stream.of(finding.replica());
    }
    List<String> sound = new ArrayList<>(names);
    all.stream().filter(Misdiagnosis::blames).map(Finding::replica).forEach(sound::remove);
    return sound.isEmpty()
        ? Stream.of(names.get((names.indexOf(finding.replica()) + 1) % names.size()))
        : sound.stream();
  }

  private static boolean blames(Finding finding) {
    return finding.replica() != null && KindMeaning.of(finding) != KindMeaning.NONE;
  }

  private Finding of(Finding right, String replica) {
    return new Finding(
        of(right.kind()),
        right.fingerprint(),
        right.confidence(),
        replica,
        right.offset(),
        right.candidateOffsets(),
        right.key(),
        right.producerId(),
        right.summary(),
        right.reasoning(),
        right.assumptions(),
        right.effects(),
        right.exhibits(),
        right.causes().stream().map(each -> exchanged(each, right.replica(), replica)).toList(),
        exchanged(right.doubt(), right.replica(), replica),
        right.picture(),
        right.timeline(),
        right.fault(),
        of(right.detail()));
  }

  private static Reading exchanged(Reading cause, String one, String other) {
    return cause.on(exchanged(cause.replica(), one, other));
  }

  private static CopyDoubt exchanged(CopyDoubt doubt, String one, String other) {
    return doubt == null
        ? null
        : new CopyDoubt(
            doubt.reason(),
            exchanged(doubt.replica(), one, other),
            exchanged(doubt.earlier(), one, other));
  }

  private static String exchanged(String replica, String one, String other) {
    if (Objects.equals(replica, one)) {
      return other;
    }
    return Objects.equals(replica, other) ? one : replica;
  }

  private FindingKind of(FindingKind kind) {
    return switch (kind) {
      case LOST_COMMIT_MARKER -> this == OPPOSITE ? FindingKind.LOST_ABORT_MARKER : kind;
      case LOST_ABORT_MARKER -> this == OPPOSITE ? FindingKind.LOST_COMMIT_MARKER : kind;
      case CONFLICTING_RECORD, POSSIBLY_COMMITTED_TAIL ->
          this == HARMLESS ? FindingKind.DIVERGED_TAIL : kind;
      default -> kind;
    };
  }

  private FindingDetail of(FindingDetail right) {
    return this == OPPOSITE ? opposite(right) : harmless(right);
  }

  /** An unknown outcome stays unknown, because the owner who is asked gives the wrong answer. */
  private static FindingDetail opposite(FindingDetail right) {
    boolean isAborted =
        STUCK.stream().anyMatch(right::has)
            && !right.has(Fact.COMMITTED)
            && !right.has(Fact.MAY_BE_COMMITTED);
    FindingDetail wrong = right.without(Fact.COMMITTED).with(Fact.COMMITTED, isAborted);
    for (Map.Entry<Fact, Fact> pair : OPPOSITES.entrySet()) {
      wrong =
          wrong
              .without(pair.getKey())
              .without(pair.getValue())
              .with(pair.getKey(), right.has(pair.getValue()))
              .with(pair.getValue(), right.has(pair.getKey()));
    }
    return wrong;
  }

  private static FindingDetail harmless(FindingDetail right) {
    if (right.has(Fact.MAY_BE_RUNNING)) {
      return FindingDetail.of(Fact.OUTCOME_WAS_SOUGHT, Fact.ABANDONED, Fact.OPEN_ON_ALL_REPLICAS)
          .with(Fact.BEGINS_BELOW_LOG_START, right.has(Fact.BEGINS_BELOW_LOG_START));
    }
    FindingDetail wrong = right.without(Fact.ABANDONED).without(Fact.JOINS_LATER_TRANSACTION);
    for (Fact fact : PERHAPS_COMMITTED) {
      wrong = wrong.without(fact);
    }
    return wrong.with(Fact.MAY_BE_RUNNING, STUCK.stream().anyMatch(right::has));
  }
}
