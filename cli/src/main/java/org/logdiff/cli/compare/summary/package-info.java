/**
 * The one summary of a comparison, from which the text, the HTML page, the Markdown and JUnit files
 * and the rows of {@code fleet} take their sentences. {@code ComparisonSummary} has the first
 * screen, and a {@code PartitionSummary} for each partition. {@code Loss} has the facts of a
 * missing tombstone or marker, which {@code LossRows}, {@code LossSheet} and {@code LossFactsJson}
 * render.
 */
package org.logdiff.cli.compare.summary;
