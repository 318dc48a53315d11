package org.logdiff.analysis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.PlanFollower.Way;
import org.logdiff.analysis.advice.plan.ActionType;
import org.logdiff.analysis.advice.plan.ClusterAction;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.RepairedPartition;
import org.logdiff.analysis.model.RepairedPartition.Change;
import org.logdiff.analysis.model.RepairedPartition.Produce;
import org.logdiff.analysis.model.RepairedPartition.Values;
import org.logdiff.analysis.model.TwoFaults;
import org.logdiff.analysis.model.TwoFaults.Draw;
import org.logdiff.analysis.model.TwoFaults.Fault;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.ReplicaSummary;

/**
 * Carries out the plans for {@link TwoFaults} on Kafka's own logs: for all replicas and for every
 * pair, with and without the metadata log, and by each way that a plan offers. If the owner answers
 * truly, each key that was right on some given replica must be right on all of them afterwards, and
 * no step on the way may give consumers a wrong key that they had right.
 *
 * <p>Arguments: {@code [without-lost-range] FIRST_SEED COUNT}, or {@code lay DIR SEED}.
 */
final class TwoFaultsCampaign {
  private static final OperatorStatement CANNOT_ANSWER =
      new OperatorStatement(false, Optional.empty(), true, List.of());
  private static final Set<ActionType> NEED_ANOTHER_RUN =
      Set.of(Note.GIVE_OTHER_REPLICAS, ClusterAction.DECIDE);
  private static final Set<ActionType> QUESTIONS =
      Set.of(
          Note.GIVE_OTHER_REPLICAS,
          ClusterAction.DECIDE,
          ClusterAction.DECIDE_KEYS,
          ClusterAction.CHOOSE_VALUES,
          ClusterAction.CHOOSE_REPLICA);

  /** Each of these has once made a plan destroy keys on real brokers. */
  private static final List<Draw> KNOWN_HARMS =
      List.of(
          new Draw(2, Fault.MISSED_TOMBSTONES, 1, Fault.LOST_SEGMENT_MERGED, 2),
          new Draw(2, Fault.HARMLESS_OUTAGE, 1, Fault.EMPTIED_FIRST_SEGMENT, 2),
          new Draw(3, Fault.CLEANER_BUG_ON_OTHERS, 3, Fault.NONE, 3),
          new Draw(3, Fault.MISSED_TOMBSTONES, 3, Fault.COMPACTED_AHEAD, 3));

  private static final List<Fault> SHARED =
      List.of(
          Fault.SAME_RANGE_LOST_ON_OTHERS,
          Fault.LOST_RANGE_CLONED_ON_OTHERS,
          Fault.BEGINNING_LOST_ON_OTHERS,
          Fault.OVERLAPPING_OUTAGES_OF_OTHERS);

  /** Each gives the diagnosis a reason to blame the replica that lacks a shared fault. */
  private static final List<Fault> BLAMABLE =
      List.of(Fault.HARMLESS_OUTAGE, Fault.MISSED_TOMBSTONES);

  /** A row of the table. */
  enum Count {
    PLANS("plans carried out", false),
    REPAIRED("plans that made a wrong key right", false),
    DESTROYED("the plan made a right key wrong", true),
    EXPOSED("a step gave consumers a wrong key that they had right", true),
    LEFT_WRONG("the plan left a key wrong that another given replica had right", true),
    NOT_FOLLOWED("judged only for harm, because the follower cannot carry out a step", false),
    WAITS("judged only for harm, because the plan waits for a leader that was not given", false),
    TWO_LACK("outside the law: two replicas lacked a live key, and no file shows a copy", false),
    BEHIND_DAMAGE(
        "outside the law: a deleted key was absent only where the files show damage", false),
    HELD_BACK(
        "outside the law: a hanging transaction that the plan names holds the key back", false),
    UNTIL_WRITTEN(
        "outside the law: after the answer, a rebuild came before a key was written", false),
    SAMPLE("outside the law: a true answer about the sample did not hold for all keys", false),
    REFUSED("histories that Kafka itself could not go on with", false);

    private final String words;
    private final boolean breaksLaw;

    Count(String words, boolean breaksLaw) {
      this.words = words;
      this.breaksLaw = breaksLaw;
    }
  }

  private final Map<Count, List<String>> counted = new EnumMap<>(Count.class);

  /** For each kind of single fault and of evidence, whether each plan had a question. */
  private final Map<String, List<Boolean>> questions = new TreeMap<>();

  TwoFaultsCampaign(LongStream seeds) {
    Stream.of(Count.values()).forEach(count -> counted.put(count, new ArrayList<>()));
    seeds.forEach(seed ->
        TwoFaults.of(drawOf(seed), seed)
            .ifPresentOrElse(
                cluster -> new Trial(cluster, seed).run(),
                () -> of(Count.REFUSED).add("seed " + seed)));
  }

  /**
   * Of every eight seeds, two take a known harm, one takes a single fault, one a fault that two
   * replicas share, and four draw freely.
   */
  static Draw drawOf(long seed) {
    SplittableRandom random = new SplittableRandom(~seed);
    if (seed % 4 == 0) {
      return KNOWN_HARMS.get(Math.floorMod(seed / 4, KNOWN_HARMS.size()));
    } else if (seed % 8 == 1) {
      Fault marker = random.nextBoolean() ? Fault.MISSED_COMMIT : Fault.MISSED_ABORT;
      int node = random.nextInt(1, 4);
      return new Draw(3, seed % 16 == 1 ? Fault.MISSED_TOMBSTONES : marker, node, Fault.NONE, node);
    } else if (seed % 8 == 3) {
      Fault shared = SHARED.get(Math.floorMod(seed / 8, SHARED.size()));
      Fault own = BLAMABLE.get(random.nextInt(BLAMABLE.size()));
      int node = random.nextInt(1, 4);
      // A replica that returns under a leader without the beginning would drop its own.
      return shared == Fault.BEGINNING_LOST_ON_OTHERS || random.nextBoolean()
          ? new Draw(3, own, node, shared, node)
          : new Draw(3, shared, node, own, node);
    }
    int replicas = random.nextInt(5) == 0 ? 2 : 3;
    Fault first = Fault.values()[random.nextInt(Fault.COMPACTED_AHEAD.ordinal())];
    Fault second = Fault.values()[random.nextInt(Fault.NONE.ordinal())];
    int node = random.nextInt(replicas);
    int distance = random.nextInt(second.compareTo(Fault.COMPACTED_AHEAD) > 0 ? 1 : 0, replicas);
    return new Draw(replicas, first, node + 1, second, (node + distance) % replicas + 1);
  }

  public static void main(String[] args) throws IOException {
    if (args[0].equals("lay")) {
      lay(Path.of(args[1]), Long.parseLong(args[2]));
      return;
    }
    long first = Long.parseLong(args[args.length - 2]);
    long count = Long.parseLong(args[args.length - 1]);
    List<String> violations =
        args[0].equals("without-lost-range")
            ? WithFewerCauses.violationsOf(first, count, true)
            : violationsOf(first, count, true);
    System.exit(violations.isEmpty() ? 0 : 1);
  }

  static List<String> violationsOf(long first, long count, boolean prints) {
    TwoFaultsCampaign campaign = new TwoFaultsCampaign(LongStream.range(first, first + count));
    if (prints) {
      campaign.print();
    }
    return campaign.violations();
  }

  private static void lay(Path directory, long seed) throws IOException {
    TwoFaults cluster = TwoFaults.of(drawOf(seed), seed).orElseThrow();
    RepairedPartition.write(OneFaultCampaign.filesOf(cluster, true), directory.resolve("metadata"));
    RepairedPartition.write(cluster.files(), directory.resolve("no-metadata"));
    System.out.println(cluster.draw() + "; broker " + cluster.leaderId() + " leads");
    for (int nodeId : cluster.nodeIds()) {
      Set<String> wrong = PlanFollower.wrongKeys(cluster.truth(), cluster.valuesOn(nodeId));
      System.out.printf(
          "broker %d%s: wrong live keys %s, deleted or aborted keys that it serves %s%n",
          nodeId,
          cluster.served().get(nodeId).isStuck() ? " (stuck)" : "",
          wrong.stream().filter(cluster.truth()::containsKey).sorted().toList(),
          wrong.stream().filter(key -> !cluster.truth().containsKey(key)).sorted().toList());
    }
  }

  private void print() {
    for (Count count : Count.values()) {
      if (!Set.of(Count.PLANS, Count.REPAIRED, Count.WAITS).contains(count)) {
        of(count).forEach(each -> System.out.println(count + ": " + each));
      }
    }
    System.out.println(" plans  seeds");
    counted.forEach((count, all) ->
        System.out.printf(
            "%6d %6d  %s%n",
            all.size(),
            all.stream().map(each -> each.split(",", 2)[0]).distinct().count(),
            count.words));
    System.out.println("Plans with a question after a single fault:");
    questions.forEach((kind, all) -> {
      long asked = all.stream().filter(each -> each).count();
      System.out.printf(
          "%5d of %4d  %3d%%  %s%n", asked, all.size(), 100 * asked / all.size(), kind);
    });
  }

  List<String> of(Count count) {
    return counted.get(count);
  }

  List<String> violations() {
    return Stream.of(Count.values())
        .filter(count -> count.breaksLaw)
        .flatMap(count -> of(count).stream().map(each -> count.words + ": " + each))
        .toList();
  }

  private static boolean has(Plan plan, Set<ActionType> types) {
    return plan.actions().stream().anyMatch(action -> types.contains(action.type()));
  }

  /** All plans for one history. */
  private final class Trial {
    private final TwoFaults cluster;
    private final long seed;
    private final Map<String, String> truth;
    private final Map<Integer, Set<String>> wrongBefore = new HashMap<>();

    /** Many plans make the same changes. */
    private final Map<List<Change>, Values> outcomes = new HashMap<>();

    Trial(TwoFaults cluster, long seed) {
      this.cluster = cluster;
      this.seed = seed;
      truth = cluster.truth();
      cluster.nodeIds().forEach(id -> wrongBefore.put(id, wrong(cluster.valuesOn(id))));
    }

    void run() {
      List<List<Integer>> choices =
          cluster.nodeIds().size() == 2
              ? List.of(cluster.nodeIds())
              : List.of(cluster.nodeIds(), List.of(1, 2), List.of(1, 3), List.of(2, 3));
      for (boolean hasMetadata : List.of(true, false)) {
        try (MemoryDirectory directory =
            new MemoryDirectory(OneFaultCampaign.filesOf(cluster, hasMetadata), cluster.nowMs())) {
          for (List<Integer> given : choices) {
            follow(directory, given, hasMetadata);
          }
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        } catch (RuntimeException e) {
          throw new IllegalStateException("seed " + seed + ", " + cluster.draw(), e);
        }
      }
    }

    /**
     * Whoever gives the replica that a plan asks for gets the plan for all replicas, which is
     * followed in its own turn. So only {@code --cannot-answer} is left to follow for a pair.
     */
    private void follow(MemoryDirectory directory, List<Integer> given, boolean hasMetadata)
        throws IOException {
      String evidence = (hasMetadata ? "with" : "without") + " the metadata log";
      Plan plan = OneFaultCampaign.compare(directory, given, OperatorStatement.NONE).plan();
      countQuestion(plan, given, evidence);
      if (has(plan, NEED_ANOTHER_RUN)) {
        plan = OneFaultCampaign.compare(directory, given, CANNOT_ANSWER).plan();
        evidence += ", --cannot-answer";
      }
      Set<List<Change>> followed = new HashSet<>();
      for (Way way : Way.values()) {
        PlanFollower follower = way.isOfferedBy(plan) ? new PlanFollower(cluster, plan, way) : null;
        if (follower != null && followed.add(follower.changes())) {
          String name =
              "seed %d, %s, given %s %s, %s, %s"
                  .formatted(
                      seed,
                      cluster.draw(),
                      given,
                      evidence,
                      way,
                      plan.actions().stream().map(each -> each.type().id()).distinct().toList());
          of(Count.PLANS).add(name);
          Map<Count, Set<String>> rows = judge(plan, follower, given, hasMetadata, way);
          if (!follower.skipped().isEmpty()) {
            // Half a plan need not repair all keys, but must not harm any.
            Set<String> left = rows.getOrDefault(Count.LEFT_WRONG, Set.of());
            rows.remove(Count.LEFT_WRONG);
            of(Count.NOT_FOLLOWED)
                .add(
                    "%s: %s, and %d keys stay wrong"
                        .formatted(name, follower.skipped(), left.size()));
          }
          if (has(plan, Set.of(Note.GIVE_OTHER_REPLICAS)) && !given.contains(cluster.leaderId())) {
            rows.remove(Count.LEFT_WRONG);
            of(Count.WAITS).add(name);
          }
          rows.forEach((count, keys) -> of(count).add(name + ": " + summary(keys)));
        }
      }
    }

    private void countQuestion(Plan plan, List<Integer> given, String evidence) {
      Draw draw = cluster.draw();
      if (draw.second() == Fault.NONE
          && draw.first().compareTo(Fault.MISSED_ABORT) <= 0
          && given.contains(draw.firstNode())
          && !cluster.served().get(draw.firstNode()).equals(cluster.produced())) {
        String kind = draw.first() == Fault.MISSED_TOMBSTONES ? "tombstones" : "a marker";
        questions
            .computeIfAbsent(
                "missed %s, %d log dirs, %s".formatted(kind, given.size(), evidence),
                any -> new ArrayList<>())
            .add(has(plan, QUESTIONS));
      }
    }

    /** The keys that fall under each row. */
    private Map<Count, Set<String>> judge(
        Plan plan, PlanFollower follower, List<Integer> given, boolean hasMetadata, Way way) {
      List<Change> changes = follower.changes();
      Map<Count, Set<String>> rows = new EnumMap<>(Count.class);
      Function<String, Optional<Count>> excuse =
          key -> outsideLaw(key, plan, given, hasMetadata, way);
      for (int nodeId : cluster.nodeIds()) {
        Set<String> before = wrongBefore.get(nodeId);
        Set<String> after = wrongAfter(changes, nodeId);
        if (!after.containsAll(before)) {
          rows.computeIfAbsent(Count.REPAIRED, any -> new TreeSet<>());
        }
        for (String key : after) {

          // No plan can repair a replica that was not given, but a plan can harm that replica.
          if (wasKnown(key, given) && (given.contains(nodeId) || !before.contains(key))) {
            note(before.contains(key) ? Count.LEFT_WRONG : Count.DESTROYED, key, rows, excuse);
          }
        }
      }
      for (int i = 0; i < changes.size(); i++) {
        for (String key : wrong(outcome(changes).afterEachChange().get(i))) {
          if (wasKnown(key, given) && !wrongBefore.get(cluster.leaderId()).contains(key)) {
            boolean isWrittenLater =
                follower.followsAnswer(i)
                    && changes.stream()
                        .skip(i)
                        .anyMatch(each -> each instanceof Produce write && write.key().equals(key));
            note(isWrittenLater ? Count.UNTIL_WRITTEN : Count.EXPOSED, key, rows, excuse);
          }
        }
      }
      return rows;
    }

    private boolean wasKnown(String key, List<Integer> given) {
      return given.stream().anyMatch(id -> !wrongBefore.get(id).contains(key));
    }

    private static void note(
        Count count,
        String key,
        Map<Count, Set<String>> rows,
        Function<String, Optional<Count>> excuse) {
      rows.computeIfAbsent(excuse.apply(key).orElse(count), _ -> new TreeSet<>()).add(key);
    }

    private Optional<Count> outsideLaw(
        String key, Plan plan, List<Integer> given, boolean hasMetadata, Way way) {
      if (isLackedByTwo(key, given, hasMetadata)) {
        return Optional.of(Count.TWO_LACK);
      } else if (isBehindDamage(key, given, hasMetadata, plan.assessments().get(0))) {
        return Optional.of(Count.BEHIND_DAMAGE);
      } else if (isHeldBack(key, given, plan)) {
        return Optional.of(Count.HELD_BACK);
      }
      return Optional.of(Count.SAMPLE).filter(_ -> way == Way.BY_SAMPLE);
    }

    /** Leaves out the keys that later go wrong on this replica even if nothing is done. */
    private Set<String> wrongAfter(List<Change> changes, int nodeId) {
      if (changes.isEmpty()) {
        return wrongBefore.get(nodeId);
      }
      Set<String> keys = new HashSet<>(wrong(outcome(changes).later().get(nodeId)));
      if (!keys.isEmpty()) {
        Set<String> doomed = new HashSet<>(wrong(outcome(List.of()).later().get(nodeId)));
        doomed.removeAll(wrongBefore.get(nodeId));
        keys.removeAll(doomed);
      }
      keys.addAll(wrong(outcome(changes).atOnce().get(nodeId)));
      return keys;
    }

    private Values outcome(List<Change> changes) {
      return outcomes.computeIfAbsent(changes, any -> RepairedPartition.after(cluster, changes));
    }

    /**
     * A plan may remove a value that two replicas lack without a question, unless the evidence
     * shows that one was copied from the other. Only a reassignment leaves such evidence.
     */
    private boolean isLackedByTwo(String key, List<Integer> given, boolean hasMetadata) {
      Draw draw = cluster.draw();
      List<Integer> lacking =
          given.stream()
              .filter(id -> wrongBefore.get(id).contains(key))
              .filter(id -> !cluster.served().get(id).isStuck())
              .filter(id -> !cluster.valuesOn(id).containsKey(key))
              .toList();
      boolean isCopyShown =
          hasMetadata
              && draw.second() == Fault.REASSIGNED_FROM_OTHER
              && lacking.containsAll(List.of(draw.firstNode(), draw.secondNode()));
      return lacking.size() == 2
          && !isCopyShown
          && !SHARED.contains(draw.first())
          && !SHARED.contains(draw.second());
    }

    /**
     * Damage is a reason to copy the records that it hides. If all intact replicas have kept a
     * deleted value there, no file can show that. The same holds below a log start, unless the
     * metadata log shows their outages.
     */
    private boolean isBehindDamage(
        String key, List<Integer> given, boolean hasMetadata, Assessment partition) {
      OptionalLong offset =
          given.stream().flatMapToLong(id -> cluster.offsetOn(id, key).stream()).max();
      return !truth.containsKey(key)
          && offset.isPresent()
          && partition.facts().replicas().stream()
              .filter(each -> !wrongBefore.get(each.nodeId()).contains(key))
              .allMatch(each ->
                  (offset.getAsLong() < each.logStartOffset() && !hasMetadata)
                      || isDamagedAt(offset.getAsLong(), each, partition));
    }

    private boolean isDamagedAt(long offset, ReplicaSummary replica, Assessment partition) {
      String directory = replica.name() + "/" + partition.partition() + "/";
      Optional<String> segment =
          cluster.files().keySet().stream()
              .filter(file -> file.startsWith(directory) && file.endsWith(".log"))
              .filter(file -> file.compareTo(directory + "%020d.log".formatted(offset)) <= 0)
              .max(Comparator.naturalOrder());
      return partition.findings(FindingKind.DAMAGED_BATCH).stream()
          .flatMap(each -> each.exhibits().stream())
          .anyMatch(each -> segment.filter(each.file().toString()::endsWith).isPresent());
    }

    /** Damage has destroyed the marker, and only a producer snapshot had ended the transaction. */
    private boolean isHeldBack(String key, List<Integer> given, Plan plan) {
      Assessment partition = plan.assessments().get(0);
      return has(plan, Set.of(Note.LIST_TRANSACTIONS))
          && !partition.findings(FindingKind.OPEN_ON_ALL_REPLICAS).isEmpty()
          && !partition.findings(FindingKind.DAMAGED_BATCH).isEmpty()
          && given.stream()
              .anyMatch(
                  id -> cluster.served().get(id).isStuck() && wrongBefore.get(id).contains(key));
    }

    private Set<String> wrong(Map<String, String> values) {
      return PlanFollower.wrongKeys(truth, values);
    }

    private String summary(Set<String> keys) {
      return "%d live and %d deleted keys, such as %s"
          .formatted(
              keys.stream().filter(truth::containsKey).count(),
              keys.stream().filter(key -> !truth.containsKey(key)).count(),
              keys.stream().limit(2).toList());
    }
  }
}
