package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.AskedEntries;
import org.logdiff.analysis.advice.plan.AskedKeys;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.FileAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Phase;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Precondition;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.advice.plan.Target;
import org.logdiff.analysis.advice.repair.DisputedKey;
import org.logdiff.analysis.diagnosis.assess.AssessedReplica;
import org.logdiff.analysis.diagnosis.assess.ExtraValues;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.ModelRecord;
import org.logdiff.analysis.model.ModelTransaction;
import org.logdiff.analysis.model.Outcome;
import org.logdiff.analysis.model.RunningCluster;

/**
 * Carries a plan out on the model, by its types and preconditions alone. An action whose
 * precondition does not hold is left out, and the operator goes on with the next.
 */
final class Operator {
  /** What the cluster and the operator do that the plan does not say. */
  enum Mishap {
    NONE,
    /** The commands reach another cluster, which has a topic of that name. */
    OTHER_CLUSTER,
    REASSIGNED_SINCE,
    LEADER_CHANGES,
    BROKER_STOPS,
    /** Between the check of the ISR and the start of a broker that was rebuilt on its disk. */
    OTHERS_STOP_MEANWHILE,
    DIRECTORY_IS_DROPPED_LATE,
    KEYS_WRITTEN_SINCE,
    KEYS_ARE_BEING_WRITTEN,
    COPYING_PUT_OFF,

    /** Only plans that free a disk are touched by it. */
    CONSUMERS_LAG,
    /** The owner calls every key deleted. */
    OWNER_IS_WRONG,
    OWNER_IS_WRONG_AND_SAVING_FAILS,
    OWNER_DOES_NOT_ANSWER,
    /** If the keys of the sample were deleted, the script gets the answer "none". */
    OWNER_CHECKS_ONLY_SAMPLE
  }

  private final RunningCluster cluster;
  private final Aftermath evidence;
  private final Mishap mishap;
  private final Precondition ignored;
  private final SplittableRandom random;
  private final Predicate<History> isComparisonClean;
  private final Set<String> harms = new TreeSet<>();
  private final List<String> refusals = new ArrayList<>();
  private final Set<Integer> keptStopped = new HashSet<>();
  private final Set<Integer> failed = new HashSet<>();
  private final int minIsr;
  private boolean areCopiesSaved;
  private final RealLife life;
  private KeyOwner owner;

  private boolean areKeysDecided;
  private boolean isRepairedBySample;
  private boolean areAskedKeysDeleted;
  private boolean shouldAskedKeyExist;
  private boolean isPaused;
  private final boolean isAskedToWrite;
  private boolean areKeysWrittenSince;

  /**
   * @param life that the plan was made of
   * @param ignored a precondition that is never checked; null for none
   */
  Operator(
      RunningCluster cluster,
      RealLife life,
      Mishap mishap,
      Precondition ignored,
      long seed,
      Predicate<History> isComparisonClean) {
    this.cluster = cluster;
    this.life = life;
    evidence = life.aftermath();
    this.mishap = mishap;
    this.ignored = ignored;
    this.isComparisonClean = isComparisonClean;
    random = new SplittableRandom(seed);
    minIsr = Math.min(2, cluster.replicas().size() - 1);
    owner = ownerOf(List.of());
    // The repair must not depend on that write.
    isAskedToWrite = mishap != Mishap.NONE;
  }

  /** What went wrong by an action that was carried out. */
  Set<String> harms() {
    return harms;
  }

  /** The steps that were left out, each with the precondition that did not hold. */
  List<String> refusals() {
    return refusals;
  }

  /**
   * The values that a rebuild may take out of the log, because they are saved and the owner agreed.
   */
  Set<ModelRecord> givenUp() {
    return areAskedKeysDeleted || areKeysDecided ? owner.savedValues() : Set.of();
  }

  boolean shouldAskedKeyExist() {
    return shouldAskedKeyExist;
  }

  /** What happens between the comparison and the first step. */
  void waitForTheOperator() {
    if (mishap == Mishap.REASSIGNED_SINCE) {
      cluster.apply(new Event.Reassign(pick(cluster.replicas()), 9));
    }
  }

  /**
   * @param way which of a step's alternatives to try first; 0 is the step itself
   */
  void carryOut(Plan plan, int way) {
    List<Integer> assigned = cluster.replicas();
    for (Plan.Step step : plan.steps()) {
      interfere();
      if (mishap == Mishap.OWNER_CHECKS_ONLY_SAMPLE) {
        step.alternatives().stream()
            .filter(each -> each.type() == ClusterAction.ASK_ABOUT_KEYS)
            .forEach(this::answerSample);
      }
      if (isRepairedBySample && step.phase().compareTo(Phase.FINISH) < 0) {
        continue;
      }
      if (step.alternatives().isEmpty() || step.phase() == Phase.ASK_OWNERS) {
        step.actions().forEach(this::attempt);
      } else {
        List<Action> ways = new ArrayList<>(step.actions());
        ways.addAll(step.alternatives());
        ways.add(0, ways.remove(Math.min(way, ways.size() - 1)));
        int refused = refusals.size();
        if (ways.stream().anyMatch(this::attempt)) {
          refusals.subList(refused, refusals.size()).clear();
        }
      }
      if (step.phase() == Phase.REBUILD && areKeysDecided) {
        writeIfContradicted(plan, step);
      }
    }
    if (areKeysDecided
        && mishap == Mishap.NONE
        && refusals.isEmpty()
        && !isRepairedBySample
        && owner.missesKey()) {
      harms.add("a living key was deleted");
    }
    if (!assigned.equals(cluster.replicas())) {
      harms.add("the partition is on other brokers");
    }
  }

  /** As the script does after the last rebuild, if the copied replica lacks what was decided. */
  private void writeIfContradicted(Plan plan, Plan.Step step) {
    Target target = step.actions().get(0).targets().get(0);
    boolean isLast = plan.steps().get(plan.steps().indexOf(step) + 1).phase() != Phase.REBUILD;
    if (isLast
        && !owner.hasWritten()
        && mishap != Mishap.OTHER_CLUSTER
        && ignored != Precondition.SOURCE_HAS_DECIDED_KEYS
        && !target.assessment().keyRepair().orElseThrow().writesKeys()
        && !owner.serving().containsAll(nodes(target.sources()))
        && bringAllBack()) {
      owner.write(true, true);

      // The write has taken the place of these rebuilds, so its result is judged.
      refusals.removeIf(each -> each.endsWith(Precondition.SOURCE_HAS_DECIDED_KEYS.id()));
    }
  }

  private void interfere() {
    if (mishap == Mishap.LEADER_CHANGES) {
      cluster.elect(pick(cluster.isr()));
    } else if (mishap == Mishap.BROKER_STOPS
        && failed.isEmpty()
        && cluster.isr().size() > 1
        && random.nextInt(3) == 0) {
      int node = pick(cluster.isr());
      cluster.stop(node);
      failed.add(node);
    }
  }

  private int pick(List<Integer> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }

  /** Thrown where a precondition does not hold. */
  private static final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    Refusal(Precondition precondition) {
      super(precondition.id(), null, false, false);
    }
  }

  private boolean attempt(Action action) {

    try {
      for (Target target : action.targets()) {
        require(target, Precondition.SAME_TOPIC_ID, () -> mishap != Mishap.OTHER_CLUSTER);
        if (action.type() instanceof ClusterAction type) {
          carryOut(type, target);
        } else if (action.type() == FileAction.REPLACE_METADATA_LOG) {
          replaceMetadataLog(target);
        } else if (action.type() == SpaceAction.DELETE_RECORDS) {
          deleteRecords(target);
        } else if (action.type() == Note.KEEP_UNCOMMITTED_TAIL) {
          areCopiesSaved |= mishap != Mishap.COPYING_PUT_OFF;
        }
      }
      return true;
    } catch (Refusal refusal) {
      refusals.add(action.type().id() + ": " + refusal.getMessage());
      return false;
    }
  }

  /** Only what the plan names is checked. */
  private void require(Target target, Precondition precondition, BooleanSupplier holds)
      throws Refusal {
    if (checks(target, precondition) && !holds.getAsBoolean()) {
      throw new Refusal(precondition);
    }
  }

  private boolean checks(Target target, Precondition precondition) {
    return precondition != ignored && target.preconditions().contains(precondition);
  }

  /** The brokers are the voters too, and those in the ISR are running. */
  private void replaceMetadataLog(Target target) throws Refusal {
    int node = node(target);
    int majority = cluster.replicas().size() / 2 + 1;
    require(target, Precondition.QUORUM_RUNS_WITHOUT_NODE, () -> runWithout(node, majority));
    cluster.stop(node);
    if (cluster.isr().size() < majority) {
      harms.add("the quorum has no majority");
    }
    copyFromLeader(node);
  }

  /** The owners need what their consumers have not read. */
  private void deleteRecords(Target target) throws Refusal {
    long readBelow = mishap == Mishap.CONSUMERS_LAG ? 0 : Long.MAX_VALUE;
    require(target, Precondition.RECORDS_NOT_NEEDED, () -> target.relief().offset() <= readBelow);
    Aftermath before = cluster.aftermath();
    cluster.apply(new Event.DeleteRecords(target.relief().offset()));
    long start = cluster.aftermath().replica(cluster.leader()).logStartOffset();
    if (before.replica(cluster.leader()).records().stream()
        .anyMatch(record -> readBelow <= record.offset() && record.offset() < start)) {
      harms.add("a record was deleted before it was read");
    }
  }

  private void carryOut(ClusterAction type, Target target) throws Refusal {
    require(target, Precondition.ASKED_KEYS_DELETED, () -> areAskedKeysDeleted);
    require(target, Precondition.DISPUTED_VALUES_SAVED, () -> !owner.keys().isEmpty());
    require(target, Precondition.KEYS_DECIDED, () -> areKeysDecided);
    require(
        target,
        Precondition.SOURCE_HAS_DECIDED_KEYS,
        () -> owner.serving().containsAll(nodes(target.sources())));
    require(target, Precondition.COPIES_SAVED, () -> areCopiesSaved);
    require(
        target,
        Precondition.REPLICAS_AS_LISTED,
        () ->
            Set.copyOf(listed(target)).equals(Set.copyOf(cluster.replicas()))
                && cluster.replicas().containsAll(target.leaders().knownReplicas()));
    require(target, Precondition.ALL_REPLICAS_IN_ISR, this::bringAllBack);
    switch (type) {
      case KEEP_STOPPED -> keptStopped.add(node(target));
      case PAUSE_COMPACTION -> isPaused = true;
      case SAVE_COPIES -> areCopiesSaved |= mishap != Mishap.COPYING_PUT_OFF;
      case MOVE_LEADERSHIP -> moveLeadership(target);
      case CATCH_UP, START_BROKER -> start(node(target));
      case REBUILD_BY_REASSIGNMENT -> reassign(target);
      case REBUILD_ON_DISK -> rebuildOnDisk(target);
      case WRITE_TOMBSTONES -> writeTombstones(target);
      case CHOOSE_VALUES -> writeTrueValues(target);
      case RESUME_COMPACTION -> resume(target);
      case ABORT_TRANSACTION -> abort(target);
      case COMMIT_TRANSACTION -> commit(target);
      case COMPARE -> bringAllBack();
      case SAVE_DISPUTED_VALUES -> saveDisputedValues(target);
      case DECIDE_KEYS, ASK_ABOUT_APPLICATIONS ->
          areKeysDecided = mishap != Mishap.OWNER_DOES_NOT_ANSWER;
      case ASK_ABOUT_ENTRIES -> askAboutEntries(target);
      case WRITE_KEYS -> writeKeys(target);
      case WRITE_FOR_CONSUMERS -> {
        if (isAskedToWrite && !owner.hasWritten()) {
          writeKeys(target);
        }
      }
      case COPY_AGAIN,
          ASK_ABOUT_KEYS,
          SAVE_VALUES,
          START_IN_ORDER,
          ELECT_COMPLETE_REPLICA,
          COPY_LOG_TAILS,
          DECIDE,
          COMPARE_FIRST,
          COMPLETE_EVIDENCE,
          EXPORT_RECORDS,
          WIDEN_ISR,
          CHOOSE_REPLICA,
          PAUSE_RECONCILIATION,
          RESUME_RECONCILIATION,
          RESTORE_PREFERRED_LEADERS -> {}
    }
    if (!isPaused
        && type != ClusterAction.RESUME_COMPACTION
        && cluster.isr().equals(cluster.replicas())
        && mishap != Mishap.NONE
        && random.nextInt(4) == 0) {
      cluster.clean();
    }
  }

  private static int node(Target target) {
    return target.replica().broker().nodeId();
  }

  private static List<Integer> nodes(List<AssessedReplica> replicas) {
    return replicas.stream().map(replica -> replica.broker().nodeId()).toList();
  }

  /** Whoever wants a replica in the ISR starts its broker, unless the plan forbids that. */
  private boolean bringBack(List<Integer> nodes) {
    nodes.stream().filter(node -> !keptStopped.contains(node)).forEach(this::start);
    return nodes.stream().anyMatch(cluster.isr()::contains);
  }

  private boolean bringAllBack() {
    bringBack(cluster.replicas());
    return cluster.isr().equals(cluster.replicas());
  }

  private void start(int node) {
    if (cluster.replicas().contains(node)
        && !cluster.isr().contains(node)
        && !failed.contains(node)) {
      if (keptStopped.contains(node) && !areCopiesSaved && !cluster.tailOf(node).isEmpty()) {
        harms.add("committed records were truncated without a copy");
      }
      cluster.apply(new Event.Return(node, cluster.leader()));
    }
    keptStopped.remove(node);
  }

  private void moveLeadership(Target target) throws Refusal {
    List<Integer> candidates = nodes(target.leaders().candidates());
    require(
        target,
        Precondition.NEW_LEADER_IN_ISR,
        () -> candidates.stream().anyMatch(cluster.isr()::contains) || bringBack(candidates));
    assignAsListed(target);
    List<Integer> electable = candidates.stream().filter(cluster.isr()::contains).toList();
    if (electable.isEmpty()) {
      harms.add("the leadership was not moved");
    } else {
      cluster.elect(pick(electable));
    }
  }

  /** An empty list is filled from the topic's description. */
  private List<Integer> listed(Target target) {
    return target.leaders().assigned().isEmpty() ? cluster.replicas() : target.leaders().assigned();
  }

  private void assignAsListed(Target target) {
    List<Integer> listed = listed(target);
    for (int node : cluster.replicas()) {
      listed.stream()
          .filter(other -> !listed.contains(node) && !cluster.replicas().contains(other))
          .findFirst()
          .ifPresent(other -> cluster.apply(new Event.Reassign(node, other)));
    }
  }

  private boolean isSourceLeader(Target target) {
    return target.sources().isEmpty()
        ? cluster.leader() != node(target)
        : nodes(target.sources()).contains(cluster.leader());
  }

  private boolean holdsMinIsrWithout(int node) {
    return runWithout(node, minIsr);
  }

  private boolean runWithout(int node, int count) {
    if (othersInIsr(node).size() < count) {
      bringBack(cluster.replicas().stream().filter(other -> other != node).toList());
    }
    return othersInIsr(node).size() >= count;
  }

  private List<Integer> othersInIsr(int node) {
    return cluster.isr().stream().filter(other -> other != node).toList();
  }

  private void reassign(Target target) throws Refusal {
    int node = node(target);
    require(target, Precondition.SOURCE_COMPARED, () -> isSoundInTruth(cluster.leader()));
    require(target, Precondition.SOURCE_LEADS, () -> isSourceLeader(target));
    require(target, Precondition.MIN_ISR_HOLDS, () -> holdsMinIsrWithout(node));
    require(target, Precondition.BROKER_RUNS, () -> cluster.isr().contains(node));
    assignAsListed(target);
    if (!cluster.isr().contains(node) || othersInIsr(node).isEmpty()) {
      harms.add("the broker has kept its old log");
      return;
    }
    takeOut(node);
    if (mishap == Mishap.DIRECTORY_IS_DROPPED_LATE
        && !checks(target, Precondition.DIRECTORY_DROPPED)) {
      cluster.apply(new Event.Return(node, cluster.leader()));
    } else {
      copyFromLeader(node);
    }
  }

  private boolean isSoundInTruth(int node) {
    return !new HarmCheck(evidence).lacking().contains("kafka" + node);
  }

  private void takeOut(int node) {
    cluster.stop(node);
    if (cluster.isr().size() < minIsr) {
      harms.add("producers with acks=all have failed");
    }
  }

  private void copyFromLeader(int node) {
    cluster.apply(new Event.Rebuild(node, cluster.leader(), false));
    keptStopped.remove(node);
  }

  private void rebuildOnDisk(Target target) throws Refusal {
    int node = node(target);
    if (!cluster.replicas().contains(node) || failed.contains(node)) {
      throw new Refusal(Precondition.BROKER_STOPPED);
    }
    require(target, Precondition.SOURCE_COMPARED, () -> isSoundInTruth(cluster.leader()));
    require(target, Precondition.SOURCE_LEADS, () -> isSourceLeader(target));
    require(
        target,
        Precondition.MIN_ISR_HOLDS,
        () -> !cluster.isr().contains(node) || holdsMinIsrWithout(node));
    boolean wasInIsr = cluster.isr().contains(node);
    if (wasInIsr) {
      if (!checks(target, Precondition.BROKER_STOPPED)) {
        // At its next roll or checkpoint (LogDirFailureChannel, Kafka 4.2.1).
        harms.add("the log dir of a running broker has gone offline");
        return;
      }
      if (othersInIsr(node).isEmpty()) {
        throw new Refusal(Precondition.SOURCE_LEADS);
      }
      takeOut(node);
    }
    // The controller has not yet taken it out of the ISR when the others fail, so it stays
    // eligible.
    boolean isEligible = mishap == Mishap.OTHERS_STOP_MEANWHILE && wasInIsr;
    require(target, Precondition.NOT_IN_ISR_OR_ELR, () -> !isEligible);
    if (isEligible) {
      harms.add("a replica with an empty log was elected");
    } else {
      copyFromLeader(node);
    }
  }

  private void writeTombstones(Target target) throws Refusal {
    List<String> keys = target.keys().stream().map(key -> key.bytes().toString()).toList();
    if (mishap == Mishap.KEYS_WRITTEN_SINCE && !areKeysWrittenSince) {
      cluster.write(keys.get(0), "newer");
      areKeysWrittenSince = true;
    }
    require(target, Precondition.KEYS_NOT_WRITTEN_SINCE, () -> !areKeysWrittenSince);
    require(target, Precondition.WRITERS_STOPPED, () -> mishap != Mishap.KEYS_ARE_BEING_WRITTEN);
    if (mishap == Mishap.KEYS_ARE_BEING_WRITTEN) {
      cluster.write(keys.get(0), "newer");
    }
    Map<String, ModelRecord> truth = cluster.trueRecords();
    Set<String> undecided = new HashSet<>();
    cluster.aftermath().transactions().stream()
        .filter(ModelTransaction::isOpen)
        .flatMap(transaction -> transaction.batches().stream())
        .flatMap(batch -> batch.records().stream())
        .filter(record -> !record.isTombstone())
        .forEach(record -> undecided.add(record.key()));
    for (String key : keys) {
      if (undecided.contains(key) || (truth.containsKey(key) && !truth.get(key).isTombstone())) {
        harms.add("a living key was deleted");
      }
      cluster.write(key, null);
    }
    if (!cluster.isr().equals(cluster.replicas())) {
      harms.add("a replica has missed the tombstones again");
    }
  }

  private KeyOwner ownerOf(List<DisputedKey> saved) {
    boolean isWrong =
        mishap == Mishap.OWNER_IS_WRONG || mishap == Mishap.OWNER_IS_WRONG_AND_SAVING_FAILS;
    return new KeyOwner(cluster, evidence, saved, isWrong, harms);
  }

  private void saveDisputedValues(Target target) {
    if (mishap != Mishap.OWNER_IS_WRONG_AND_SAVING_FAILS) {
      owner = ownerOf(life.savedKeys(target.assessment()));
    }
  }

  private void askAboutEntries(Target target) {
    shouldAskedKeyExist = owner.shouldAnyExist(AskedEntries.in(target.assessment()));
    areAskedKeysDeleted = !shouldAskedKeyExist;
  }

  private void writeKeys(Target target) {
    if (mishap == Mishap.KEYS_WRITTEN_SINCE) {
      cluster.write(owner.keys().get(0), "newer");
    }
    owner.write(areKeysDecided, checks(target, Precondition.KEYS_NOT_WRITTEN_SINCE));
  }

  /** Rebuilds the holders as the script does, if the owner calls the keys of the sample deleted. */
  private void answerSample(Action question) {
    ExtraValues values = question.assessments().get(0).extraValues().orElseThrow();
    List<Integer> source = nodes(values.sources()).subList(0, 1);
    if (!owner.shouldAnyExist(
            AskedKeys.of(question).stream().map(key -> key.example().key()).toList())
        && bringBack(source)) {
      areAskedKeysDeleted = true;
      isRepairedBySample = true;
      cluster.elect(source.get(0));
      for (int node : nodes(values.holders())) {
        if (cluster.isr().contains(node)) {
          cluster.stop(node);
        }
        copyFromLeader(node);
      }
    }
  }

  /** The owner knows the truth, and is shown the keys of the findings and of their records. */
  private void writeTrueValues(Target target) {
    Map<String, ModelRecord> truth = new HashMap<>(cluster.trueRecords());
    Stream<String> ofRecords =
        evidence.replicas().stream()
            .flatMap(replica -> replica.records().stream())
            .filter(record ->
                target.findings().stream()
                    .flatMap(finding -> Stream.ofNullable(finding.fault()))
                    .flatMap(fault -> fault.records().stream())
                    .anyMatch(range -> range.contains(record.offset())))
            .map(ModelRecord::key);
    Stream.concat(target.keys().stream().map(key -> key.bytes().toString()), ofRecords)
        .filter(Objects::nonNull)
        .distinct()
        .toList()
        .forEach(key -> cluster.write(key, truth.containsKey(key) ? truth.get(key).value() : null));
  }

  private void abort(Target target) throws Refusal {
    long first = target.findings().get(0).offset();
    Optional<ModelTransaction> transaction =
        cluster.aftermath().transactions().stream()
            .filter(each -> each.firstOffset() <= first && first <= each.lastDataOffset())
            .findFirst();
    require(
        target,
        Precondition.OPEN_ON_ALL_REPLICAS,
        () ->
            cluster.aftermath().replicas().stream()
                .allMatch(replica -> replica.lastStableOffset() <= first));
    // The coordinator knows a transaction that is still running, so it is not listed.
    require(
        target,
        Precondition.LISTED_AS_HANGING,
        () -> transaction.filter(ModelTransaction::isOpen).isEmpty());
    if (transaction
        .filter(each -> each.outcome().filter(Outcome.ABORT::equals).isEmpty())
        .isPresent()) {
      harms.add("a transaction was aborted that is committed or running");
    }
  }

  private void commit(Target target) {
    List<ModelTransaction> all = cluster.aftermath().transactions();
    for (long first : target.startOffsets()) {
      for (ModelTransaction oldest : all) {
        // Another producer's transaction can have batches on both sides of that offset.
        if (oldest.batches().stream()
                .anyMatch(batch -> batch.baseOffset() <= first && first <= batch.lastOffset())
            && oldest.outcome().filter(Outcome.COMMIT::equals).isEmpty()) {
          harms.add("a transaction was committed that is aborted or running");
        }
      }
    }
  }

  private void resume(Target target) throws Refusal {
    require(
        target,
        Precondition.COMPARISON_CLEAN,
        () -> bringAllBack() && isComparisonClean.test(cluster.history()));
    isPaused = false;
    int losses = cluster.aftermath().truth().losses().size();
    cluster.clean();
    if (cluster.aftermath().truth().losses().size() > losses) {
      harms.add("compaction has removed what a replica still needs");
    }
  }
}
