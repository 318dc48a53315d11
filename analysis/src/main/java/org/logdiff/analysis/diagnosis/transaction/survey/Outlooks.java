package org.logdiff.analysis.diagnosis.transaction.survey;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.LongPredicate;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.transaction.CoordinatorWord;
import org.logdiff.analysis.diagnosis.transaction.health.Abort;
import org.logdiff.analysis.diagnosis.transaction.health.AbortedData;
import org.logdiff.analysis.diagnosis.transaction.health.CoordinatorDigest;
import org.logdiff.analysis.diagnosis.transaction.health.Coordinators;
import org.logdiff.analysis.diagnosis.transaction.health.LostOnAllFindings;
import org.logdiff.analysis.diagnosis.transaction.health.MissingState;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookJudge;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPassResult;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAllJudge;
import org.logdiff.analysis.diagnosis.transaction.leaderless.ReplicaEnd;
import org.logdiff.analysis.diagnosis.transaction.sibling.Siblings;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.ReplicaSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.CoordinatorOutcome;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/** Asks the coordinator's log, and then the other partitions, about open transactions. */
public final class Outlooks {
  private final CoordinatorDigest digest = new CoordinatorDigest();
  private final TransactionCoordinatorLog coordinator;
  private final Coordinators coordinators;
  private final Siblings siblings;
  private final OpenOnBrokers running;
  private final BrokerNames names;
  private final Set<NotExamined> questions =
      new ConcurrentSkipListSet<>(Comparator.comparing(NotExamined::what));

  /** The partitions of the coordinators' logs that a running cluster should have served. */
  private final Set<Integer> unserved = new TreeSet<>();

  /** The partitions of the coordinators' logs whose Ongoing entries may have no coordinator. */
  private final Set<Integer> misplaced = new ConcurrentSkipListSet<>();

  /**
   * Reads {@code __transaction_state}.
   *
   * @param open the producer ids that have an open transaction
   * @param statePartitions how many partitions the topic has, if a running cluster has said so
   */
  public Outlooks(
      EvidenceView view,
      List<Path> logDirs,
      LongPredicate open,
      OptionalInt statePartitions,
      OpenOnBrokers running,
      BrokerNames names,
      int threads) {
    this.running = running;
    this.names = names;
    Map<Integer, CoordinatorDigest> byPartition = new ConcurrentSkipListMap<>();
    coordinator =
        TransactionCoordinatorLog.read(
            view,
            logDirs,
            open,
            partition -> byPartition.computeIfAbsent(partition, any -> new CoordinatorDigest()),
            threads);
    byPartition.values().forEach(digest::add);
    coordinators = new Coordinators(view, logDirs, statePartitions, GivenConfig.NONE);
    siblings = Siblings.in(view, logDirs, names);
  }

  public CoordinatorDigest digest() {
    return digest;
  }

  public TransactionCoordinatorLog coordinator() {
    return coordinator;
  }

  /**
   * The markers that a replica shows to be lost on all replicas.
   *
   * @param ends of that replica, and of others that end no later
   */
  public List<LostOnAll> lostOnAll(
      TopicPartition partition,
      LeaderHistory history,
      List<InterruptedData> interrupted,
      List<ReplicaEnd> ends) {
    List<LostOnAll> losses =
        new LostOnAllJudge(partition, history, ends, coordinator, siblings.wordFor(partition))
            .judge(LostOnAllJudge.suspects(interrupted, history));
    losses.forEach(loss -> loss.question(partition.toString()).ifPresent(questions::add));
    return losses;
  }

  /**
   * For a command that lists no open transactions, and so would say nothing of an unconfirmed loss.
   */
  public void askAbout(TopicPartition partition, List<LostOnAll> losses, List<Outlook> open) {
    questions.addAll(LostOnAllFindings.unconfirmed(partition.toString(), losses, open));
    questions.addAll(LostOnAllFindings.unattributed(partition.toString(), losses, open));
  }

  /** The markers that may be lost, among those that were asked about. */
  public List<NotExamined> questions() {
    return List.copyOf(questions);
  }

  /** An outlook, and what the coordinator and another partition have contributed to it. */
  public record Judged(
      Outlook outlook,
      Optional<CoordinatorOutcome> outcome,
      Optional<Siblings.Answer> sibling,
      List<CoordinatorEntry> entries,
      List<Exhibit> exhibits) {}

  /**
   * @param asksAlways whether the other partitions are asked even about a transaction that may just
   *     be running; each question reads segments
   */
  public Judged of(
      ReplicaSource source,
      TransactionPassResult facts,
      Optional<ShortIsr> shortIsr,
      LeaderHistory history,
      List<LostOnAll> lostOnAll,
      OpenData data,
      boolean asksAlways) {
    boolean isInUse = source.logDir().isInUse();
    OutlookJudge judge =
        new OutlookJudge(
            new OutlookJudge.Evidence(
                source.partition(),
                facts.age(),
                isInUse,
                recheck(source, data),
                shortIsr,
                history,
                coordinator,
                coordinators,
                lostOnAll),
            data);
    Outlook outlook = judge.judge();
    boolean asks =
        outlook.isCommitted() == null
            && switch (outlook.reason()) {
              case MARKER_MISSED, CLEANER_PASSED, FINISHED, FORGOTTEN, TOO_OLD -> true;
              case NO_ENTRY, ENTRY_OLDER, ENDED_AFTER_COPY -> asksAlways && !isInUse;
              default -> false;
            };
    Optional<Siblings.Answer> answer =
        asks
            ? siblings
                .ask(source.partition(), data.producerId(), data.epoch(), data.last().timestampMs())
                .filter(each -> each.decision().assumptions().isEmpty() || hadMarker(data))
            : Optional.empty();
    Outlook judged = answer.map(each -> with(judge, outlook, each)).orElse(outlook);
    if (running != OpenOnBrokers.NONE) {
      judged.missing().forEach(each -> unserved.addAll(each.partitions()));
    }
    judge
        .misplacedEntry()
        .filter(any -> !judged.isAbandoned())
        .ifPresent(entry -> misplaced.add(entry.log().partition()));
    List<Exhibit> exhibits = new ArrayList<>();
    for (CoordinatorEntry entry : judge.entries()) {
      // An entry knows only the log dir that it was read from, and not that log dir's broker.
      entry
          .exhibits()
          .forEach(
              each -> exhibits.add(each.of(names.ofLogDir(entry.sightings().get(0).logDir()))));
    }
    answer.ifPresent(sibling -> exhibits.addAll(sibling.decision().exhibits()));
    return new Judged(judged, outcome(source, judged), answer, judge.entries(), exhibits);
  }

  private OutlookJudge.Recheck recheck(ReplicaSource source, OpenData data) {
    return source
        .logDir()
        .fetched()
        .map(FetchManifest::nodeId)
        .flatMap(nodeId -> running.producers(source.partition(), nodeId))
        .map(producers ->
            producers.stream()
                    .anyMatch(each ->
                        each.producerId() == data.producerId()
                            && each.currentTxnStartOffset() >= 0
                            && each.currentTxnStartOffset() <= data.lastOffset())
                ? OutlookJudge.Recheck.STILL_OPEN
                : OutlookJudge.Recheck.ENDED)
        .orElse(OutlookJudge.Recheck.NOT_ASKED);
  }

  /** Only then may the records' timestamps choose among the markers of other partitions. */
  static boolean hadMarker(OpenData data) {
    return data.has(OpenData.Sign.COMPACTED_AFTER)
        || data.has(OpenData.Sign.MARKER_MISSED)
        || data.has(OpenData.Sign.CLEANER_PASSED);
  }

  /** The coordinator's proof of the outcome, with its assumptions. */
  private Optional<CoordinatorOutcome> outcome(ReplicaSource source, Outlook outlook) {
    OpenData data = outlook.data();
    return coordinator
        .outcomeOf(data.producerId(), data.epoch(), -1, -1, source.partition())
        .filter(each ->
            outlook.reason() == Outlook.Reason.LATE_DATA
                || Boolean.valueOf(each.isCommit()).equals(outlook.isCommitted()));
  }

  /**
   * A COMMIT that only the clocks assign to the transaction proves no end, but forbids an abort.
   */
  private static Outlook with(OutlookJudge judge, Outlook outlook, Siblings.Answer answer) {
    CoordinatorWord.Decision decision = answer.decision();
    if (decision.assumptions().isEmpty()) {
      return judge.judge(Optional.of(new OutlookJudge.End(decision.isCommit(), answer.markerMs())));
    }
    return decision.isCommit() ? outlook.endedBy(true) : outlook;
  }

  /**
   * Whether the coordinators' logs may show that a producer's open transaction will not end. They
   * do not if its coordinator is at work in the partition, or is not among them.
   */
  public boolean mayShowHanging(TopicPartition partition, long producerId, short epoch) {
    return coordinators.hasAllPossibleOwners(coordinator, producerId)
        && coordinator
            .presentEntryOf(producerId)
            .filter(entry -> entry.isOngoingIn(partition) && entry.producerEpoch() == epoch)
            .filter(entry -> !coordinators.isOrphaned(coordinator, entry))
            .filter(entry -> !Coordinators.isEpochExhausted(entry))
            .isEmpty();
  }

  /**
   * When a client of the older protocol began the transaction that it runs in a partition; -1
   * without one.
   */
  public long startMsOfOlderClient(TopicPartition partition, long producerId) {
    return coordinator
        .presentEntryOf(producerId)
        .filter(entry -> entry.isOngoingIn(partition) && !entry.speaksProtocol2())
        .map(CoordinatorEntry::startMs)
        .orElse(-1L);
  }

  public Abort abort(ReplicaSource source, AbortedData data) {
    return abort(
        source.partition(),
        List.of(new Abort.View(new Broker(source.name(), null), source.directory(), data)));
  }

  /** The views are of one ABORT marker. */
  Abort abort(TopicPartition partition, List<Abort.View> views) {
    return new Abort(
        partition.toString(),
        views,
        digest.causeOf(views.get(0).data()).orElse(null),
        Abort.Agreement.UNDISPUTED);
  }

  /** What could not be read. */
  public List<NotExamined> notes() {
    List<NotExamined> notes = new ArrayList<>(coordinator.notes());
    notes.addAll(siblings.notes());
    notes.addAll(questions);
    if (!misplaced.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              "whether a coordinator serves the Ongoing entries in "
                  + MissingState.inWords(List.copyOf(misplaced)),
              "their transactional ids hash to other partitions, since the topic has got more. A broker no longer finds them after its next start. If a transaction outlasts its timeout, restart the brokers that have not been restarted, and run logdiff txns on new copies with the metadata log. Only that log proves the restarts, so if that plan has an abort, run it although this plan has none",
              true));
    }
    if (!unserved.isEmpty()) {
      notes.add(
          new NotExamined(
              null,
              MissingState.inWords(List.copyOf(unserved)),
              "not fetched from the cluster, or only in part, and needed to judge an open transaction",
              true));
    }
    return notes;
  }
}
