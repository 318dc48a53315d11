/**
 * The program: {@code Main} starts it, {@code Program} is one run from the arguments to the exit
 * status, and {@code CommandTree} lists the commands. Each command has a package of its name, with
 * its options, its text and its JSON.
 */
package org.logdiff.cli;
