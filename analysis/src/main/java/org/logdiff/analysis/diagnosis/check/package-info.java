/**
 * Checks the files that one broker has of a partition, each by itself and against the files beside
 * it. {@code PartitionCheckup} lists the checks of a replica, and {@code LogDirCheckup} checks the
 * files of the log dir itself. docs/internals/check.md has the rules.
 *
 * <p>Each check is one class, such as {@code NullKeyCheck}. {@code ReplicaWalk} reads the log in
 * one pass, and passes the segments, batches and records to all checks that want them.
 *
 * <ul>
 *   <li>A check reports findings. It prints nothing, and does not stop the walk.
 *   <li>A check's memory has a stated bound, or grows only with the number of producers.
 *   <li>What a healthy cleaner can leave behind is no fault, such as a gap between batches.
 *   <li>If a broker writes to the files meanwhile, a finding counts only if it appears again in a
 *       further attempt ({@code RepeatedCheckup}).
 * </ul>
 *
 * <p>For example, broker 2 of samples/captured/stuck-lso-tv2-killed has a transaction open from
 * offset 5. {@code HangingTransactionCheck} reports it, because the coordinator's log in the same
 * log dir has ended it.
 */
package org.logdiff.analysis.diagnosis.check;
