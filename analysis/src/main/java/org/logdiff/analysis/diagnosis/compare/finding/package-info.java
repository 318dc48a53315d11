/** Puts a diagnosis into words, with exhibits, effects and remedies. */
package org.logdiff.analysis.diagnosis.compare.finding;
