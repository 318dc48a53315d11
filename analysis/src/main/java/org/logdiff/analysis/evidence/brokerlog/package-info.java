/**
 * Recognises lines in the brokers' text logs. These logs can hold secrets and personal data, so
 * nothing else of them is kept.
 */
package org.logdiff.analysis.evidence.brokerlog;
