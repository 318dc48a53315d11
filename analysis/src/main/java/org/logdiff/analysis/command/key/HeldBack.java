package org.logdiff.analysis.command.key;

import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.evidence.replica.Replica;

/**
 * A record above the high watermark, which no consumer gets. From Kafka 3.7 on, the high watermark
 * stands still while the ISR is below min.insync.replicas ({@code
 * Partition.maybeIncrementLeaderHW}).
 *
 * @param highWatermark the highest that a replica has stored or reported
 * @param shortIsr empty if the evidence does not show such an ISR. The stored high watermark may
 *     then only be out of date
 */
public record HeldBack(Write write, long highWatermark, Optional<ShortIsr> shortIsr) {
  /**
   * Empty unless there is a reason to doubt that the high watermark has passed the record since.
   */
  static Optional<HeldBack> of(Write write, List<Replica> replicas, Optional<ShortIsr> shortIsr) {
    long highWatermark = replicas.stream().mapToLong(Replica::committedBelow).max().orElseThrow();
    List<Replica> holders =
        replicas.stream().filter(each -> each.logEndOffset() > write.offset()).toList();
    if (write.offset() < highWatermark
        || holders.stream().allMatch(each -> each.highWatermark().isEmpty())) {
      return Optional.empty();
    }
    int lacking = replicas.size() - holders.size();
    Optional<ShortIsr> reason =
        shortIsr
            .filter(isr -> isr.minIsr() != null)
            .filter(isr ->
                // Too few replicas can have the record, or the leader itself shows its high
                // watermark.
                isr.isr().size() + isr.awaited().size() - lacking < isr.minIsr()
                    || (holders.size() < isr.minIsr()
                        && holders.stream()
                            .anyMatch(
                                each -> each.nodeId().filter(isr.isr()::contains).isPresent())));
    return reason.isPresent() || lacking > 0
        ? Optional.of(new HeldBack(write, highWatermark, reason))
        : Optional.empty();
  }
}
