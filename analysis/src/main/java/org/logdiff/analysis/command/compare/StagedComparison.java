package org.logdiff.analysis.command.compare;

import java.util.Optional;
import java.util.function.Function;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.report.ComparisonReport;

/**
 * A comparison whose verdict does not wait for the findings of each lost key. These take far longer
 * than the verdict, so a second stage compares the partitions with large losses again, and makes
 * them. Each stage's result is whole by itself, so the files may change between the stages.
 *
 * @param <P> the type that is told the progress, which belongs to a package above this one
 * @param first has the verdict, the plan and all keys, but may lack the findings of most keys
 * @param withAllFindings runs the second stage; empty if the first result lacks nothing
 */
public record StagedComparison<P>(
    Result<ComparisonReport> first,
    Optional<Function<P, Result<ComparisonReport>>> withAllFindings) {}
