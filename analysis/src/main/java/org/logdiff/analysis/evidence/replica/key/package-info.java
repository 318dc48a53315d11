/**
 * Keeps the hashes and latest records of millions of keys off the heap. {@code KeyJudge} says which
 * differences between those records compaction explains, by the rows of {@code KeyCase}.
 */
package org.logdiff.analysis.evidence.replica.key;
