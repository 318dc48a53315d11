package org.logdiff.analysis.diagnosis.compare.diagnosis;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.logdiff.analysis.diagnosis.compare.evidence.AssumedOutcomes;
import org.logdiff.analysis.diagnosis.compare.evidence.KeyEvaluation;
import org.logdiff.analysis.diagnosis.compare.evidence.Leadership;
import org.logdiff.analysis.diagnosis.compare.evidence.Outages;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.scan.KeyRecord;
import org.logdiff.analysis.diagnosis.compare.scan.RecordGaps;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.KeyCase;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.PartitionEvent;

/**
 * What the metadata log and the files show of an unclean election after a value was written. The
 * cause {@code UncleanElection} says how such an election loses the value.
 *
 * <p>An unclean election that nothing records is ruled out by the traces of
 * docs/internals/semantics.md, 5.7, unless the replica with the value can have been the one
 * elected: its log ended just where a leader epoch begins, or a later restart may have erased that.
 * If it stays possible, the finding is disputed-value where fewer replicas lack the value than have
 * it, where one that has it stopped just at the new epoch, or where the others show a truncation.
 * {@code unclean.leader.election.enable} only ranks: where it is true, a possible unclean election
 * makes the finding disputed-value; where it is false, that cause is listed last.
 *
 * <p>A replica that lacks the value, and has run without a restart since before the election, is
 * evidence against that election.
 */
public final class ElectionTraces {
  /** What speaks for such an election, the weakest first. */
  public enum Sign {
    /** It is ruled out for a replica that lacks the value. */
    NONE,
    /** A leader was elected since, and nobody knows how. */
    POSSIBLE,
    /** It explains the files as well as a lost tombstone does. */
    AS_LIKELY,
    /** A leader was elected uncleanly, and there is no place for a tombstone that was missed. */
    ONLY_EXPLANATION;

    public boolean isLikely() {
      return compareTo(AS_LIKELY) >= 0;
    }
  }

  private final PartitionContext context;
  private final RecordGaps gaps;
  private final Outages outages;
  private final RepeatedKeys repeated;
  private final TruncationTraces truncations;
  private final List<PossibleElections> possibleElections = new ArrayList<>();

  ElectionTraces(
      PartitionContext context, RecordGaps gaps, Outages outages, RepeatedKeys repeated) {
    this.repeated = repeated;
    this.outages = outages;
    this.context = context;
    this.gaps = gaps;
    truncations = new TruncationTraces(context, outages);
    for (int r = 0; r < context.replicas().size(); r++) {
      possibleElections.add(
          new PossibleElections(
              context.replicas().get(r).leaderEpochs().entries(),
              outages.lastStopOffset(r).orElse(Long.MAX_VALUE),
              context::startOfEpoch));
    }
  }

  /**
   * Where a tombstone is there that may have been committed, a cut is never the only explanation.
   */
  Sign sign(Difference difference) throws IOException {
    if (difference.judgement().row() != KeyCase.TOMBSTONE_ELSEWHERE) {
      return sign(difference.value(), difference.losers());
    }
    KeyRecord tombstone = difference.key().history.at(difference.judgement().tombstoneOffset());
    Sign sign =
        sign(
            difference.value(),
            difference.losers().stream().filter(loser -> !tombstone.isOn(loser)).toList());
    return sign.isLikely() ? Sign.AS_LIKELY : Sign.NONE;
  }

  /**
   * Whether the replicas that lack a record can have truncated their logs above it, and the
   * metadata log, a setting or their own files point to that.
   */
  public boolean pointToTruncationAbove(KeyRecord record, List<Integer> lacking)
      throws IOException {
    Sign sign = sign(record, lacking);
    return sign.isLikely()
        || (sign == Sign.POSSIBLE
            && (context.isUncleanElectionSetTo(true)
                || truncations.showOn(lacking, record.offset())
                || mayHaveHadNoLeaderAbove(record)));
  }

  /**
   * A time without a leader, which precedes most unclean elections, leaves a leader epoch without a
   * batch. That sign outlasts the others, which the next cleaning erases. It needs no cleaner
   * checkpoint, which a truncation lowers and a copy can lack.
   */
  private boolean mayHaveHadNoLeaderAbove(KeyRecord record) {
    return holders(record).anyMatch(r -> possibleElections.get(r).skipsEpochAbove(record.offset()));
  }

  /**
   * Whether nothing rules out that the replicas without a record have truncated their logs above
   * it.
   */
  public boolean allowTruncationAbove(KeyRecord record, List<Integer> lacking) throws IOException {
    return sign(record, lacking) != Sign.NONE;
  }

  /** See {@link TruncationTraces#showOn}. */
  public boolean doLosersShowTruncation(Difference difference) {
    return truncations.showOn(difference.losers(), difference.offset());
  }

  /** The losers, each by itself, that a cut can well have cost the value. */
  public List<Integer> likelyAmong(Difference difference) throws IOException {
    List<Integer> likely = new ArrayList<>();
    KeyRecord value = difference.value();
    for (int loser : difference.losers()) {
      boolean hasLater =
          difference.key().history.records().stream()
              .anyMatch(record ->
                  record.isOn(loser)
                      && record.offset() > value.offset()
                      && !record.isTransactional());
      if (!value.isOn(loser)
          && !hasLater
          && !context.cluster().leadership().truncatingElectionsAfter(-1).isEmpty()
          && sign(value, List.of(loser)).isLikely()) {
        likely.add(loser);
      }
    }
    return likely;
  }

  /**
   * @param losers the replicas that cover the value's offset and lack it
   */
  private Sign sign(KeyRecord value, List<Integer> losers) throws IOException {
    if (losers.isEmpty()) {
      return Sign.NONE;
    }
    long offset = value.offset();
    int epoch =
        holders(value)
            .map(r -> context.replicas().get(r).leaderEpochs().epochAt(offset).orElse(-1))
            .max()
            .orElse(-1);
    List<PartitionEvent> elections =
        context.cluster().leadership().truncatingElectionsAfter(epoch).stream()
            .filter(election -> election.isUnclean() || !isWonByAnyOf(losers, election))
            .filter(election -> context.startOfEpoch(election.leaderEpoch()) > offset)
            .toList();
    Sign ofUnknown =
        context.knowsElectionsAfter(epoch)
                || context.statement().hadNoUncleanElection()
                || context.isCutOffRuledOutByObservations(
                    offset, losers, holders(value).boxed().toList())
            ? Sign.NONE
            : withoutMetadata(value, losers, epoch);
    // A trimmed metadata log can have one unclean election, and lack an earlier one.
    return elections.isEmpty()
        ? ofUnknown
        : Collections.max(List.of(ofUnknown, after(elections, value, losers)));
  }

  /**
   * A cleaner flushes the record for which it removes a value, so its broker's crash keeps that.
   */
  private boolean isWonByAnyOf(List<Integer> losers, PartitionEvent election) {
    return losers.stream()
        .anyMatch(r -> context.replicas().get(r).nodeId().equals(Optional.of(election.leader())));
  }

  private Sign after(List<PartitionEvent> elections, KeyRecord value, List<Integer> losers)
      throws IOException {
    long offset = value.offset();
    int first = elections.get(0).leaderEpoch();
    long cut = context.startOfEpoch(first);
    if (losers.stream().anyMatch(loser -> context.receivedAllSinceEpoch(loser, first))
        || !mayHaveCleanedBeyond(losers, offset, cut)) {
      return Sign.NONE;
    }
    boolean hasAllAboveCut =
        holders(value)
            .anyMatch(r -> context.receivedAllSinceEpoch(r, first) && !context.isBehind(r));
    return hasGap(offset, hasAllAboveCut ? cut : Long.MAX_VALUE)
        ? Sign.AS_LIKELY
        : Sign.ONLY_EXPLANATION;
  }

  /**
   * Offsets of values, of keys in unproven transactions, that an unclean election can well have
   * cost all who lack them. That they are gone says nothing of the outcome.
   */
  Set<Long> explained(List<KeyEvaluation> keys) throws IOException {
    Set<Long> offsets = new HashSet<>();
    for (KeyEvaluation key : keys) {
      for (KeyRecord value : key.history.records()) {
        TransactionPart part = key.partOf(value);
        AssumedOutcomes counting =
            part == null ? AssumedOutcomes.NONE : AssumedOutcomes.NONE.with(part, true);
        if (!value.isTombstone()
            && !key.unprovenParts().isEmpty()
            && sign(value, key.witnesses(value.offset(), counting)).isLikely()) {
          offsets.add(value.offset());
        }
      }
    }
    return offsets;
  }

  /**
   * Any election may have been unclean. Message formats before magic 2 show no elections at all. It
   * is as likely as a missed tombstone if the setting allows it, if it blames fewer replicas, if a
   * holder stopped just where its next epoch begins, or if the losers show a truncation.
   */
  private Sign withoutMetadata(KeyRecord value, List<Integer> losers, int epoch)
      throws IOException {
    long offset = value.offset();
    long cut = firstPossibleCut(value, losers, epoch);
    if (epoch >= 0 && (cut == Long.MAX_VALUE || !mayHaveCleanedBeyond(losers, offset, cut))) {
      return Sign.NONE;
    }
    boolean isAsLikely =
        (epoch >= 0 && context.isUncleanElectionSetTo(true))
            || losers.size() < blamedByMissedTombstone(value, losers)
            || holders(value).anyMatch(r -> truncations.seemsElectedAt(r, cut, losers, offset))
            || truncations.showOn(losers, offset);
    return isAsLikely && hasGap(offset, Long.MAX_VALUE) ? Sign.AS_LIKELY : Sign.POSSIBLE;
  }

  /**
   * A replica that is behind has a known outage, so it counts only beside a replica that shows
   * none, or if the outages that a truncation needs are known too.
   */
  private long blamedByMissedTombstone(KeyRecord value, List<Integer> losers) {
    Outages.Miss miss = outages.above(value.offset());
    boolean areOnlyHoldersAway =
        holders(value).allMatch(r -> context.isBehind(r) || miss.isShownAway(r))
            && !losers.stream().allMatch(miss::isShownAway);
    return holders(value).filter(r -> !areOnlyHoldersAway || !context.isBehind(r)).count();
  }

  /**
   * Where the first leader epoch begins that can have cut off a tail; MAX_VALUE if none can. If the
   * traces rule out that the losers were away or are copies of each other, they all had the tail,
   * and the new leader was a holder.
   */
  private long firstPossibleCut(KeyRecord value, List<Integer> losers, int epoch) {
    long offset = value.offset();
    boolean isHolderElected =
        outages.above(offset).tracesRuleOut(losers, holders(value).boxed().toList());
    // One that stopped after the value had it then, and so must have had the tail itself.
    long runsSince =
        losers.stream()
            .filter(r -> isHolderElected || outages.lastStopOffset(r).orElse(-1) > offset)
            .flatMapToLong(r -> outages.lastStopOffset(r).stream())
            .min()
            .orElse(Long.MAX_VALUE);
    long first = context.startOfEpoch(epoch + 1);
    if (!isHolderElected && first <= runsSince) {
      return first;
    }
    return holders(value)
        .mapToLong(r -> possibleElections.get(r).firstStartOffsetAfter(epoch, runsSince))
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /**
   * False if a loser has some key twice between the offsets, so that its cleaner never passed them.
   */
  public boolean mayHaveCleanedBeyond(List<Integer> losers, long offset, long cutOffset)
      throws IOException {
    for (int loser : losers) {
      if (repeated.areBetween(context.replicas().get(loser), offset, cutOffset)) {
        return false;
      }
    }
    return true;
  }

  private boolean hasGap(long aboveOffset, long belowOffset) {
    long end = context.ranges().stream().mapToLong(ReplicaRange::end).max().orElse(0);
    return !gaps.within(aboveOffset + 1, Math.min(belowOffset, end) - 1, 1).isEmpty();
  }

  private IntStream holders(KeyRecord value) {
    return IntStream.range(0, context.replicas().size()).filter(value::isOn);
  }

  /**
   * Whether a record may lie in the tail of those that have it. A replica that has copied a cleaned
   * log knows only from its first batch on that an epoch has begun, so the logs may part earlier
   * than it says.
   */
  boolean mayBeOfTail(KeyRecord record, List<Integer> lacking) throws IOException {
    if (!holders(record).allMatch(this::mayHaveTail)) {
      return false;
    }
    int holder = Integer.numberOfTrailingZeros(record.mask());
    long parting = context.ranges().get(holder).end();
    int lastEpoch =
        context.replicas().get(holder).leaderEpochs().latest().orElse(Integer.MAX_VALUE);
    for (int loser : lacking) {
      if (new BatchLocator()
          .firstEndingAtOrAbove(context.replicas().get(loser), record.offset())
          .filter(batch ->
              batch.header().baseOffset() < parting
                  && batch.header().partitionLeaderEpoch() <= lastEpoch)
          .isPresent()) {
        return false;
      }
    }
    return true;
  }

  /** The same after an election of which nothing shows whether it was unclean. */
  public boolean mayBeOfUnrecordedTail(KeyRecord record) throws IOException {
    int lastEpoch =
        holders(record)
            .map(r -> context.replicas().get(r).leaderEpochs().latest().orElse(Integer.MAX_VALUE))
            .max()
            .orElseThrow();
    if (!holders(record).allMatch(context::isBehind)
        || context.knowsElectionsAfter(lastEpoch)
        || context.statement().hadNoUncleanElection()) {
      return false;
    }
    for (int r = 0; r < context.replicas().size(); r++) {
      if (!record.isOn(r)
          && new BatchLocator()
              .firstEndingAtOrAbove(context.replicas().get(r), record.offset())
              .filter(batch -> batch.header().partitionLeaderEpoch() <= lastEpoch)
              .isPresent()) {
        return false;
      }
    }
    return true;
  }

  /** It has one, or has not followed anybody since an unclean election. */
  private boolean mayHaveTail(int r) {
    Replica replica = context.replicas().get(r);
    Leadership leadership = context.cluster().leadership();
    return context.ranges().get(r).partsAtEnd()
        || (!leadership.isInSync(replica)
            && !leadership
                .uncleanElectionsAfter(replica.leaderEpochs().latest().orElse(Integer.MAX_VALUE))
                .isEmpty());
  }
}
