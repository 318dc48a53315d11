package org.logdiff.analysis.advice.plan;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.Application;
import org.logdiff.analysis.diagnosis.assess.Assessment;
import org.logdiff.analysis.diagnosis.assess.Downstream;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Impact;

/** What is done, after the repair, for an application that may have read a wrong replica. */
public enum ApplicationAction implements ActionType {
  CHECK_CONSUMER_GROUPS,
  RESTART_SCHEMA_REGISTRY,
  RESTART_CONNECT_WORKERS,
  RESTORE_STREAMS_STORES,
  RESTORE_STUCK_CONSUMERS,
  RESEND_KEYS,
  CHECK_REWRITTEN_KEYS;

  /** A replica that differs and may have been read is enough. It need not be proven wrong. */
  static Set<ApplicationAction> neededBy(Assessment partition) {
    Set<ApplicationAction> needed = EnumSet.noneOf(ApplicationAction.class);
    Target.servedImpacts(partition).forEach(impact -> after(impact).ifPresent(needed::add));
    Downstream downstream = partition.disputes().downstream();
    if (partition.mayHaveServedDifference()) {
      partition.application().map(ApplicationAction::reloading).ifPresent(needed::add);
      if (!downstream.streamsReaders().isEmpty()) {
        needed.add(RESTORE_STREAMS_STORES);
      }
    }
    if (partition.needsKeysSentAgain()) {
      needed.add(RESEND_KEYS);
    }
    if (mayHaveStuckConsumers(partition)) {
      needed.add(RESTORE_STUCK_CONSUMERS);
    }
    if (!downstream.rewrittenKeys().isEmpty()) {
      needed.add(CHECK_REWRITTEN_KEYS);
    }
    return needed;
  }

  private static ApplicationAction reloading(Application application) {
    return switch (application.framework()) {
      case STREAMS -> RESTORE_STREAMS_STORES;
      case CONNECT, MIRROR_MAKER -> RESTART_CONNECT_WORKERS;
      case SCHEMA_REGISTRY -> RESTART_SCHEMA_REGISTRY;
    };
  }

  /**
   * A consumer that waits at a stuck LSO misses tombstones, as a replica does that is away. Those
   * keys are equal in all logs, so no repair writes them. Known applications have their own steps.
   */
  private static boolean mayHaveStuckConsumers(Assessment partition) {
    return !partition.isInternal()
        && !partition.disputes().stuck().isEmpty()
        && partition.disputes().mayHaveLed()
        && Target.servedImpacts(partition).isEmpty();
  }

  /** Empty if the impact ends by itself when a coordinator loads a correct replica. */
  private static Optional<ApplicationAction> after(Impact impact) {
    return switch (impact.kind()) {
      case COORDINATOR_CANNOT_LOAD, OFFSET_PENDING, OFFSET_DIFFERS, GROUP_RETURNS ->
          Optional.of(CHECK_CONSUMER_GROUPS);
      case STREAMS_RESTORE -> Optional.of(RESTORE_STREAMS_STORES);
      case CONNECT_RESTORE -> Optional.of(RESTART_CONNECT_WORKERS);
      case SCHEMA_REGISTRY_RESTORE -> Optional.of(RESTART_SCHEMA_REGISTRY);
      case TRANSACTION_RETURNS, MEMBERS_RETURN, GROUP_DIFFERS, TRANSACTIONAL_ID_DIFFERS ->
          Optional.empty();
    };
  }

  @Override
  public Phase phase() {
    return Phase.APPLICATIONS;
  }

  @Override
  public Effect effect() {
    return Effect.CHANGES;
  }

  @Override
  public List<Precondition> preconditions() {
    return List.of(Precondition.COMPARISON_CLEAN);
  }
}
