/** The command {@code start}: its options and its output. */
package org.logdiff.cli.start;
