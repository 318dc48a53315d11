package org.logdiff.analysis.diagnosis.check.core;

/**
 * A check of an index, whose entries name one batch after the other. Of an {@link OrdinaryBatches
 * ordinary} one that it wants it is told by {@link #passed} alone, as the latest of a stretch that
 * goes on, and no other check needs to be told for its sake.
 */
public interface IndexCheck extends BatchCheck {}
