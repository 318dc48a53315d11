/**
 * The work on one partition, from opening its files to its report, and its share of the machine.
 */
package org.logdiff.analysis.diagnosis.compare.job;
