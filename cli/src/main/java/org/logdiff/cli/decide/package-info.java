/**
 * Reads the saved values, the filled tables and the lists of keys, by one column ({@code
 * ColumnReading}) or by the key's fields ({@code FieldReading}). What they mean is decided in the
 * package {@code advice.repair} of {@code analysis}.
 */
package org.logdiff.cli.decide;
