package org.logdiff.analysis.evidence.replica;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Coverage;
import org.logdiff.analysis.report.NotExamined;

/** Says what an answer had to do without, for the commands that show no {@link Coverage}. */
public final class UnknownEvidence {
  public static final String NOT_IN_COPY = "missing or unusable in this copy";

  private UnknownEvidence() {}

  /**
   * Empty if the replica's inventory knows all of these kinds.
   *
   * @param consequence follows "so"
   */
  public static Optional<NotExamined> note(
      Replica replica, String consequence, EvidenceKind... kinds) {
    return note(replica, NOT_IN_COPY, consequence, kinds);
  }

  /** The same with another reason than a gap in the copy. */
  public static Optional<NotExamined> note(
      Replica replica, String reason, String consequence, EvidenceKind... kinds) {
    List<String> unknown =
        Stream.of(kinds)
            .filter(kind -> !replica.inventory().knows(kind))
            .map(EvidenceKind::words)
            .toList();
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                replica.name(), Words.and(unknown), reason + ", so " + consequence, false));
  }

  /** Of the comparison that an answer rests on; empty if it lacked nothing that can hide a loss. */
  public static Optional<NotExamined> note(Stream<Coverage> compared) {
    List<String> unknown =
        compared
            .flatMap(coverage -> coverage.unknown().stream())
            .filter(Coverage.UnknownEvidence::mayHideFault)
            .map(Coverage.UnknownEvidence::words)
            .distinct()
            .toList();
    return unknown.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NotExamined(
                null,
                Words.and(unknown),
                "not in every copy, so the comparison can miss a loss",
                false));
  }
}
