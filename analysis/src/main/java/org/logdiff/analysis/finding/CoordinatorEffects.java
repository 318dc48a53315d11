package org.logdiff.analysis.finding;

import java.util.Optional;
import org.logdiff.analysis.report.Effect;
import org.logdiff.format.message.InternalTopic;

/**
 * What a loss in one of Kafka's own topics does: a broker that comes to lead the partition loads it
 * and is the coordinator by what it finds there (sample {@code lost-group-offsets}).
 */
final class CoordinatorEffects {
  private CoordinatorEffects() {}

  /** A key is alive again; empty for topics of users. */
  static Optional<Effect> ofLostTombstone(String topic, String replica) {
    return InternalTopic.of(topic)
        .map(
            internal ->
                switch (internal) {
                  case CONSUMER_OFFSETS ->
                      "as group coordinator it has a deleted offset or group again: consumers may"
                          + " begin at an old offset";
                  case TRANSACTION_STATE ->
                      "as transaction coordinator it has an expired transactional id again";
                  default -> null;
                })
        .map(statement -> new Effect(replica, null, statement));
  }

  /** A transaction is open, or ended wrongly; empty where coordinators know none. */
  static Optional<Effect> ofOpenTransaction(String topic, String replica) {
    return InternalTopic.of(topic)
        .filter(internal -> internal == InternalTopic.CONSUMER_OFFSETS)
        .map(
            internal ->
                new Effect(
                    replica,
                    null,
                    "as group coordinator it waits for the end of the transaction: consumers of"
                        + " the groups whose offsets were sent in it get no committed offset"));
  }
}
