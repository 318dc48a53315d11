/**
 * Checks whether Kafka's files agree with each other, by the table {@link
 * org.logdiff.analysis.diagnosis.assess.Invariant}. It names the files that disagree, and guesses
 * no cause.
 */
package org.logdiff.analysis.diagnosis.invariant;
