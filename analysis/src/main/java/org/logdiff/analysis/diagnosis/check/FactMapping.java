package org.logdiff.analysis.diagnosis.check;

import static java.util.Map.entry;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.OpenFacts.State;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.report.CopyDoubt;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Reading;

/** Maps the facts and the doubt of a finding to the names that a slim copy stores, and back. */
final class FactMapping {
  /** Earlier releases have stored these, and nothing depends on them any more. */
  private static final Set<String> RETIRED = Set.of("DATA_CAME_LATE", "IS_RUNNING");

  /**
   * The facts that a check can find. Those that only a comparison or a plan adds are not stored.
   */
  private static final List<Map.Entry<String, Consumer<FindingDetail.Draft>>> FACTS =
      List.of(
          entry("OUTCOME_WAS_SOUGHT", it -> it.open.wasOutcomeSought = true),
          entry("FROM_RUNNING_BROKER", it -> it.open.isFromRunningBroker = true),
          entry("COMMITTED", it -> it.open.isCommitted = true),
          entry("MAY_BE_COMMITTED", it -> it.open.mayBeCommitted = true),
          entry("ABANDONED", it -> it.open.isAbandoned = true),
          entry("OPEN_ON_ALL_REPLICAS", it -> it.open.isOnAllReplicas = true),
          entry("MARKER_WAS_WRITTEN", it -> it.open.wasMarkerWritten = true),
          entry("MARKER_MAY_BE_ELSEWHERE", it -> it.open.mayHaveMarkerElsewhere = true),
          entry("LOST_IN_LEADER_CHANGE", it -> it.open.isLostInLeaderChange = true),
          entry("JOINS_LATER_TRANSACTION", it -> it.open.joinsLaterTransaction = true),
          entry("MAY_BEGIN_EARLIER", it -> it.open.mayBeginEarlier = true),
          entry("COORDINATOR_WRITES_MARKER", it -> it.open.isMarkerPending = true),
          entry("COORDINATOR_MAY_BE_DOWN", it -> it.open.mayCoordinatorBeDown = true),
          entry("METADATA_MAY_DECIDE", it -> it.open.needsMetadata = true),
          entry("OTHER_PARTITIONS_MAY_DECIDE", it -> it.open.needsOtherPartitions = true),
          entry("UNLESS_LATE_DATA", unless(Proviso.LATE_DATA)),
          entry("UNLESS_CLOCKS_APART", unless(Proviso.CLOCKS_APART)),
          entry("UNLESS_CLOCK_JUMP", unless(Proviso.CLOCK_JUMP)),
          entry("UNLESS_OLDER_COORDINATOR_LOG", unless(Proviso.OLDER_COORDINATOR_LOG)),
          entry("UNLESS_OLDER_PARTITION", unless(Proviso.OLDER_PARTITION)),
          entry("UNLESS_SKIPPED_SEGMENT", unless(Proviso.SKIPPED_SEGMENT)),
          entry("UNLESS_WRITTEN_BY_HAND", unless(Proviso.WRITTEN_BY_HAND)),
          entry("UNLESS_DELETED_TOPIC", unless(Proviso.DELETED_TOPIC)),
          entry("MAY_BE_RUNNING", it -> it.open.state = State.RUNNING),
          entry("COORDINATOR_IS_LATE", it -> it.open.state = State.COORDINATOR_IS_LATE),
          entry("WAITS_FOR_ISR", it -> it.open.state = State.WAITS_FOR_ISR),
          entry("HAS_NO_TIMEOUT", it -> it.open.state = State.NO_TIMEOUT),
          entry("HAS_NO_COORDINATOR", it -> it.open.state = State.NO_COORDINATOR),
          entry("EPOCH_IS_EXHAUSTED", it -> it.open.state = State.EPOCH_IS_EXHAUSTED),
          entry("SEGMENTS_OVERLAP", it -> it.files.doSegmentsOverlap = true),
          entry("INDEX_IS_BUILT_AT_START", it -> it.files.isIndexBuiltAtStart = true),
          entry("HAS_NO_SNAPSHOT", it -> it.files.hasNoSnapshot = true),
          entry("MAY_START_UNCLEAN", it -> it.files.mayStartUnclean = true),
          entry("FIRST_WAS_USED_LAST", it -> it.files.wasFirstUsedLast = true),
          entry("LOG_DIRS_OF_SEVERAL_NODES", it -> it.files.areOfSeveralNodes = true),
          entry("FOUND_FOR_PLAN", it -> it.files.isFoundForPlan = true),
          entry("OUTSIDE_QUESTION", it -> it.files.isOutsideQuestion = true),
          entry("REPLACED_BY_COMMIT", it -> it.marker.replacedBy = Lack.COMMIT),
          entry("REPLACED_BY_ABORT", it -> it.marker.replacedBy = Lack.ABORT),
          entry("LACKS_COMMIT", it -> it.marker.lackedByAll = Lack.COMMIT),
          entry("LACKS_ABORT", it -> it.marker.lackedByAll = Lack.ABORT),
          entry("MAY_BE_LOST_WITHOUT_LEADER", it -> it.marker.mayBeLostWithoutLeader = true),
          entry("TRANSACTION_IS_GONE", it -> it.marker.isTransactionGone = true),
          entry("BEGINS_BELOW_LOG_START", it -> it.marker.beginsBelowLogStart = true),
          entry("ENDS_BELOW_LOG_START", it -> it.marker.endsBelowLogStart = true));

  private final Set<String> unread;

  private FactMapping(List<String> names) {
    unread = new HashSet<>(names);
    unread.removeAll(RETIRED);
  }

  private static Consumer<FindingDetail.Draft> unless(Proviso proviso) {
    return it -> it.open.provisos = EnumSet.of(proviso, it.open.provisos.toArray(Proviso[]::new));
  }

  static List<String> namesOf(Finding finding) {
    List<String> names = new ArrayList<>();
    FindingDetail detail = finding.detail();
    // A fact holds if setting it changes nothing.
    FACTS.forEach(fact -> add(names, fact.getKey(), detail.with(fact.getValue()).equals(detail)));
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
    for (Map.Entry<String, Consumer<FindingDetail.Draft>> fact : FACTS) {
      detail = stored.has(fact.getKey()) ? detail.with(fact.getValue()) : detail;
    }
    if (!stored.unread.isEmpty()) {
      throw new IllegalArgumentException("unknown facts " + stored.unread);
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
