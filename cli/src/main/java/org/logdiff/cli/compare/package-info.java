/** The command {@code compare}: its options and its output. */
package org.logdiff.cli.compare;
