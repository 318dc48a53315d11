/**
 * Whether an open transaction will end, why one was aborted, and figures about all of them
 * (docs/reference/transactions.md).
 */
package org.logdiff.analysis.diagnosis.transaction.health;
