/**
 * The command {@code export}: reads the records of a replica as a consumer would get them, but goes
 * on after damage. docs/reference/export.md has the rules.
 *
 * <p>{@code TopicExport} picks a replica for each partition, and {@code ReadSegments} decides which
 * segments are read. {@code LogWalk} returns the intact batches, and a {@code Hole} for the offsets
 * between them that should have batches and cannot be read. {@code ExportPass} decodes the batches
 * on several threads, and delivers them in order. {@code TransactionSave} and {@code TailSave} make
 * the saves that a plan asks for.
 *
 * <p>Each offset that the files show is exported or accounted for in the report. A hole can hide a
 * marker, so {@code LogOutcomes} splits a transaction there, although a broker would see only one.
 * {@code LostMarkers} gives such a part an outcome only if the evidence or the operator supplies
 * it.
 *
 * <p>For example, if the batch with an ABORT marker is damaged, the transaction index still lists
 * the transaction. Its records are then left out under {@code read_committed}, and do not join the
 * producer's next transaction.
 */
package org.logdiff.analysis.command.export;
