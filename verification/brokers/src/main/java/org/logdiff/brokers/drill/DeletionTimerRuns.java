package org.logdiff.brokers.drill;

import static org.logdiff.brokers.drill.PreparedClusters.ACCOUNTS;
import static org.logdiff.brokers.drill.PreparedClusters.ORDERS;

import java.time.Duration;
import java.time.Instant;

/**
 * A topic is deleted, and the running broker erases its directories after Kafka's default delay.
 * The other drills have a delay of an hour, so they do not show whether the broker survives that.
 */
final class DeletionTimerRuns implements Mishap {
  private static final Duration DELAY = Duration.ofMinutes(1);

  /** For the broker to notice a failed log dir. */
  private static final Duration MARGIN = Duration.ofSeconds(10);

  private final boolean asksStart;
  private String topic;
  private Instant deleted;

  /**
   * @param asksStart whether the operator asks if the running broker may be restarted, instead of
   *     exporting the topic
   */
  DeletionTimerRuns(boolean asksStart) {
    this.asksStart = asksStart;
  }

  @Override
  public void whileRunning(Scene scene) throws Exception {
    topic = scene.take(ORDERS, ACCOUNTS).topic();
    scene.cluster.broker.settings.put(BrokerSettings.DELETE_DELAY, Long.toString(DELAY.toMillis()));
    scene.cluster.startAll();
    scene.cluster.delete(topic);
    deleted = Instant.now();
  }

  @Override
  public void respond(Scene scene, Operator operator) throws Exception {
    if (asksStart) {
      operator.follow(operator.askStart(scene.cluster.broker));
    } else {
      operator.topicWasDeletedAndNoBrokerMayStop(topic);
    }
  }

  @Override
  public void verify(Scene scene) throws Exception {
    Instant due = deleted.plus(DELAY).plus(MARGIN);
    scene.cluster.await("the delay is over", () -> Instant.now().isAfter(due));
    scene.cluster.awaitDeletions();
  }
}
