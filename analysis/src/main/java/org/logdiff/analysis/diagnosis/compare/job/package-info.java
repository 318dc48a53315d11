/**
 * Runs the comparison of one partition, from opening its files to its draft of a report. {@code
 * PartitionJob} opens the replicas, runs the stages, and closes the files again. A command that
 * needs the open replicas, as {@code risk} does, passes a {@code Sequel}.
 *
 * <p>Bad input becomes a failure of that partition, so the other partitions are still compared.
 * Directories with different topic ids are not compared unless the user asks for it. {@code
 * Capacity} shares the threads and the memory: a large partition gets all of them, and small ones
 * run side by side.
 */
package org.logdiff.analysis.diagnosis.compare.job;
