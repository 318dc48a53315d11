package org.logdiff.analysis.diagnosis.compare.logged;

/**
 * The lines about a partition contradict each other or its files. The message says how, as a
 * clause.
 */
public final class UnusableLogs extends Exception {
  UnusableLogs(String how) {
    super(how);
  }
}
