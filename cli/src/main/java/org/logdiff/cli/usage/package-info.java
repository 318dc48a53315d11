/** The command {@code usage}: its options and its output. */
package org.logdiff.cli.usage;
