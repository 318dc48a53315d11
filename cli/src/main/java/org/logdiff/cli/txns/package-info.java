/** The command {@code txns}: its options and its output. */
package org.logdiff.cli.txns;
