/**
 * Judges whether a broker may start, by the loading of its logs, their check and the comparison.
 */
package org.logdiff.analysis.command.start;
