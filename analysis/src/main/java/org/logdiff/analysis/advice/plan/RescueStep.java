package org.logdiff.analysis.advice.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Broker;

/**
 * One step that gets exported or salvaged records back into the cluster. Only {@link RescuePlanner}
 * makes one. The ids of the steps are public in the JSON, and never change.
 */
public sealed interface RescueStep {
  /** As in {@code create-topic}. */
  String id();

  /** The starts, stops and waits of the step, in order. */
  default List<Operation> operations() {
    return List.of();
  }

  default boolean has(Operation.Type type) {
    return operations().stream().anyMatch(operation -> operation.type() == type);
  }

  /** Whether the step takes brokers down that may be running. */
  default boolean causesStop() {
    return this instanceof OfSalvage && has(Operation.Type.STOP);
  }

  /** The brokers that the step starts. */
  default Optional<Nodes> started() {
    return operations().stream().filter(Operation::starts).map(Operation::nodes).findFirst();
  }

  /** The files whose records the step produces, and which can then replace their keys' values. */
  default List<ExportedFile> overwriting() {
    return List.of();
  }

  /** Whether the step changes the cluster or a broker's files, apart from its starts. */
  default boolean changes() {
    return true;
  }

  default ActionType.Effect effect() {
    if (Stream.of(Stake.values()).anyMatch(stake -> stake.isRaisedBy(this))) {
      return ActionType.Effect.DESTROYS;
    }
    return changes() ? ActionType.Effect.CHANGES : ActionType.Effect.NONE;
  }

  /**
   * Saves the {@code -delete} directories of a topic where no broker erases them.
   *
   * @param assignment the replicas that the topic had, by partition; empty if they are unknown
   * @param stopped the brokers that have such directories, and are known to be down
   */
  record SaveDeletedTopic(String topic, List<List<Integer>> assignment, List<Broker> stopped)
      implements RescueStep {
    SaveDeletedTopic(String topic, Origin origin) {
      this(topic, origin.assignment(), origin.stopped());
    }

    @Override
    public List<Operation> operations() {
      return RescuePlanner.stop(stopped);
    }

    @Override
    public String id() {
      return "save-deleted-topic";
    }
  }

  /**
   * @param overrides settings that the topic gets in place of its own
   */
  record CreateTopic(String topic, Origin origin, Map<String, String> overrides)
      implements RescueStep {
    @Override
    public String id() {
      return "create-topic";
    }

    @Override
    public List<Operation> operations() {
      return RescuePlanner.start(Nodes.STOPPED);
    }
  }

  /**
   * A step of {@code export}.
   *
   * @param files that the step is about
   */
  record OfExport(
      ExportAction action,
      List<ExportedFile> files,
      ExportedFile.Producer producer,
      List<Operation> operations)
      implements RescueStep {
    /** Up to here it takes a few minutes at most to wait for each record's acknowledgement. */
    private static final int MOST_SENT_ONE_BY_ONE = 50_000;

    /** The brokers that have the files' partitions, and are known to be down. */
    public static List<Broker> stoppedWith(List<ExportedFile> files) {
      return files.stream().flatMap(file -> file.origin().stopped().stream()).distinct().toList();
    }

    public boolean awaitsEachRecord() {
      return files.stream().mapToLong(ExportedFile::records).sum() <= MOST_SENT_ONE_BY_ONE;
    }

    @Override
    public List<ExportedFile> overwriting() {
      return action == ExportAction.PRODUCE_RECORDS
          ? files.stream().filter(file -> SaveException.ofProducing(file).isEmpty()).toList()
          : List.of();
    }

    @Override
    public boolean changes() {
      return switch (action) {
        case MOVE_DELETED_SEGMENTS, PRODUCE_RECORDS -> true;
        case DO_NOT_PRODUCE_INTERNAL_RECORDS,
            DO_NOT_PRODUCE_SERVED_RECORDS,
            ACCEPT_REFUSED_RECORDS,
            CHECK_RETENTION ->
            false;
      };
    }

    public boolean isForDeletedTopics() {
      return files.stream().allMatch(file -> file.origin().topic() == Replacement.Topic.DELETED);
    }

    @Override
    public String id() {
      return ActionType.id(action.name());
    }
  }

  /** A step of {@code salvage}. */
  record OfSalvage(SalvageAction action, Replacement replacement, List<Operation> operations)
      implements RescueStep {
    @Override
    public boolean changes() {
      return switch (action) {
        case TURN_RETENTION_OFF, REPLACE_DIRECTORY, START_REPLACED_BROKERS -> true;
        // After this wait, the step turns retention off.
        case LEAVE_STOPPED -> has(Operation.Type.WAIT_UNTIL_RUNNING);
        case EXPORT_INSTEAD, DO_NOT_REPLACE, DECIDE_ON_DELETED_SEGMENTS, CHECK_OTHER_COPIES ->
            false;
      };
    }

    @Override
    public String id() {
      return ActionType.id(action.name());
    }
  }

  /** What is done with exported records. */
  enum ExportAction {
    DO_NOT_PRODUCE_INTERNAL_RECORDS,
    DO_NOT_PRODUCE_SERVED_RECORDS,
    ACCEPT_REFUSED_RECORDS,
    MOVE_DELETED_SEGMENTS,
    CHECK_RETENTION,
    PRODUCE_RECORDS
  }

  /** What is done with a salvaged directory. */
  enum SalvageAction {
    EXPORT_INSTEAD,
    DO_NOT_REPLACE,
    DECIDE_ON_DELETED_SEGMENTS,
    CHECK_OTHER_COPIES,
    TURN_RETENTION_OFF,
    REPLACE_DIRECTORY,
    START_REPLACED_BROKERS,
    /** Another plan starts the broker, after further repairs. */
    LEAVE_STOPPED
  }
}
