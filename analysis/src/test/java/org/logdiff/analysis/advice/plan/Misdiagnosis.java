package org.logdiff.analysis.advice.plan;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.command.start.GivenCluster;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.OpenFacts;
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
                .map(each ->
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
        isStuck(right.open()) && !right.open().isCommitted() && !right.open().mayBeCommitted();
    return right.with(it -> {
      it.open.isCommitted = isAborted;
      it.marker.lackedByAll = opposite(it.marker.lackedByAll);
      it.marker.needed = opposite(it.marker.needed);
      it.marker.replacedBy = opposite(it.marker.replacedBy);
    });
  }

  private static Lack opposite(Lack marker) {
    return Lack.ofMarker(marker == Lack.ABORT, marker == Lack.COMMIT);
  }

  private static boolean isStuck(OpenFacts open) {
    return open.isAbandoned() || open.joinsLaterTransaction() || open.isLostInLeaderChange();
  }

  private static FindingDetail harmless(FindingDetail right) {
    if (right.open().state() == OpenFacts.State.RUNNING) {
      return FindingDetail.of(it -> {
        it.open.wasOutcomeSought = true;
        it.open.isAbandoned = true;
        it.open.isOnAllReplicas = true;
        it.marker.beginsBelowLogStart = right.marker().beginsBelowLogStart();
      });
    }
    return right.with(it -> {
      it.open.isAbandoned = false;
      it.open.joinsLaterTransaction = false;
      it.open.isCommitted = false;
      it.open.mayBeCommitted = false;
      it.open.mayBeginEarlier = false;
      if (isStuck(right.open())) {
        it.open.state = OpenFacts.State.RUNNING;
      }
    });
  }
}
