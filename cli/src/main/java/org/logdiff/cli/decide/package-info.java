/**
 * Reads the saved values and the owners' answers for the gate in {@code analysis/repair}, and
 * writes what the gate has found. It works on files only, for the scripts.
 */
package org.logdiff.cli.decide;
