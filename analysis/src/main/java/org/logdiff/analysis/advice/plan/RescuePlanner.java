package org.logdiff.analysis.advice.plan;

import static org.logdiff.analysis.advice.plan.Operation.Type.KEEP_STOPPED;
import static org.logdiff.analysis.advice.plan.Operation.Type.SIMULATE_START;
import static org.logdiff.analysis.advice.plan.Operation.Type.START;
import static org.logdiff.analysis.advice.plan.Operation.Type.STOP;
import static org.logdiff.analysis.advice.plan.Operation.Type.WAIT_UNTIL_RUNNING;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.RescueStep.ExportAction;
import org.logdiff.analysis.advice.plan.RescueStep.SalvageAction;
import org.logdiff.analysis.diagnosis.assess.Broker;

/** Decides how the records that {@code export} or {@code salvage} has written get back. */
public final class RescuePlanner {
  private RescuePlanner() {}

  /**
   * The steps that produce exported records again. No broker has to be stopped for them.
   *
   * @param wantsDeleted whether the user has asked for deleted records
   */
  public static RescuePlan ofExport(
      List<ExportedFile> all, ExportedFile.Producer producer, boolean wantsDeleted) {
    return new RescuePlan(exportSteps(all, producer, wantsDeleted));
  }

  private static List<RescueStep> exportSteps(
      List<ExportedFile> all, ExportedFile.Producer producer, boolean wantsDeleted) {
    Map<String, Origin> topics = new TreeMap<>();
    all.forEach(file -> topics.putIfAbsent(file.topic(), file.origin()));
    List<RescueStep> steps = new ArrayList<>();
    topics.forEach((topic, origin) -> {
      if (origin.needsSaving()) {
        steps.add(new RescueStep.SaveDeletedTopic(topic, origin));
      }
    });
    List<ExportedFile> withRecords = all.stream().filter(file -> file.records() > 0).toList();
    if (producer == ExportedFile.Producer.NONE || withRecords.isEmpty()) {
      return steps;
    }
    if (all.stream().anyMatch(file -> file.topic().startsWith("__"))) {
      return List.of(step(ExportAction.DO_NOT_PRODUCE_INTERNAL_RECORDS, all, producer));
    }
    if (wantsDeleted && all.stream().allMatch(file -> file.origin().isServed())) {
      return List.of(step(ExportAction.DO_NOT_PRODUCE_SERVED_RECORDS, all, producer));
    }
    if (!all.stream().allMatch(ExportedFile::isComplete)) {
      steps.add(step(ExportAction.ACCEPT_REFUSED_RECORDS, all, producer));
    }
    List<ExportedFile> ofDeletedSegments =
        all.stream()
            .filter(file -> isOfDeletedSegments(file.topic(), topics.get(file.topic())))
            .toList();
    if (!ofDeletedSegments.isEmpty()) {
      // The plan of logdiff start would put the segments back, beside the produced records.
      steps.add(step(ExportAction.MOVE_DELETED_SEGMENTS, ofDeletedSegments, producer));
    }
    topics.forEach((topic, origin) -> {
      if (origin.topic() == Replacement.Topic.DELETED) {
        steps.add(new RescueStep.CreateTopic(topic, origin, Map.of()));
      } else if (isOfDeletedSegments(topic, origin)) {
        List<ExportedFile> own = all.stream().filter(file -> file.topic().equals(topic)).toList();
        steps.add(step(ExportAction.CHECK_RETENTION, own, producer));
      }
    });
    steps.add(step(ExportAction.PRODUCE_RECORDS, withRecords, producer));
    return steps;
  }

  private static boolean isOfDeletedSegments(String topic, Origin origin) {
    return origin.topic() != Replacement.Topic.DELETED
        && origin.hasDeletedRecords()
        && !topic.isEmpty();
  }

  private static RescueStep step(
      ExportAction action, List<ExportedFile> files, ExportedFile.Producer producer) {
    return new RescueStep.OfExport(
        action,
        files,
        producer,
        action == ExportAction.MOVE_DELETED_SEGMENTS
            ? Stream.concat(
                    stop(RescueStep.OfExport.stoppedWith(files)).stream(),
                    start(Nodes.STOPPED).stream())
                .toList()
            : List.of());
  }

  /**
   * The steps that put a salvaged directory in place.
   *
   * @param keepsStopped whether another plan starts the broker, after further repairs
   */
  public static RescuePlan ofSalvage(Replacement replacement, boolean keepsStopped) {
    return new RescuePlan(salvageSteps(replacement, keepsStopped));
  }

  private static List<RescueStep> salvageSteps(Replacement replacement, boolean keepsStopped) {
    if (!replacement.objections().isEmpty()) {
      return List.of(step(SalvageAction.DO_NOT_REPLACE, replacement));
    }
    String topic = replacement.partition().topic();
    List<RescueStep> steps = new ArrayList<>();
    if (replacement.deletedLeftOut().isPresent()) {
      steps.add(step(SalvageAction.DECIDE_ON_DELETED_SEGMENTS, replacement));
    }
    if (replacement.nodesNotGiven().map(nodes -> !nodes.isEmpty()).orElse(true)) {
      steps.add(step(SalvageAction.CHECK_OTHER_COPIES, replacement));
    }
    if (replacement.origin().needsSaving()) {
      steps.add(new RescueStep.SaveDeletedTopic(topic, replacement.origin()));
    }
    boolean turnsRetentionOff = !replacement.createsTopic() && replacement.turnsRetentionOff();
    if (replacement.createsTopic()) {
      steps.add(new RescueStep.CreateTopic(topic, replacement.origin(), noRetention()));
    } else if (turnsRetentionOff) {
      steps.add(step(SalvageAction.TURN_RETENTION_OFF, replacement));
    }
    steps.add(
        new RescueStep.OfSalvage(
            SalvageAction.REPLACE_DIRECTORY, replacement, List.of(STOP.of(replacement.nodes()))));
    List<Operation> last = new ArrayList<>();
    if (!keepsStopped) {
      last.addAll(start(replacement.nodes()));
    } else {
      last.add(KEEP_STOPPED.of(Nodes.of(replacement.brokers().get(0).broker())));
      if (replacement.brokers().size() > 1) {
        last.addAll(start(Nodes.STOPPED_AND_NOT_KEPT));
      }
    }
    if (turnsRetentionOff) {
      last.add(WAIT_UNTIL_RUNNING.of(Nodes.ALL));
    }
    steps.add(
        new RescueStep.OfSalvage(
            keepsStopped ? SalvageAction.LEAVE_STOPPED : SalvageAction.START_REPLACED_BROKERS,
            replacement,
            last));
    return steps;
  }

  /** The way back for the same records that stops no broker; empty if there is none. */
  public static RescuePlan withoutDowntime(Replacement replacement) {
    return new RescuePlan(
        replacement.export().isEmpty()
            ? List.of()
            : List.of(step(SalvageAction.EXPORT_INSTEAD, replacement)));
  }

  /** The settings with which a topic keeps old records until its consumers have them. */
  public static Map<String, String> noRetention() {
    return new TreeMap<>(Map.of("retention.ms", "-1", "retention.bytes", "-1"));
  }

  private static RescueStep step(SalvageAction action, Replacement replacement) {
    return new RescueStep.OfSalvage(action, replacement, List.of());
  }

  static List<Operation> stop(List<Broker> brokers) {
    return brokers.isEmpty() ? List.of() : List.of(STOP.of(Nodes.of(brokers)));
  }

  static List<Operation> start(Nodes nodes) {
    return List.of(SIMULATE_START.of(nodes), START.of(nodes));
  }
}
