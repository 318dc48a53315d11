/**
 * The third stage of the comparison: it finds out why replicas differ. Begin with {@code
 * cause.KnownCauses}, which lists what can happen to a key, and see docs/internals/semantics.md,
 * section 5.
 *
 * <p>A {@code Difference} is a value that some replicas have and others lack. {@code
 * OutcomeDecisions} first settles the transactions whose outcome nothing proves, because a value's
 * fate depends on them. {@code TombstoneSearch} then looks for the tombstone that would explain the
 * difference, and {@code CauseSearch} presents the result to each {@code Cause}.
 *
 * <p>The search keeps every cause that the evidence does not rule out. Hints, such as the traces of
 * a truncation, only rank the causes. The causes that remain may blame different replicas, and the
 * advice must be safe under all of them.
 *
 * <p>In samples/captured/lost-tombstone, no file has the tombstone, but one fits the gaps. There
 * was no transaction and no unclean election, so only {@code MissedTombstone} remains.
 */
package org.logdiff.analysis.diagnosis.compare.diagnosis;
