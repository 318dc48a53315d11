package org.logdiff.analysis.diagnosis.assess;

import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** What a kind of finding means for its replica. */
public enum KindMeaning {
  /** It missed a tombstone or marker that the others may still compact away. */
  MISSED,
  /** It is behind, and what it needs is gone from all others. */
  GONE_BEFORE_CATCH_UP,
  /** It is behind, and what it needs is gone from some others. */
  AT_RISK,
  /** It has lost records by damage, or by nothing that is known. */
  LOST_RECORDS,
  /** Its log or one of its indexes is broken, as its own files show. */
  BROKEN_FILES,
  /** The replicas contradict each other. One that is named has records that only it has. */
  CONTRADICTION,
  DIVERGED_TAIL,
  UNSAFE_TO_START,
  /** It does not bear on which replica is correct. */
  NONE;

  public static KindMeaning of(Finding finding) {
    return KindTable.of(finding).meaning();
  }

  public static KindMeaning of(FindingKind kind) {
    return KindTable.of(kind).meaning();
  }

  /** Whether a kind says that a broker must not be started with its files as they are. */
  public static boolean isOfStart(FindingKind kind) {
    return of(kind) == UNSAFE_TO_START;
  }

  /** Whether the replica lacks something that another could give it. */
  public boolean isLack() {
    return this == MISSED || this == GONE_BEFORE_CATCH_UP || this == LOST_RECORDS;
  }

  /** Whether further compaction can make it worse, or remove its proof. */
  public boolean isWorsenedByCompaction() {
    return this == MISSED || isOfReplicaBehind();
  }

  /** Whether the replica does no harm until it catches up. */
  public boolean isOfReplicaBehind() {
    return this == GONE_BEFORE_CATCH_UP || this == AT_RISK;
  }

  /** Whether a finding raises the question which replica is correct. */
  public static boolean asksWhoIsCorrect(Finding finding) {
    KindMeaning meaning = of(finding);
    return meaning.isLack()
        || meaning == AT_RISK
        || meaning == CONTRADICTION
        || finding.mayBeOfIncompleteCopy();
  }
}
