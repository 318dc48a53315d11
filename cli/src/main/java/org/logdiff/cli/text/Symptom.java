package org.logdiff.cli.text;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;

/** What consumers notice of a lost tombstone or marker, the gravest first. */
enum Symptom {
  ABORTED_READ("consumers get aborted records"),
  COMMITTED_HIDDEN("consumers miss committed records"),
  STUCK("consumers with read_committed are stuck"),
  WRONG_OUTCOME("consumers may get a transaction with the wrong outcome"),
  KEYS_BACK("consumers see deleted keys again"),
  OTHER_VALUES("consumers get wrong values for some keys"),
  /** The marker that decides in place of the lost one has the same outcome, or no data is left. */
  NONE_SEEN("the replicas differ, though no effect on consumers was found");

  private final String words;

  Symptom(String words) {
    this.words = words;
  }

  /** A clause. */
  String words() {
    return words;
  }

  /** The gravest that the finding has while its replica is the leader. */
  static Symptom of(Finding finding) {
    if (finding.kind() == FindingKind.LOST_TOMBSTONE) {
      return KEYS_BACK;
    }
    return seen(finding).map(Symptom::of).min(Comparator.naturalOrder()).orElse(NONE_SEEN);
  }

  /** Where the last stable offset of the finding's replica is stuck. */
  static Optional<Long> stuckAt(Finding finding) {
    return seen(finding)
        .filter(seen -> seen.kind() == Effect.Kind.STUCK)
        .map(Effect.Seen::offset)
        .findFirst();
  }

  private static Stream<Effect.Seen> seen(Finding finding) {
    return finding.effects().stream()
        .filter(effect -> effect.seen() != null && effect.replicas().contains(finding.replica()))
        .map(Effect::seen);
  }

  private static Symptom of(Effect.Seen seen) {
    return switch (seen.kind()) {
      case STUCK -> STUCK;
      case RECORD_HIDDEN -> COMMITTED_HIDDEN;
      case DATA_SERVED ->
          seen.isCommitted() == null
              ? WRONG_OUTCOME
              : seen.isCommitted() ? NONE_SEEN : ABORTED_READ;
      case DATA_HIDDEN ->
          seen.isCommitted() == null
              ? WRONG_OUTCOME
              : seen.isCommitted() ? COMMITTED_HIDDEN : NONE_SEEN;
      case NOTHING, VALUE, TOMBSTONE -> OTHER_VALUES;
    };
  }
}
