package org.logdiff.brokers.application;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.logdiff.brokers.cluster.Control;
import org.logdiff.brokers.cluster.KafkaTools;

/**
 * Reverts each change of a topic's settings within a second, as Strimzi's Topic Operator is
 * documented to do. It holds still while its stand-in for kubectl has annotated the topic.
 */
public final class RevertingOperator implements AutoCloseable {
  private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger reversions = new AtomicInteger();
  private final Path annotation;

  /**
   * @param tools the directory on the PATH that gets the stand-in
   */
  public RevertingOperator(Control control, String topic, Path tools) throws Exception {
    annotation = tools.resolve("annotation");
    KafkaTools.writeScript(
        tools.resolve("kubectl"),
        """
        case $* in
          *' get '*)
            echo '{"items": [{"metadata": {"name": "%1$s", "annotations": {'
            [ ! -e '%2$s' ] || echo '"strimzi.io/pause-reconciliation": "true"'
            echo '}}}]}' ;;
          *' annotate '*=true) echo true >'%2$s' ;;
          *' annotate '*-) rm '%2$s' ;;
        esac
        """
            .formatted(topic, annotation));
    Map<String, String> wanted = control.topicConfig(topic);
    var unused =
        thread.scheduleWithFixedDelay(
            () -> reconcile(control, topic, wanted), 0, 1, TimeUnit.SECONDS);
  }

  private void reconcile(Control control, String topic, Map<String, String> wanted) {
    try {
      Map<String, String> now = control.topicConfig(topic);
      if (!isPaused() && !now.equals(wanted)) {
        control.replaceTopicConfig(topic, wanted);
        reversions.incrementAndGet();
      }
    } catch (Exception e) {
      System.out.println("the operator will try again: " + e);
    }
  }

  public boolean isPaused() {
    return Files.exists(annotation);
  }

  public int reversions() {
    return reversions.get();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
