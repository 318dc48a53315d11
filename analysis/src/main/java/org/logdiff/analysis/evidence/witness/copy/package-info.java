/**
 * Decides whether each given broker was running, stopped or crashed when its files were copied
 * ({@code BrokerCopies}), and for which offsets and files such a copy cannot vouch ({@code
 * CopyLimits}).
 */
package org.logdiff.analysis.evidence.witness.copy;
