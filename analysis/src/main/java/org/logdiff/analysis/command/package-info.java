/**
 * The fourth layer: the work of each command, in a package with that command's name. It finds the
 * inputs, calls the layers below, and returns a report. The options and the output are in the
 * module {@code cli}, again in a package with the command's name.
 *
 * <p>A command whose entry point docs/reference/library.md shows has it in one of the library's
 * packages instead: {@code Comparison} for {@code compare}, {@code RiskAssessment} for {@code
 * risk}, {@code Checkup} for {@code check}, {@code TransactionListing} for {@code txns}, {@code
 * CleaningReplay} for {@code clean}, and {@code Inspection} for {@code inspect}. The package {@code
 * examination} is no command: it runs the check and the comparison for those that need them.
 *
 * <p>A fact that several commands need is decided in a lower layer, so that they cannot disagree on
 * it. A command that gives advice has it planned once, and the renderers only show that plan.
 * {@code start}, {@code salvage} and {@code export} can report success only through {@code
 * Conclusion}, which needs every offset to be present or accounted for.
 *
 * <p>For example, {@code start} has no rule about tombstones. It asks the comparison, and so
 * reports that broker 2 of samples/captured/lost-tombstone is not safe to start, with the same
 * rebuild that {@code compare} advises.
 */
package org.logdiff.analysis.command;
