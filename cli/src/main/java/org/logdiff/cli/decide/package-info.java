/**
 * Turns the saved values and the owners' answers into rows for the writer, and verifies the result.
 * It works on files only, for the script of {@code --plan-script}.
 */
package org.logdiff.cli.decide;
