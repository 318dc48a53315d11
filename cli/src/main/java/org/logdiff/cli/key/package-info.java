/** The command {@code key}: its options and its output. */
package org.logdiff.cli.key;
