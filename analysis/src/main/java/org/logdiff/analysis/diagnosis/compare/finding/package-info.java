/**
 * The fourth stage of the comparison: it turns the diagnosis into findings, each with its proof,
 * the places in the files, and the effects on consumers.
 *
 * <p>{@code PartitionFindings} calls one class for each family of findings, such as {@code
 * ValueFindings} for keys and {@code MarkerFindings} for transaction markers. They are collected in
 * a {@code PartitionDraft}, to which the later stages add, and which then becomes the report in one
 * step.
 *
 * <p>Keys or markers with the same cause are one loss, of which only a few examples get a finding
 * on the heap ({@code KeyLosses}, {@code MarkerLosses}). The others are the example's {@code
 * FurtherKeys}, so code that counts must include those. A replica can have missed a record only at
 * an offset where it has none, and {@code GapLaw} holds the findings to that.
 *
 * <p>In samples/captured/lost-tombstone, the one finding has the kind {@code lost-tombstone}. No
 * replica has the tombstone any more, so the finding lists all offsets at which it can have been.
 */
package org.logdiff.analysis.diagnosis.compare.finding;
