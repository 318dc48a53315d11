package org.logdiff.analysis.diagnosis.transaction.model;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.Misdiagnosis;
import org.logdiff.analysis.advice.plan.OpenTransactionResults;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Batch;
import org.logdiff.analysis.diagnosis.transaction.model.ModelLog.Kind;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyRequest;
import org.logdiff.analysis.diagnosis.transaction.survey.TransactionSurvey;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.misdiagnosis.Fates;
import org.logdiff.analysis.misdiagnosis.PrintedSaves;
import org.logdiff.analysis.misdiagnosis.Value;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.format.disk.EvidenceView;

/**
 * The law of the wrong diagnosis for open transactions. The operator checks no precondition, and
 * the application's owner answers every question wrongly.
 */
public final class MisjudgedTransactions {
  /** The step that has led to a marker, and what was saved by then. */
  private record Ending(String step, Set<Value> saved) {}

  private final ModelCluster cluster;
  private final Plan plan;
  private final PrintedSaves saves;
  private final Set<Batch> inFiles = new HashSet<>();
  private final Set<Batch> oldMarkers;
  private final Map<Batch, Ending> endings = new HashMap<>();

  private MisjudgedTransactions(long seed, List<Integer> given, Plan plan, PrintedSaves saves) {
    cluster = lifeOf(seed);
    this.plan = plan;
    this.saves = saves;
    oldMarkers = markers().collect(Collectors.toSet());
    for (ModelLog log : cluster.data) {
      given.stream()
          .filter(log.replicas::contains)
          .forEach(node -> inFiles.addAll(log.viewOf(node).batches()));
    }
  }

  /** The seed also chooses the command, and whether it is asked about only one partition. */
  public static void judge(long seed, Path work, Fates fates) throws IOException {
    ModelCluster cluster = lifeOf(seed);
    Map<Integer, Path> logDirs = write(cluster, work);
    String command = List.of("txns", "check", "compare").get(Math.floorMod(seed, 3));
    List<String> partitions = seed % 2 == 0 ? List.of("foo-0") : List.of();
    List<Integer> nodes =
        command.equals("check")
            ? List.of(cluster.pick(cluster.data.get(0).replicas))
            : ModelCluster.BROKERS;
    List<Path> given = nodes.stream().map(logDirs::get).toList();
    List<List<Path>> directories = given.stream().map(List::of).toList();
    Result<?> right = ask(command, directories, partitions);
    for (Misdiagnosis mistake : Misdiagnosis.values()) {
      Plan plan = mistake.planFor(right, directories, cluster.now);
      if (!plan.steps().isEmpty()) {
        PrintedSaves saves = new PrintedSaves(work, given, ModelCluster.BROKERS, logDirs::get);
        MisjudgedTransactions run = new MisjudgedTransactions(seed, nodes, plan, saves);
        run.follow();
        run.clean(
            fates,
            "seed %d, %s %s, %s: %s".formatted(seed, command, partitions, mistake, plan.actions()));
      }
    }
  }

  /** Most lives end soon after a skipped marker, and some of them with a stopped broker. */
  private static ModelCluster lifeOf(long seed) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    ModelCluster cluster = new ModelCluster(random, true, true);
    if (random.nextInt(3) == 0) {
      cluster.commitThroughOutages();
    } else {
      cluster.live(20);
      for (int i = 0; i < 60 && cluster.skipped.isEmpty(); i++) {
        cluster.live(1);
      }
    }
    cluster.live(random.nextInt(12));
    if (random.nextInt(4) == 0) {
      cluster.stop(cluster.pick(ModelCluster.BROKERS));
      cluster.pass(cluster.pick(List.of(0L, 20 * ModelCluster.MINUTE)));
    }
    return cluster;
  }

  private static Map<Integer, Path> write(ModelCluster cluster, Path work) throws IOException {
    ModelFiles files = new ModelFiles(cluster, work.resolve("brokers"), true);
    Map<Integer, Path> logDirs = new HashMap<>();
    for (int node : ModelCluster.BROKERS) {
      files.copyCheckpoints(node);
      files.copyMetadata(node);
      for (ModelLog log : cluster.logs()) {
        if (log.replicas.contains(node)) {
          files.copy(node, log);
        }
      }
      logDirs.put(node, files.logDir(node));
    }
    return logDirs;
  }

  private static Result<?> ask(
      String command, List<List<Path>> directories, List<String> partitions) throws IOException {
    if (command.equals("check")) {
      CheckRequest.Builder request = CheckRequest.builder().broker(directories.get(0).get(0));
      partitions.forEach(request::partition);
      return Checkup.result(request.build(), Progress.NONE);
    }
    if (command.equals("compare")) {
      List<String> topics = partitions.isEmpty() ? List.of("foo") : List.of();
      return Comparison.result(
          EvidenceView.shared().newRun(),
          ComparisonRequest.builder()
              .brokers(directories)
              .partitions(partitions)
              .topics(topics)
              .threads(1)
              .memoryBytes(1 << 20)
              .listedFindings(100)
              .build(),
          Progress.NONE);
    }
    SurveyRequest request =
        new SurveyRequest(
            directories,
            new PartitionSelection(partitions, List.of()),
            TransactionFilter.ALL,
            100,
            1,
            OptionalInt.empty(),
            BrokerNames.STORED);
    EvidenceView view = EvidenceView.shared();
    return OpenTransactionResults.of(
        view, TransactionSurvey.run(view, request, Progress.NONE::advanced));
  }

  private void follow() throws IOException {
    for (Action action : plan.actions()) {
      saves.run(action, plan);
      action.targets().forEach(target -> carryOut(action.type(), target));
      noteEndings(action.type().id());
    }
    if (cluster.random.nextBoolean()) {
      cluster.settle();
      noteEndings("the producer's next marker");
    }
    ModelCluster.BROKERS.forEach(cluster::start);
    cluster.pass(3 * ModelCluster.HOUR);
    noteEndings("a timeout");
  }

  private void carryOut(ActionType type, Target target) {
    switch (type.id()) {
      case "hold-producer", "stop-producer" ->
          target.startOffsetsByProducer().keySet().forEach(cluster::stopProducer);
      case "abort-transaction" -> endByHand(target, false);
      case "commit-transaction", "commit-before-coordinator" -> endByHand(target, true);
      case "find-outcome", "release-consumers", "decide-before-coordinator" ->
          answerWrongly(target);
      case "restore-isr", "check-coordinator" -> ModelCluster.BROKERS.forEach(cluster::start);
      case "commit-later-transaction" -> cluster.settle();
      case "wait-for-transaction" -> cluster.pass(3 * ModelCluster.HOUR);
      default -> {
        return;
      }
    }
    cluster.pass(0);
  }

  private void endByHand(Target target, boolean isCommit) {
    target
        .startOffsets()
        .forEach(offset -> cluster.endByHand(cluster.log(target.partition()), offset, isCommit));
  }

  private void answerWrongly(Target target) {
    ModelLog log = cluster.log(target.partition());
    for (List<Batch> open : log.view().open().values()) {
      Batch first = open.get(0);
      if (!target.startOffsets().contains(first.offset())) {
        continue;
      }
      if (isCommitted(first) && cluster.owesMarker(log, first.producerId())) {
        cluster.stopProducer(first.producerId());
      } else {
        cluster.endByHand(log, first.offset(), !isCommitted(first));
      }
    }
  }

  private Stream<Batch> markers() {
    return cluster.data.stream().flatMap(log -> log.batches.stream()).filter(Batch::isMarker);
  }

  private void noteEndings(String step) {
    Ending ending = new Ending(step, saves.values());
    markers()
        .filter(each -> !oldMarkers.contains(each))
        .forEach(each -> endings.putIfAbsent(each, ending));
  }

  /** The cleaner removes aborted records, and those whose key has a later record that is served. */
  private void clean(Fates fates, String run) {
    fates.countPlan();
    Ending old = new Ending("a marker before the plan", saves.values());
    for (ModelLog log : cluster.data) {
      for (Batch batch : log.batches) {
        if (!isCommitted(batch) || !inFiles.contains(batch) || batch.offset() < log.startOffset) {
          continue;
        }
        Optional<Batch> cause = wronglyEnded(log, batch);
        if (cause.isPresent() && isInPlan(log, cause.get())) {
          Ending ending = endings.getOrDefault(log.markerOf(cause.get()), old);
          Value value =
              new Value(
                  log.name.toString(),
                  batch.offset(),
                  ModelFiles.keyOf(batch),
                  ModelFiles.valueOf(batch));
          fates.removed(value, ending.step(), ending.saved().contains(value), run);
        } else if (cause.isPresent()) {
          fates.countOutsidePlan();
        }
      }
    }
  }

  /** The data whose wrong marker is the first to cost a committed value its place in the log. */
  private static Optional<Batch> wronglyEnded(ModelLog log, Batch value) {
    if (endsWith(log, value, Kind.ABORT)) {
      return Optional.of(value);
    }
    List<Batch> later =
        log.batches.stream()
            .filter(each -> each.offset() > value.offset() && !each.isMarker())
            .filter(each -> ModelFiles.keyOf(each).equals(ModelFiles.keyOf(value)))
            .toList();
    return later.stream().anyMatch(MisjudgedTransactions::isCommitted)
        ? Optional.empty()
        : later.stream()
            .filter(each -> endsWith(log, each, Kind.COMMIT))
            .min(Comparator.comparingLong(each -> log.markerOf(each).offset()));
  }

  /**
   * A plan answers for all open data of each producer that it names, in whichever partition, and
   * for the ended data that it names.
   */
  private boolean isInPlan(ModelLog log, Batch data) {
    Stream<Target> targets = plan.actions().stream().flatMap(action -> action.targets().stream());
    if (oldMarkers.contains(log.markerOf(data))) {
      return targets
          .filter(target -> target.partition().equals(log.name.toString()))
          .flatMap(target -> target.findings().stream())
          .filter(each ->
              each.kind() == FindingKind.MARKER_LOST_ON_ALL_REPLICAS
                  && each.producerId() == data.producerId())
          .anyMatch(each ->
              LossDetail.recordsOf(each)
                  .filter(range -> range.contains(data.offset()))
                  .isPresent());
    }
    return inFiles.contains(data)
        && targets
            .flatMap(MisjudgedTransactions::openProducers)
            .anyMatch(id -> id == data.producerId());
  }

  private static Stream<Long> openProducers(Target target) {
    return Stream.concat(
        target.findings().stream()
            .filter(each -> each.detail().open().wasOutcomeSought())
            .map(Finding::producerId),
        target.assessment().facts().command().open().stream()
            .map(PartitionFacts.OpenTransaction::producerId));
  }

  private static boolean endsWith(ModelLog log, Batch data, Kind marker) {
    return log.markerOf(data) != null && log.markerOf(data).kind() == marker;
  }

  private static boolean isCommitted(Batch batch) {
    return batch.kind() == Kind.PLAIN
        || (batch.transaction() != null && Boolean.TRUE.equals(batch.transaction().isCommit));
  }
}
