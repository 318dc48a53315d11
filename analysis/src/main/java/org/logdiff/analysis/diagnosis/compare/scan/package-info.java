/** The passes over the replicas of a partition. They gather, and judge nothing. */
package org.logdiff.analysis.diagnosis.compare.scan;
