/** The transactions of all partitions of a broker or a cluster (docs/transactions.md). */
package org.logdiff.analysis.transaction.survey;
