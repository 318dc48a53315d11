/** The check and the comparison, as {@code start}, {@code salvage} and {@code export} use them. */
package org.logdiff.analysis.command.examination;
