/**
 * Puts the decisions of several brokers' cleaners side by side. {@code CleanerTables} chooses the
 * offsets from the comparison's findings, and {@code TableRows} infers what earlier passes did
 * there.
 */
package org.logdiff.analysis.diagnosis.cleaner.table;
