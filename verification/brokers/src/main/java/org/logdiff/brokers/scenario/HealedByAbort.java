package org.logdiff.brokers.scenario;

import org.logdiff.brokers.stage.Stage;

/** What broker 2 lost pins its last stable offset, until the transaction is ended. */
final class HealedByAbort extends HealedAbort {
  @Override
  public String name() {
    return "healed-by-abort";
  }

  @Override
  public String title() {
    return "healthy: broker 2 lost an ABORT, and the transaction was aborted again";
  }

  @Override
  String heal(Stage stage, AbortedHistory history) throws Exception {
    Healing healing = Healing.of(stage, "lost-abort-marker");
    // The transaction is open only where broker 2 leads; else there is nothing to end.
    stage.lead(2);
    healing.endTransaction();
    healing.finish();
    return "TX1 was open there, and was aborted again with kafka-transactions.sh while broker 2 led.";
  }
}
