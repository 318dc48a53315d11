package org.logdiff.analysis.model;

/**
 * What an application writes to a partition during a {@link WorkloadHistory}. Each method returns
 * steps in the language of {@link History}.
 */
public interface Workload {

  /** At least once a day, also during the outage. */
  String daily(long nowMs);

  /** Just before a broker is killed. */
  String beforeKill(long nowMs);

  /** Just after that broker was killed. */
  String afterKill(long nowMs);

  /** When that broker is in the ISR again. */
  String afterReturn();
}
