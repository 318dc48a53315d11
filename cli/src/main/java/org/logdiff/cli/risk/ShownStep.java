package org.logdiff.cli.risk;

import java.util.List;
import org.logdiff.analysis.advice.plan.words.Command;

/** Whole sentences, and the commands that follow them. */
public record ShownStep(String text, List<Command> commands) {}
