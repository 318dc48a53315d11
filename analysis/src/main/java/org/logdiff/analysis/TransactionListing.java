package org.logdiff.analysis;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.invariant.StoppedBrokers;
import org.logdiff.analysis.diagnosis.transaction.health.Fates;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPass;
import org.logdiff.analysis.diagnosis.transaction.health.TransactionPassResult;
import org.logdiff.analysis.diagnosis.transaction.leaderless.InterruptedData;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LeaderHistory;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAllJudge;
import org.logdiff.analysis.diagnosis.transaction.sibling.Siblings;
import org.logdiff.analysis.diagnosis.transaction.survey.CompletedTransactions;
import org.logdiff.analysis.diagnosis.transaction.survey.OtherBrokers;
import org.logdiff.analysis.diagnosis.transaction.survey.Outlooks;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyRequest;
import org.logdiff.analysis.diagnosis.transaction.survey.TransactionSurvey;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedCluster;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.ReplicaOpener;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.ReplicaChoice;
import org.logdiff.analysis.evidence.witness.ClusterMetadataLog;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.witness.copy.BrokerCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.listing.CoordinatorStatement;
import org.logdiff.analysis.transaction.listing.ListedTransaction;
import org.logdiff.analysis.transaction.listing.ReplicaTransactions;
import org.logdiff.analysis.transaction.listing.SiblingStatement;
import org.logdiff.analysis.transaction.listing.Totals;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.privacy.Shown;

/** Lists the transactions of one replica. */
public final class TransactionListing {
  /** The log is read once for what is open at its end, and once for what consumers see. */
  private static final int PASSES = 2;

  private final EvidenceView view;
  private final UnreadFiles unread;
  private final TransactionsRequest request;
  private final OtherBrokers others;
  private final BrokerNames names;
  private final Progress progress;
  private final List<String> failures = new ArrayList<>();
  private final List<NotExamined> notes = new ArrayList<>();
  private Optional<String> partition = Optional.empty();
  private Optional<ReplicaTransactions> found = Optional.empty();
  private final List<CoordinatorStatement> coordinator = new ArrayList<>();
  private Optional<SiblingStatement> sibling = Optional.empty();
  private Placement placement = Placement.UNKNOWN;
  private Fates fates = Fates.NONE;

  private TransactionListing(
      EvidenceView view,
      TransactionsRequest request,
      OtherBrokers others,
      BrokerNames names,
      Progress progress) {
    this.view = view;
    unread = UnreadFiles.fromNowOn(view);
    this.names = names;
    this.others = others;
    this.request = request;
    this.progress = progress;
  }

  /** Lists what the request names. Bad input is in the report's failures, never an exception. */
  public static TransactionsReport run(TransactionsRequest request, Progress progress) {
    return run(request, OtherBrokers.NONE, progress);
  }

  /**
   * The same with the coordinators' logs of further brokers.
   *
   * @hidden takes a type that is not exported
   */
  public static TransactionsReport run(
      TransactionsRequest request, OtherBrokers others, Progress progress) {
    try (EvidenceView view = EvidenceView.shared().newRun()) {
      return run(view, request, others, BrokerNames.STORED, progress);
    }
  }

  /** The same in the view of a run, and with brokers named as the command line names them. */
  public static TransactionsReport run(
      EvidenceView view,
      TransactionsRequest request,
      OtherBrokers others,
      BrokerNames names,
      Progress progress) {
    return new TransactionListing(view, request, others, names, progress).run();
  }

  /** Surveys the transactions in some directories, and adds the markers that replicas lack. */
  public static SurveyReport survey(EvidenceView view, SurveyRequest request, Progress progress) {
    TransactionSurvey survey = new TransactionSurvey(LogDirectory.keepingListings(view), request);
    survey.read(request.directories(), progress::advanced);
    SurveyReport report = survey.report(OtherBrokers.NONE);
    ComparedPartitions compared =
        new ComparedPartitions(
            view,
            request.directories(),
            survey.worthComparing(),
            request.brokerNames(),
            request.threads(),
            progress);
    return report.compared(
        compared.lostMarkers().stream()
            .filter(each -> request.filter().producerId().stream().allMatch(each::mayBeOf))
            .toList(),
        compared.notes());
  }

  private TransactionsReport run() {
    ReplicaChoice.of(view, request.directories(), request.partition(), names, notes, failures)
        .ifPresent(this::list);
    return report();
  }

  private void list(ReplicaChoice choice) {
    partition = Optional.of(choice.source().partition().toString());
    try {
      Optional<Replica> opened = ReplicaOpener.open(choice.source(), notes, failures);
      if (opened.isEmpty()) {
        return;
      }
      try (Replica replica = opened.get().untilNextStart()) {
        TransactionPass pass = new TransactionPass(replica, true);
        found =
            Optional.of(
                ReplicaTransactions.of(
                    replica, request.filter(), request.listed(), progressOf(replica), pass, notes));
        TopicPartition held = choice.source().partition();
        boolean needsMetadata =
            found.get().standstill().isPresent()
                || replica.lastStop().isKnownClean()
                || pass.hasInterruptions()
                || pass.hasGaps();
        ClusterMetadataLog metadata =
            ClusterMetadataLog.read(
                view, needsMetadata ? allLogDirs(choice) : List.of(), Set.of(held.topic()));
        Map<Path, String> logDirs = new LinkedHashMap<>();
        choice.logDirs().forEach(logDir -> logDirs.put(logDir, replica.name()));
        notes.addAll(new StoppedBrokers(view, logDirs, metadata).doubtsAboutRecords(held));
        Totals totals = found.get().totals();
        if (totals.open() > 0
            || pass.hasInterruptions()
            || (pass.hasGaps()
                && LeaderHistory.of(metadata, held, List.of(choice.source())).showsSkips())
            || (totals.aborted() > 0 && !isOnlyOpen())) {
          askCoordinator(choice, replica, pass, metadata);
        }
      }
    } catch (IOException e) {
      failures.add(Shown.path(choice.source().directory()) + ": " + Unreadable.why(e));
    }
  }

  /** A fetch has the coordinators' logs and the metadata log in the directories of other nodes. */
  private List<Path> allLogDirs(ReplicaChoice choice) {
    return Stream.concat(choice.logDirs().stream(), others.logDirs().stream()).distinct().toList();
  }

  private LongConsumer progressOf(Replica replica) {
    long total = PASSES * replica.sizeBytes();
    AtomicLong done = new AtomicLong();
    return bytes ->
        progress.advanced(partition.orElseThrow() + ": reading", done.addAndGet(bytes), total);
  }

  private boolean isOnlyOpen() {
    return request.filter().open() && !request.filter().aborted();
  }

  private void askCoordinator(
      ReplicaChoice choice, Replica replica, TransactionPass pass, ClusterMetadataLog metadata)
      throws IOException {
    TopicPartition held = choice.source().partition();

    Optional<FetchManifest> fetched =
        FetchManifest.in(view, replica.directory().toAbsolutePath().getParent());
    GivenConfig described = GivenConfig.NONE.with(new FetchedCluster(fetched.stream().toList()));
    Optional<ShortIsr> shortIsr = ShortIsr.of(held, metadata, described);
    BrokerCopies copies = new BrokerCopies(view, choice.logDirs(), () -> metadata);
    placement =
        fetched
            .map(manifest -> manifest.partitions().get(held.toString()))
            .map(Placement::of)
            .orElseGet(() -> Placement.of(held, metadata, GivenConfig.NONE))
            .withCompactionOf(held.topic(), metadata, described)
            .with(replica.nodeId(), copies.settled(choice.source()).logDir().copy());
    TransactionPassResult facts = pass.finish(copies.inSyncUntilMs(replica, held, metadata), held);
    LeaderHistory history = LeaderHistory.of(metadata, held, List.of(choice.source()));
    Outlooks outlooks =
        new Outlooks(
            view,
            allLogDirs(choice),
            InterruptedData.producersAmong(
                Stream.concat(
                        facts.open().stream().map(OpenData::producerId),
                        LostOnAllJudge.suspects(facts.interrupted(), history).stream()
                            .map(InterruptedData::producerId))
                    .collect(Collectors.toSet())),
            others.statePartitions(),
            others.running(),
            names,
            1);
    List<LostOnAll> lost =
        outlooks.lostOnAll(held, history, facts.interrupted(), List.of(facts.end()));
    List<Outlook> open = new ArrayList<>();
    for (OpenData data : facts.open()) {
      Outlooks.Judged judged =
          outlooks.of(choice.source(), facts, shortIsr, history, lost, data, open.isEmpty());
      if (open.isEmpty()) {
        sibling =
            judged
                .sibling()
                .map(Siblings.Answer::decision)
                .map(decision ->
                    new SiblingStatement(
                        decision.isCommit(), decision.text(), decision.assumptions()));
      }
      if (open.isEmpty() || isListed(data.producerId())) {
        statement(judged, outlooks.coordinator()).ifPresent(coordinator::add);
      }
      CompletedTransactions.of(
              choice.source(), facts.logEndOffset(), metadata, judged.outlook(), judged.exhibits())
          .ifPresent(each -> notes.add(each.openNote(replica.name())));
      open.add(judged.outlook());
    }
    coordinator.sort(Comparator.comparingLong(CoordinatorStatement::producerId));
    Set<Long> listedMarkers =
        found.orElseThrow().transactions().stream()
            .flatMap(each -> each.end().stream())
            .map(ListedTransaction.End::offset)
            .collect(Collectors.toSet());
    fates =
        new Fates(
            open,
            facts.aborted().stream()
                .filter(data -> !isOnlyOpen() && isAskedFor(data.producerId()))
                .map(data -> outlooks.abort(choice.source(), data))
                .filter(abort ->
                    abort.isTimeout() || listedMarkers.contains(abort.data().marker().offset()))
                .toList(),
            LostMarker.onAll(held.toString(), replica.name(), lost, open)
                .filter(each -> isAskedFor(each.producerId()))
                .toList());
    notes.addAll(outlooks.notes());
  }

  private boolean isAskedFor(long producerId) {
    return request.filter().producerId().orElse(producerId) == producerId;
  }

  private boolean isListed(long openProducerId) {
    return isAskedFor(openProducerId) && (request.filter().open() || !request.filter().aborted());
  }

  private static Optional<CoordinatorStatement> statement(
      Outlooks.Judged judged, TransactionCoordinatorLog log) {
    Outlook outlook = judged.outlook();
    OpenData data = outlook.data();
    return Optional.of(log.of(data.producerId()))
        .filter(all -> !all.isEmpty())
        .map(all -> all.get(all.size() - 1))
        .map(last ->
            new CoordinatorStatement(
                data.producerId(),
                last,
                judged.outcome(),
                outlook.reason() == Outlook.Reason.LATE_DATA
                    ? Optional.of(data.markerBefore().offset())
                    : Optional.empty()));
  }

  private TransactionsReport report() {
    return new TransactionsReport(
        partition,
        found.map(ReplicaTransactions::replica),
        found.map(ReplicaTransactions::totals),
        found.map(ReplicaTransactions::transactions).orElse(List.of()),
        found.map(ReplicaTransactions::notListed).orElse(0L),
        found.flatMap(ReplicaTransactions::standstill),
        coordinator,
        unread.addedTo(failures, notes),
        notes,
        sibling,
        placement,
        fates);
  }
}
