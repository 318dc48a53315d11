package org.logdiff.analysis.transaction.listing;

import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.WholeFates;
import org.logdiff.analysis.transaction.listing.WholeTransaction.Part;

/** Whether the different outcomes of a transaction's parts are a fault. */
public record Atomicity(WholeFates fates) {
  public boolean lacksMarker(WholeTransaction transaction, Part part) {
    return fates
        .lostMarkersOf(transaction.producerId(), part.partition(), part.data())
        .anyMatch(lost -> lost.replica().equals(part.replica()));
  }

  /**
   * A part that is open counts only if its marker is lost or will not come. Otherwise its replica
   * may be behind, or may have been copied before the marker arrived.
   */
  public boolean isNotAtomic(WholeTransaction transaction) {
    return transaction.holdsInPart()
        && transaction.parts().stream()
            .filter(part ->
                transaction.outcome() == Outcome.OPEN || part.outcome() != transaction.outcome())
            .anyMatch(part -> !mayAwaitMarker(transaction, part));
  }

  private boolean mayAwaitMarker(WholeTransaction transaction, Part part) {
    return part.outcome() == Outcome.OPEN
        && part.data() != null
        && !lacksMarker(transaction, part)
        && fates
            .outlookOf(part.partition(), transaction.producerId(), part.data().first())
            .filter(outlook -> outlook.reason().waiting() == Outlook.Waiting.DOES_NOT_HELP)
            .isEmpty();
  }
}
