/** The command {@code schema}: its options and its output. */
package org.logdiff.cli.schema;
