package org.logdiff.analysis.inspect;

/**
 * A batch of magic 2 whose records are all wanted, without explanations. The listener gets it
 * instead of an {@link Item.LogRecord} for each record, which is faster.
 *
 * @param item what heads the records
 * @param isShown whether the batch itself is wanted too, before its records
 * @param bytes as stored, header included; not to be changed
 */
public record WholeBatch(Item.Batch item, boolean isShown, byte[] bytes) {}
