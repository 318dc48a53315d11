package org.logdiff.analysis.diagnosis.assess;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.logdiff.analysis.diagnosis.assess.FindingDetail.Blame;
import org.logdiff.analysis.report.DifferingKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;

/**
 * The repair of a partition without {@link Assessment#provenSources}: every disputed key is saved
 * and decided, and all replicas then get what was decided. That is safe under every cause, because
 * the disputed keys are all that a compacted topic can lose (docs/internals/semantics.md, 5.9). A
 * rebuild sends no event to consumers, so keys are written only where no replica can be copied.
 *
 * @param sources the replicas that lead meanwhile, and that a rebuild copies
 * @param rebuilt the replicas that are rebuilt if the decisions are as expected
 * @param faulty those of them with a fault that no decision ends
 * @param eligible the replicas that may be copied if they have all keys as decided
 * @param areSourcesLikelyRight whether one cause explains all keys and clears the sources
 * @param writesKeys whether no rebuild is expected to give all replicas the decided keys
 */
public record KeyRepair(
    List<AssessedReplica> sources,
    List<AssessedReplica> rebuilt,
    List<AssessedReplica> faulty,
    List<AssessedReplica> eligible,
    boolean areSourcesLikelyRight,
    boolean writesKeys) {

  /** What a replica needs, from the best source of a rebuild to the worst. */
  private enum Need {
    NOTHING,
    /** The replica has too many keys, or too few. */
    WRITTEN_KEYS,
    /** The replica may have given a transaction the wrong outcome. */
    REBUILD,
    /**
     * A copy of the replica would be stuck, have wrong outcomes, or lack its first or latest
     * records.
     */
    REBUILD_FROM_OTHER
  }

  /** Whether the repair is right only if the answer confirms the sources. */
  public boolean onlyRebuilds() {
    return !writesKeys && !rebuilt.isEmpty();
  }

  /** Empty if the partition differs in more than keys, or if no replica can be the source. */
  static Optional<KeyRepair> of(Assessment partition) {
    if (!differsOnlyIn(partition, partition.silence().exists())
        || partition.isRepairedByProvenTombstones()) {
      return Optional.empty();
    }
    Map<AssessedReplica, Need> needs = new HashMap<>();
    partition.replicas().forEach(replica -> needs.put(replica, need(partition, replica)));
    List<AssessedReplica> current = notBehind(partition);
    Need least = current.stream().map(needs::get).min(Comparator.naturalOrder()).orElse(null);
    List<AssessedReplica> best =
        current.stream()
            .filter(each -> needs.get(each) == least && isExaminedWhole(partition, each))
            .toList();
    if (best.isEmpty() || least == Need.REBUILD_FROM_OTHER) {
      return Optional.empty();
    }
    List<AssessedReplica> sources =
        least == Need.NOTHING ? best : List.of(leaderAmong(partition, best));
    List<AssessedReplica> faulty =
        partition.replicas().stream()
            .filter(each -> !sources.contains(each))
            .filter(each ->
                needs.get(each).compareTo(Need.REBUILD) >= 0
                    || (least == Need.NOTHING
                        && each.is(ReplicaState.WRONG)
                        && !partition.restsOnSilence(sources)))
            .toList();
    List<AssessedReplica> eligible =
        current.stream()
            .filter(each -> !faulty.contains(each) && isExaminedWhole(partition, each))
            .toList();
    boolean hasKeys = !partition.isInternal() && !partition.disputes().keys().isEmpty();
    KeyRepair repair =
        new KeyRepair(sources, faulty, faulty, eligible, least == Need.NOTHING, hasKeys);
    return hasKeys
        ? Optional.of(repair.withLeastWriting(partition))
        : Optional.of(repair).filter(any -> !faulty.isEmpty());
  }

  /** A framework's topic is rebuilt even from a replica that is probably wrong in some keys. */
  private KeyRepair withLeastWriting(Assessment partition) {
    KeyAgreement agreement = new KeyAgreement(partition);
    // If the blamed replicas do not explain the difference, there is a second cause.
    boolean isExplained =
        partition.lacking().isEmpty()
            || sources.stream().noneMatch(each -> agreement.differ(sources.get(0), each));
    List<AssessedReplica> likely =
        areSourcesLikelyRight && isExplained && !showsLostValues(partition)
            ? sources.stream().filter(each -> !agreement.hasOutdatedValue(each)).toList()
            : List.of();
    boolean mayWrite = partition.application().isEmpty();
    boolean isFavoured = !partition.lacking().isEmpty() || 2 * likely.size() > sources.size();
    if (mayWrite && (likely.isEmpty() || !isFavoured)) {
      return new KeyRepair(nextLeaders(partition), faulty, faulty, eligible, false, true);
    }
    List<AssessedReplica> copied =
        agreement.majorityOf(
            likely.isEmpty() ? withLiveKeys(partition) : likely, partition.placement());
    List<AssessedReplica> differing =
        partition.replicas().stream()
            .filter(each -> faulty.contains(each) || agreement.differ(copied.get(0), each))
            .toList();
    boolean writes = mayWrite && !partition.allowsRebuild() && !differing.equals(faulty);
    return new KeyRepair(
        copied, writes ? faulty : differing, faulty, eligible, !likely.isEmpty(), writes);
  }

  /** The sources that can take over without a question; all sources if none can. */
  private List<AssessedReplica> nextLeaders(Assessment partition) {
    List<AssessedReplica> ready =
        sources.stream().filter(each -> !partition.leadsOnSilence(List.of(each))).toList();
    return ready.isEmpty() ? sources : ready;
  }

  /** The sources that are not shown to lack live keys; all sources if each of them does. */
  private List<AssessedReplica> withLiveKeys(Assessment partition) {
    List<AssessedReplica> whole =
        sources.stream()
            .filter(each -> !TooFewOffsets.areLackedBy(each.name(), partition.findings()))
            .toList();
    return whole.isEmpty() ? sources : whole;
  }

  /** Whether the files speak against the deletion of keys that some replica lacks. */
  public static boolean showsLostValues(Assessment partition) {
    return partition.findings().stream()
        .map(Finding::detail)
        .anyMatch(each -> each.key().hasTooFewOffsets() || each.blame() == Blame.NO_CAUSE_FITS);
  }

  /**
   * Whether the replicas differ, and the disputed keys are the whole difference. Damage and an
   * incomplete copy can hide further keys, logs that have diverged stay different whatever is
   * written, and the keys that {@code --known} mutes would not be saved.
   */
  public static boolean differsOnlyInKeys(Assessment partition) {
    return differsOnlyIn(partition, false);
  }

  /**
   * @param isSilent whether a key rests on one replica's silence. A faulty index or a missing
   *     beginning is then enough. The disputed keys go by each replica's own log and transaction
   *     index, so such a fault hides no key.
   */
  private static boolean differsOnlyIn(Assessment partition, boolean isSilent) {
    DifferingKeys keys = partition.facts().comparison().differingKeys();
    Predicate<Finding> isOfIndex = each -> isSilent && KindTable.isFaultOfIndex(each.kind());
    Predicate<Finding> isOfFirstKeys =
        each -> KindTable.lacksBeginning(each) && partition.isCompacted();
    return partition.findings().stream()
            .anyMatch(
                isOfIndex
                    .or(KindMeaning::asksWhoIsCorrect)
                    .or(each -> isSilent && isOfFirstKeys.test(each)))
        && !partition.isMetadataLog()
        && !partition.hasUnreadableReplica()
        && !partition.hasUnlistedFindings()
        && !keys.hasUnreadableRecords()
        && keys.notListed() == 0
        && partition.facts().knownFindings().stream().noneMatch(KindMeaning::asksWhoIsCorrect)
        && partition.allFindings().stream()
            .allMatch(isOfIndex.or(KeyRepair::costsOnlyKeys).or(isOfFirstKeys))
        && keys.disputes().areKnown();
  }

  static boolean costsOnlyKeys(Finding finding) {
    return switch (KindMeaning.of(finding)) {
      case MISSED, GONE_BEFORE_CATCH_UP, AT_RISK -> !finding.detail().isOfMarkerLackedByAll();
      case LOST_RECORDS -> finding.key() != null;
      case CONTRADICTION -> finding.kind() == FindingKind.DISPUTED_VALUE;
      case BROKEN_FILES, DIVERGED_TAIL, UNSAFE_TO_START -> false;
      case NONE ->
          finding.kind() != FindingKind.UNEVEN_COMPACTION
              && finding.kind() != FindingKind.MISSING_SEGMENT;
    };
  }

  private static Need need(Assessment partition, AssessedReplica replica) {
    int number = partition.replicas().indexOf(replica);
    List<Finding> own =
        partition.findings().stream()
            .filter(
                each -> replica.name().equals(each.replica()) && KindMeaning.asksWhoIsCorrect(each))
            .toList();
    if (partition.disputes().stuck().contains(number)
        || partition.findings().stream()
            .anyMatch(each ->
                replica.name().equals(each.replica()) && KindTable.isFaultOfIndex(each.kind()))
        || own.stream().anyMatch(KindTable::lacksBeginning)
        || (!own.isEmpty() && (partition.isStopped(replica) || partition.isOutOfSync(replica)))) {
      return Need.REBUILD_FROM_OTHER;
    }
    if (partition.isInternal()) { // only Kafka writes there
      return !own.isEmpty() || hasValueOfUnknownCause(partition, number)
          ? Need.REBUILD_FROM_OTHER
          : Need.NOTHING;
    }
    if (own.isEmpty()) {
      return Need.NOTHING;
    }
    return partition.lacksMarker(replica) ? Need.REBUILD : Need.WRITTEN_KEYS;
  }

  private static boolean hasValueOfUnknownCause(Assessment partition, int replica) {
    return KeyLists.within(
            partition.disputes().keys(),
            Disputes.Key::bytes,
            FurtherKeys.keys(partition.findings(FindingKind.DISPUTED_VALUE)))
        .stream()
        .anyMatch(key -> key.hasValueOn(replica));
  }

  /**
   * A replica that ends before a difference shows nothing about it, and would copy the leader's
   * side.
   */
  private static List<AssessedReplica> notBehind(Assessment partition) {
    long lastDifference =
        LongStream.concat(
                partition.disputes().keys().stream().mapToLong(Disputes.Key::lastOffset),
                partition.findings().stream()
                    .filter(each -> KindMeaning.of(each).isLack())
                    .flatMap(each -> each.candidateOffsets().stream().limit(1))
                    .mapToLong(OffsetRange::first))
            .max()
            .orElse(-1);
    return partition.replicas().stream()
        .filter(each ->
            each.logEndOffset() != null
                && each.logEndOffset() > lastDifference
                && !partition.isStopped(each)
                && !partition.isOutOfSync(each))
        .toList();
  }

  private static boolean isExaminedWhole(Assessment partition, AssessedReplica replica) {
    return partition.facts().comparison().notExamined().stream()
        .noneMatch(note ->
            replica.name().equals(note.replica())
                && note.leavesVerdictOpen()
                && !isAboutKeys(note));
  }

  /** Whether a note only leaves open which value of a key is right. */
  static boolean isAboutKeys(NotExamined note) {
    return note.has(NotExamined.Cause.UNKNOWN_OUTCOME)
        || note.has(NotExamined.Cause.TRUNCATED_RECORD)
        || note.has(NotExamined.Cause.KEY_MAY_BE_DELETED)
        || note.has(NotExamined.Cause.UNCHECKED_OUTAGE);
  }

  /** Between replicas that all have faults, a move of the leadership would only expose others. */
  private static AssessedReplica leaderAmong(Assessment partition, List<AssessedReplica> replicas) {
    return replicas.stream()
        .filter(each -> partition.placement().isLeader(each.broker()))
        .findFirst()
        .orElse(replicas.get(0));
  }
}
