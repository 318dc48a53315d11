package org.logdiff.analysis.diagnosis.transaction.model;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.OpenTransactionResults;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook.Reason;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook.Waiting;
import org.logdiff.analysis.diagnosis.transaction.health.YoungTransactions;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Batch;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Kind;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.View;
import org.logdiff.analysis.diagnosis.transaction.survey.BlockedPartition;
import org.logdiff.analysis.diagnosis.transaction.survey.OtherBrokers;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyRequest;
import org.logdiff.analysis.diagnosis.transaction.survey.TransactionSurvey;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.format.disk.EvidenceView;

/**
 * One random history, and its judge. logdiff gets copies that were taken while the cluster lived
 * on, and then asks the running cluster. The judge holds each answer against the truth, carries out
 * the plans, lets the history go on, and then reads every record.
 */
public final class TransactionLife {
  /** What is counted. Those that begin with WRONG must never happen. */
  public enum Count {
    WRONG_ABORT,
    WRONG_HIDDEN_RECORD,
    WRONG_EXPOSED_RECORD,
    WRONG_WAITING_HELPS,
    WRONG_WAITING_DOES_NOT_HELP,
    WRONG_LACKS_MARKER,
    WRONG_OUTCOME,
    WRONG_AGE,
    WRONG_OVERDUE,
    WRONG_YOUNG,
    WRONG_UNSAVED_RECORDS,
    WRONG_NOT_LISTED,
    WRONG_NO_WAY_OUT,
    WRONG_STILL_HANGING,
    WRONG_ORDER_OF_STEPS,
    WRONG_LOST_ON_ALL,
    WRONG_COMMIT,
    WRONG_LATE_DATA,
    WRONG_WAITING_FOR_JOINED,
    WRONG_CONSISTENT_WITH_JOINED,
    WRONG_CERTAINTY,
    LOSS_PROVEN,
    LOSS_MOST_LIKELY,
    STUCK_PROVEN,
    STUCK_MOST_LIKELY,
    JOINED,
    OF_ONE_TRANSACTION,
    OF_ONE_TRANSACTION_TAKEN_FOR_JOINED,
    SKIPPED_AND_OPEN,
    SKIPPED_AND_OPEN_NAMED,
    SKIPPED_AND_REPLACED,
    SKIPPED_AND_REPLACED_NAMED,
    LATE_DATA_TAKEN_FOR_SKIPPED,
    HEALTHY_IN_COPIES,
    HEALTHY_IN_COPIES_UNDECIDED,
    HANGING_IN_COPIES,
    HANGING_IN_COPIES_UNDECIDED,
    HEALTHY_IN_CLUSTER,
    HEALTHY_IN_CLUSTER_UNDECIDED,
    HANGING_IN_CLUSTER,
    HANGING_IN_CLUSTER_UNDECIDED,
    LATE_DATA_TAKEN_FOR_RUNNING,
    YOUNG_AT_CRASH,
    DELETED_AND_LEFT_TO_THE_COMPARISON,
    OUTCOMES_LEFT_TO_THE_OWNER,
    MARKERS_PLANNED_BY_LIVE_COMPARISON,
    ABORTS_CARRIED_OUT
  }

  private static final long CLOCKS_APART_MS = 45_000;

  /** The steps that forbid an abort. */
  private static final Set<ActionType> FORBIDDING =
      Set.of(
          Note.KEEP_COMMITTED_TRANSACTION,
          Note.ASK_COORDINATOR,
          Note.STOP_PRODUCER,
          Note.FIND_OUTCOME,
          Note.CHECK_COORDINATOR,
          Note.RESTORE_ISR,
          Note.FINISH_TWO_PHASE_COMMIT,
          Note.LIST_TRANSACTIONS);

  private final Random random;
  private final ModelCluster cluster;
  private final Path work;
  private final Map<Count, Integer> counts = new TreeMap<>();

  /** The open data for which waiting was said to help. */
  private final Map<Batch, ModelLog> awaited = new HashMap<>();

  /** The late data that logdiff has named, and whose plan was carried out at once. */
  private final Set<Batch> dealtWith = new HashSet<>();

  private final Set<Batch> abortedByHand = new HashSet<>();
  private final Set<Batch> endedByPlan = new HashSet<>();
  private final List<Runnable> atEnd = new ArrayList<>();
  private int fetches;
  private long copiesBeganAt;
  private long firstStateCopiedAt = Long.MAX_VALUE;

  /** The partitions that were copied from some broker long before its metadata log. */
  private final Set<ModelLog> copiedBeforeMetadata = new HashSet<>();

  /** See {@link JoinedData}; as of the beginning of the latest copy or fetch. */
  private Set<Batch> joined = Set.of();

  /**
   * Earlier if only a crashed broker is given. Nothing in its files shows how long ago the crash
   * was.
   */
  private long filesEndAt;

  /**
   * A replica as logdiff got it.
   *
   * @param owed the producers to which a coordinator owed a marker there
   */
  private record Seen(View view, long at, Set<Long> owed) {}

  /** An abort of a plan. */
  private record Abort(String partition, long startOffset) {}

  private TransactionLife(long seed, Path work) {
    random = new Random(Math.abs(seed) * 0x9E3779B97F4A7C15L);
    cluster = new ModelCluster(random, seed < 0, seed < 0 && seed % 4 != -3);
    this.work = work;
  }

  /**
   * @param seed negative for a history in which partitions lose their leaders; three in four of
   *     those skip markers
   * @param work an empty directory
   */
  public static TransactionLife of(long seed, Path work) throws IOException {
    TransactionLife life = new TransactionLife(seed, work);
    life.cluster.live(10 + life.random.nextInt(70));
    life.askAndRepair();
    return life;
  }

  /**
   * A history that begins with quick commits, skipped markers, and clocks that may be minutes
   * apart.
   */
  static TransactionLife ofBusyProducers(long seed, Path work) throws IOException {
    TransactionLife life = new TransactionLife(-4 * (seed + 1), work);
    life.cluster.commitThroughOutages();
    life.cluster.live(life.random.nextInt(8));
    life.askAndRepair();
    return life;
  }

  public Map<Count, Integer> counts() {
    return counts;
  }

  boolean hasCloseClocks() {
    return IntStream.range(0, 5)
        .allMatch(node -> Math.abs(cluster.clockOf(node, 0)) < CLOCKS_APART_MS / 2);
  }

  public List<Count> wrongs() {
    return counts.keySet().stream().filter(count -> count.name().startsWith("WRONG")).toList();
  }

  /** The events, with logdiff's answers among them. */
  public String story() {
    return String.join("\n", cluster.story);
  }

  private void count(Count count, boolean isSo) {
    if (isSo) {
      counts.merge(count, 1, Integer::sum);
      cluster.story.add("    " + count);
    }
  }

  private void askAndRepair() throws IOException {
    Set<Abort> advised = askCopies();
    copiedBeforeMetadata.clear();
    firstStateCopiedAt = Long.MAX_VALUE;
    cluster.live(random.nextInt(6));
    if (!advised.isEmpty()) {
      // The abort's precondition: the running cluster is asked again, and has the same answer.
      advised.retainAll(
          aborts(OpenTransactionResults.of(EvidenceView.shared(), askCluster(0)).plan()));
      advised.forEach(this::carryOut);
    }
    compareCluster(() -> askCluster(3));
    ModelCluster.BROKERS.forEach(cluster::start);
    followPlanOf(askCluster(0));
    cluster.settle();
    cluster.pass(3 * ModelCluster.HOUR);
    awaited.forEach((data, log) -> count(Count.WRONG_WAITING_HELPS, !endsByItself(data, log)));
    followPlanOf(askCluster(0));
    cluster.data.forEach(log -> count(Count.WRONG_STILL_HANGING, !log.view().open().isEmpty()));
    cluster.live(20);
    cluster.settle();
    readEveryRecord();
  }

  private boolean endsByItself(Batch data, ModelLog log) {
    // Nothing can foretell that a partition will lose its leader.
    return (log.markerOf(data) != null && !abortedByHand.contains(data))
        || cluster.skipped.stream()
            .anyMatch(each ->
                each.producerId() == data.producerId()
                    && log.batches.contains(each)
                    && each.offset() >= data.offset()
                    && Objects.equals(log.markerOf(each), log.markerOf(data)));
  }

  private void readEveryRecord() {
    atEnd.forEach(Runnable::run);
    for (ModelLog log : cluster.data) {
      for (Batch batch : log.batches) {
        if (cluster.skipped.contains(batch)
            && (!endedByPlan.contains(batch) || batch.offset() < log.startOffset)) {
          continue; // the producer's next marker came first, or the record is deleted
        }
        count(
            Count.WRONG_HIDDEN_RECORD,
            isCommitted(batch) && log.markerOf(batch).kind() != Kind.COMMIT);
        count(
            Count.WRONG_EXPOSED_RECORD,
            batch.kind() == Kind.DATA
                && (batch.transaction() == null ? dealtWith.contains(batch) : !isCommitted(batch))
                && log.markerOf(batch) != null
                && log.markerOf(batch).kind() == Kind.COMMIT);
      }
    }
  }

  private static boolean isCommitted(Batch batch) {
    return batch.transaction() != null && Boolean.TRUE.equals(batch.transaction().isCommit);
  }

  private interface Copying {
    void run() throws IOException;
  }

  /** The brokers are copied at one moment, or one after the other, or directory by directory. */
  private Set<Abort> askCopies() throws IOException {
    copiesBeganAt = cluster.now;
    ModelFiles files = new ModelFiles(cluster, work.resolve("copies"));
    Map<String, Seen> seen = new HashMap<>();
    List<Integer> given = new ArrayList<>(ModelCluster.BROKERS);
    Collections.shuffle(given, random);
    given = given.subList(0, cluster.pick(List.of(1, 2, 3, 3, 3)));
    filesEndAt =
        given.stream()
            .mapToLong(node -> cluster.stoppedAt.getOrDefault(node, cluster.now))
            .max()
            .orElseThrow();
    boolean hasMetadata = random.nextInt(4) > 0;
    int pace = random.nextInt(3);
    // A broker that is missing or stopped may be the only one with the later transaction.
    joined = given.size() == 3 && cluster.stoppedAt.isEmpty() ? JoinedData.in(cluster) : Set.of();
    List<List<Path>> directories = new ArrayList<>();
    for (int node : given) {
      List<Copying> items = new ArrayList<>();
      items.add(() -> files.copyCheckpoints(node));
      if (hasMetadata) {
        items.add(() -> {
          files.copyMetadata(node);
          for (ModelLog log : cluster.data) {
            Seen earlier = seen.get(log.name + "@" + node);
            if (earlier != null && cluster.now - earlier.at() > CLOCKS_APART_MS) {
              copiedBeforeMetadata.add(log);
            }
          }
        });
      }
      for (ModelLog log : cluster.logs()) {
        if (log.replicas.contains(node)) {
          items.add(() -> {
            cluster.story.add("    copy of " + log.name + " on " + node);
            seen.put(log.name + "@" + node, seen(log, files.copy(node, log)));
            if (cluster.states.contains(log)) {
              firstStateCopiedAt = Math.min(firstStateCopiedAt, cluster.now);
            }
          });
        }
      }
      Collections.shuffle(items, random);
      for (Copying item : items) {
        item.run();
        cluster.live(pace == 2 ? random.nextInt(3) : 0);
      }
      cluster.live(pace > 0 ? random.nextInt(12) : 0);
      directories.add(List.of(files.logDir(node)));
    }
    if (seen.keySet().stream().noneMatch(key -> key.startsWith("foo"))) {
      return new HashSet<>();
    }
    SurveyReport report =
        TransactionSurvey.run(
            EvidenceView.shared(),
            request(directories, OptionalInt.empty()),
            Progress.NONE::advanced);
    Set<Abort> advised = judge(report, seen, false);
    List<Plan> others = new ArrayList<>();
    others.add(
        Checkup.result(
                CheckRequest.builder().broker(directories.get(0).get(0)).build(), Progress.NONE)
            .plan());
    if (directories.size() > 1) {
      others.add(planOfComparison(directories, seen));
      joined = Set.of();
      if (cluster.skipped.stream()
          .anyMatch(first ->
              seen.values().stream().anyMatch(each -> isOpenAndJoined(first, each.view())))) {
        others.add(planOfComparison(withoutCoordinators(directories), seen));
      }
    }
    others.forEach(plan -> advised.addAll(judge(plan, seen)));
    return advised;
  }

  /** A partition's own log must be enough for the doubt after a skipped marker. */
  private List<List<Path>> withoutCoordinators(List<List<Path>> directories) throws IOException {
    List<List<Path>> reduced = new ArrayList<>();
    for (List<Path> broker : directories) {
      Path from = broker.get(0);
      Path to =
          Files.createDirectories(work.resolve("without-coordinators")).resolve(from.getFileName());
      try (Stream<Path> all = Files.walk(from)) {
        for (Path each : all.map(from::relativize).toList()) {
          if (!each.toString().startsWith("__transaction_state")) {
            Files.copy(from.resolve(each), to.resolve(each));
          }
        }
      }
      reduced.add(List.of(to));
    }
    return reduced;
  }

  private Seen seen(ModelLog log, View view) {
    return new Seen(
        view,
        cluster.now,
        view.open().entrySet().stream()
            .filter(each ->
                cluster.owesMarker(log, each.getKey())
                    || log.markerOf(each.getValue().get(0)) != null)
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet()));
  }

  private static SurveyRequest request(List<List<Path>> directories, OptionalInt statePartitions) {
    return new SurveyRequest(
        directories,
        PartitionSelection.ALL,
        TransactionFilter.ALL,
        100,
        1,
        statePartitions,
        BrokerNames.STORED);
  }

  /**
   * As {@code txns --bootstrap-server}: the leaders, the coordinators, and the leaders again.
   *
   * @param events at most so many happen in between
   */
  private SurveyReport askCluster(int events) throws IOException {
    ModelFiles files = new ModelFiles(cluster, work.resolve("fetch" + fetches++));
    Map<String, Seen> seen = new HashMap<>();
    List<ModelLog> online = cluster.data.stream().filter(ModelLog::isOnline).toList();
    if (online.stream().allMatch(log -> log.view().open().isEmpty())) {
      return SurveyReport.EMPTY;
    }
    cluster.story.add("    fetch");
    joined = JoinedData.in(cluster);
    for (ModelLog log : online) {
      seen.put(log.name + "@" + log.leader, seen(log, files.fetch(log.leader, log)));
    }
    List<List<Path>> directories = new ArrayList<>();
    for (int node : ModelCluster.BROKERS) {
      directories.add(List.of(files.describe(node, online)));
    }
    OptionalInt statePartitions = OptionalInt.of(cluster.states.size());
    TransactionSurvey survey =
        new TransactionSurvey(EvidenceView.shared(), request(directories, statePartitions));
    survey.read(directories, Progress.NONE::advanced);
    cluster.live(random.nextInt(events + 1));
    cluster.story.add("    fetch of the coordinators");
    files.fetchCoordinators();
    cluster.live(random.nextInt(events + 1));
    SurveyReport report =
        survey.report(
            new OtherBrokers(
                List.of(),
                statePartitions,
                (partition, node) ->
                    Optional.of(cluster.log(partition.toString()))
                        .filter(log -> log.running().contains(node))
                        .map(ModelFiles::producers)));
    judge(report, seen, true);
    return report;
  }

  /**
   * As a comparison with {@code --bootstrap-server}: the high watermarks, the coordinators, and
   * then all replicas.
   *
   * @param meanwhile happens between the first two
   */
  private void compareCluster(Copying meanwhile) throws IOException {
    ModelFiles files = new ModelFiles(cluster, work.resolve("compared"));
    Map<String, FetchedReplica.EarlierHighWatermark> byLogAndEpoch = new HashMap<>();
    FetchedReplica.EarlierHighWatermark outdated =
        files.highWatermark(cluster.data.get(0)).outdated();
    cluster.data.forEach(
        log -> byLogAndEpoch.put(log.name + "@" + log.leaderEpoch, files.highWatermark(log)));
    meanwhile.run();
    joined = JoinedData.in(cluster);
    cluster.story.add("    fetch of the coordinators for the comparison");
    files.fetchCoordinators();
    cluster.live(random.nextInt(4));

    List<ModelLog> held =
        cluster.data.stream()
            .filter(log -> log.isOnline() && !log.view().open().isEmpty())
            .toList();
    if (held.isEmpty()) {
      return;
    }
    cluster.story.add("    comparison");
    Map<String, Seen> seen = new HashMap<>();
    for (ModelLog log : held) {
      for (int node : log.running()) {
        View view =
            files.fetch(
                node, log, byLogAndEpoch.getOrDefault(log.name + "@" + log.leaderEpoch, outdated));
        seen.put(log.name + "@" + node, seen(log, view));
      }
    }
    List<List<Path>> directories = new ArrayList<>();
    for (int node : ModelCluster.BROKERS) {
      directories.add(List.of(files.describe(node, held)));
    }
    Plan plan = planOfComparison(directories, seen);
    judge(plan, seen).forEach(any -> count(Count.MARKERS_PLANNED_BY_LIVE_COMPARISON, true));
    for (Target target : targets(plan, ClusterAction.COMMIT_TRANSACTION)) {
      for (long offset : target.startOffsets()) {
        count(Count.MARKERS_PLANNED_BY_LIVE_COMPARISON, true);
        count(
            Count.WRONG_COMMIT,
            openFrom(cluster.log(target.partition()), offset).stream()
                .noneMatch(TransactionLife::isCommitted));
      }
    }
  }

  private Plan planOfComparison(List<List<Path>> directories, Map<String, Seen> seen) {
    Result<ComparisonReport> result =
        Comparison.result(
            EvidenceView.shared().newRun(),
            ComparisonRequest.builder()
                .brokers(directories)
                .topic("foo")
                .threads(1)
                .memoryBytes(64L << 20)
                .listedFindings(100)
                .build(),
            Progress.NONE);
    for (PartitionReport partition : result.report().partitions()) {
      List<View> views = viewsOf(partition.partition(), seen);
      count(
          Count.WRONG_CONSISTENT_WITH_JOINED,
          partition.verdict() == Verdict.CONSISTENT
              && Stream.concat(joined.stream(), cluster.skipped.stream())
                  .anyMatch(
                      first -> views.stream().allMatch(view -> isOpenAndJoined(first, view))));
    }
    return result.plan();
  }

  private static List<View> viewsOf(String partition, Map<String, Seen> seen) {
    return seen.entrySet().stream()
        .filter(each -> each.getKey().startsWith(partition + "@"))
        .map(each -> each.getValue().view())
        .toList();
  }

  /**
   * Late data that is deleted no longer shows that it was late. If all open records are deleted,
   * their outcome does not matter.
   */
  private boolean isOpenAndJoined(Batch first, View view) {
    if (!isOpen(first, view)) {
      return false;
    }
    List<Batch> open = view.open().get(first.producerId());
    boolean hasLaterData =
        cluster.skipped.contains(first)
            && open.stream()
                .anyMatch(each ->
                    each.transaction() != null && each.transaction() != first.transaction());
    return (hasLaterData || joined.contains(first))
        && (first.transaction() == null ? List.of(first) : open)
            .stream().anyMatch(each -> each.offset() >= view.startOffset());
  }

  private Set<Abort> judge(SurveyReport report, Map<String, Seen> seen, boolean isOfCluster) {
    Plan plan = OpenTransactionResults.of(EvidenceView.shared(), report).plan();
    Set<String> listed = new HashSet<>();
    judgeLostMarkers(report, seen);
    for (BlockedPartition blocked : report.blocked()) {
      Seen replica = seen.get(blocked.partition() + "@" + blocked.heldOn().get(0).nodeId());
      for (Outlook outlook : blocked.open()) {
        cluster.story.add(
            "    %s@%d on %d: %s %s"
                .formatted(
                    blocked.partition(),
                    outlook.data().firstOffset(),
                    blocked.heldOn().get(0).nodeId(),
                    outlook.reason(),
                    outlook.missing()));
        listed.add(blocked.partition() + "@" + outlook.data().firstOffset());
        judge(outlook, cluster.log(blocked.partition()), replica, plan, isOfCluster);
      }
    }
    for (ModelLog log : cluster.data) {
      List<View> views = viewsOf(log.name.toString(), seen);
      views.stream()
          .flatMap(view -> view.open().values().stream())
          .map(batches -> batches.get(0))
          .filter(first -> views.stream().allMatch(view -> isOpen(first, view)))
          .distinct()
          .forEach(first ->
              count(Count.WRONG_NOT_LISTED, !listed.contains(log.name + "@" + first.offset())));
    }
    return judge(plan, seen);
  }

  /** Each marker that all replicas are said to lack was skipped, and had the type that is named. */
  private void judgeLostMarkers(SurveyReport report, Map<String, Seen> seen) {
    Set<Batch> named = new HashSet<>();
    for (LostMarker lost : report.lostMarkers()) {
      named.addAll(
          judgeLoss(
              lost.partition(),
              lost.producerId(),
              lost.data(),
              lost.lack(),
              lost.summary(),
              lost.certainty().replica()));
    }
    for (Batch batch : cluster.skipped) {
      for (Seen replica : seen.values()) {
        View view = replica.view();
        if (view.batches().contains(batch)
            && batch.offset() >= view.startOffset()
            && view.batches().get(view.batches().size() - 1).leaderEpoch() > batch.leaderEpoch()) {
          boolean isReplaced =
              view.batches().stream()
                  .filter(each ->
                      each.isMarker()
                          && each.producerId() == batch.producerId()
                          && each.offset() > batch.offset())
                  .limit(1)
                  .anyMatch(marker -> (marker.kind() == Kind.COMMIT) != isCommitted(batch));
          count(Count.SKIPPED_AND_OPEN, isOpen(batch, view));
          count(Count.SKIPPED_AND_OPEN_NAMED, isOpen(batch, view) && named.contains(batch));
          count(Count.SKIPPED_AND_REPLACED, isReplaced);
          count(Count.SKIPPED_AND_REPLACED_NAMED, isReplaced && named.contains(batch));
        }
      }
    }
  }

  /**
   * Returns the batches of the loss. Without an outcome, the finding assumes that none came late.
   */
  private List<Batch> judgeLoss(
      String partition,
      long producerId,
      OffsetRange offsets,
      Lack lack,
      String summary,
      FindingCertainty certainty) {
    cluster.story.add("    in " + partition + ", " + summary);
    List<Proviso> provisos =
        Stream.of(Proviso.values())
            .filter(each -> summary.contains(Proviso.unless(Set.of(each)).replace(", unless", "")))
            .toList();
    count(Count.WRONG_CERTAINTY, provisos.isEmpty() != (certainty == FindingCertainty.PROVEN));
    count(provisos.isEmpty() ? Count.LOSS_PROVEN : Count.LOSS_MOST_LIKELY, true);
    if (offsets == null) {
      count(
          Count.WRONG_LOST_ON_ALL,
          cluster.log(partition).batches.stream()
              .noneMatch(each ->
                  each.producerId() == producerId
                      && cluster.skipped.contains(each)
                      && isCommitted(each) == (lack == Lack.COMMIT)));
      return List.of();
    }
    List<Batch> data =
        cluster.log(partition).batches.stream()
            .filter(each -> each.producerId() == producerId && offsets.contains(each.offset()))
            .toList();
    if (isExcused(provisos, cluster.log(partition), data)) {
      return data;
    }
    List<Batch> registered = data.stream().filter(each -> each.transaction() != null).toList();
    // Late data that joins a transaction without a marker looks like a retried batch of that
    // transaction.
    boolean joinsSkipped =
        lack == Lack.ABORT
            && cluster
                .log(partition)
                .view()
                .openBelow(offsets.first())
                .getOrDefault(producerId, List.of())
                .stream()
                .anyMatch(cluster.skipped::contains);
    count(
        lack.isKnownMarker() && !joinsSkipped
            ? Count.WRONG_OUTCOME
            : Count.LATE_DATA_TAKEN_FOR_SKIPPED,
        registered.isEmpty());
    count(Count.WRONG_LOST_ON_ALL, !cluster.skipped.containsAll(registered));
    count(
        Count.WRONG_OUTCOME,
        lack.isKnownMarker()
            && registered.stream().anyMatch(each -> isCommitted(each) != (lack == Lack.COMMIT)));
    return data;
  }

  /**
   * An answer with a proviso is false as it is worded only if none of those events has happened.
   */
  private boolean isExcused(Collection<Proviso> provisos, ModelLog log, List<Batch> data) {
    return provisos.stream()
        .anyMatch(proviso ->
            switch (proviso) {
              case LATE_DATA ->
                  data.stream().anyMatch(each -> !each.isMarker() && each.transaction() == null);
              case CLOCKS_APART -> {
                LongSummaryStatistics errors =
                    IntStream.range(0, 5)
                        .mapToLong(node -> cluster.clockOf(node, 0))
                        .summaryStatistics();
                yield errors.getMax() - errors.getMin() > ClockSkew.ASSUMED_MS;
              }
              case OLDER_COORDINATOR_LOG ->
                  data.stream().anyMatch(each -> each.at() > firstStateCopiedAt);
              case OLDER_PARTITION -> copiedBeforeMetadata.contains(log);
              case CLOCK_JUMP, SKIPPED_SEGMENT, WRITTEN_BY_HAND, DELETED_TOPIC -> false;
            });
  }

  private static boolean isOpen(Batch data, View view) {
    return view.open().getOrDefault(data.producerId(), List.of()).contains(data);
  }

  private void judge(Outlook outlook, ModelLog log, Seen replica, Plan plan, boolean isOfCluster) {
    List<Batch> data = replica.view().open().get(outlook.data().producerId());
    Batch first = data.get(0);
    boolean isLate = first.transaction() == null;
    boolean isSkipped = data.stream().anyMatch(cluster.skipped::contains);
    boolean hangs = !replica.owed().contains(first.producerId());
    Waiting waiting = outlook.waiting();
    boolean isExcused = isExcused(outlook.caveats().provisos(), log, data);
    count(outlook.isOnlyLikely() ? Count.STUCK_MOST_LIKELY : Count.STUCK_PROVEN, outlook.isStuck());
    Count kind =
        isOfCluster
            ? hangs ? Count.HANGING_IN_CLUSTER : Count.HEALTHY_IN_CLUSTER
            : hangs ? Count.HANGING_IN_COPIES : Count.HEALTHY_IN_COPIES;
    count(kind, true);
    count(
        Count.valueOf(kind + "_UNDECIDED"),
        waiting == Waiting.UNKNOWN || outlook.reason() == Reason.TOO_OLD);
    boolean isJoined = isOpenAndJoined(first, replica.view());
    count(Count.JOINED, isJoined);
    count(
        Count.WRONG_WAITING_FOR_JOINED,
        isJoined && (waiting == Waiting.HELPS || outlook.isYoung()));
    count(Count.OF_ONE_TRANSACTION, !isLate && !isSkipped);
    count(
        Count.OF_ONE_TRANSACTION_TAKEN_FOR_JOINED,
        !isLate && !isSkipped && (outlook.isJoined() || outlook.mayBeJoined()));
    count(Count.LATE_DATA_TAKEN_FOR_RUNNING, isLate && waiting == Waiting.HELPS);
    count(
        Count.WRONG_WAITING_DOES_NOT_HELP,
        outlook.reason() == Reason.BELOW_MIN_ISR
            ? !wasOfflineSince(log, first.at() - CLOCKS_APART_MS)
            : waiting == Waiting.DOES_NOT_HELP && !isLate && !isSkipped && !isExcused);
    count(
        Count.WRONG_LATE_DATA,
        outlook.reason() == Reason.LATE_DATA && !isLate && first.offset() >= log.startOffset);
    // Only a skipped marker is ever lost in this model.
    count(
        Count.WRONG_LACKS_MARKER,
        !isSkipped
            && !isExcused
            && Set.of(Reason.FINISHED, Reason.MARKER_MISSED, Reason.CLEANER_PASSED)
                .contains(outlook.reason()));
    long beganAt = isLate ? first.at() : first.transaction().beganAt;
    count(
        Count.WRONG_AGE,
        outlook.ageMs() != null
            && (!isLate || waiting != Waiting.HELPS)
            && outlook.abortsAtMs() == null
            && !(outlook.caveats().isAgeInferred() && copiedBeforeMetadata.contains(log))
            && outlook.ageMs() > openUntil(first, log) - beganAt + CLOCKS_APART_MS);
    // The shortest timeout in this model is a minute.
    count(
        Count.WRONG_OVERDUE,
        waiting == Waiting.OVERDUE
            && !isExcused
            && !isLate
            && !isSkipped
            && openUntil(first, log) - beganAt
                < (outlook.reason() == Reason.TOO_OLD
                    ? 15 * ModelCluster.MINUTE - CLOCKS_APART_MS
                    : ModelCluster.MINUTE));
    if (outlook.isCommitted() != null && !isExcused) {
      atEnd.add(() ->
          count(
              Count.WRONG_OUTCOME,
              isSkipped || cluster.skipped.contains(first)
                  ? data.stream()
                      .noneMatch(each ->
                          each.transaction() != null
                              && outlook.isCommitted().equals(each.transaction().isCommit))
                  : log.markerOf(first) == null
                      || outlook.isCommitted() != (log.markerOf(first).kind() == Kind.COMMIT)));
    }
    count(
        Count.WRONG_WAITING_HELPS,
        waiting == Waiting.HELPS
            && isOfCluster
            && hangs
            && isSkipped
            && !cluster.owesMarker(log, first.producerId())
            && log.markerOf(first) == null
            && outlook.abortsAtMs() == null
            && !outlook.isMarkerPending());
    if (waiting == Waiting.HELPS) {
      awaited.put(first, log);
    }
    count(
        Count.WRONG_NO_WAY_OUT,
        hangs
            && waiting != Waiting.HELPS
            && !outlook.isYoung()
            && typesFor(plan, log).stream()
                .allMatch(Set.of(Note.WAIT_FOR_TRANSACTION, Note.SAVE_OPEN_RECORDS)::contains));
    count(
        !isOfCluster && filesEndAt - first.at() <= YoungTransactions.MOST_AGE_MS + CLOCKS_APART_MS
            ? Count.YOUNG_AT_CRASH
            : Count.WRONG_YOUNG,
        outlook.isYoung()
            && hangs
            && !(isLate && outlook.caveats().mayBeginLate())
            && (isOfCluster ? replica.at() : copiesBeganAt) - first.at()
                > YoungTransactions.MOST_AGE_MS + CLOCKS_APART_MS);
    count(
        Count.WRONG_UNSAVED_RECORDS,
        outlook.isCurrent()
            && outlook.abortsAtMs() != null
            && !outlook.isYoung()
            && outlook.data().records() > 0
            && !typesFor(plan, log).contains(Note.SAVE_OPEN_RECORDS));
  }

  /** With min.insync.replicas=1, only a partition without a leader refuses a marker. */
  private boolean wasOfflineSince(ModelLog log, long since) {
    boolean wasOffline = false;
    for (ModelCluster.Change change : cluster.changes) {
      if (change.log().equals(log)) {
        wasOffline = change.leader() < 0 || (wasOffline && change.at() >= since);
      }
    }
    return wasOffline;
  }

  private long openUntil(Batch data, ModelLog log) {
    return log.markerOf(data) == null ? cluster.now : log.markerOf(data).at();
  }

  private static List<ActionType> typesFor(Plan plan, ModelLog log) {
    return plan.actions().stream()
        .filter(action ->
            action.targets().stream()
                .anyMatch(target -> target.partition().equals(log.name.toString())))
        .map(Action::type)
        .toList();
  }

  /**
   * An abort is wrong if a coordinator's transaction has any of the data, unless its ABORT was
   * skipped.
   */
  private Set<Abort> judge(Plan plan, Map<String, Seen> seen) {
    Set<Abort> aborts = aborts(plan);
    for (Abort abort : aborts) {
      cluster.story.add("    the plan has " + abort);
      count(
          Count.WRONG_ABORT,
          seen.entrySet().stream()
              .filter(each -> each.getKey().startsWith(abort.partition() + "@"))
              .flatMap(each -> each.getValue().view().open().values().stream())
              .filter(batches -> batches.get(0).offset() == abort.startOffset())
              .min((a, b) -> a.size() - b.size())
              .filter(batches ->
                  batches.stream()
                      .allMatch(batch ->
                          batch.transaction() == null
                              || (cluster.skipped.contains(batch)
                                  && (!isCommitted(batch)
                                      || batch.offset()
                                          < cluster.log(abort.partition()).startOffset))))
              .isEmpty());
    }
    plan.actions().stream()
        .flatMap(action -> action.targets().stream())
        .forEach(target ->
            target.findings().stream()
                .filter(each -> each.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS)
                .forEach(each ->
                    judgeLoss(
                        target.partition(),
                        each.producerId(),
                        LossDetail.recordsOf(each).orElse(null),
                        KindTable.of(each).lack(),
                        each.summary(),
                        each.certainty())));
    List<ActionType> types = plan.actions().stream().map(Action::type).toList();
    count(
        Count.WRONG_ORDER_OF_STEPS,
        types.stream()
            .dropWhile(type -> type != ClusterAction.ABORT_TRANSACTION)
            .anyMatch(FORBIDDING::contains));
    return aborts;
  }

  private static Set<Abort> aborts(Plan plan) {
    return targets(plan, ClusterAction.ABORT_TRANSACTION).stream()
        .flatMap(target ->
            target.offsets().stream().map(offset -> new Abort(target.partition(), offset)))
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  private static List<Target> targets(Plan plan, ActionType type) {
    return plan.actions().stream()
        .filter(action -> action.type() == type)
        .flatMap(action -> action.targets().stream())
        .toList();
  }

  private void followPlanOf(SurveyReport report) {
    Plan plan = OpenTransactionResults.of(EvidenceView.shared(), report).plan();
    for (BlockedPartition blocked : report.blocked()) {
      ModelLog log = cluster.log(blocked.partition());
      for (Outlook outlook : blocked.open()) {
        // Late data shares the outcome of the transaction that it has joined.
        if (outlook.waiting() == Waiting.DOES_NOT_HELP
            && log.view().open().get(outlook.data().producerId()).stream()
                .noneMatch(cluster.skipped::contains)) {
          log.view().open().get(outlook.data().producerId()).stream()
              .filter(batch -> batch.transaction() == null)
              .forEach(dealtWith::add);
        }
      }
    }
    for (Target target : targets(plan, Note.STOP_PRODUCER)) {
      cluster.log(target.partition()).view().open().values().stream()
          .map(batches -> batches.get(0))
          .filter(first -> target.offsets().contains(first.offset()))
          .forEach(first -> {
            endedByPlan.add(first);
            cluster.stopProducer(first.producerId());
          });
    }
    for (Target target : targets(plan, Note.FIND_OUTCOME)) {
      count(Count.OUTCOMES_LEFT_TO_THE_OWNER, true);
      ModelLog log = cluster.log(target.partition());
      for (long offset : target.offsets()) {
        List<Batch> data = openFrom(log, offset);
        // The owner knows what was committed.
        if (!cluster.owesMarker(log, data.get(0).producerId())) {
          abortedByHand.addAll(data);
          cluster.endByHand(log, offset, data.stream().anyMatch(TransactionLife::isCommitted));
        } else if (data.stream().noneMatch(TransactionLife::isCommitted)) {
          cluster.stopProducer(data.get(0).producerId());
        }
      }
    }
    // Without the offsets after the data, the leader cannot show that its followers lack the marker
    // too.
    for (Target target : targets(plan, ClusterAction.COMPARE_FIRST)) {
      ModelLog log = cluster.log(target.partition());
      for (List<Batch> data : log.view().open().values()) {
        Batch last = data.get(data.size() - 1);
        if (cluster.skipped.contains(last)
            && last.offset() < log.startOffset
            && !cluster.owesMarker(log, last.producerId())) {
          count(Count.DELETED_AND_LEFT_TO_THE_COMPARISON, true);
          cluster.endByHand(log, data.get(0).offset(), isCommitted(last));
        }
      }
    }
    for (Target target : targets(plan, ClusterAction.COMMIT_TRANSACTION)) {
      ModelLog log = cluster.log(target.partition());
      for (long offset : target.startOffsets()) {
        count(
            Count.WRONG_COMMIT,
            openFrom(log, offset).stream().noneMatch(TransactionLife::isCommitted));
        endedByPlan.addAll(openFrom(log, offset));
        cluster.endByHand(log, offset, true);
      }
    }
    aborts(plan).forEach(this::carryOut);
  }

  private void carryOut(Abort abort) {
    ModelLog log = cluster.log(abort.partition());
    abortedByHand.addAll(openFrom(log, abort.startOffset()));
    endedByPlan.addAll(openFrom(log, abort.startOffset()));
    cluster.endByHand(log, abort.startOffset(), false);
    count(Count.ABORTS_CARRIED_OUT, true);
  }

  private static List<Batch> openFrom(ModelLog log, long startOffset) {
    return log.view().open().values().stream()
        .filter(batches -> batches.get(0).offset() == startOffset)
        .findFirst()
        .orElse(List.of());
  }
}
