/**
 * Recognises lines in the brokers' text logs, of which nothing else is kept, because they can hold
 * secrets and personal data. {@code LinePattern} is the table of these lines, and {@code
 * UnknownWording} notices others that may matter. {@code Layouts} finds them in text and JSON, and
 * {@code TimeZones} converts their times to UTC.
 */
package org.logdiff.analysis.evidence.brokerlog;
