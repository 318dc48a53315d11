/**
 * Says whether an open transaction will end, and why one was aborted
 * (docs/reference/transactions.md). {@code TransactionPass} reads a replica, and {@code
 * OutlookJudge} decides by the rows of {@code OutlookTable} over {@code OutlookFacts}. {@code
 * OutlookDetails} adds the outcome and the times.
 */
package org.logdiff.analysis.diagnosis.transaction.health;
