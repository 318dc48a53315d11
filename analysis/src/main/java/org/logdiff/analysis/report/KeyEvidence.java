package org.logdiff.analysis.report;

import org.logdiff.format.Bytes;

/**
 * A record's key as the evidence has it. Renderers decide how much of it is shown.
 *
 * @param bytes the key itself, read back from a replica
 * @param decoded what a key of a coordinator's topic stands for; null for other keys
 */
public record KeyEvidence(Bytes bytes, NamedText decoded) {
  /** One that is not decoded. */
  public KeyEvidence(Bytes bytes) {
    this(bytes, null);
  }
}
