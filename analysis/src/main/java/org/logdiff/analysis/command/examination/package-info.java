/**
 * Runs the check and the comparison for other commands. {@code start}, {@code salvage} and {@code
 * export} reach both through {@code ReplicaExamination}, and {@code ComparedReplica} says what the
 * comparison means for one replica. {@code CheckedTruncations} gives {@code check} the comparison's
 * findings about a truncation.
 */
package org.logdiff.analysis.command.examination;
