package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.check.account.Entry;
import org.logdiff.analysis.diagnosis.check.account.SegmentTraces;
import org.logdiff.analysis.diagnosis.compare.scan.BeyondStableScan;
import org.logdiff.analysis.diagnosis.compare.scan.DeletedSegments;
import org.logdiff.analysis.diagnosis.compare.scan.DetailScan;
import org.logdiff.analysis.diagnosis.compare.scan.KeyHistories;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.compare.scan.LonelyBatches;
import org.logdiff.analysis.diagnosis.compare.scan.MarkerKeys;
import org.logdiff.analysis.diagnosis.compare.scan.ProducerSequences;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.diagnosis.compare.scan.Suspects;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.DeletedBatches;
import org.logdiff.analysis.diagnosis.transaction.EndMissedByIndex;
import org.logdiff.analysis.diagnosis.transaction.InheritedTransactions;
import org.logdiff.analysis.diagnosis.transaction.MarkerLoss;
import org.logdiff.analysis.diagnosis.transaction.Outcomes;
import org.logdiff.analysis.diagnosis.transaction.ProducerProtocols;
import org.logdiff.analysis.diagnosis.transaction.StableOffset;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.diagnosis.transaction.VanishedTransaction;
import org.logdiff.analysis.diagnosis.transaction.VanishedTransactions;
import org.logdiff.analysis.diagnosis.transaction.leaderless.BatchesAround;
import org.logdiff.analysis.diagnosis.transaction.leaderless.ComparedInterruptions;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.ByProducer;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.HashRange;
import org.logdiff.analysis.evidence.replica.key.KeyHash;
import org.logdiff.analysis.evidence.replica.key.KeyNotes;
import org.logdiff.analysis.evidence.replica.key.KeyTable;
import org.logdiff.analysis.evidence.replica.key.LongTable;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.evidence.replica.walk.ParallelWalk;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;
import org.logdiff.analysis.report.BeyondStable;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.Bytes;
import org.logdiff.format.message.InternalTopic;

/**
 * Gathers the evidence of a partition: a pass that finds what differs and notes the records, and if
 * keys are suspicious, a pass for their histories. Between the two, the sieve reads what the notes
 * leave out. Owns the memory of what it gives until it is closed.
 */
public final class EvidenceScan implements AutoCloseable {
  private final ScanRequest request;
  private final List<Replica> replicas;
  private final ParallelWalk walk;
  private final List<NotExamined> notes;
  private final KeyTable table;
  private final KeyNotes notedKeys;
  private Survey survey;
  private List<ReplicaRange> ranges;
  private DeletedSegments deletedSegments;
  private PartitionTransactions transactions;
  private CoordinatorWord coordinator;
  private SecondOpinion word;
  private TransactionLedger ledger;
  private List<LostOnAll> lostOnAll = List.of();
  private List<EndMissedByIndex> missedByIndex;
  private PartitionEvidence gathered;
  private KeySieve sieve;
  private Suspects suspects;
  private KeyHistories histories;
  private UncontestedCommits uncontested;
  private UnsupersededRecords unsuperseded;
  private Set<TransactionPart> abortsInOutages;
  private LeaderlessTimes leaderless;
  private KeyGroups groups;
  private LackedRuns runs;
  private LongTable samplesOfParts;
  private TakenForCommitted taken;

  /**
   * @param notes takes what could not be examined
   */
  public EvidenceScan(ScanRequest request, ParallelWalk walk, List<NotExamined> notes) {
    this.request = request;
    this.replicas = request.replicas();
    this.walk = walk;
    this.notes = notes;
    table = new KeyTable(request.memory());
    notedKeys = new KeyNotes(table, request.memory());
  }

  /**
   * @throws IOException if the medium fails or a file shrinks while it is read
   */
  public PartitionEvidence run() throws IOException {
    try {
      gathered = gather();
      return gathered;
    } finally {
      table.close();
    }
  }

  /**
   * The evidence under another statement and other observations, without a new pass over the logs;
   * after {@link #run}.
   *
   * @return empty if the statement can change which offsets of a diverged log count
   */
  public Optional<PartitionEvidence> under(OperatorStatement statement, Observations observations) {
    if (statement.hadNoUncleanElection() != request.statement().hadNoUncleanElection()
        && !gathered.lineage().partings().isEmpty()) {
      return Optional.empty();
    }
    PartitionContext context = gathered.context().with(statement, observations);
    return Optional.of(
        new PartitionEvidence(
            context,
            survey,
            gathered.lineage(),
            transactions,
            gathered.missing(),
            gathered.suspects(),
            gathered
                .details()
                .map(all ->
                    evaluated(
                        new Outages(context, ledger, all.gaps(), survey),
                        all.gaps(),
                        all.unseen(),
                        all.transactionUse(),
                        all.markerKeys(),
                        all.vanished()))));
  }

  /** What the coordinators' logs say of the partition's transactions; after {@link #run}. */
  public CoordinatorWord coordinator() {
    return coordinator;
  }

  @Override
  public void close() {
    if (survey != null) {
      survey.close();
    }
    if (ledger != null) {
      ledger.close();
    }
    if (deletedSegments != null) {
      deletedSegments.close();
    }
    releaseKeys();
  }

  /** After {@link #run}, and until {@link #releaseKeys}. */
  public KeySieve sieve() {
    return sieve;
  }

  /**
   * For one thread: the number of a key whose bytes were read, and -1 for any other. Until {@link
   * #releaseKeys}.
   */
  public ToIntFunction<KeyHash> newFinder() {
    ToIntFunction<KeyHash> numbers = suspects.newFinder();
    return hash -> {
      int key = numbers.applyAsInt(hash);
      return key >= 0 && histories.hasBytesOf(key) ? key : -1;
    };
  }

  /** By the number from {@link #newFinder}. */
  public Bytes bytesOf(int key) {
    return histories.bytesOf(key);
  }

  /** Gives back the memory of the records' notes. */
  public void releaseNotes() {
    notedKeys.close();
  }

  /** Gives back all memory of keys. */
  public void releaseKeys() {
    releaseNotes();
    releaseHistories();
    if (suspects != null) {
      suspects.close();
    }
    if (histories != null) {
      histories.close();
    }
  }

  /** Gives back the memory of the suspicious keys' records. No diagnosis can follow. */
  public void releaseHistories() {
    if (histories != null) {
      histories.releaseRecords();
    }
    if (samplesOfParts != null) {
      samplesOfParts.close();
    }
    if (groups != null) {
      groups.close();
    }
  }

  private PartitionEvidence gather() throws IOException {
    survey();
    Lineage lineage =
        new Lineage(
            survey, request.cluster().leadership(), request.statement(), request.originals());
    ranges = withMisplaced(lineage.ranges());
    coordinator =
        survey.hasTransactions()
            ? request.coordinator().apply(new ProducerProtocols(survey.events))
            : CoordinatorWord.SILENT;
    ComparedInterruptions compared =
        new ComparedInterruptions(
            replicas, ranges, survey.byProducer, survey.firstBatchOffset, survey.nobody);
    word = new SecondOpinion(coordinator, request.siblings(), new BatchesAround(compared));
    boolean hasTransactions =
        survey.hasTransactions()
            || replicas.stream()
                .anyMatch(
                    each -> InheritedTransactions.of(each.untilNextStart()).oldest().isPresent());
    lostOnAll =
        request.lostOnAll().among(history -> compared.find(history, hasTransactions), notes::add);
    long[] stable = readTransactions();
    PartitionContext context =
        new PartitionContext(
            request.partition(),
            request.topic(),
            request.topicId(),
            replicas,
            ranges,
            stable,
            beyondStable(stable),
            request.cluster(),
            request.statement(),
            request.observations());
    deletedSegments = new DeletedSegments(replicas, survey.events, notes, request.memory());
    judgeTransactions();
    unsuperseded = new UnsupersededRecords(context, transactions);
    sieve =
        new KeySieve(
            request, walk, table, notedKeys, survey, ranges, transactions, stable, unsuperseded);
    suspects = sieve.suspects();
    sieve.sift();
    findServedAborts(context);
    List<List<Entry>> missing = hideMissingSegments(context, isSuspicious());
    Optional<PartitionEvidence.Details> details =
        isSuspicious() ? Optional.of(details(context)) : Optional.empty();
    return new PartitionEvidence(
        context.with(ranges), survey, lineage, transactions, missing, suspects, details);
  }

  /**
   * What a missing segment held proves nothing.
   *
   * @param isSuspicious whether something is wrong with keys or transactions, so that weaker traces
   *     count too
   */
  private List<List<Entry>> hideMissingSegments(PartitionContext context, boolean isSuspicious)
      throws IOException {
    List<ReplicaRange> narrower = new ArrayList<>(context.ranges());
    List<List<Entry>> hidden = new ArrayList<>();
    for (int r = 0; r < replicas.size(); r++) {
      int number = r;
      hidden.add(new ArrayList<>());
      List<Entry> found =
          isSuspicious
              ? SegmentTraces.of(
                  replicas.get(r),
                  context.possibleSourcesOf(r),
                  offset -> context.receivedAllSince(number, offset))
              : SegmentTraces.of(replicas.get(r));
      for (Entry missing : found) {
        OffsetRange offsets = missing.offsets();
        if (narrower.get(r).covers(offsets.first())
            && !narrower.get(r).mayHide(offsets.first(), offsets.last())) {
          narrower.set(r, narrower.get(r).hiding(offsets));
          hidden.get(r).add(missing);
        }
      }
    }
    if (!hidden.stream().allMatch(List::isEmpty)) {
      narrowTo(narrower);
    }
    return hidden;
  }

  /** Makes the ledger; gives the replicas' last stable offsets. */
  private long[] readTransactions() throws IOException {
    long[] stable = new long[replicas.size()];
    List<WorkThreads.Worker> longestFirst = new ArrayList<>();
    longestFirst.add(() -> ledger = ledger(DeletedBatches.NONE));
    longestFirst.add(() -> missedByIndex = missedByIndex());
    for (int r = 0; r < stable.length; r++) {
      int replica = r;
      longestFirst.add(() ->
          stable[replica] = StableOffset.of(replica, survey.byProducer, replicas.get(replica)));
    }
    WorkThreads.share(
        request.threads(), longestFirst.size(), piece -> longestFirst.get(piece).work());
    return stable;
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

  /** Those that the latest records of the keys need not show. Again for each new ledger. */
  private void findServedAborts(PartitionContext context) throws IOException {
    unsuperseded.assign(transactions);
    abortsInOutages = AbortsInOutages.of(context, transactions);
  }

  private boolean isSuspicious() {
    return !suspects.isEmpty()
        || !unsuperseded.parts().isEmpty()
        || !abortsInOutages.isEmpty()
        || !transactions.losses().isEmpty()
        || !transactions.disputed().isEmpty();
  }

  private List<EndMissedByIndex> missedByIndex() {
    return EndMissedByIndex.find(
        replicas.stream().map(Replica::abortedEntries).toList(), ranges, survey.byProducer);
  }

  private TransactionLedger ledger(DeletedBatches deleted) throws IOException {
    ByProducer<LostOnAll> lost = new ByProducer<>(lostOnAll, LostOnAll::producerId);
    return new TransactionLedger(
        survey.byProducer,
        ranges,
        DivergedOffsets.addedTo(survey.nobody, replicas, ranges),
        deleted,
        word,
        (producerId, offset) ->
            lost.of(producerId).stream()
                .filter(each -> each.isProven() && each.offsets().contains(offset))
                .findFirst()
                .map(LostOnAll::served)
                .orElse(Outcomes.Outcome.UNPROVEN),
        request.memory());
  }

  private PartitionTransactions transactions() throws IOException {
    return new PartitionTransactions(
        ledger, ranges, replicas, missedByIndex, lostOnAll, request.threads());
  }

  /** The first pass; once more if damage lies where chunks meet. */
  private void survey() throws IOException {
    while (true) {
      table.restart(HashRange.ALL);
      close();
      notedKeys.restart();
      survey = new Survey(replicas, request.memory());
      walk.walk(
          () -> survey.newScan(notedKeys),
          scan -> {
            survey.take(scan);
            table.shrinkToFit();
          },
          request.progress().apply("comparing"));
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
      walk.walkOnly(
          (replica, first, last) -> last >= stable[replica],
          () -> new BeyondStableScan(stable),
          all::add,
          request.progress().apply("counting records beyond the last stable offset"));
    }
    return IntStream.range(0, stable.length).mapToObj(all::of).toList();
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
      hidden.replaceAll(each -> each.hiding(range));
    }
    return hidden;
  }

  private PartitionEvidence.Details details(PartitionContext context) throws IOException {
    RecordGaps gaps = new RecordGaps(suspects.lowestOffset(), suspects.size());
    histories = new KeyHistories(suspects, request.memory());
    MarkerKeys markerKeys = new MarkerKeys();
    ProducerSequences sequences = new ProducerSequences(replicas, transactions.offsetsInDoubt());
    walk.walk(
        () -> new DetailScan(histories, ranges, survey.hasUnequalRecords, sequences.newScan()),
        scan -> {
          gaps.take(scan);
          markerKeys.addAll(scan.markerKeys);
          histories.take(scan);
          sequences.take(scan.sequences);
        },
        request.progress().apply("reading key histories"));
    gaps.finish(ranges.stream().mapToLong(ReplicaRange::end).max().orElseThrow());
    hideMisplacedRecords();
    deletedSegments.findTombstones(suspects);
    Outages outages = groupKeys(context.with(ranges), gaps);
    if (word.askAbout(unprovenParts())) {
      ledger.close();
      ledger = ledger(deletedSegments.batches());
      transactions = transactions();
      groups.close();
      outages = groupKeys(context.with(ranges), gaps);
    }
    findServedAborts(context);
    TransactionUse use = transactionUse();
    taken =
        new TakenForCommitted(
            transactions, unprovenParts(), ranges, gaps, gapsOf -> sequences(gapsOf, sequences));

    return evaluated(
        outages, gaps, new UnseenRecords(ledger, ranges, gaps, use), use, markerKeys, vanished());
  }

  /**
   * The first search only collects the questions, which the other partitions then answer in one
   * pass.
   */
  private List<VanishedTransaction> vanished() {
    List<CoordinatorWord.Question> questions = new ArrayList<>();
    VanishedTransactions.find(
        replicas,
        survey.byProducer,
        (producerId, epoch, firstMs, lastMs) -> {
          questions.add(new CoordinatorWord.Question(producerId, epoch, lastMs));
          return Optional.empty();
        });
    word.prepare(questions);
    return VanishedTransactions.find(replicas, survey.byProducer, word::ask);
  }

  /** Whether each replica with a record is proven to lack the marker of its transaction. */
  private boolean isHeldWithoutMarker(KeyRecord record) {
    return record.isTransactional()
        && transactions
            .ledger()
            .partOf(record.producerId(), record.offset())
            .filter(part ->
                IntStream.range(0, replicas.size())
                    .filter(record::isOn)
                    .allMatch(r ->
                        transactions
                            .loss(part, r)
                            .filter(PartitionTransactions::isProven)
                            .isPresent()))
            .isPresent();
  }

  /** Returns the outages by whose bounds the keys were grouped. */
  private Outages groupKeys(PartitionContext context, RecordGaps gaps) throws IOException {
    Outages outages = new Outages(context, ledger, gaps, survey);
    leaderless = new LeaderlessTimes(context, transactions, survey.events, coordinator);
    uncontested = new UncontestedCommits(replicas, transactions, leaderless);
    if (transactions.hasOpenQuestions()) {
      uncontested.findAmong(
          histories,
          request.listing().options().fewTransactions(),
          new KeyProgress(request, "sorting the transactions", suspects.size()));
    }
    runs = new LackedRuns(context, histories, this::isHeldWithoutMarker, request.memory());
    groups =
        new KeyGroups(
            histories,
            new RecordTraits(
                context, transactions, uncontested, gaps, outages, runs, suspects.size()),
            deletedSegments,
            request);
    groups.form(
        new KeyProgress(request, "grouping the keys that differ", suspects.size()),
        transactions.hasOpenQuestions() || !transactions.disputed().isEmpty());
    return outages;
  }

  /** Adds the part of the details that depends on the brokers' outages. */
  private PartitionEvidence.Details evaluated(
      Outages outages,
      RecordGaps gaps,
      UnseenRecords unseen,
      TransactionUse use,
      MarkerKeys markerKeys,
      List<VanishedTransaction> vanished) {
    List<KeyEvaluation> made =
        LazyList.map(
            groups.samples(),
            sample ->
                new KeyEvaluation(
                    sample.history(), sample.weight(), ranges, ledger, unseen, outages, taken));
    List<KeyEvaluation> keys = SampleEvaluations.keptFrom(made);
    if (samplesOfParts == null) {
      samplesOfParts = KeysOfParts.index(keys, request.memory());
    }
    return new PartitionEvidence.Details(
        keys,
        groups,
        runs,
        key -> new KeyEvaluation(histories.of(key), 1, ranges, ledger, unseen, outages, taken),
        new KeysOfParts(keys, samplesOfParts, taken),
        uncontested,
        unsuperseded,
        abortsInOutages,
        gaps,
        unseen,
        outages,
        leaderless,
        use,
        markerKeys,
        deletedSegments,
        vanished);
  }

  private TransactionUse transactionUse() {
    if (InternalTopic.of(request.topic()).isPresent()) {
      return TransactionUse.NO_TOMBSTONES;
    }
    boolean isInSnapshot =
        replicas.stream()
            .flatMap(replica -> replica.snapshots().stream())
            .flatMap(snapshot -> snapshot.state().producerEntries().stream())
            .anyMatch(entry -> entry.hasOpenTransaction() || entry.coordinatorEpoch() >= 0);
    return survey.hasTransactions() || isInSnapshot
        ? TransactionUse.IN_PARTITION
        : request.transactionUse().get();
  }

  private void hideMisplacedRecords() throws IOException {
    List<LonelyBatches.Misplaced> found =
        histories
            .withRepeatedContent()
            .flatMap(history -> history.misplaced(ranges).stream())
            .toList();
    if (!found.isEmpty()) {
      found.forEach(survey.lonely::add);
      narrowTo(withMisplaced(ranges));
    }
  }

  /** Judges the transactions again, within ranges that hide more. */
  private void narrowTo(List<ReplicaRange> narrower) throws IOException {
    ranges = narrower;
    ledger.close();
    ledger = ledger(DeletedBatches.NONE);
    judgeTransactions();
  }

  /** What sequences say of gaps, by producer. Takes a pass only for gaps that were not foreseen. */
  private ProducerSequences sequences(Map<Long, OffsetRanges> gapsOf, ProducerSequences foreseen)
      throws IOException {
    ProducerSequences sequences = foreseen;
    if (!foreseen.covers(gapsOf)) {
      sequences = new ProducerSequences(replicas, gapsOf);
      walk.walk(sequences::newScan, sequences::take, request.progress().apply("sequences"));
    }
    sequences.finish();
    return sequences;
  }

  /** Those without a proven outcome in which the keys occur. */
  private List<TransactionPart> unprovenParts() {
    return groups.samples().stream()
        .flatMap(sample -> sample.history().records().stream())
        .filter(KeyRecord::isTransactional)
        .flatMap(record -> ledger.partOf(record.producerId(), record.batchBaseOffset()).stream())
        .filter(part -> part.outcome() == Outcomes.Outcome.UNPROVEN && !uncontested.contains(part))
        .distinct()
        .toList();
  }
}
