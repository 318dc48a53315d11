/**
 * The forms of {@code compare} that do not finish in one go. The entry point is {@code Comparison}
 * in the root package, and the rules are in {@code diagnosis.compare}.
 *
 * <p>{@code ComparisonInParts} serves a running cluster, whose replicas are never all on the disk
 * at once. Each part is examined while its directories exist, and {@code HeldReplicas} says which
 * replicas those hold. What concerns the whole run is decided at the end, so the result is that of
 * one comparison of everything.
 *
 * <p>{@code StagedComparison} gives the verdict before the findings that only the JSON lists. If an
 * outage has cost a million keys, the first stage reports the loss with a few examples, and the
 * second compares that partition again for the finding of each key. Each stage's result is whole by
 * itself, so the files may change between them.
 */
package org.logdiff.analysis.command.compare;
