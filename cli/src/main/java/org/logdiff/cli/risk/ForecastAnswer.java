package org.logdiff.cli.risk;

import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.live.state.OutageForecast;

/**
 * What {@code risk --metadata-only} leaves for {@code watch}.
 *
 * @param forecast of all partitions of the state file, as the metrics are
 * @param plan pauses compaction, or resumes it, for the partitions that the run selects
 */
public record ForecastAnswer(OutageForecast forecast, Plan plan) {}
