/**
 * Reads the saved values, the filled tables and the lists of keys. What they mean is judged in
 * {@code advice/repair}.
 */
package org.logdiff.cli.decide;
