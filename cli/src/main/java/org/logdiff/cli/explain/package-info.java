/** The command {@code explain}: its options and its output. */
package org.logdiff.cli.explain;
