package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.util.List;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.Reading;

/**
 * How a finding lists a possible cause.
 *
 * @param alternative the cause as the report has it
 * @param otherwise what a finding assumes if it reports another cause
 */
public record CauseWords(Reading alternative, List<String> otherwise) {
  public static final String NOT_MISLED = "no cleaner was misled by a missed transaction marker";
  public static final String NOT_DELETED = "the key was not deleted";
  public static final String DELETED = "a later tombstone has removed the value elsewhere";

  public CauseWords(
      FindingKind kind, LifeEvent event, String replica, String what, String otherwise) {
    this(new Reading(kind, replica, List.of(what)).by(event, List.of()), List.of(otherwise));
  }
}
