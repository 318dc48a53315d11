/** The parts of the output that several commands share. */
package org.logdiff.cli.output;
