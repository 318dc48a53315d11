package org.logdiff.analysis.diagnosis.assess;

import java.util.ArrayList;
import java.util.List;

/**
 * The changes that only one replica's silence would justify (docs/internals/semantics.md, 5.10). It
 * describes one disputed key, or all disputed keys of a partition together. A plan makes no such
 * change without a question, whatever the diagnosis says. Replicas are numbered as in the report.
 *
 * @param targets by source, a bit for each replica that may not be given what the source has
 * @param isDueToCopy whether a second replica lacks a value too, but has copied that part of its
 *     log, or lacks the same run. Evidence that shows less of the past, such as a backup, can miss
 *     that.
 */
public record Silence(List<Integer> targets, boolean isDueToCopy) {
  public static final Silence NONE = new Silence(List.of(), false);

  public boolean exists() {
    return !targets.isEmpty();
  }

  /** Whether it takes a question to give a replica what the source has. */
  public boolean separates(int source, int target) {
    return exists() && (targets.get(source) & 1 << target) != 0;
  }

  /** Whether it takes a question to give all replicas what the source has. */
  public boolean isOf(int source) {
    return exists() && targets.get(source) != 0;
  }

  /** The silence about the keys of both. */
  public Silence and(Silence other) {
    if (!exists() || !other.exists() || equals(other)) {
      return exists() ? this : other;
    }
    List<Integer> both = new ArrayList<>();
    for (int source = 0; source < targets.size(); source++) {
      both.add(targets.get(source) | other.targets.get(source));
    }
    return new Silence(both, isDueToCopy || other.isDueToCopy);
  }
}
