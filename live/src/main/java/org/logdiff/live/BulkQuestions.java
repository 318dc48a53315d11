package org.logdiff.live;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.fetched.FetchedReplica;
import org.logdiff.format.TopicPartition;

/**
 * Asks one broker about many partitions at once. No answer has a record. Serves several threads.
 */
interface BulkQuestions extends AutoCloseable {
  /**
   * @param values of the partitions that were answered
   * @param refused why each of the others was not
   */
  record Answers<T>(Map<TopicPartition, T> values, Map<TopicPartition, Refusal> refused) {}

  /** From whichever broker answers. */
  Brokers.Cluster describeAll() throws Refusal;

  /** As one broker knows it. */
  Brokers.Cluster describeAllOn(int node) throws Refusal;

  /**
   * The topics that a broker says do not exist. It does not say so of a topic that an ACL hides.
   *
   * @param idsByName an id is null before Kafka 2.8
   */
  Set<String> unknownTopics(int node, Map<String, String> idsByName) throws Refusal;

  /**
   * The partitions of which a broker has a log, whether or not they are assigned to it. All of them
   * count while one of its log dirs is offline.
   */
  Set<TopicPartition> logsAmong(int node, Collection<TopicPartition> partitions) throws Refusal;

  boolean isOnZooKeeper(int node) throws Refusal;

  /** Only the named settings, and without the topics whose settings may not be read. */
  Map<String, FetchManifest.Settings> settings(
      int node, Collection<String> topics, List<String> names) throws Refusal;

  /** Of partitions that the broker leads. */
  Answers<Long> highWatermarks(int leader, Collection<TopicPartition> partitions) throws Refusal;

  Answers<Long> logEndOffsets(int node, Collection<TopicPartition> partitions) throws Refusal;

  /** The producers that have an open transaction on the broker's own replicas. */
  Answers<List<FetchedReplica.Producer>> openTransactions(
      int node, Collection<TopicPartition> partitions) throws Refusal;

  @Override
  void close();
}
