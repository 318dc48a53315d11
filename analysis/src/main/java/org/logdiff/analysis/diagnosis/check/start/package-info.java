/**
 * Simulates how a broker loads its log dirs when it starts: {@code LogDirStart} and {@code
 * PartitionStart} for the logs, {@code RaftStart} and {@code Quorum} for the metadata log. {@code
 * LogAccounting} holds the result against the account of the broker's records. {@code
 * StartFindings} turns each {@code Hazard} into a finding, for all commands.
 */
package org.logdiff.analysis.diagnosis.check.start;
