package org.logdiff.cli.output.monitoring;

import org.logdiff.live.state.StateSummary;

/**
 * What a state file adds to a comparison's output.
 *
 * @param showsNames false for a redacted report, which gets only the numbers
 */
public record ShownState(StateSummary summary, boolean showsNames) {}
