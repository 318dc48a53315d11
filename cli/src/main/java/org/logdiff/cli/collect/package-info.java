/** The command {@code collect}: its options and its output. */
package org.logdiff.cli.collect;
