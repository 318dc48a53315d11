/** The command {@code inspect}: its options and its output. */
package org.logdiff.cli.inspect;
