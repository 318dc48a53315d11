/**
 * Reads and writes the files that options name. {@code EvidenceGuard} keeps all output away from
 * the evidence, and {@code Unicode} turns a saved file into text.
 */
package org.logdiff.cli.file;
