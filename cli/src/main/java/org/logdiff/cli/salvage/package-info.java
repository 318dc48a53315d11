/** The command {@code salvage}: its options and its output. */
package org.logdiff.cli.salvage;
