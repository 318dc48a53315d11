/** The transactions of all partitions of a broker or a cluster (docs/reference/transactions.md). */
package org.logdiff.analysis.diagnosis.transaction.survey;
