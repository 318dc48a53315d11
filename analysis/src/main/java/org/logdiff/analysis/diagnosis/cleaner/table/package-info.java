/** Puts the decisions of several brokers' cleaners side by side, for the offsets of a loss. */
package org.logdiff.analysis.diagnosis.cleaner.table;
