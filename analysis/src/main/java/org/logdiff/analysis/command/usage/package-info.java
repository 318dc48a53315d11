/**
 * The command {@code usage}: says where a broker's bytes are, why they are still there, and what
 * frees them. docs/reference/usage.md lists the reasons.
 *
 * <p>{@code Usage} makes an {@code Account} for each directory. {@code RetentionAccount} and {@code
 * CompactionAccount} ask {@code diagnosis.cleaner.obstacle} why space is not freed, as {@code
 * clean}, {@code risk} and {@code start} do. {@code FileAccounts} has the bytes that neither
 * retention nor the cleaner looks after.
 *
 * <p>Freeing a disk must not lose records by accident. So {@code UnservedRecords} lets a stray
 * directory be moved only if the account of the broker's records does not show that they are
 * wanted. {@code MovableFiles} names files only if a simulated start does no worse without them.
 * The plan only ever moves files, and leaves the deletion of records to the broker.
 *
 * <p>In samples/usage, prices-0 is never compacted, because its {@code min.cleanable.dirty.ratio}
 * is 1 and no dirty ratio is above that.
 */
package org.logdiff.analysis.command.usage;
