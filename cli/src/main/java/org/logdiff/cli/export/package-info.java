/** The command {@code export}: its options and its output. */
package org.logdiff.cli.export;
