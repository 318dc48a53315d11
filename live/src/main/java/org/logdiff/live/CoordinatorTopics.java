package org.logdiff.live;

import java.util.List;

/** The internal topics that are fetched as evidence about the other topics. */
final class CoordinatorTopics {
  static final String TRANSACTION_STATE = "__transaction_state";

  /** Only clusters with share groups have it, so its absence is not worth a word. */
  static final String SHARE_GROUP_STATE = "__share_group_state";

  /** In the order in which they are fetched. */
  static final List<String> ALL =
      List.of(TRANSACTION_STATE, "__consumer_offsets", SHARE_GROUP_STATE);

  private CoordinatorTopics() {}

  /** Only two copies together show that nothing follows a transaction's last entry. */
  static FetchPlan.Replicas replicasOf(String topic) {
    return topic.equals(TRANSACTION_STATE) ? FetchPlan.Replicas.ALL : FetchPlan.Replicas.LEADER;
  }
}
