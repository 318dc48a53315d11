package org.logdiff.analysis.diagnosis.assess;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.bulk.LazyList;
import org.logdiff.analysis.report.Finding;

/**
 * Lists every lost marker, for a reader that needs each producer or transaction. A report has only
 * the examples of many lost markers, and the others as their {@link FurtherKeys}.
 */
public final class EachMarker {
  private EachMarker() {}

  /** Whether a finding stands for those of other markers. */
  public static boolean isExample(Finding finding) {
    return finding.key() == null && FurtherKeys.count(finding) > 1;
  }

  /**
   * Some findings, and those of the markers that they stand for, which are read from scratch space
   * when they are asked for. With any of those, the list is in the order of a report.
   */
  public static List<Finding> in(List<Finding> findings) {
    if (findings.stream().noneMatch(EachMarker::isExample)) {
      return findings;
    }
    List<ListedFindings.Entry> entries = new ArrayList<>();
    for (Finding example : findings) {
      boolean isExample = isExample(example);
      Finding own =
          isExample ? example.withDetail(example.detail().with(FurtherKeys.NONE)) : example;
      entries.add(
          new ListedFindings.Entry(
              0, own, own.fingerprint(), new FurtherKeys.Stored(own.offset(), () -> own)));
      if (isExample) {
        FurtherKeys.of(example)
            .forEach(member ->
                entries.add(
                    new ListedFindings.Entry(0, own, member.fingerprint().get(), member.stored())));
      }
    }
    entries.sort(ListedFindings.ORDER);
    return LazyList.map(entries, ListedFindings.Entry::finding);
  }
}
