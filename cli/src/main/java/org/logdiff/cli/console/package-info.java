/**
 * Writes to the terminal: results, colours and progress. {@code Printable} makes text from the
 * evidence safe to show.
 */
package org.logdiff.cli.console;
