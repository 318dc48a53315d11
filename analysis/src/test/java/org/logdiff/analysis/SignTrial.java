package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.model.Codec;
import org.logdiff.analysis.model.ControllerNote;
import org.logdiff.analysis.model.Event;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.Loss;
import org.logdiff.analysis.model.ReplicaState;
import org.logdiff.analysis.model.Witnessed;
import org.logdiff.analysis.model.Write;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Trust;

/**
 * Tries the {@link Signs} on one life. What a sign concludes is given to the comparison as the
 * operator's word, so the comparison's own rules say what follows from it.
 */
final class SignTrial {
  /** A sign, and the histories on which it is tried. */
  enum Sign {
    /** No leader epoch is skipped, so no election was unclean. */
    NO_SKIPPED_EPOCH,
    /** The same, in histories whose unclean elections all follow an epoch without a leader. */
    NO_SKIPPED_EPOCH_WITH_SETTING_OFF,
    /** Only one replica has extra keys, so the others missed nothing in an outage. */
    ONE_SIDED,
    /** The same, also in a second partition, of which a key is deleted in every outage. */
    ONE_SIDED_IN_TWO_PARTITIONS,
    /** Both of the last, which together are the answer to all questions about the past. */
    NO_SKIPPED_EPOCH_AND_ONE_SIDED,
    /**
     * Two of three replicas lack the values and none was rebuilt, so they did not both miss an
     * ABORT. The model has neither min.insync.replicas nor file times, so this is tried on
     * histories without a write to a lone leader, and knows of every rebuild.
     */
    MIN_ISR,
    /** The same, if the file times hide a rebuild. */
    MIN_ISR_WITHOUT_FILE_TIMES,
    /** No absence that was shorter than the bound of the delete horizons has cost anything. */
    DELETE_HORIZONS
  }

  /** What the errors of a report say first. */
  enum FirstCause {
    /** They name every replica that lacks something, and no correct one. */
    TRUE,
    /**
     * They leave out a replica that lacks something, as they do if two causes are equally likely.
     */
    OPEN,
    /** They name a correct replica. */
    FALSE
  }

  /** A conclusion, in the terms of {@code --no-unclean-election}, {@code --away} and so on. */
  record Premise(boolean isClean, Optional<Integer> onlyAway, long retentionMs) {
    static final Premise NONE = new Premise(false, Optional.empty(), 0);
    static final Premise CLEAN = new Premise(true, Optional.empty(), 0);

    static Premise away(int nodeId, boolean isClean) {
      return new Premise(isClean, Optional.of(nodeId), 0);
    }

    static Premise retention(long ms) {
      return new Premise(false, Optional.empty(), ms);
    }

    OperatorStatement statement() {
      return new OperatorStatement(
          isClean, onlyAway.map(node -> List.of(new OperatorStatement.Outage("" + node))));
    }

    GivenConfig config() {
      return retentionMs == 0
          ? GivenConfig.NONE
          : assertDoesNotThrow(() -> GivenConfig.of(List.of("delete.retention.ms=" + retentionMs)));
    }
  }

  /**
   * What came of a sign that applies.
   *
   * @param isRight whether its conclusion is true in the history
   * @param decides whether the partition is decided if the sign is a proof
   * @param trustsWrong whether a wrong replica is then called correct
   * @param firstCause if the sign ranks the causes
   */
  record Outcome(boolean isRight, boolean decides, boolean trustsWrong, FirstCause firstCause) {}

  private final RealLife life;
  private final Witnessed past;
  private final Knowledge knowledge;
  private final HarmCheck truth;
  private final ComparisonReport report;
  private final Signs signs;
  private final Map<Premise, ComparisonReport> reports = new HashMap<>();

  SignTrial(RealLife life, Knowledge knowledge) {
    this.life = life;
    this.knowledge = knowledge;
    past = life.witnessed();
    truth = new HarmCheck(life.aftermath());
    try (MemoryDirectory directory = directory()) {
      report = ComparedHistory.compare(life.logDirs(directory.path()), OperatorStatement.NONE);
      signs = Signs.of(partition(report));
    }
  }

  private MemoryDirectory directory() {
    return new MemoryDirectory(life.files(knowledge), life.aftermath().nowMs());
  }

  private static PartitionReport partition(ComparisonReport report) {
    return report.partitions().get(0);
  }

  boolean isUndecided() {
    return DeadEnd.of(truth, partition(report)).isPresent();
  }

  FirstCause firstCause() {
    return firstCause(report);
  }

  private FirstCause firstCause(ComparisonReport answer) {
    if (truth.kindsOfProblems(answer).stream()
        .anyMatch(kind -> kind.startsWith(HarmCheck.Harm.BLAMES_SOUND.name()))) {
      return FirstCause.FALSE;
    }
    List<String> blamed = blamed(partition(answer));
    return truth.lacking().stream()
            .allMatch(replica -> blamed.contains(replica) || truth.mayStillCatchUp(replica))
        ? FirstCause.TRUE
        : FirstCause.OPEN;
  }

  static List<String> blamed(PartitionReport partition) {
    return partition.findings().stream()
        .filter(finding -> finding.severity() == Severity.ERROR && HarmCheck.blames(finding))
        .map(Finding::replica)
        .distinct()
        .toList();
  }

  /** Empty if the sign does not apply. */
  Optional<Outcome> outcome(Sign sign) {
    Optional<Integer> holder = signs.onlyHolder();
    return switch (sign) {
      case NO_SKIPPED_EPOCH ->
          signs.skipsEpoch()
              ? Optional.empty()
              : Optional.of(outcome(Premise.CLEAN, wereElectionsClean()));
      case NO_SKIPPED_EPOCH_WITH_SETTING_OFF ->
          outcome(Sign.NO_SKIPPED_EPOCH).filter(any -> !wasSettingOn());
      case ONE_SIDED -> holder.map(node -> outcome(Premise.away(node, false), missedAlone(node)));
      case ONE_SIDED_IN_TWO_PARTITIONS ->
          outcome(Sign.ONE_SIDED).filter(any -> isOneSidedInSecondPartition());
      case NO_SKIPPED_EPOCH_AND_ONE_SIDED ->
          holder
              .filter(any -> !signs.skipsEpoch() && isOneSidedInSecondPartition())
              .map(node ->
                  outcome(Premise.away(node, true), wereElectionsClean() && missedAlone(node)));
      case MIN_ISR -> outcome(Sign.MIN_ISR_WITHOUT_FILE_TIMES).filter(any -> !wasAnyRebuilt());
      case MIN_ISR_WITHOUT_FILE_TIMES ->
          holder
              .filter(any -> life.aftermath().replicas().size() == 3 && !hasLoneLeaderWritten())
              .map(node -> outcome(Premise.away(node, false), !haveTwoLostOneMarker()));
      case DELETE_HORIZONS ->
          Optional.of(signs.leastRetentionMs())
              .filter(ms -> ms > 0)
              .map(ms -> outcome(Premise.retention(ms), wasRetentionAtLeast(ms)));
    };
  }

  private Outcome outcome(Premise premise, boolean isRight) {
    ComparisonReport answer = reports.computeIfAbsent(premise, this::compare);
    return new Outcome(
        isRight,
        DeadEnd.of(truth, partition(answer)).isEmpty(),
        Trust.of(partition(answer)).right().stream().anyMatch(truth.lacking()::contains),
        firstCause(answer));
  }

  private ComparisonReport compare(Premise premise) {
    try (MemoryDirectory directory = directory()) {
      return ComparedHistory.compare(
          life.logDirs(directory.path()), premise.statement(), premise.config());
    }
  }

  /** Of those after the oldest value on which the replicas disagree. */
  private boolean wereElectionsClean() {
    int epoch = 0;
    int leader = 1;
    for (ControllerNote note : past.controllerNotes()) {
      if (note instanceof ControllerNote.LeaderEpochBumped) {
        epoch++;
      } else if (note instanceof ControllerNote.PartitionState state && state.leader() != leader) {
        leader = state.leader();
        epoch++;
        if (state.isRecovering() && epoch > signs.firstEpoch()) {
          return false;
        }
      }
    }
    return true;
  }

  private boolean wasSettingOn() {
    return life.history().events().stream()
        .anyMatch(event -> event instanceof Event.ElectUncleanly election && election.isAtOnce());
  }

  private boolean missedAlone(int nodeId) {
    return truth.lacking().equals(Set.of("kafka" + nodeId));
  }

  /** That partition has the same leaders and cleaner passes, which flatters the sign. */
  private boolean isOneSidedInSecondPartition() {
    List<Event> events = new ArrayList<>();
    for (Event event : life.history().events()) {
      String key = "d" + events.size();
      events.addAll(
          event instanceof Event.Leave
              ? List.of(append(new Write(key, "v")), event, append(new Write(key, null)))
              : List.of(event));
    }
    return with(life, events)
        .map(second -> Signs.holders(partition(second.compare(knowledge))))
        .filter(signs.holders()::containsAll)
        .isPresent();
  }

  private boolean wasAnyRebuilt() {
    List<Integer> nodes = life.aftermath().replicas().stream().map(ReplicaState::nodeId).toList();
    return past.copyings().stream().anyMatch(copying -> nodes.contains(copying.nodeId()));
  }

  private boolean hasLoneLeaderWritten() {
    int alone = -1;
    long end = 0;
    for (int i = 0; i < past.controllerNotes().size(); i++) {
      if (past.controllerNotes().get(i) instanceof ControllerNote.PartitionState state) {
        if (alone >= 0 && logEnd(i, alone) > end) {
          return true;
        }
        alone = state.isr().size() == 1 ? state.leader() : -1;
        end = logEnd(i, alone);
      }
    }
    return alone >= 0 && life.aftermath().replica(alone).logEndOffset() > end;
  }

  private long logEnd(int note, int nodeId) {
    return past.logEnds().get(note).containsKey(nodeId)
        ? past.logEnds().get(note).get(nodeId).offset()
        : 0;
  }

  private boolean haveTwoLostOneMarker() {
    List<Loss> lost =
        life.aftermath().truth().losses().stream()
            .filter(loss -> !loss.kind().isOfTombstone())
            .toList();
    return lost.stream()
        .anyMatch(one ->
            lost.stream()
                .anyMatch(
                    other -> one.offset() == other.offset() && one.replica() != other.replica()));
  }

  private boolean wasRetentionAtLeast(long ms) {
    return past.absences().stream().allMatch(away -> past.shortestRetentionMs(away) >= ms);
  }

  /**
   * The same life, copied right after a cleaner pass over a new tombstone. The generated histories
   * end with a wait, after which no delete horizon is ahead.
   */
  static Optional<RealLife> withFreshHorizons(RealLife life) {
    List<Event> events = new ArrayList<>(life.history().events());
    events.add(append(new Write("fresh", null)));
    events.add(new Event.Roll(Event.ALL));
    events.add(new Event.Pass(Event.ALL));
    return with(life, events);
  }

  private static Event append(Write write) {
    return new Event.Append("", List.of(write), Codec.NONE);
  }

  /** Empty if the added events make a later one impossible. */
  private static Optional<RealLife> with(RealLife life, List<Event> events) {
    History history = life.history();
    try {
      return Optional.of(life.with(new History(history.config(), history.replicas(), events)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
