/** The command {@code risk}: its options and its output. */
package org.logdiff.cli.risk;
