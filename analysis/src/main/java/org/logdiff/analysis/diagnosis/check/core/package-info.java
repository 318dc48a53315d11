/**
 * The parts that every check of a replica is built from, and the check of the transaction index,
 * which the comparison runs too.
 */
package org.logdiff.analysis.diagnosis.check.core;
