/** A transaction across partitions: what one has lost, its siblings may still know. */
package org.logdiff.analysis.diagnosis.transaction.sibling;
