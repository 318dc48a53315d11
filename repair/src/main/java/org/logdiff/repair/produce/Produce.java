package org.logdiff.repair.produce;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.logdiff.cli.console.Console;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.cluster.TopicState;
import org.logdiff.repair.run.DirectCommand;
import org.logdiff.repair.run.Outside;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.run.Variables;
import org.logdiff.repair.writer.KeyWriter;
import org.logdiff.repair.writer.SequenceWriter;

/** The command {@code produce}. */
public final class Produce extends DirectCommand {
  private static final String DELETING = "--delete-new-keys";
  private static final String OPERANDS =
      "HOST:PORT CLIENT.PROPERTIES FILE [UNDONE_FILE [" + DELETING + "]]";
  private static final Duration USUAL_PATIENCE = Duration.ofMinutes(1);
  private static final Map<AclOperation, String> ACLS =
      Map.of(AclOperation.READ, "Read", AclOperation.DESCRIBE_CONFIGS, "DescribeConfigs");

  public static final String USAGE =
      """
      usage: logdiff-repair produce %s

      Produces a JSON export of logdiff again. That cannot be undone. It skips the records that the
      log has, so it can be run again. In a compacted topic it also skips each key that has a newer
      record, and asks before it produces a key that may have been deleted since.

        UNDONE_FILE        restores only the keys whose latest record is one of this file, after a yes
        --delete-new-keys  also deletes those that have no record in FILE, and needs no such yes

      It needs the ACLs Read, Write and DescribeConfigs on the topics. CLIENT.PROPERTIES may be
      /dev/null.

      Variables:
        STATE_DIR        has repair.log (default: a directory for the cluster in ~/.local/state/logdiff)
        WAIT_SECONDS     how long to wait for an open transaction (default: 60)
        READ_TIMEOUT_MS  how long to wait for a broker or a record (default: 15000)
        FETCH_OPTIONS    such as --class-path for a login plug-in

      The exit status is 0 if each record was produced or skipped, and 1 if not.
      """
          .formatted(OPERANDS);

  private final Outside outside;

  public Produce(List<String> words, Console console, Variables variables, Outside outside) {
    super("produce", words, console, variables);
    this.outside = outside;
  }

  @Override
  protected void carryOut() throws IOException {
    boolean deletes = words.size() == 5 && words.getLast().equals(DELETING);
    if (!deletes && (words.size() < 3 || words.size() > 4 || words.contains(DELETING))) {
      throw new Stop("the arguments are " + OPERANDS + ". " + Replay.ONE_AT_A_TIME);
    } else if (words.get(1).endsWith(".jsonl")) {
      // Any text passes for a properties file, so that export would be left out without a word.
      throw new Stop(
          words.get(1)
              + " stands in the place of CLIENT.PROPERTIES. Give /dev/null there if the client needs no properties.");
    }
    Duration patience =
        variables.get("WAIT_SECONDS").isPresent() ? variables.longWait() : USUAL_PATIENCE;
    Optional<Path> undone = words.stream().skip(3).findFirst().map(Path::of);
    Replay replay = new Replay(Path.of(words.get(2)), undone, deletes, this::say);
    try (Cluster cluster = outside.connect(settings(), variables.readTimeout())) {
      Path journal = openLog(cluster).resolve("produce");
      checkPartitions(cluster, replay.partitions());
      try (SequenceWriter writer =
          new KeyWriter(cluster.leaders(), journal, patience, patience, this::say, this::logChange)
              .sequences()) {
        conclude(replay.run(cluster.leaders(), writer, patience, this::askYesOrNo));
      }
    }
  }

  private static void checkPartitions(Cluster cluster, Set<TopicPartition> partitions) {
    Map<String, TopicState> topics =
        cluster.describe(partitions.stream().map(TopicPartition::topic).distinct().toList());
    for (TopicPartition partition : partitions) {
      TopicState topic = topics.get(partition.topic());
      if (topic == null || !topic.partitions().containsKey(partition)) {
        throw new Stop("there is no " + partition + ", or this user may not describe it.");
      }
      ACLS.forEach((operation, name) -> {
        if (!topic.allowed().contains(operation)) {
          throw new Stop(
              "this user lacks the ACL %s on topic %s.".formatted(name, partition.topic()));
        }
      });
    }
  }

  @Override
  protected String afterChange() {
    return "Some records were not written";
  }
}
