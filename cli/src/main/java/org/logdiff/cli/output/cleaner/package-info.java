/** The table of the cleaners' decisions, for {@code clean}, the shell and the HTML page. */
package org.logdiff.cli.output.cleaner;
