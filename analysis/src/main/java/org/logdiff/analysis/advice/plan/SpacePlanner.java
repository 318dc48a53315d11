package org.logdiff.analysis.advice.plan;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Broker;
import org.logdiff.analysis.diagnosis.assess.PartitionFacts;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.ReplicaEvidence;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * Makes one plan of what would free a broker's disk: faults first, then tuning, and last what costs
 * records that today's settings keep.
 */
public final class SpacePlanner {
  /**
   * Healthy topics always have something to tune; it is worth a step from this share of the
   * broker's bytes on.
   */
  private static final double LEAST_SHARE = 0.05;

  private static final Set<ActionType> TUNING =
      Set.of(
          SpaceAction.ROLL_FOR_RETENTION,
          SpaceAction.ROLL_FOR_COMPACTION,
          SpaceAction.WRITE_TO_ROLL,
          SpaceAction.LOWER_DIRTY_RATIO,
          SpaceAction.DIVIDE_RETENTION_BYTES);

  /** In this order. The step that makes room ends with the broker's start. */
  private static final List<ActionType> FIRST =
      List.of(
          SpaceAction.CHECK_UNSERVED_RECORDS,
          SpaceAction.CONFIRM_RETENTION,
          SpaceAction.ENLARGE_VOLUME_IF_FULL,
          SpaceAction.MAKE_ROOM,
          SpaceAction.ENLARGE_VOLUME,
          SpaceAction.CHECK_DAMAGE,
          SpaceAction.GIVE_SETTINGS,
          // A low throttle would block the other changes of the cleaner, and delay a restart.
          SpaceAction.SPEED_UP_CLEANER);

  /** Faults whose repair deletes only records that have expired. */
  private static final Set<ActionType> OVERDUE =
      Set.of(
          SpaceAction.RESTART_FOR_RETENTION,
          SpaceAction.FINISH_LOG_DIR_MOVE,
          SpaceAction.ADVANCE_HIGH_WATERMARK);

  /**
   * What one directory needs.
   *
   * @param directory its name, or {@link Assessment#LOG_DIR}
   * @param files relative to the log dir
   * @param findings that {@code start} will make because of this action
   * @param settings of its topic
   */
  public record Need(
      ActionType type,
      String directory,
      Path logDir,
      List<String> files,
      Relief relief,
      List<Finding> findings,
      List<ReplicaEvidence.Setting> settings) {
    public Need(ActionType type, String directory, Path logDir, List<String> files, Relief relief) {
      this(type, directory, logDir, files, relief, List.of(), List.of());
    }

    private String topic() {
      return TopicPartition.parse(directory).map(TopicPartition::topic).orElse(directory);
    }
  }

  private SpacePlanner() {}

  /**
   * @param brokerBytes of all that was examined
   */
  public static Plan of(EvidenceView view, Broker broker, List<Need> needs, long brokerBytes) {
    Map<String, Long> byTopic = new HashMap<>();
    needs.forEach(need ->
        byTopic.merge(need.type().id() + " " + need.topic(), need.relief().bytes(), Long::sum));
    Map<ActionType, Map<Path, Target>> targets = new LinkedHashMap<>();
    for (Need need : needs) {
      if (!TUNING.contains(need.type())
          || byTopic.get(need.type().id() + " " + need.topic()) >= LEAST_SHARE * brokerBytes) {
        targets
            .computeIfAbsent(need.type(), none -> new LinkedHashMap<>())
            .putIfAbsent(need.logDir().resolve(need.directory()), target(view, broker, need));
      }
    }
    List<Action> actions = new ArrayList<>();
    boolean makesRoom =
        targets.containsKey(SpaceAction.MAKE_ROOM)
            || targets.containsKey(SpaceAction.ENLARGE_VOLUME);
    targets.forEach((type, all) ->
        actions.add(new Action(type, phaseOf(type, makesRoom), broker, List.copyOf(all.values()))));
    actions.sort(
        Comparator.comparingInt(SpacePlanner::rank).thenComparingLong(action -> -bytes(action)));
    return Plan.of(
        actions.stream().map(action -> new Plan.Step(List.of(action), List.of())).toList(),
        List.of());
  }

  private static Phase phaseOf(ActionType type, boolean makesRoom) {
    if (makesRoom && type == SpaceAction.CHECK_UNSERVED_RECORDS) {
      // The plan of logdiff start ends with the broker's start, which must wait until there is
      // room.
      return Phase.KEEP_STOPPED;
    }
    // What is a remark beside a lost record is a step of its own here.
    return type instanceof Note ? Phase.DECIDE : type.phase();
  }

  private static Target target(EvidenceView view, Broker broker, Need need) {
    Path directory = need.logDir().resolve(need.directory());
    Assessment assessment =
        Assessment.of(
            PartitionFacts.ofDirectory(
                    SlimCopies.of(view),
                    need.directory(),
                    broker,
                    directory,
                    List.of(),
                    Placement.UNKNOWN)
                .withSettings(need.settings()));
    return new Target(
        assessment,
        assessment.replicas().get(0),
        need.findings(),
        List.of(),
        need.files(),
        need.type().preconditions(),
        need.relief());
  }

  private static int rank(Action action) {
    if (FIRST.contains(action.type())) {
      return FIRST.indexOf(action.type()) - FIRST.size();
    } else if (action.preconditions().contains(Precondition.RECORDS_NOT_NEEDED)
        && !OVERDUE.contains(action.type())) {
      return 2;
    } else if (action.type() == SpaceAction.LIMIT_COMPACTION_LAG) {
      return 3;
    }
    return TUNING.contains(action.type()) ? 1 : 0;
  }

  private static long bytes(Action action) {
    return action.targets().stream().mapToLong(target -> target.relief().bytes()).sum();
  }
}
