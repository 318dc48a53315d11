/**
 * Accounts for a broker's records: {@code BrokerAccount} says for each partition which offsets the
 * evidence shows to exist, and each {@code Entry} says where a range of them is and whether the
 * cluster meant to discard it. {@code SegmentTraces} finds the traces of a lost segment, and {@code
 * SegmentGaps} judges a gap without a trace. A {@code Balance} divides the offsets into present and
 * explained ones, and only {@code Conclusion} turns balances into success for {@code start}, {@code
 * salvage} or {@code export}.
 */
package org.logdiff.analysis.diagnosis.check.account;
