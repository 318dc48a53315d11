package org.logdiff.analysis.diagnosis.check.core;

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
public final class ReplicaFindings {
  /** More of one kind in one partition help nobody. */
  public static final int LISTED_OF_A_KIND = 100;

  private final CheckContext context;
  private final Function<Finding, Optional<Finding>> doubts;
  private final List<Finding> listed = new ArrayList<>();
  private final Map<FindingKind, Integer> counts = new EnumMap<>(FindingKind.class);
  private long notListed;
  private final Set<NotExamined> notes = new LinkedHashSet<>();

  /**
   * @param doubts see {@link org.logdiff.analysis.diagnosis.assess.CopyDoubts}
   */
  public ReplicaFindings(CheckContext context, Function<Finding, Optional<Finding>> doubts) {
    this.context = context;
    this.doubts = doubts;
  }

  public CheckContext context() {
    return context;
  }

  public FindingDraft draft(FindingKind kind, String summary) {
    return new FindingDraft(context, kind, summary);
  }

  public void add(FindingDraft draft) {
    add(draft.toFinding());
  }

  public void add(Finding finding) {
    doubts.apply(finding).ifPresent(this::count);
  }

  private void count(Finding finding) {
    if (counts.merge(finding.kind(), 1, Integer::sum) <= LISTED_OF_A_KIND) {
      listed.add(finding);
    } else {
      notListed++;
    }
  }

  public boolean removeIf(Predicate<Finding> isExplained) {
    return listed.removeIf(isExplained);
  }

  public void replaceAll(UnaryOperator<Finding> change) {
    listed.replaceAll(change);
  }

  /** Those listed, in the order in which they were found. */
  public List<Finding> listed() {
    return List.copyOf(listed);
  }

  public void noteUnreadIndexTail() {
    note(
        new NotExamined(context.name(), "preallocated index space", "Kafka does not read it", false)
            .withCause(NotExamined.Cause.PREALLOCATED_SPACE));
  }

  public void note(NotExamined note) {
    notes.add(note);
  }

  public List<NotExamined> notes() {
    return List.copyOf(notes);
  }

  public long notListed() {
    return notListed;
  }
}
