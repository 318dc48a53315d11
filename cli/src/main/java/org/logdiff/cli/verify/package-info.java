/** The command {@code verify-evidence}: its options and its output. */
package org.logdiff.cli.verify;
