/** The parts of findings that the comparison and the checks of a single replica share. */
package org.logdiff.analysis.evidence.replica.finding;
