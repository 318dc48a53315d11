/**
 * Puts a partition's leaders and ISRs together from the brokers' text logs, and keeps apart what
 * the lines prove from what their gaps allow (docs/internals/semantics.md, 5.8).
 */
package org.logdiff.analysis.diagnosis.compare.logged;
