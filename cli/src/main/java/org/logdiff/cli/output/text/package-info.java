/**
 * The parts of the text that several commands print, all of which goes through a {@code Page}.
 * {@code Causes} groups the findings of a run, the most urgent first. If the losses are many or not
 * proven, one {@code IncidentAccount} states them.
 */
package org.logdiff.cli.output.text;
