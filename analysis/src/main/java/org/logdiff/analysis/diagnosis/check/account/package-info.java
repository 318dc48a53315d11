/**
 * The account of a broker's records: for each partition, which offsets the evidence shows to exist,
 * where they are, and whether the cluster meant to discard them.
 */
package org.logdiff.analysis.diagnosis.check.account;
