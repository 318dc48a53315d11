package org.logdiff.analysis.diagnosis.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.CopyDoubts;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.check.core.ComparedIndexCheck;
import org.logdiff.analysis.diagnosis.compare.diagnosis.Diagnosis;
import org.logdiff.analysis.diagnosis.compare.diagnosis.OutcomeDecisions;
import org.logdiff.analysis.diagnosis.compare.diagnosis.RepeatedKeys;
import org.logdiff.analysis.diagnosis.compare.diagnosis.cause.KnownCauses;
import org.logdiff.analysis.diagnosis.compare.diagnosis.outcome.OutcomeRules;
import org.logdiff.analysis.diagnosis.compare.evidence.ClusterWord;
import org.logdiff.analysis.diagnosis.compare.evidence.EvidenceScan;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyProgress;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionEvidence;
import org.logdiff.analysis.diagnosis.compare.evidence.ScanRequest;
import org.logdiff.analysis.diagnosis.compare.finding.ComparedCopies;
import org.logdiff.analysis.diagnosis.compare.finding.ComparedEpochs;
import org.logdiff.analysis.diagnosis.compare.finding.LostTransactions;
import org.logdiff.analysis.diagnosis.compare.finding.MissingBeginnings;
import org.logdiff.analysis.diagnosis.compare.finding.ObservationCheck;
import org.logdiff.analysis.diagnosis.compare.finding.OpenQuestion;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionDraft;
import org.logdiff.analysis.diagnosis.compare.finding.PartitionFindings;
import org.logdiff.analysis.diagnosis.compare.finding.SettingFindings;
import org.logdiff.analysis.diagnosis.compare.finding.StatementCheck;
import org.logdiff.analysis.diagnosis.compare.finding.TriedAnswers;
import org.logdiff.analysis.diagnosis.compare.finding.UncheckedOutages;
import org.logdiff.analysis.diagnosis.compare.finding.UnevenCompaction;
import org.logdiff.analysis.diagnosis.compare.served.KeyDifferences;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.bulk.LossOptions;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Premises;

/** Compares the replicas of one partition: scan, evidence, diagnosis, findings. */
public final class PartitionComparison implements AutoCloseable {
  private final ParallelWalk walk;
  private final List<NotExamined> notes;
  private final ScanRequest request;
  private final RepeatedKeys repeated = new RepeatedKeys();
  private ScanRequest scanned;
  private List<NotExamined> scanNotes;

  private EvidenceScan scan;
  private PartitionEvidence evidence;
  private List<OutcomeDecisions.Decision> settled = List.of();

  /** Null unless the findings raise the question which replica is correct. */
  private Trial trial;

  /**
   * What the trial of the operator's possible answers starts from.
   *
   * @param statement on which the result rests already
   */
  private record Trial(StatementCheck check, PartitionDraft unaided, OperatorStatement statement) {}

  /**
   * @param chunkBytes about what one thread works on at a time; the result does not depend on it
   * @param notes what is known already of what could not be examined
   */
  public PartitionComparison(ScanRequest request, long chunkBytes, List<NotExamined> notes)
      throws IOException {
    this.request = request;
    this.notes = List.copyOf(notes);
    walk = new ParallelWalk(request.replicas(), request.threads(), chunkBytes);
  }

  /**
   * The files are asked first, so that the report can tell what rests on the operator's statement,
   * and a statement that they contradict decides nothing.
   *
   * @param refutation how another partition contradicts the statement; empty if none is known to
   * @throws IOException if the medium fails or a file shrinks while it is read
   */
  public PartitionDraft run(List<String> refutation) throws IOException {
    PartitionDraft draft = judge(refutation);
    addIndexFindings(draft);
    draft.addFindings(new UnevenCompaction(evidence, draft.findings()).findings(request, walk));
    MissingBeginnings beginnings = new MissingBeginnings(evidence.context(), draft.notExamined());
    if (!beginnings.dependOnKeys() && !needsKeys(draft)) {
      scan.releaseNotes();
      addLastChecks(beginnings, draft);
      return draft;
    }
    if (!awaitsAnswer(draft)) {
      scan.releaseHistories();
    }
    DifferingKeys keys =
        KeyDifferences.of(
            request, walk, evidence, scan, draft.findings(), beginnings.dueFromOffsets());
    scan.releaseNotes();
    if (!awaitsAnswer(draft)) {
      scan.releaseKeys();
    }
    draft.setFindings(
        new LostTransactions(evidence, scan.coordinator())
            .addedTo(draft.findings(), keys, request, walk));
    draft.setDifferingKeys(keys);
    addLastChecks(beginnings, draft);
    tryAnswers(draft);
    scan.releaseKeys();
    return draft;
  }

  private void addLastChecks(MissingBeginnings beginnings, PartitionDraft draft)
      throws IOException {
    beginnings.addTo(draft);
    draft.addNotes(UncheckedOutages.notes(evidence.context(), draft));
    if (draft.findings().isEmpty()) {
      draft.addNotes(ComparedEpochs.notes(evidence.context().replicas()));
      draft.addNotes(SettingFindings.notes(evidence.context()));
    }
    draft.addFindings(SettingFindings.of(evidence.context()));
  }

  /** A broker finds records by its indexes, and also learns from them what was aborted. */
  private void addIndexFindings(PartitionDraft draft) throws IOException {
    PartitionContext context = evidence.context();
    boolean isCompacted = context.cluster().policy() == ClusterWord.Policy.COMPACTED;
    List<NotExamined> ofIndexes = new ArrayList<>();
    draft.addFindings(
        new ComparedIndexCheck(
                draft.partition(),
                draft.topicId(),
                isCompacted,
                evidence.survey().events,
                evidence.survey().byProducer,
                evidence.survey().nobody)
            .findings(context.replicas(), context.ranges(), notes, ofIndexes));
    draft.addFindings(
        evidence
            .survey()
            .segments
            .findings(
                draft.partition(), draft.topicId(), isCompacted, draft.findings(), ofIndexes));
    draft.addNotes(ofIndexes.stream().distinct().toList());
  }

  /** Passes the findings that were added to the draft through {@link CopyDoubts}, too. */
  public void addCopyDoubts(PartitionDraft draft) throws IOException {
    CopyDoubts copies = ComparedCopies.doubtsOf(evidence);
    draft.setFindings(copies.revised(draft.findings()));
    if (draft.notExamined().stream().anyMatch(NotExamined::leavesVerdictOpen)
        && draft.findings().stream().noneMatch(Finding::mayBeOfIncompleteCopy)) {
      draft.addNotes(copies.notesOnPasses());
    }
  }

  /** A healthy partition is not read again, and neither is one that will be fetched anew. */
  private boolean needsKeys(PartitionDraft draft) {
    boolean isHealthy =
        draft.findings().isEmpty()
            && evidence.details().isEmpty()
            && !evidence.suspects().differsBelowStableOffset()
            && !isAnyHeldBack();
    return !isHealthy
        && !(request.listing().options().isFirstRead()
            && draft.findings().stream().anyMatch(KindMeaning::asksWhoIsCorrect));
  }

  /** Whether a replica has a lower last stable offset than another that ends no later. */
  private boolean isAnyHeldBack() {
    List<Replica> replicas = evidence.context().replicas();
    long[] stable = evidence.context().lastStableOffsets();
    for (int r = 0; r < stable.length; r++) {
      for (int other = 0; other < stable.length; other++) {
        if (stable[r] < stable[other]
            && replicas.get(r).logEndOffset() >= replicas.get(other).logEndOffset()) {
          return true;
        }
      }
    }
    return false;
  }

  private PartitionDraft judge(List<String> refutation) throws IOException {
    if (request.statement().isEmpty() || !refutation.isEmpty()) {
      return judge(judgeByEvidence(request), refutation);
    }
    // The statement usually replaces these findings, so they are not made for each key.
    LossOptions options = request.listing().options();
    PartitionDraft unaided =
        judgeByEvidence(request.with(options.storingFindings(false).checkingEachKey(false)));
    PartitionDraft draft = judge(unaided, refutation);
    boolean needsEachKey =
        options.checksEachKey() || request.storedKeys(evidence.suspects().size()) > 0;
    return draft == unaided && needsEachKey && FurtherKeys.lackFindings(draft.findings())
        ? judge(judgeByEvidence(request), refutation)
        : draft;
  }

  private PartitionDraft judge(PartitionDraft unaided, List<String> refutation) throws IOException {
    if (unaided.findings().stream().noneMatch(KindMeaning::asksWhoIsCorrect)) {
      return with(unaided, new Premises(List.of(), refutation, question(unaided)));
    }
    StatementCheck check = new StatementCheck(evidence, unaided);
    OperatorStatement statement =
        refutation.isEmpty() ? request.statement() : OperatorStatement.NONE;
    Premises.Question question = question(unaided);
    List<OutcomeDecisions.Decision> settledUnaided = settled;
    PartitionDraft draft = with(unaided, new Premises(List.of(), refutation, question));
    if (!statement.isEmpty()) {
      Attempt attempt = attempt(statement, check, unaided, true);
      if (attempt.draft() == unaided) {
        settled = settledUnaided;
        draft.setPremises(new Premises(List.of(), attempt.contradictions(), question));
      } else {
        draft =
            with(
                attempt.draft(),
                new Premises(
                    StatementCheck.stated(statement), List.of(), question(attempt.draft())));
      }
    }
    trial = new Trial(check, unaided, draft == unaided ? OperatorStatement.NONE : statement);
    return draft;
  }

  /** Tries each answer to the partition's question, unless no output will show the results. */
  private void tryAnswers(PartitionDraft draft) throws IOException {
    if (trial == null) {
      return;
    }
    if (request
            .listing()
            .options()
            .postponesAnswers(() -> FurtherKeys.lackFindings(draft.findings()))
        && awaitsAnswer(draft)
        && Assessment.of(PartitionFacts.of(draft.toReport())).keyRepair().isPresent()) {
      draft.setAnswers(TriedAnswers.postponed(trial.check));
      return;
    }
    List<OutcomeDecisions.Decision> settledAtLast = settled;
    ScanRequest scannedAtLast = scanned;
    draft.setAnswers(
        TriedAnswers.of(
            Math.max(settled.size(), evidence.transactions().losses().size()),
            draft,
            trial.check,
            trial.statement,
            tried -> {
              Attempt attempt = attempt(tried, trial.check, trial.unaided, false);
              return attempt.contradictions().isEmpty()
                  ? Optional.of(attempt.draft())
                  : Optional.empty();
            }));
    if (scanned != scannedAtLast) {
      gather(scannedAtLast);
    }
    settled = settledAtLast;
  }

  private static boolean awaitsAnswer(PartitionDraft draft) {
    return draft.premises().question() != null && draft.premises().question().awaitsAnswer();
  }

  /** By the files, and by the observations of earlier runs where these can change the answer. */
  private PartitionDraft judgeByEvidence(ScanRequest asked) throws IOException {
    ScanRequest plain = asked.with(OperatorStatement.NONE);
    gather(plain);
    PartitionDraft unaided = diagnose(true);

    if (!ObservationCheck.matter(unaided, evidence)) {
      return unaided;
    }

    gather(plain.decidedByObservations());
    PartitionDraft observed = diagnose(true);
    if (ObservationCheck.fit(unaided.findings(), observed.findings(), evidence)) {
      return observed;
    }
    gather(plain.contradictedByObservations());
    return diagnose(true);
  }

  /**
   * What follows from a statement.
   *
   * @param draft the unaided one if that is decided already, or if the statement is contradicted
   */
  private record Attempt(PartitionDraft draft, List<String> contradictions) {}

  private Attempt attempt(
      OperatorStatement statement, StatementCheck check, PartitionDraft unaided, boolean isKept)
      throws IOException {
    gather(scanned.with(statement).with(request.listing().options()));
    List<String> contradictions = check.contradictions(evidence);
    if (!contradictions.isEmpty() || !OpenQuestion.isOpen(unaided)) {
      return new Attempt(unaided, contradictions);
    }
    PartitionDraft aided = diagnose(isKept);
    contradictions = check.withoutCause(evidence, aided);
    return new Attempt(contradictions.isEmpty() ? aided : unaided, contradictions);
  }

  private Premises.Question question(PartitionDraft draft) throws IOException {
    return new OpenQuestion(evidence, draft).find().orElse(null);
  }

  /** Reads the logs only if the last reading does not hold for the request. */
  private void gather(ScanRequest asked) throws IOException {
    scanned = asked;
    Optional<PartitionEvidence> known =
        scan == null ? Optional.empty() : scan.under(asked.statement(), asked.observations());
    if (known.isPresent()) {
      evidence = known.get();
      return;
    }
    close();
    scanNotes = new ArrayList<>(notes);
    scan = new EvidenceScan(asked, walk, scanNotes);
    evidence = scan.run();
  }

  private PartitionDraft diagnose(boolean isKept) throws IOException {
    Optional<Diagnosis> diagnosis =
        Diagnosis.of(
            evidence,
            repeated,
            new KeyProgress(scanned, "finding the causes", evidence.suspects().size()),
            OutcomeRules::all,
            KnownCauses::all);
    settled = diagnosis.map(found -> found.outcomes().all()).orElse(List.of());
    int ofScan = scanNotes.size();
    List<NotExamined> all = new ArrayList<>(scanNotes);
    PartitionDraft draft =
        new PartitionFindings(evidence, scan.coordinator(), scanned, all).draft(diagnosis, isKept);
    // Deleted segments are read only when a finding asks for them.
    draft.addNotes(scanNotes.stream().skip(ofScan).filter(note -> !all.contains(note)).toList());
    return draft;
  }

  private static PartitionDraft with(PartitionDraft draft, Premises premises) {
    draft.setPremises(premises);
    return draft;
  }

  /**
   * What was found out on the way, for those who ask further. After {@link #run}, and until it is
   * closed.
   */
  public ExaminedPartition examined() {
    PartitionContext context = evidence.context();
    Set<TransactionPart> aborted =
        settled.stream()
            .filter(decision -> decision.isSettled() && !decision.isCommit())
            .map(OutcomeDecisions.Decision::part)
            .collect(Collectors.toSet());
    return new ExaminedPartition(
        context.partition(),
        context.topic(),
        context.topicId(),
        context.replicas(),
        context.ranges(),
        evidence.transactions().ledger(),
        (producerId, offset) -> settledOutcome(aborted, producerId, offset),
        evidence.survey().events,
        context.lastStableOffsets(),
        List.of(evidence.survey().lacking),
        scan.sieve().lostTombstonesFrom(),
        walk);
  }

  /** After {@link #run}, and until it is closed. */
  public PartitionEvidence evidence() {
    return evidence;
  }

  @Override
  public void close() {
    if (scan != null) {
      scan.close();
    }
  }

  /** What is proven, or else an ABORT that keys or the coordinator's clocks have settled. */
  private Outcomes.Outcome settledOutcome(
      Set<TransactionPart> aborted, long producerId, long offset) {
    Outcomes.Outcome proven = evidence.transactions().ledger().of(producerId, offset);
    boolean isSettledAbort =
        proven == Outcomes.Outcome.UNPROVEN
            && evidence
                .transactions()
                .ledger()
                .partOf(producerId, offset)
                .filter(aborted::contains)
                .isPresent();
    return isSettledAbort ? Outcomes.Outcome.ABORTED : proven;
  }
}
