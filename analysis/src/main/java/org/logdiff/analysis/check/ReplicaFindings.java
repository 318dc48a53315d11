package org.logdiff.analysis.check;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;

/** Takes the findings about one replica: of each kind the first ones, the rest counted. */
final class ReplicaFindings {
  /** More of one kind in one partition help nobody. */
  static final int LISTED_OF_A_KIND = 100;

  private final CheckContext context;
  private final Function<Finding, Optional<Finding>> doubts;
  private final List<Finding> listed = new ArrayList<>();
  private final Map<FindingKind, Integer> counts = new EnumMap<>(FindingKind.class);
  private long notListed;
  private final Set<NotExamined> notes = new LinkedHashSet<>();

  /**
   * @param doubts see {@link org.logdiff.analysis.assess.CopyDoubts}
   */
  ReplicaFindings(CheckContext context, Function<Finding, Optional<Finding>> doubts) {
    this.context = context;
    this.doubts = doubts;
  }

  CheckContext context() {
    return context;
  }

  FindingDraft draft(FindingKind kind, String summary) {
    return new FindingDraft(context, kind, summary);
  }

  void add(FindingDraft draft) {
    add(draft.toFinding());
  }

  void add(Finding finding) {
    doubts.apply(finding).ifPresent(this::count);
  }

  private void count(Finding finding) {
    if (counts.merge(finding.kind(), 1, Integer::sum) <= LISTED_OF_A_KIND) {
      listed.add(finding);
    } else {
      notListed++;
    }
  }

  boolean removeIf(Predicate<Finding> isExplained) {
    return listed.removeIf(isExplained);
  }

  void replaceAll(UnaryOperator<Finding> change) {
    listed.replaceAll(change);
  }

  /** Those listed, in the order in which they were found. */
  List<Finding> listed() {
    return List.copyOf(listed);
  }

  void noteUnreadIndexTail() {
    note(
        new NotExamined(context.name(), "preallocated index space", "Kafka does not read it", false)
            .withCause(NotExamined.Cause.PREALLOCATED_SPACE));
  }

  void note(NotExamined note) {
    notes.add(note);
  }

  List<NotExamined> notes() {
    return List.copyOf(notes);
  }

  long notListed() {
    return notListed;
  }
}
