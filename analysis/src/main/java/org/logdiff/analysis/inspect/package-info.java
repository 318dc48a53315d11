/**
 * Lists the content of a broker's files, for the command {@code inspect}, the shell and the
 * library. It belongs to the layer {@code diagnosis}, but makes no findings.
 *
 * <p>{@code Inspection} takes paths of log dirs, partition directories or single files. It passes
 * {@code Item}s to an {@code InspectionListener}, one at a time, and ends when the listener wants
 * no more. A {@code Selection} says which part of a log is wanted.
 *
 * <ul>
 *   <li>Damage is an item like any other, and is shown whatever the filter is.
 *   <li>An index is only a hint where to start. It is believed only if it points at a batch that
 *       has the offset it names.
 *   <li>A path that cannot be read is reported to the listener, and the other paths are still read.
 * </ul>
 *
 * <p>For broker 2's first segment in samples/captured/lost-tombstone, the listener gets the start
 * of the file, and then the batches and records from offset 1 on.
 */
package org.logdiff.analysis.inspect;
