package org.logdiff.repair.commit;

import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.logdiff.cli.console.Console;
import org.logdiff.repair.cluster.Clients;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.cluster.KafkaCluster;
import org.logdiff.repair.run.DirectCommand;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.run.Variables;
import org.logdiff.repair.writer.CommitMarker;

/** The command {@code commit}. */
public final class Commit extends DirectCommand {
  private static final String OPERANDS = "HOST:PORT CLIENT.PROPERTIES TOPIC PARTITION START_OFFSET";

  public static final String USAGE =
      """
      usage: logdiff-repair commit %s

      Writes a COMMIT marker for the transaction that begins at START_OFFSET, as
      kafka-transactions.sh abort writes an ABORT marker. That cannot be undone, so run this only
      where a plan of logdiff says so. It writes nothing unless every replica is in the ISR and has
      the transaction open, and the producer runs no transaction in the partition.

      Besides the ACLs of an abort, it needs Describe on all transactional ids, on the topic
      __transaction_state and on the cluster. CLIENT.PROPERTIES may be /dev/null.

      Variables:
        STATE_DIR        has repair.log (default: a directory for the cluster in ~/.local/state/logdiff)
        READ_TIMEOUT_MS  how long to wait for the first answer of a broker (default: 15000)
        FETCH_OPTIONS    such as --class-path for a login plug-in

      The exit status is 0 if the marker was written, and 1 if not.
      """
          .formatted(OPERANDS);

  public Commit(List<String> words, Console console, Variables variables) {
    super("commit", words, console, variables);
  }

  @Override
  protected void carryOut() throws IOException {
    if (words.size() != 5
        || !words.get(3).matches("\\d{1,9}")
        || !words.get(4).matches("\\d{1,18}")) {
      throw new Stop("the arguments are " + OPERANDS + ".");
    }
    TopicPartition partition = new TopicPartition(words.get(2), Integer.parseInt(words.get(3)));
    long startOffset = Long.parseLong(words.get(4));
    Clients clients = new Clients(settings());
    try (Cluster cluster = new KafkaCluster(clients, variables.readTimeout())) {
      openLog(cluster);
      CommitMarker marker = new HangingTransaction(clients.admin(), partition).find(startOffset);
      logChange(
          "%s: writes a COMMIT marker for the records of producer %s from offset %s on"
              .formatted(partition, marker.producer().producerId(), startOffset));
      try {
        marker.send(clients);
      } catch (AuthorizationException e) {
        throw new Stop("the request was denied. It needs the ACLs of kafka-transactions.sh abort.");
      }
      conclude("Committed the transaction from offset %s in %s.".formatted(startOffset, partition));
    }
  }

  @Override
  protected String afterChange() {
    return "No broker has acknowledged the marker";
  }
}
