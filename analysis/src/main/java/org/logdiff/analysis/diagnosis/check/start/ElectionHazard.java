package org.logdiff.analysis.diagnosis.check.start;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.IntFunction;
import org.logdiff.analysis.diagnosis.assess.ElectionForecast;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.words.Words;

/** A start that sets off an election after which replicas truncate, the same for all commands. */
public final class ElectionHazard {
  private ElectionHazard() {}

  /**
   * Empty if the records were never committed.
   *
   * @param directory of the partition, on the broker that starts
   * @param names of the brokers, by node id
   */
  public static Optional<Hazard> of(
      ElectionForecast.Truncation loss, int started, Path directory, IntFunction<String> names) {
    if (loss.stake() == ElectionForecast.Stake.UNCOMMITTED) {
      return Optional.empty();
    }
    String leader = names.apply(loss.elected().leader());
    String election =
        loss.elected().leader() != started
            ? "%s leaves the ELR when it starts, because its shutdown was unclean. Once the ELR is empty, the controller can elect %s"
                .formatted(names.apply(started), leader)
            : "once %s has started, the controller can elect it".formatted(leader);
    String why =
        switch (loss.elected().way()) {
          case FROM_ISR_OR_ELR -> "";
          case LAST_KNOWN_LEADER -> " as the last known leader";
          case UNCLEAN -> ", because unclean.leader.election.enable is true";
        };
    boolean isDoubtful = loss.stake() == ElectionForecast.Stake.POSSIBLY_COMMITTED;
    String records =
        loss.stake() == ElectionForecast.Stake.COMMITTED
            ? "committed records"
            : isDoubtful
                ? "those records. They may have been committed, if a power failure has shortened that log"
                : "records that may have been committed";
    return Optional.of(
        new Hazard(
            isDoubtful ? Hazard.Cause.ELECTS_DOUBTFUL_LOG : Hazard.Cause.ELECTS_SHORT_LOG,
            directory,
            loss.offsets(),
            "%s%s. The log of %s lacks %s, so %s would truncate %s"
                .formatted(
                    election,
                    why,
                    leader,
                    HazardWords.offsets(loss.offsets()),
                    Words.and(loss.holders().stream().map(names::apply).toList()),
                    records)));
  }
}
