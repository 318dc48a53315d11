/**
 * The library's side of the command {@code check}: {@code Checkup}, its request and its report. The
 * checks themselves are in {@code diagnosis.check}.
 *
 * <p>{@code Checkup} finds the log dirs and replicas that a {@code CheckRequest} names, has each
 * one checked, and returns a {@code CheckReport} with a {@code CheckedLogDir} or {@code
 * CheckedPartition} for each. The {@code CheckLevel} says whether only headers are read, or all
 * records, or also the payloads of internal topics. {@code Checkup} also has the repairs planned,
 * so it belongs to the layer {@code command}, while the other types here belong to {@code
 * diagnosis}.
 *
 * <p>A replica that cannot be read is listed in the report's failures, and the others are still
 * checked. A report without findings does not show that the replicas agree, because each is checked
 * against its own files. For example, broker 2 of samples/captured/lost-tombstone passes, although
 * it has missed a tombstone.
 */
package org.logdiff.analysis.check;
