/**
 * The command {@code collect}: writes a slim copy of a broker's log dirs, which can be compared
 * like the original but has hashes in place of values. {@code evidence.replica.slim} reads it, and
 * docs/reference/slim-copies.md describes it.
 *
 * <p>{@code SlimCollector} opens all segments first, so that a running broker takes nothing away.
 * {@code Treatments} decides what is kept of each partition, {@code SegmentSlimming} rewrites a
 * segment, and {@code MetadataCut} keeps only the metadata records that are needed and hold no
 * secret.
 *
 * <ul>
 *   <li>A slim copy is no backup, and has files that make a broker refuse to start on it.
 *   <li>The check and the simulated start need the original bytes, so the copy carries their
 *       results. Those have records of their own ({@code Stored}), so that a rename in the
 *       diagnosis changes no format.
 *   <li>Users keep these copies, so every later release must still read them ({@code
 *       ReleasedTest}).
 * </ul>
 *
 * <p>In a slim copy of broker 2 of samples/captured/lost-tombstone, offset 1 keeps the key user-17,
 * and has only the size and a hash of its value.
 */
package org.logdiff.analysis.command.collect;
