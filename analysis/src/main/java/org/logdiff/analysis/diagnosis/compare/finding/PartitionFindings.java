package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.CopyDoubts;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.MissingSegmentFinding;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Diagnosis;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.KeptData;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.diagnosis.transaction.health.ComparedOpenData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.bulk.Spool;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaSummaries;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.ReplicaSummary;

/** Makes the findings of a partition from its evidence and its diagnosis. */
public final class PartitionFindings {
  private final PartitionEvidence evidence;
  private final PartitionContext context;
  private final Survey survey;
  private final List<Replica> replicas;
  private final List<ReplicaRange> ranges;
  private final CoordinatorWord coordinator;
  private final ScanRequest request;
  private final List<NotExamined> notes;
  private final CopyDoubts copies;

  /**
   * @param notes what could not be examined so far; takes more
   */
  public PartitionFindings(
      PartitionEvidence evidence,
      CoordinatorWord coordinator,
      ScanRequest request,
      List<NotExamined> notes) {
    this.request = request;
    this.coordinator = coordinator;
    this.evidence = evidence;
    this.notes = notes;
    context = evidence.context();
    survey = evidence.survey();
    replicas = context.replicas();
    ranges = context.ranges();
    copies = ComparedCopies.doubtsOf(evidence);
  }

  /**
   * @param diagnosis empty if nothing is suspicious
   * @param isKept false for a draft that only shows what an answer of the operator would decide
   */
  public PartitionDraft draft(Optional<Diagnosis> diagnosis, boolean isKept) throws IOException {
    InheritedLosses open =
        new InheritedLosses(
            replicas,
            ranges,
            context.lastStableOffsets(),
            survey.byProducer,
            evidence.transactions().ledger(),
            evidence.transactions().losses(),
            coordinator);
    OpenOnAll onAll =
        new OpenOnAll(
            context,
            evidence.transactions(),
            open,
            IntStream.range(0, replicas.size())
                .mapToObj(r ->
                    new ComparedOpenData(replicas, r, survey.byProducer, survey.firstBatchOffset))
                .toList(),
            request.outlooks());
    List<List<Finding>> all = new ArrayList<>(List.of(ofLogs(open, onAll)));
    if (diagnosis.isPresent()) {
      List<Finding> ofMarkers =
          new MarkerFindings(evidence, diagnosis.get(), coordinator, request.siblings(), notes)
              .findings(request);
      all.add(
          losses(
              diagnosis.get(),
              new MarkersLackedByAll(open, replicas, onAll).mark(ofMarkers),
              isKept));
    }

    List<Finding> findings =
        new MarkerLosses(context, request, settled(LazyList.concat(all), notes))
            .examples(List.of());
    new InheritedOpenFindings(evidence, notes)
        .noteUnexplained(open, findings.stream().anyMatch(each -> KindMeaning.of(each).isLack()));

    noteKeptData();

    List<Finding> lostOnAll = onAll.lostMarkers(notes, loss -> !mayHaveDoneHarm(loss, findings));
    PartitionDraft draft =
        new PartitionDraft(
            context.partition(),
            context.topicId(),
            IntStream.range(0, replicas.size()).mapToObj(this::summary).toList(),
            compared(),
            new TransactionSummaries(context, evidence.transactions())
                .summaries(
                    request.listsTransactions(),
                    isKept ? LazyList.concat(List.of(findings, lostOnAll)) : List.of()));
    draft.setFindings(findings);
    draft.addFindings(lostOnAll);
    notes.addAll(onAll.doubtsAboutLostMarkers());
    draft.addNotes(notes.stream().distinct().toList());
    return draft;
  }

  /** A marker's loss is not called harmless if it is a possible cause of another finding. */
  private boolean mayHaveDoneHarm(LostOnAll loss, List<Finding> others) {
    return loss.isHarmless()
        && (loss.isDataGone()
            || loss.isBelowLogStart()
            || loss.mayHaveEndedIn(survey.nobody)
            || Arrays.stream(survey.lacking).anyMatch(loss::mayHaveEndedIn))
        && others.stream()
            .filter(each -> Long.valueOf(loss.producerId()).equals(each.producerId()))
            .flatMap(each -> each.readings().stream())
            .flatMap(cause -> cause.faults().stream())
            .anyMatch(fault -> fault.event() == LifeEvent.NO_LEADER);
  }

  /**
   * @param findings those of damage can be about missing segments too
   */
  private void addMissingSegments(List<Finding> findings) throws IOException {
    for (int r = 0; r < replicas.size(); r++) {
      for (Entry missing : evidence.missing().get(r)) {
        findings.add(
            MissingSegmentFinding.of(
                context.partition(), context.topicId(), replicas.get(r), missing));
      }
    }
    if (context.areAllGiven()) {
      MissingSegmentFinding.join(context.partition(), context.topicId(), findings, replicas.size());
    }
  }

  /** The findings about markers, and those about the examples of each loss of keys. */
  private List<Finding> losses(Diagnosis diagnosis, List<Finding> ofMarkers, boolean isKept)
      throws IOException {
    LoggedSteps lines = new LoggedSteps(evidence);
    AbsencesOfLoss.Related markers = AbsencesOfLoss.Related.among(ofMarkers);
    FurtherFindings further =
        new FurtherFindings(
            evidence, request, key -> ofKey(diagnosis, key, markers, lines), isKept);
    KeyLosses keys =
        new KeyLosses(
            evidence.details().orElseThrow().groups(), diagnosis.keys(), request, further);
    ValueFindings values = new ValueFindings(evidence, request, diagnosis.keys(), notes);
    List<Finding> ofKeys =
        LazyList.concat(
            List.of(
                values.of(keys.explanations(), keys::keysOf),
                values.ofFurtherCommits(),
                values.of(diagnosis.doubts(), each -> 1)));
    return LazyList.map(
        dated(diagnosis, LazyList.concat(List.of(ofMarkers, ofKeys)), markers.and(ofKeys), lines),
        further::addedTo);
  }

  /** The findings that name one key, as {@link #draft} makes them for an example. */
  private List<Finding> ofKey(
      Diagnosis diagnosis, int key, AbsencesOfLoss.Related markers, LoggedSteps lines)
      throws IOException {
    List<NotExamined> notedForExamples = new ArrayList<>();
    List<Finding> own =
        new ValueFindings(evidence, request, diagnosis.keys(), notedForExamples)
            .of(diagnosis.keys().of(key), each -> 1);
    return settled(
        dated(
            diagnosis,
            own.stream().filter(each -> each.key() != null).toList(),
            markers.and(own),
            lines),
        notedForExamples);
  }

  /**
   * @param related the losses of all replicas at the same offsets
   */
  private List<Finding> dated(
      Diagnosis diagnosis, List<Finding> losses, AbsencesOfLoss.Related related, LoggedSteps lines)
      throws IOException {
    AbsencesOfLoss absences = new AbsencesOfLoss(context, evidence.outages(), related);
    RetentionAssumptions retention =
        new RetentionAssumptions(context, evidence.outages().lowestRetention());
    TraceAssumptions traces = new TraceAssumptions(evidence, diagnosis.assumedPresent());
    SkippedMarkerAssumptions times = new SkippedMarkerAssumptions(evidence);
    LeaderChangeAssumptions leaders = new LeaderChangeAssumptions(evidence);

    Spool<Finding> findings = request.listing().spool();
    for (Finding loss : losses) {
      Finding withOutage = lines.addedTo(absences.addedTo(retention.addedTo(loss)));
      Finding assuming = leaders.addedTo(times.addedTo(traces.addedTo(withOutage)));
      findings.accept(withChoice(withObservations(assuming)));
    }
    return findings.toList();
  }

  private List<Finding> settled(List<Finding> findings, List<NotExamined> intoNotes)
      throws IOException {
    Set<String> seen = new HashSet<>();
    return copies.revised(
        SharedLosses.settle(
            LazyList.filter(
                new GapLaw(replicas, ranges).enforce(findings, intoNotes),
                finding -> seen.add(finding.fingerprint()))));
  }

  /**
   * Where the files fit a tombstone as well as a marker, the finding's sentence begins with both.
   */
  private static Finding withChoice(Finding finding) {
    return MissedKinds.choice(finding)
        .map(kinds -> finding.replica() + " missed a " + kinds + "; most likely ")
        .map(both -> finding.withSummary(both + finding.summary()))
        .orElse(finding);
  }

  private Finding withObservations(Finding finding) {
    if (context.observations().contradictEveryCause() && KindMeaning.asksWhoIsCorrect(finding)) {
      return ObservationCheck.contradicted(finding);
    }
    if (!evidence
        .details()
        .orElseThrow()
        .outages()
        .above(FindingOffsets.of(finding))
        .isObserved()) {
      return finding;
    }
    String assumption =
        "the leaders and ISRs in the state file are true, and delete.retention.ms was not lower between two of its observations than at them";
    return finding.inferredFrom(
        Stream.concat(finding.assumptions().stream(), Stream.of(assumption)).toList());
  }

  /** What the logs show without any key. */
  private List<Finding> ofLogs(InheritedLosses open, OpenOnAll onAll) throws IOException {
    LogFindings logFindings = new LogFindings(context, survey, notes);
    List<Finding> findings = new ArrayList<>(logFindings.findings());
    findings.addAll(new LogEndFindings(context, survey).findings());
    findings.addAll(new PartingFindings(context).of(evidence.lineage().partings()));
    findings.addAll(new AlteredRecords(context).of(evidence.lineage()));
    findings.addAll(new OnlyCopyFindings(context).findings());
    findings.addAll(onAll.findings(notes));
    addMissingSegments(findings);
    return LazyList.concat(
        List.of(
            findings,
            new InheritedOpenFindings(evidence, notes).of(open, request.listing().spool()),
            logFindings.lossesWithoutCleaner(lackingWithoutCleaner())));
  }

  /** Once for each replica that may have kept aborted records, or removed committed ones. */
  private void noteKeptData() throws IOException {
    PartitionTransactions transactions = evidence.transactions();
    for (int r = 0; r < replicas.size(); r++) {
      for (KeptData.Kept kept : transactions.kept()) {
        TransactionPart part = kept.part();
        boolean isInDoubt =
            r == kept.replica()
                || (part.outcome() != Outcomes.Outcome.ABORTED
                    && !transactions.endsOtherwise(r, part, false));
        if (isInDoubt
            && transactions.loss(part, r).isEmpty()
            && ranges.get(r).covers(part.firstOffset())
            && copies.limitsOf(kept.replica()).vouchesForCleanerCheckpoint()) {
          notes.add(
              new NotExamined(
                  context.name(r),
                  "whether it is right about the transaction of producer "
                      + part.producerId()
                      + " at "
                      + part.firstOffset(),
                  "the cleaner of "
                      + context.name(kept.replica())
                      + " has kept its records, though no COMMIT ends them there: a .txnindex was lost, or an old cleaner removed the marker too early",
                  true));
          break;
        }
      }
    }
  }

  /**
   * What replicas lack for no cleaner's reason: everything, if the metadata says that the topic
   * never was compacted. Without metadata, records without a key, which no broker takes into a
   * compacted topic, leave the question open, and so does a gap between two segments.
   */
  private OffsetRanges[] lackingWithoutCleaner() throws IOException {
    boolean isCleaned = survey.cleanedMask != 0 || !hasNoCleanerCheckpoint();
    if (!isCleaned && context.cluster().policy() == ClusterWord.Policy.NEVER_COMPACTED) {
      return survey.lacking;
    }
    if (!isCleaned && context.cluster().policy() == ClusterWord.Policy.UNKNOWN) {
      for (int r = 0; r < replicas.size(); r++) {
        Optional<String> lacked = lackedThoughNoCleanerShows(r);
        if (lacked.isPresent()) {
          notes.add(
              new NotExamined(
                  context.name(r),
                  lacked.get(),
                  "whether the topic was ever compacted is unknown: no __cluster_metadata says, and no"
                      + " cleaner has left a trace; if it was not, they are lost",
                  true));
        }
      }
    }
    OffsetRanges[] none = new OffsetRanges[replicas.size()];
    Arrays.setAll(none, r -> OffsetRanges.firstOf(1));
    return none;
  }

  private Optional<String> lackedThoughNoCleanerShows(int replica) throws IOException {
    if (!survey.lackingKeyless[replica].isEmpty()) {
      return Optional.of(
          "lacks records without a key at "
              + Offsets.text(survey.lackingKeyless[replica].toList()));
    }
    OffsetRanges lacking = survey.lacking[replica];
    List<OffsetRange> gaps =
        lacking.isEmpty()
            ? List.of()
            : replicas.get(replica).gapsBetweenSegments().stream()
                .filter(gap -> lacking.intersects(gap.first(), gap.last()))
                .toList();
    return gaps.isEmpty()
        ? Optional.empty()
        : Optional.of("lacks records between two segments, at " + Offsets.text(gaps));
  }

  private boolean hasNoCleanerCheckpoint() {
    return replicas.stream().allMatch(r -> r.inventory().lacks(EvidenceKind.CLEANER_CHECKPOINT));
  }

  private OffsetRange compared() {
    long[] starts = ranges.stream().mapToLong(ReplicaRange::start).sorted().toArray();
    long[] ends = ranges.stream().mapToLong(ReplicaRange::end).sorted().toArray();
    long first = starts[1];
    long last = ends[ends.length - 2] - 1;
    return first <= last ? new OffsetRange(first, last) : null;
  }

  private ReplicaSummary summary(int r) {
    Replica replica = replicas.get(r);
    return ReplicaSummaries.of(
        replica,
        context.lastStableOffsets()[r],
        survey.damagedBytes[r],
        context.lastStableOffsets()[r] < replica.logEndOffset()
            ? context.beyondStable().get(r)
            : null);
  }
}
