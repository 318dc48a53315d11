package org.logdiff.brokers.trial;

import java.util.List;
import org.logdiff.brokers.application.Shop;

/** What breaks a {@link ProductionCluster}. */
interface ProductionHistory {
  String name();

  int brokers();

  List<Shop.Topic> topics();

  /** Begins and ends with all brokers in the ISRs. */
  void play(ProductionCluster production) throws Exception;
}
