/** What the files and the witnesses show of a partition, as {@code PartitionEvidence}. */
package org.logdiff.analysis.diagnosis.compare.evidence;
