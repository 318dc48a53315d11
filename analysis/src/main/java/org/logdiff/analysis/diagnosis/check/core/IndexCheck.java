package org.logdiff.analysis.diagnosis.check.core;

/**
 * A check of an index, whose entries name batches in the order of the log. If such a batch is
 * {@link OrdinaryBatches ordinary}, the walk only calls {@link #passed}, and so need not pass that
 * batch to the other checks.
 */
public interface IndexCheck extends BatchCheck {}
