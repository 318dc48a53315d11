/** The command {@code check}: its options and its output. */
package org.logdiff.cli.check;
