package org.logdiff.analysis.evidence.replica;

import java.util.Optional;
import org.logdiff.format.disk.EvidenceView;

/** The operator's answer whether the brokers were running while the files of a run were copied. */
public final class StatedBrokers {
  private volatile Optional<Boolean> wereRunning = Optional.empty();

  private StatedBrokers() {}

  public static StatedBrokers of(EvidenceView view) {
    return view.attachment(StatedBrokers.class, StatedBrokers::new);
  }

  /** Empty without an answer. */
  public Optional<Boolean> wereRunning() {
    return wereRunning;
  }

  public void set(Optional<Boolean> answer) {
    wereRunning = answer;
  }
}
