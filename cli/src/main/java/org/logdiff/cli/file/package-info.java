/**
 * Reads and writes the files that options name. {@code EvidenceGuard} keeps all output away from
 * the evidence.
 */
package org.logdiff.cli.file;
