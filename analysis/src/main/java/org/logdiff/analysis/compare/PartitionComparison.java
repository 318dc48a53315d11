package org.logdiff.analysis.compare;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.logdiff.analysis.align.OffsetRanges;
import org.logdiff.analysis.align.ParallelWalk;
import org.logdiff.analysis.align.WorkThreads;
import org.logdiff.analysis.key.HashRange;
import org.logdiff.analysis.key.KeyFilter;
import org.logdiff.analysis.key.KeyHash;
import org.logdiff.analysis.key.KeyJudgement;
import org.logdiff.analysis.key.KeyNotes;
import org.logdiff.analysis.key.KeyTable;
import org.logdiff.analysis.key.PagePool;
import org.logdiff.analysis.key.ReplicaRange;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.report.BeyondStable;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.VerdictRule;
import org.logdiff.analysis.transaction.CoordinatorWord;
import org.logdiff.analysis.transaction.DeletedBatches;
import org.logdiff.analysis.transaction.EndMissedByIndex;
import org.logdiff.analysis.transaction.InheritedLosses;
import org.logdiff.analysis.transaction.MarkerLoss;
import org.logdiff.analysis.transaction.Outcomes;
import org.logdiff.analysis.transaction.StableOffset;
import org.logdiff.analysis.transaction.TransactionLedger;
import org.logdiff.analysis.transaction.VanishedTransactions;

/**
 * Compares the replicas of one partition: a pass that finds what differs; if keys are touched, a
 * pass for their final states; if any of these are suspicious, a pass for their histories.
 */
public final class PartitionComparison implements AutoCloseable {

  /** Told how many bytes of how many are done in a step. */
  public interface StepProgress {
    void advanced(String step, long bytesDone, long bytesTotal);
  }

  /**
   * How to compare.
   *
   * @param threads at least 1
   * @param memory off the heap
   * @param listedFindings findings about keys that are worked out
   * @param chunkBytes about the size of what is worked on by one thread at a time; the result does
   *     not depend on it
   */
  public record Options(int threads, PagePool memory, int listedFindings, long chunkBytes) {}

  private final String partition;
  private final String topic;
  private final String topicId;
  private final List<Replica> replicas;
  private final Supplier<CoordinatorWord> coordinator;
  private final CoordinatorWord siblings;
  private final ClusterWord cluster;
  private final Options options;
  private final StepProgress progress;
  private final List<NotExamined> notes;

  private KeyTable table;
  private KeyNotes notedKeys;
  private ParallelWalk walk;
  private Survey survey;
  private List<ReplicaRange> ranges;
  private PartitionContext context;
  private DeletedSegments deletedSegments;
  private PartitionTransactions transactions;
  private SecondOpinion word;
  private TransactionLedger ledger;
  private List<EndMissedByIndex> missedByIndex;
  private Suspects suspects;
  private List<OutcomeDecisions.Decision> settled = List.of();

  /**
   * @param topicId null if unknown
   * @param replicas at least two, opened
   * @param coordinator asked only if the partition has transactions
   * @param siblings asked only about ends that a replica seems to lack
   * @param notes what is known already of what could not be examined
   */
  public PartitionComparison(
      String partition,
      String topic,
      String topicId,
      List<Replica> replicas,
      Supplier<CoordinatorWord> coordinator,
      CoordinatorWord siblings,
      ClusterWord cluster,
      Options options,
      StepProgress progress,
      List<NotExamined> notes) {
    this.partition = partition;
    this.topic = topic;
    this.topicId = topicId;
    this.replicas = List.copyOf(replicas);
    this.coordinator = coordinator;
    this.siblings = siblings;
    this.cluster = cluster;
    this.options = options;
    this.progress = progress;
    this.notes = new ArrayList<>(notes);
  }

  /**
   * Does the work.
   *
   * @throws IOException if the medium fails or a file shrinks while it is read
   */
  public PartitionReport run() throws IOException {
    walk = new ParallelWalk(replicas, options.threads(), options.chunkBytes());
    table = new KeyTable(options.memory());
    notedKeys = new KeyNotes(table, options.memory());
    try {
      return compare();
    } finally {
      notedKeys.close();
      table.close();
    }
  }

  /** Gives back the memory of what {@link #examined} tells. */
  @Override
  public void close() {
    if (survey != null) {
      survey.events.close();
    }
    if (ledger != null) {
      ledger.close();
    }
  }

  /**
   * What a comparison has found out on its way, for those who ask further. After {@link #run}, and
   * until it is closed.
   */
  public ExaminedPartition examined() {
    return new ExaminedPartition(
        partition,
        topic,
        topicId,
        replicas,
        ranges,
        transactions.ledger(),
        this::settledOutcome,
        survey.events,
        context.lastStableOffsets(),
        List.of(survey.lacking),
        walk);
  }

  /** What is proven, or else an ABORT that keys or the coordinator's clocks have settled. */
  private Outcomes.Outcome settledOutcome(long producerId, long offset) {
    Outcomes.Outcome proven = transactions.ledger().of(producerId, offset);
    boolean isSettledAbort =
        proven == Outcomes.Outcome.UNPROVEN
            && transactions
                .ledger()
                .partOf(producerId, offset)
                .flatMap(part -> settled.stream().filter(d -> d.part().equals(part)).findFirst())
                .filter(decision -> decision.isSettled() && !decision.isCommit())
                .isPresent();
    return isSettledAbort ? Outcomes.Outcome.ABORTED : proven;
  }

  private PartitionReport compare() throws IOException {
    survey();
    Lineage lineage = new Lineage(survey, cluster.leadership());
    ranges = withMisplaced(lineage.ranges());
    word =
        new SecondOpinion(
            survey.hasTransactions() ? coordinator.get() : CoordinatorWord.SILENT, siblings);
    long[] stable = new long[replicas.size()];
    List<WorkThreads.Worker> longestFirst = new ArrayList<>();
    longestFirst.add(() -> ledger = ledger(DeletedBatches.NONE));
    longestFirst.add(() -> missedByIndex = missedByIndex());
    for (int r = 0; r < stable.length; r++) {
      int replica = r;
      longestFirst.add(
          () -> stable[replica] = StableOffset.of(replica, survey.events, replicas.get(replica)));
    }
    WorkThreads.share(
        options.threads(), longestFirst.size(), piece -> longestFirst.get(piece).work());
    context =
        new PartitionContext(
            partition, topic, topicId, replicas, ranges, stable, beyondStable(stable), cluster);
    deletedSegments = new DeletedSegments(replicas, survey.events, notes);
    judgeTransactions();
    suspects = new Suspects(ranges, options.listedFindings());
    judgeKeys();
    MissingSegments missing = new MissingSegments(context, isSuspicious());
    if (!missing.findings().isEmpty()) {
      ranges = missing.ranges();
      context = context.with(ranges);
      ledger.close();
      ledger = ledger(DeletedBatches.NONE);
      judgeTransactions();
    }

    LogFindings logFindings = new LogFindings(context, survey, notes);
    List<Finding> findings = new ArrayList<>(logFindings.findings());
    findings.addAll(new LogEndFindings(context, survey).findings());
    findings.addAll(new PartingFindings(context).of(lineage.partings()));
    findings.addAll(new OnlyCopyFindings(context).findings());
    new OpenOnAll(context, transactions, survey.events).finding().ifPresent(findings::add);
    findings.addAll(
        new InheritedOpenFindings(context, notes)
            .of(
                new InheritedLosses(replicas, ranges, survey.events, transactions.ledger())
                    .find()));
    findings.addAll(logFindings.lossesWithoutCleaner(lackingWithoutCleaner()));
    detailFindings().stream().map(new AbsencesOfLoss(context)::addedTo).forEach(findings::add);
    findings.addAll(missing.findings());

    if (suspects.notKept() > 0) {
      notes.add(
          new NotExamined(
              null,
              suspects.notKept() + " more keys with suspicious differences",
              "only the "
                  + options.listedFindings()
                  + " with the lowest offsets were worked out; more take a higher --max-keys, a larger heap or fewer partitions",
              true));
      for (int r = 0; r < replicas.size(); r++) {
        if (suspects.isBlamedByOneNotKept(r)) {
          notes.add(
              new NotExamined(context.name(r), "some of these keys", "it may be at fault", true));
        }
      }
    }
    return report(findings);
  }

  private void judgeTransactions() throws IOException {
    transactions = transactions();
    if (transactions.hasOpenQuestions()) {
      DeletedBatches deleted = deletedSegments.batches();
      boolean hasNews =
          word.askAbout(transactions.losses().stream().map(MarkerLoss::part).toList());
      if (hasNews || !deleted.isEmpty()) {
        ledger.close();
        ledger = ledger(deleted);
        transactions = transactions();
      }
    }
  }

  private boolean isSuspicious() {
    return !suspects.isEmpty() || !transactions.losses().isEmpty() || transactions.hasDisputes();
  }

  private List<EndMissedByIndex> missedByIndex() {
    return EndMissedByIndex.find(
        replicas.stream().map(Replica::abortedEntries).toList(),
        ranges,
        survey.events,
        options.memory());
  }

  private TransactionLedger ledger(DeletedBatches deleted) {
    return new TransactionLedger(
        survey.events, ranges, survey.nobody, deleted, word::known, options.memory());
  }

  private PartitionTransactions transactions() throws IOException {
    return new PartitionTransactions(ledger, ranges, replicas, missedByIndex, options.threads());
  }

  /** The first pass; once more if damage lies where chunks meet. */
  private void survey() throws IOException {
    while (true) {
      table.restart(HashRange.ALL);
      notedKeys.restart();
      close();
      survey = new Survey(replicas, options.memory());
      walk.walk(
          () -> new DifferenceScan(replicas, notedKeys),
          scan -> {
            survey.take(scan);
            table.shrinkToFit();
          },
          stepProgress("comparing"));
      if (!walk.joinAcrossDamage()) {
        survey.finish();
        return;
      }
    }
  }

  /** Per replica: what lies at or above its last stable offset; one more pass if any has that. */
  private List<BeyondStable> beyondStable(long[] stable) throws IOException {
    BeyondStableScan all = new BeyondStableScan(stable);
    boolean isAny = false;
    for (int r = 0; r < stable.length; r++) {
      isAny |= stable[r] < replicas.get(r).logEndOffset();
    }
    if (isAny) {
      walk.walkFrom(
          stable,
          () -> new BeyondStableScan(stable),
          all::add,
          stepProgress("counting beyond the last stable offset"));
    }
    return IntStream.range(0, stable.length).mapToObj(all::of).toList();
  }

  private LongConsumer stepProgress(String step) {
    long total = replicas.stream().mapToLong(Replica::sizeBytes).sum();
    java.util.concurrent.atomic.AtomicLong done = new java.util.concurrent.atomic.AtomicLong();
    return bytes -> progress.advanced(partition + ": " + step, done.addAndGet(bytes), total);
  }

  /** A batch whose base offset is damaged hides what lies between its two places. */
  private List<ReplicaRange> withMisplaced(List<ReplicaRange> lineageRanges) {
    if (survey.lonely.misplaced().isEmpty()) {
      return lineageRanges;
    }
    List<ReplicaRange> hidden = new ArrayList<>(lineageRanges);
    for (LonelyBatches.Misplaced misplaced : survey.lonely.misplaced()) {
      OffsetRange range =
          new OffsetRange(
              Math.min(misplaced.offset(), misplaced.otherOffset()), misplaced.lastOffset());
      for (int r : new int[] {misplaced.replica(), misplaced.other()}) {
        hidden.set(r, hidden.get(r).hiding(range));
      }
    }
    return hidden;
  }

  /** Judges all touched keys. */
  private void judgeKeys() throws IOException {
    if (notedKeys.isKept()) {
      judgeNotedKeys();
    }
    if (!notedKeys.isKept()) {
      judgeKeysOfTable();
    }
  }

  /** By what is noted of them, and what the first pass has left; unless this is too much. */
  private void judgeNotedKeys() throws IOException {
    if (notedKeys.added() == 0) {
      return;
    }
    boolean hasTransactions = survey.hasTransactions();
    if (!survey.leavingRecords.isEmpty()) {
      KeyFilter touched = survey.leavesMuch() ? KeyFilter.of(notedKeys) : KeyFilter.NONE;
      walk.walkSome(
          survey.leavingRecords,
          () -> new KeyStateScan(notedKeys, touched, ranges, transactions, hasTransactions),
          scan -> {},
          stepProgress("final states of keys"));
    }
    if (notedKeys.isKept()) {
      suspects.addAll(
          notedKeys,
          statesOfKey(hasTransactions),
          KeyStateScan.statesOfMet(ranges, hasTransactions),
          options.threads());
      notedKeys.close();
    }
  }

  private int statesOfKey(boolean hasTransactions) {
    return (hasTransactions ? KeyStateScan.VIEWS : 1) * replicas.size();
  }

  /** In as many rounds as the table's budget wants. */
  private void judgeKeysOfTable() throws IOException {
    Deque<HashRange> postponed = new ArrayDeque<>();
    boolean hasTransactions = survey.hasTransactions();
    for (int round = 1; ; round++) {
      if (!table.isEmpty()) {
        table.giveStates(statesOfKey(hasTransactions), options.threads());
        KeyFilter touched = KeyFilter.of(table);
        walk.walk(
            () -> new KeyStateScan(table, touched, ranges, transactions, hasTransactions),
            scan -> {},
            stepProgress(inRound(round, postponed) + "final states of keys"));
        suspects.addAll(table, options.threads());
      }
      postponed.addAll(table.postponed());
      if (postponed.isEmpty()) {
        return;
      }
      table.restart(postponed.poll());
      walk.walk(
          () -> new DifferenceScan(replicas, notedKeys),
          scan -> {},
          stepProgress(inRound(round + 1, postponed) + "comparing"));
    }
  }

  /** Tells how many rounds there are, if it is more than one; there may be more than are known. */
  private String inRound(int round, Deque<HashRange> postponed) {
    int known = round + postponed.size() + table.postponed().size();
    return known == 1 ? "" : "round %d/%d: ".formatted(round, known);
  }

  /**
   * What replicas lack for no cleaner's reason: everything, if the metadata says that the topic
   * never was compacted. Without metadata, records without a key, which no broker takes into a
   * compacted topic, leave the question open.
   */
  private OffsetRanges[] lackingWithoutCleaner() {
    boolean isCleaned = survey.cleanedMask != 0 || !hasNoCleanerCheckpoint();
    if (!isCleaned && cluster.policy() == ClusterWord.Policy.NEVER_COMPACTED) {
      return survey.lacking;
    }
    if (!isCleaned && cluster.policy() == ClusterWord.Policy.UNKNOWN) {
      for (int r = 0; r < replicas.size(); r++) {
        if (!survey.lackingKeyless[r].isEmpty()) {
          notes.add(
              new NotExamined(
                  context.name(r),
                  "lacks records without a key at "
                      + Offsets.text(survey.lackingKeyless[r].toList()),
                  "whether the topic was ever compacted is unknown: no __cluster_metadata says, and no"
                      + " cleaner has left a trace; if it was not, they are lost",
                  true));
        }
      }
    }
    OffsetRanges[] none = new OffsetRanges[replicas.size()];
    java.util.Arrays.setAll(none, r -> OffsetRanges.firstOf(1));
    return none;
  }

  private boolean hasNoCleanerCheckpoint() {
    return replicas.stream().allMatch(r -> r.knowsCheckpoints() && r.cleanedTo().isEmpty());
  }

  private List<Finding> detailFindings() throws IOException {
    List<Suspect> sorted = suspects.sorted();
    if (!isSuspicious()) {
      return List.of();
    }
    Set<KeyHash> hashes = suspects.hashes();
    long lowest = suspects.lowestOffset();
    RecordGaps gaps = new RecordGaps(lowest, sorted.size());
    Map<KeyHash, KeyHistory> histories = new HashMap<>();
    MarkerKeys markerKeys = new MarkerKeys();
    walk.walk(
        () -> new DetailScan(hashes, lowest, ranges),
        scan -> {
          gaps.take(scan);
          markerKeys.addAll(scan.markerKeys);
          scan.histories.forEach(
              (hash, history) -> histories.computeIfAbsent(hash, KeyHistory::new).addAll(history));
        },
        stepProgress("histories of keys"));
    gaps.finish(ranges.stream().mapToLong(ReplicaRange::end).max().orElseThrow());
    transactions.setGaps(gaps);
    transactions.setSequences(sequences(transactions.gapsWithinTakenForCommitted()));
    List<KeyEvaluation> keys = evaluations(sorted, histories);
    OutcomeDecisions decisions = new OutcomeDecisions(keys, transactions, context);
    settled = decisions.all();
    OldCleanerBugs bugs = new OldCleanerBugs(context, transactions, survey.events, markerKeys);
    List<Finding> markers = markerFindings(keys, decisions, bugs, OffsetRanges.firstOf(1));
    takePlaces(markers, gaps);
    List<Finding> ofKeys = keyFindings(keys, gaps, decisions);
    OffsetRanges tombstones = certainTombstones(ofKeys);
    if (markers.stream().anyMatch(marker -> mayHaveBeenAt(marker, tombstones))) {
      markers = markerFindings(keys, decisions, bugs, tombstones);
    }
    List<Finding> findings = new ArrayList<>(markers);
    findings.addAll(ofKeys);
    return findings;
  }

  private List<Finding> markerFindings(
      List<KeyEvaluation> keys,
      OutcomeDecisions decisions,
      OldCleanerBugs bugs,
      OffsetRanges tombstones)
      throws IOException {
    return new MarkerFindings(
            context, transactions, decisions, keys, bugs, deletedSegments, tombstones, notes)
        .findings();
  }

  /** Where a marker was, no tombstone was. */
  private static void takePlaces(List<Finding> markers, RecordGaps gaps) {
    for (Finding finding : markers) {
      if (finding.offset() != null) {
        if (isOnlyCandidate(finding)) {
          gaps.addMarker(finding.offset());
        } else {
          gaps.assumeMarker(finding.offset());
        }
      }
    }
  }

  private static boolean isOnlyCandidate(Finding finding) {
    return finding.candidateOffsets().stream().mapToLong(OffsetRange::count).sum() == 1;
  }

  /** Where lost tombstones were, if they can have been nowhere else and nothing else is likely. */
  private static OffsetRanges certainTombstones(List<Finding> ofKeys) {
    return OffsetRanges.of(
        ofKeys.stream()
            .filter(finding -> finding.kind() == FindingKind.LOST_TOMBSTONE)
            .filter(finding -> isOnlyCandidate(finding) && finding.readings().isEmpty())
            .filter(finding -> KeyFindings.CLEANER_ASSUMPTIONS.containsAll(finding.assumptions()))
            .flatMap(finding -> finding.candidateOffsets().stream())
            .toList());
  }

  private static boolean mayHaveBeenAt(Finding marker, OffsetRanges tombstones) {
    return !isOnlyCandidate(marker)
        && marker.candidateOffsets().stream()
            .anyMatch(range -> tombstones.intersects(range.first(), range.last()));
  }

  /** What sequences say of gaps, by producer; no pass if there is nothing to ask. */
  private ProducerSequences sequences(Map<Long, OffsetRanges> gapsOf) throws IOException {
    ProducerSequences sequences = new ProducerSequences(replicas);
    if (!gapsOf.isEmpty()) {
      walk.walk(() -> new SequenceScan(gapsOf), sequences::take, stepProgress("sequences"));
    }
    sequences.finish();
    return sequences;
  }

  private List<KeyEvaluation> evaluations(
      List<Suspect> sorted, Map<KeyHash, KeyHistory> histories) {
    List<KeyEvaluation> keys = new ArrayList<>();
    for (Suspect suspect : sorted) {
      keys.add(
          new KeyEvaluation(
              histories.getOrDefault(suspect.hash(), new KeyHistory(suspect.hash())),
              ranges,
              transactions));
    }
    return keys;
  }

  private List<Finding> keyFindings(
      List<KeyEvaluation> keys, RecordGaps gaps, OutcomeDecisions decisions) throws IOException {
    Map<KeyEvaluation, List<KeyJudgement>> judged = new java.util.LinkedHashMap<>();
    Map<Long, List<OffsetRange>> askedOf = new HashMap<>();
    for (KeyEvaluation key : keys) {
      List<KeyJudgement> judgements = CertainJudgements.of(key, decisions);
      judged.put(key, judgements);
      for (KeyJudgement judgement : judgements) {
        KeyRecord record = key.history.at(judgement.offset());
        if (record != null && record.producerId() >= 0) {
          long above = Math.max(judgement.offset(), key.highestOffset(decisions.settledReading()));
          askedOf
              .computeIfAbsent(record.producerId(), id -> new ArrayList<>())
              .addAll(
                  TombstonePlace.askedOf(gaps, above, ranges.get(key.witnessOf(judgement)).end()));
        }
      }
    }
    askedOf.values().removeIf(List::isEmpty);
    Map<Long, OffsetRanges> gapsOf = new HashMap<>();
    askedOf.forEach((producerId, asked) -> gapsOf.put(producerId, OffsetRanges.of(asked)));
    ProducerSequences sequences = sequences(gapsOf);
    VanishedFindings vanished =
        new VanishedFindings(
            context,
            transactions,
            VanishedTransactions.find(replicas, survey.events, word::ask, options.memory()));
    CutOffTails cutOffTails = new CutOffTails(context, gaps);
    KeyFindings keyFindings =
        new KeyFindings(
            context,
            transactions,
            gaps,
            sequences,
            deletedSegments,
            decisions,
            vanished,
            cutOffTails,
            notes);
    LostValueFindings lostValues = new LostValueFindings(context, transactions, gaps, decisions);
    UndeletedValues undeleted =
        new UndeletedValues(
            context,
            transactions,
            lostValues,
            new MisledCleanerFindings(context, transactions, decisions),
            decisions.reading(),
            cutOffTails,
            keyFindings);
    List<LostSegments.Told> told = new ArrayList<>();
    for (Map.Entry<KeyEvaluation, List<KeyJudgement>> entry : judged.entrySet()) {
      for (KeyJudgement judgement : entry.getValue()) {
        if (!undeleted.explains(entry.getKey(), judgement)
            && !vanished.explains(entry.getKey(), judgement)) {
          keyFindings
              .findings(entry.getKey(), judgement, decisions.reading())
              .forEach(
                  finding -> told.add(new LostSegments.Told(entry.getKey(), judgement, finding)));
        }
      }
    }
    List<Finding> findings =
        new ArrayList<>(
            new LostSegments(context, keyFindings, lostValues, decisions.reading()).weighed(told));
    findings.addAll(vanished.findings());
    findings.addAll(undeleted.findings());
    return findings;
  }

  private PartitionReport report(List<Finding> findings) {
    Set<String> fingerprints = new HashSet<>();
    List<Finding> sorted = new ArrayList<>(findings);
    sorted.removeIf(finding -> !fingerprints.add(finding.fingerprint()));
    sorted.sort(PartitionReport.ORDER);
    List<ReplicaSummary> summaries = new ArrayList<>();
    for (int r = 0; r < replicas.size(); r++) {
      summaries.add(summary(r));
    }
    return new PartitionReport(
            partition,
            topicId,
            VerdictRule.of(sorted, notes),
            summaries,
            sorted,
            suspects.notKept(),
            compared(),
            notes.stream().distinct().toList())
        .with(new TransactionSummaries(context, transactions).summaries());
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
    return new ReplicaSummary(
        replica.name(),
        replica.directory(),
        replica.nodeId().orElse(null),
        replica.logStartOffset(),
        replica.logEndOffset(),
        replica.highWatermark().isPresent() ? replica.highWatermark().getAsLong() : null,
        context.lastStableOffsets()[r],
        replica.cleanedTo().isPresent() ? replica.cleanedTo().getAsLong() : null,
        replica.segments().size(),
        replica.originalBytes(),
        survey.damagedBytes[r],
        context.lastStableOffsets()[r] < replica.logEndOffset()
            ? context.beyondStable().get(r)
            : null);
  }
}
