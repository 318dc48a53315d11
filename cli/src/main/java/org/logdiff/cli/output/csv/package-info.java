/** The cells of the CSV files that people open in a spreadsheet. */
package org.logdiff.cli.output.csv;
