/**
 * Values that will outlive their tombstones, because the cleaner has passed the tombstones without
 * removing the values.
 *
 * <p>{@link org.logdiff.analysis.diagnosis.cleaner.outliving.PassedTombstones} says which
 * tombstones of a replica no pass will put into its offset map, as far as the copy can vouch for
 * that. {@link org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingValues} searches the log
 * for their values, and {@link org.logdiff.analysis.diagnosis.cleaner.outliving.OutlivingFinding}
 * reports them.
 */
package org.logdiff.analysis.diagnosis.cleaner.outliving;
