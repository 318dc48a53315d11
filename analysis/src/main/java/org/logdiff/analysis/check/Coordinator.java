package org.logdiff.analysis.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import org.logdiff.analysis.replica.Replica;
import org.logdiff.analysis.replica.ReplicaSource;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.health.CopyTimes;
import org.logdiff.analysis.transaction.health.ReplicaFacts;
import org.logdiff.analysis.transaction.health.TransactionPass;
import org.logdiff.analysis.transaction.survey.Outlooks;
import org.logdiff.analysis.transaction.survey.RunningBrokers;
import org.logdiff.analysis.witness.ClusterMetadataLog;

/**
 * What {@code __transaction_state} in the given log dirs says, read once and only when a
 * transaction is open somewhere. Several threads may ask.
 */
final class Coordinator {
  private final List<Path> logDirs;
  private final BrokerNames names;
  private final CopyTimes copyTimes;
  private Outlooks outlooks;

  Coordinator(List<Path> logDirs, BrokerNames names) {
    this.logDirs = List.copyOf(logDirs);
    this.names = names;
    copyTimes = new CopyTimes(logDirs);
  }

  /** Judges the open transactions that may hang. Only for them is the log read a second time. */
  List<Outlooks.Judged> judge(
      ReplicaSource source,
      Replica replica,
      ClusterMetadataLog metadata,
      List<ProducerReplay.State> open,
      ProducerReplay replay)
      throws IOException {
    Set<Long> suspects =
        open.stream()
            .filter(
                producer ->
                    outlooks()
                            .mayShowHanging(
                                source.partition(), producer.producerId, producer.openEpoch)
                        || producer.endEpoch > producer.openEpoch
                        || replay
                            .gaps()
                            .intersects(producer.openLastOffset, replica.logEndOffset()))
            .map(producer -> producer.producerId)
            .collect(Collectors.toSet());
    if (suspects.isEmpty()) {
      return List.of();
    }
    ReplicaFacts facts =
        TransactionPass.over(replica, bytes -> {})
            .finish(
                copyTimes.inSyncUntilMs(replica, source.partition(), metadata), source.partition());
    return facts.open().stream()
        .filter(data -> suspects.contains(data.producerId()))
        .map(data -> outlooks().of(source, facts, data, true))
        .toList();
  }

  private synchronized Outlooks outlooks() {
    if (outlooks == null) {
      outlooks =
          new Outlooks(
              logDirs, producerId -> true, OptionalInt.empty(), RunningBrokers.NONE, names);
    }
    return outlooks;
  }

  /** What of it could not be read. */
  synchronized List<NotExamined> notes() {
    return outlooks == null ? List.of() : outlooks.coordinator().notes();
  }
}
