/** The command {@code clean}: its options and its output. */
package org.logdiff.cli.clean;
