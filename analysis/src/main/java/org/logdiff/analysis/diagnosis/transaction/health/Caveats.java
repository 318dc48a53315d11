package org.logdiff.analysis.diagnosis.transaction.health;

import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Proviso;

/**
 * Which parts of an {@link Outlook} are only the most likely answer.
 *
 * @param provisos of the reason, and of the outcome that follows from it
 * @param isAgeInferred whether only the time of the metadata log shows how long the transaction has
 *     been open
 * @param mayBeginLate whether nothing shows that the first batch was written after the running
 *     transaction began. That alone is no sign of a fault, because applications set timestamps
 */
public record Caveats(Set<Proviso> provisos, boolean isAgeInferred, boolean mayBeginLate) {
  public Caveats {
    provisos = Set.copyOf(provisos);
  }

  /** For an answer that other evidence has replaced. */
  Caveats ofAgeOnly() {
    return new Caveats(Set.of(), isAgeInferred, false);
  }
}
