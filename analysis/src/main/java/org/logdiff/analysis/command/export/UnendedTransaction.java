package org.logdiff.analysis.command.export;

/**
 * Records of a transaction that is open, or whose outcome is unknown.
 *
 * @param lastOffset of its last record that is there
 * @param why in words
 */
public record UnendedTransaction(
    long producerId, long firstOffset, long lastOffset, LogOutcome outcome, String why) {}
