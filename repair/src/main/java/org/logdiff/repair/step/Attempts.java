package org.logdiff.repair.step;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.run.Stop;

/** Actions of which none may hold back the others. Their failures stop the run afterwards. */
final class Attempts {
  private final List<Stop> failures = new ArrayList<>();

  /** Something that is undone. */
  interface Action {
    void run() throws IOException;
  }

  void make(Action action) {
    try {
      action.run();
    } catch (IOException | Stop | ClusterFailure | KafkaException e) {
      failures.add(Stop.of(e));
    }
  }

  boolean haveSucceeded() {
    return failures.isEmpty();
  }

  /** Stops with the first failure, and names the others before it. */
  void check() {
    if (haveSucceeded()) {
      return;
    }
    String first = failures.getFirst().getMessage();
    List<String> reasons = new ArrayList<>();
    for (Stop failure : failures) {
      reasons.addAll(failure.reasons());
      if (!failure.getMessage().equals(first)) {
        reasons.add("Not undone: " + failure.getMessage());
      }
    }
    throw new Stop(first, reasons.stream().distinct().toList());
  }
}
