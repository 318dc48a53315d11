package org.logdiff.oracle;

import kafka.server.BrokerTopicStats;

/** The broker's metrics, whose package changed with 4.0. */
final class TopicStats {
  private TopicStats() {}

  static BrokerTopicStats create() {
    return new BrokerTopicStats(false);
  }
}
