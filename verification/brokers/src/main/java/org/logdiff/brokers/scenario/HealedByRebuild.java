package org.logdiff.brokers.scenario;

import org.logdiff.brokers.stage.Stage;

/** Broker 2 takes the aborted data for committed, and its replica is built anew from the others. */
final class HealedByRebuild extends HealedAbort {
  @Override
  public String name() {
    return "healed-by-rebuild";
  }

  @Override
  public String title() {
    return "healthy: broker 2 lost an ABORT, and was rebuilt";
  }

  @Override
  String heal(Stage stage, AbortedHistory history) throws Exception {
    history.commitNext();
    stage.awaitReplicated(1, 2, 3);
    Healing healing = Healing.of(stage, "lost-abort-marker");
    healing.rebuild(2);
    healing.finish();
    return "Broker 2 was stopped, its foo-0 taken away, and it was started again: it copied the log of its leader.";
  }
}
