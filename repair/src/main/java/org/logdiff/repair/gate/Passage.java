package org.logdiff.repair.gate;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.repair.Route;

/**
 * What the gate has made of the answers. While the change needs an approval, it has neither routes
 * nor rows.
 *
 * @param code names the change
 * @param rows the writer's file
 * @param written the partitions of those rows
 * @param undecided the partitions that have a key without a decision
 * @param refuted the partitions whose printed rebuild would copy a wrong replica
 * @param readers the Streams applications that read the written keys
 */
public record Passage(
    String code,
    boolean needsApproval,
    Map<TopicPartition, Way> routes,
    Path rows,
    List<TopicPartition> written,
    List<TopicPartition> undecided,
    List<TopicPartition> refuted,
    List<String> readers,
    boolean suggestsSecondCause) {

  /**
   * @param isAsProven false if the answers have chosen the route
   */
  public record Way(Route route, boolean isAsProven) {}
}
