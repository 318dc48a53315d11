/**
 * Finds the markers that all replicas lack after a change of leader: those that a coordinator has
 * skipped (KAFKA-20734), and those that a new leader did not have.
 */
package org.logdiff.analysis.diagnosis.transaction.leaderless;
