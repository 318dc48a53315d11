package org.logdiff.analysis.diagnosis.check;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;

/** Maps the facts and the doubt of a finding to the names that a slim copy stores, and back. */
final class FactMapping {
  /** Earlier releases have stored these, and nothing depends on them any more. */
  private static final Set<String> RETIRED = Set.of("DATA_CAME_LATE", "IS_RUNNING");

  private final Set<String> unread;

  private FactMapping(List<String> names) {
    unread = new HashSet<>(names);
    unread.removeAll(RETIRED);
  }

  static List<String> namesOf(Finding finding) {
    List<String> names = new ArrayList<>();
    finding.detail().facts().forEach(fact -> names.add(fact.name()));
    add(names, "MAY_BE_OF_RUNNING_COPY", finding.isDoubted(CopyDoubt.Reason.BROKER_MAY_HAVE_RUN));
    add(names, "MAY_HAVE_ESCAPED_COPY", finding.isDoubted(CopyDoubt.Reason.FILE_MAY_BE_NEWER));
    add(names, "COPY_MAY_BE_TORN", finding.isDoubted(CopyDoubt.Reason.CHANGED_DURING_COPY));
    return names;
  }

  private static void add(List<String> names, String name, boolean isSo) {
    if (isSo) {
      names.add(name);
    }
  }

  /**
   * @throws IllegalArgumentException for an unknown name, because the plan may depend on that fact
   */
  static Finding addedTo(Finding finding, List<String> names) {
    FactMapping stored = new FactMapping(names);
    FindingBuilder restored = stored.withDoubt(finding);
    FindingDetail detail = finding.detail();
    for (String name : stored.unread) {
      detail = detail.with(FindingDetail.Fact.valueOf(name), true);
    }
    return restored.detail(detail).build();
  }

  /** The stored causes are those of {@link Finding#readings}, which begin with the doubt. */
  private FindingBuilder withDoubt(Finding finding) {
    FindingBuilder restored =
        finding.toBuilder()
            .doubtedIf(has("MAY_BE_OF_RUNNING_COPY"), CopyDoubt.Reason.BROKER_MAY_HAVE_RUN)
            .doubtedIf(has("MAY_HAVE_ESCAPED_COPY"), CopyDoubt.Reason.FILE_MAY_BE_NEWER);
    boolean isTorn = has("COPY_MAY_BE_TORN") || has("MAY_BE_OF_REPLACED_SEGMENT");
    List<Reading> causes = finding.causes();
    if (causes.isEmpty() || causes.get(0).kind() != FindingKind.MISSING_SEGMENT) {
      return restored.doubtedIf(isTorn, CopyDoubt.Reason.CHANGED_DURING_COPY);
    }
    return restored
        .doubted(
            isTorn ? CopyDoubt.Reason.CHANGED_DURING_COPY : CopyDoubt.Reason.FILE_LEFT_OUT,
            causes.get(0).replica())
        .causes(causes.subList(1, causes.size()));
  }

  private boolean has(String name) {
    return unread.remove(name);
  }
}
