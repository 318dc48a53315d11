package org.logdiff.repair.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.cluster.TopicState;

/** The ACLs that a script needs. The brokers list those that this client has (KIP-430). */
public record Rights(Run run) {
  /**
   * @param topic empty for the cluster
   */
  private record Acl(AclOperation operation, String topic) {
    String inWords() {
      return "  " + name() + " on " + (topic.isEmpty() ? "the cluster" : "topic " + topic);
    }

    String grant() {
      return "  kafka-acls.sh --bootstrap-server HOST:PORT --command-config ADMIN.PROPERTIES --add --allow-principal User:NAME --operation "
          + name()
          + (topic.isEmpty() ? " --cluster" : " --topic " + topic);
    }

    String name() {
      return Stream.of(operation.name().split("_", -1))
          .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
          .collect(Collectors.joining());
    }
  }

  private static final Acl DESCRIBE_CLUSTER = new Acl(AclOperation.DESCRIBE, "");
  private static final Acl ALTER_CLUSTER = new Acl(AclOperation.ALTER, "");

  /** Stops with a list of all that are missing. */
  public void check() {
    List<Acl> missing = Lists.those(needed(), acl -> !has(acl));
    if (missing.isEmpty()) {
      return;
    }
    List<String> lines = new ArrayList<>(List.of("This client lacks these ACLs:"));
    missing.forEach(acl -> lines.add(acl.inWords()));
    lines.add("An administrator can grant them with:");
    missing.forEach(acl -> lines.add(acl.grant()));
    if (missing.contains(ALTER_CLUSTER)) {
      lines.add(
          "Some managed services grant nobody Alter on the cluster, or do not support reassignments.");
      lines.addAll(otherWays());
    }
    throw new Stop("ACLs are missing. This run has changed nothing.", lines);
  }

  /** The repairs that are left on a cluster that refuses reassignments. */
  public List<String> otherWays() {
    return Stream.concat(
            Stream.of("Without reassignments, these ways are left:"),
            run.plan.otherWays().stream().map(way -> "  " + way))
        .toList();
  }

  /** For a client that cannot even see which of them it has. */
  List<String> allInWords() {
    return Stream.concat(
            Stream.of("The script needs these ACLs:"), needed().stream().map(Acl::inWords))
        .toList();
  }

  private boolean has(Acl acl) {
    return (acl.topic().isEmpty()
            ? run.cluster().allowed()
            : run.picture.topics().get(acl.topic()).allowed())
        .contains(acl.operation());
  }

  private Set<Acl> needed() {
    Set<Acl> acls = new TreeSet<>(Comparator.comparing(Acl::name).thenComparing(Acl::topic));
    Set<String> planned = run.plan.origin().topicIds().keySet();
    acls.addAll(on(planned, AclOperation.DESCRIBE_CONFIGS));
    if (run.plan.kind() != RepairPlan.Kind.PLAN) {
      acls.addAll(on(planned, AclOperation.READ, AclOperation.WRITE));
    }
    run.plan.steps().forEach(step -> acls.addAll(of(step)));
    run.plan
        .samples()
        .forEach((partition, sample) ->
            acls.addAll(sample.canRebuild() ? toRebuild(List.of(partition.topic())) : List.of()));
    acls.removeIf(acl -> !acl.topic().isEmpty() && !planned.contains(acl.topic()));
    return acls;
  }

  /** The ACL Write is checked once keys are decided, because the answer none does without it. */
  private List<Acl> of(Step step) {
    List<String> topics = step.topics().isEmpty() ? Lists.topics(step.targets()) : step.topics();
    return switch (step.task()) {
      case MOVE_LEADERSHIP, RESTORE_PREFERRED_LEADERS -> List.of(DESCRIBE_CLUSTER, ALTER_CLUSTER);
      case PAUSE_COMPACTION,
          RESUME_COMPACTION,
          RESUME_AFTER_MARKER,
          RESUME_AFTER_MARKER_AND_COMPARISON ->
          on(topics, AclOperation.ALTER_CONFIGS, AclOperation.READ);
      case SAVE_COPIES, SAVE_VALUES, SAVE_DISPUTED_VALUES, FINISH_KEYS, COMPARE ->
          on(topics, AclOperation.READ);
      case REBUILD_BY_REASSIGNMENT, REBUILD -> toRebuild(topics);
      case REBUILD_ON_DISK -> toCopy(topics);
      case DELETE_KEYS -> on(topics, AclOperation.READ, AclOperation.WRITE);
      default -> List.of();
    };
  }

  private List<Acl> toRebuild(List<String> topics) {
    return Stream.concat(Stream.of(DESCRIBE_CLUSTER, ALTER_CLUSTER), toCopy(topics).stream())
        .toList();
  }

  /** Unclean elections are switched off during a copy. */
  private List<Acl> toCopy(List<String> topics) {
    Map<String, TopicState> described = run.picture.topics();
    List<String> unclean =
        Lists.those(
            topics,
            each -> described.containsKey(each) && described.get(each).allowsUncleanElections());
    return Stream.concat(
            on(unclean, AclOperation.ALTER_CONFIGS).stream(), toThrottle(topics).stream())
        .toList();
  }

  private List<Acl> toThrottle(List<String> topics) {
    return run.arguments.throttleBytesPerSecond().isEmpty()
        ? List.of()
        : Stream.concat(
                Stream.of(DESCRIBE_CLUSTER, new Acl(AclOperation.ALTER_CONFIGS, "")),
                on(topics, AclOperation.ALTER_CONFIGS).stream())
            .toList();
  }

  private static List<Acl> on(Collection<String> topics, AclOperation... operations) {
    return topics.stream()
        .flatMap(topic -> Stream.of(operations).map(operation -> new Acl(operation, topic)))
        .toList();
  }
}
