package org.logdiff.analysis.diagnosis.compare.evidence;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.compare.scan.Conflicts;
import org.logdiff.analysis.diagnosis.compare.scan.EpochEntries;
import org.logdiff.analysis.diagnosis.compare.scan.Survey;
import org.logdiff.analysis.evidence.config.OperatorStatement;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.LastStop;
import org.logdiff.analysis.evidence.replica.LeaderEpochs;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.key.ReplicaRange;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.format.TopicPartition;

/**
 * Finds where the leader epoch histories of the replicas diverge (docs/internals/semantics.md, 5.3
 * and 5.4), and so within which offsets each replica can be compared.
 *
 * <p>A moved batch is no conflict, and neither is an entry of {@code leader-epoch-checkpoint} that
 * the replica's own batches contradict.
 */
public final class Lineage {
  private static final long NOWHERE = Long.MAX_VALUE;

  /**
   * A parting.
   *
   * @param one the replica that left the lineage, if that is known; else one of the two
   * @param other the replica it is compared with
   * @param offset the first at which they part
   * @param fate of the tail that the one will truncate when it follows the other; null if leader
   *     epochs do not say that it will
   * @param original the partition of which the one is a copy; null unless that is proven
   */
  public record Parting(
      int one,
      int other,
      boolean isSideKnown,
      long offset,
      TailFate fate,
      TopicPartition original) {
    Parting(int one, int other, boolean isSideKnown, long offset, TailFate fate) {
      this(one, other, isSideKnown, offset, fate, null);
    }

    /** Whether it is only a tail that was never committed. */
    public boolean isUncommitted() {
      return fate != null && fate.committed() == TailFate.Committed.NO;
    }

    boolean ends(int replica) {
      return replica == one || (!isSideKnown && replica == other);
    }
  }

  private final Survey survey;
  private final Leadership leadership;
  private final OperatorStatement statement;
  private final List<Replica> replicas;
  private final List<Parting> partings = new ArrayList<>();

  /** For each pair of replicas, the first offset at which they part. */
  private final long[][] partedAt;

  private final int[] latestEpochs;

  /** By offset, the conflicts at which no lineage parts. */
  private final Map<Long, RecordVersions> altered = new TreeMap<>();

  /** By replica, the partition of which it is a copy. */
  private final Map<Integer, TopicPartition> copies = new HashMap<>();

  Lineage(
      Survey survey,
      Leadership leadership,
      OperatorStatement statement,
      ScanRequest.Originals originals)
      throws IOException {
    this.statement = statement;
    this.survey = survey;
    this.leadership = leadership;
    replicas = survey.replicas;
    int count = replicas.size();
    latestEpochs = new int[count];
    for (int r = 0; r < count; r++) {
      latestEpochs[r] = latestEpochOf(replicas.get(r));
    }
    findAlteredRecords();
    partedAt = new long[count][count];
    for (int p = 0; p < count; p++) {
      partedAt[p][p] = NOWHERE;
      for (int q = 0; q < p; q++) {
        partedAt[p][q] = Math.min(firstConflict(p, q), Math.min(olderFrom(p, q), olderFrom(q, p)));
        partedAt[q][p] = partedAt[p][q];
      }
    }
    for (int r = 0; r < count; r++) {
      int replica = r;
      if (LongStream.of(partedAt[r]).anyMatch(offset -> offset != NOWHERE)) {
        originals.of(replicas.get(r)).ifPresent(original -> copies.put(replica, original));
      }
    }
    if (copies.size() == count) {
      copies.clear();
    }
    findPartings();
  }

  /** The replica with the latest leader epoch; of several, the longest. */
  private int newest() {
    return own()
        .boxed()
        .max(
            Comparator.comparingInt(this::latestEpoch)
                .thenComparingLong(r -> replicas.get(r).logEndOffset()))
        .orElseThrow();
  }

  /** The replicas that are not known to be copies of another partition. */
  private IntStream own() {
    return IntStream.range(0, replicas.size()).filter(r -> !copies.containsKey(r));
  }

  /** A conflict that is not listed may be a parting, and so is every conflict above a parting. */
  private void findAlteredRecords() throws IOException {
    if (survey.conflicts.notListed() > 0) {
      return;
    }
    for (long offset :
        survey.conflicts.listed().stream()
            .filter(each -> !each.isHeaderOnly())
            .mapToLong(Conflicts.Conflict::offset)
            .distinct()
            .sorted()
            .toArray()) {
      RecordVersions versions = RecordVersions.at(offset, replicas);
      if (!versions.areOfOneRecord()) {
        return;
      }
      altered.put(offset, versions);
    }
  }

  /** The records whose value or headers differ between replicas of one lineage. */
  public List<RecordVersions> altered() {
    return List.copyOf(altered.values());
  }

  public List<Parting> partings() {
    return partings;
  }

  /** Per replica: where its word counts. */
  List<ReplicaRange> ranges() throws IOException {
    List<ReplicaRange> ranges = new ArrayList<>();
    for (int r = 0; r < replicas.size(); r++) {
      ranges.add(range(r));
    }
    return ranges;
  }

  private ReplicaRange range(int r) throws IOException {
    Replica replica = replicas.get(r);
    Optional<Parting> lowest =
        partings.stream()
            .filter(parting -> parting.ends(r))
            .min(Comparator.comparingLong(Parting::offset));
    return new ReplicaRange(
        replica.logStartOffset(),
        Math.min(lowest.map(Parting::offset).orElse(NOWHERE), replica.logEndOffset()),
        lowest.isPresent() && !isPlainTail(replica, lowest.get()),
        survey.tails.unknown(r, survey.unknown[r]),
        lowest.isEmpty() && leadership.wasReadEarlier(replica, replicas));
  }

  /** No cleaner reaches what was never committed, so a gap there says that an offset is damaged. */
  private static boolean isPlainTail(Replica replica, Parting parting) throws IOException {
    return parting.isUncommitted()
        && new BatchLocator().holding(replica, parting.offset()).isPresent();
  }

  private void findPartings() throws IOException {
    for (int p = 0; p < replicas.size(); p++) {
      if (copies.containsKey(p)) {
        long[] from = partedAt[p];
        int other = own().boxed().min(Comparator.comparingLong(q -> from[q])).orElseThrow();
        if (from[other] != NOWHERE) {
          partings.add(new Parting(p, other, true, from[other], null, copies.get(p)));
        }
        continue;
      }
      if (hasTail(p)) {
        partings.add(tailOf(p));
        continue;
      }
      for (int q = p + 1; q < replicas.size(); q++) {
        if (!copies.containsKey(q) && !hasTail(q) && partedAt[p][q] != NOWHERE) {
          long offset = partedAt[p][q];
          partings.add(
              olderFrom(q, p) == offset
                  ? new Parting(q, p, true, offset, null)
                  : new Parting(p, q, olderFrom(p, q) == offset, offset, null));
        }
      }
    }
  }

  /**
   * Whether a replica has records that it will truncate when it follows the latest leader. A
   * follower compares only leader epochs ({@code AbstractFetcherThread.getOffsetTruncationState},
   * Kafka 4.4.0), so it keeps records that conflict within one epoch.
   */
  private boolean hasTail(int r) {
    int newest = newest();
    return partedAt[r][newest] != NOWHERE
        && latestEpoch(r) >= 0
        && latestEpoch(r) < latestEpoch(newest)
        && !sharesLaterEpoch(r, newest)
        && !hidesParting(newest, r)
        && conflicts(r, newest)
            .noneMatch(conflict ->
                conflict.offset() == partedAt[r][newest]
                    && conflict.epoch() >= 0
                    && conflict.epoch() == conflict.otherEpoch());
  }

  /**
   * A leader that has lost its earlier epochs answers with the start of the first epoch that it
   * still has ({@code LeaderEpochFileCache.endOffsetFor}), and the follower keeps what is below.
   */
  private boolean hidesParting(int leader, int r) {
    Replica replica = replicas.get(leader);
    long offset = partedAt[r][leader];
    return replicas.get(r).inventory().knows(EvidenceKind.LEADER_EPOCHS)
        && replica.covers(offset)
        && (startsWithoutEpochs(replica)
            || replica.leaderEpochs().firstStartOffset().orElse(offset) > offset);
  }

  /**
   * Whether a replica keeps its records from an offset on when it follows a leader that lacks them.
   * Without leader epochs it truncates only to its high watermark ({@code
   * AbstractFetcherThread.truncateToHighWatermark}, Kafka 4.4.0).
   */
  public static boolean keepsTailWithoutEpochs(Replica replica, long offset) {
    return startsWithoutEpochs(replica) && replica.highWatermark().getAsLong() > offset;
  }

  /**
   * Whether leader-epoch-checkpoint is missing, empty or damaged. A copy without the high watermark
   * has left out the small files, and shows nothing. After a crash, the broker notes the epochs of
   * the segments that it recovers ({@code LogSegment.recover}).
   */
  private static boolean startsWithoutEpochs(Replica replica) {
    LastStop stop = replica.lastStop();
    return !replica.inventory().knows(EvidenceKind.LEADER_EPOCHS)
        && replica.fetched().isEmpty()
        && replica.highWatermark().isPresent()
        && (stop.isKnownClean() || stop.recoveryPoint().orElse(0) >= replica.logEndOffset());
  }

  /** A follower truncates only to the end of the last epoch that it shares with the leader. */
  private boolean sharesLaterEpoch(int r, int leader) {
    Replica replica = replicas.get(r);
    return replica.leaderEpochs().entries().stream()
        .filter(entry ->
            entry.startOffset() > partedAt[r][leader] && replica.covers(entry.startOffset()))
        .anyMatch(replicas.get(leader).leaderEpochs().entries()::contains);
  }

  /**
   * The latest leader may have copied a cleaned log, so any replica of its lineage can show an
   * earlier parting.
   */
  private Parting tailOf(int r) throws IOException {
    int other =
        own()
            .filter(q -> latestEpoch(q) > latestEpoch(r) && !hasTail(q))
            .boxed()
            .min(
                Comparator.<Integer>comparingLong(q -> partedAt[r][q])
                    .thenComparingInt(q -> -latestEpoch(q)))
            .orElseThrow();
    long offset = partedAt[r][other];
    List<Replica> holders =
        IntStream.range(0, replicas.size())
            .filter(q -> partedAt[q][other] == offset && partedAt[q][r] > offset)
            .mapToObj(replicas::get)
            .toList();
    TailFate fate =
        TailJudge.isSentAgain(replicas.get(r), replicas.get(other), offset)
            ? TailFate.SENT_AGAIN
            : new TailJudge(leadership, statement, replicas, holders, offset)
                .fate(
                    replicas.get(r).leaderEpochs().epochAt(offset).orElse(latestEpoch(r)),
                    replicas
                        .get(other)
                        .leaderEpochs()
                        .firstAfter(latestEpoch(r))
                        .map(LeaderEpochs.Entry::epoch)
                        .orElse(latestEpoch(other)));
    return new Parting(r, other, true, offset, fate);
  }

  private long firstConflict(int p, int q) {
    return conflicts(p, q).mapToLong(Conflicts.Conflict::offset).min().orElse(NOWHERE);
  }

  private Stream<Conflicts.Conflict> conflicts(int p, int q) {
    return survey.conflicts.listed().stream()
        .filter(conflict -> !conflict.isHeaderOnly() && !altered.containsKey(conflict.offset()))
        .filter(conflict ->
            (conflict.replica() == p && conflict.other() == q)
                || (conflict.replica() == q && conflict.other() == p));
  }

  /**
   * From where on p is of an older leader epoch than q. Cleaners may have removed the first records
   * that differed, so it is where q's later epoch begins.
   */
  private long olderFrom(int p, int q) throws IOException {
    long byConflict =
        conflicts(p, q)
            .filter(conflict ->
                conflict.replica() == p
                    ? conflict.epoch() < conflict.otherEpoch()
                    : conflict.otherEpoch() < conflict.epoch())
            .mapToLong(Conflicts.Conflict::offset)
            .min()
            .orElse(NOWHERE);
    long seen = Math.min(byConflict, survey.partedAt[p][q]);
    if (seen != NOWHERE) {
      return Math.min(seen, laterEpochStart(p, q, seen));
    }
    long last = replicas.get(p).logEndOffset() - 1;
    boolean isEndSure = replicas.get(p).covers(last) && survey.lonely.misplaced().isEmpty();
    long start = isEndSure ? laterEpochStart(p, q, last) : NOWHERE;
    // An epoch in which nothing was written counts only as long as no later leader has undone it.
    boolean isInForce =
        replicas.get(q).logEndOffset() > start
            || (q == newest() && !leadership.isInSync(replicas.get(p)));
    return isInForce ? start : NOWHERE;
  }

  /** Where q begins a later epoch than p has at an offset, if that is at or below the offset. */
  private long laterEpochStart(int p, int q, long offset) throws IOException {
    LeaderEpochs later = replicas.get(q).leaderEpochs();
    int epoch = replicas.get(p).leaderEpochs().epochAt(offset).orElse(Integer.MAX_VALUE);
    if (later.epochAt(offset).orElse(-1) <= epoch) {
      return NOWHERE;
    }
    // In a copy of a running broker the checkpoint may be older than the log.
    int ofBatch =
        new BatchLocator()
            .holding(replicas.get(p), offset)
            .map(batch -> batch.header().partitionLeaderEpoch())
            .orElse(epoch);
    Optional<LeaderEpochs.Entry> entry =
        later
            .firstAfter(Math.max(epoch, ofBatch))
            .filter(next -> ofBatch >= 0 && next.startOffset() <= offset);
    return entry.isEmpty() || EpochEntries.isRefuted(replicas.get(q), entry.get())
        ? NOWHERE
        : entry.get().startOffset();
  }

  private int latestEpoch(int r) {
    return latestEpochs[r];
  }

  /** Where the checkpoint was not copied, that of the last batch. */
  private static int latestEpochOf(Replica replica) throws IOException {
    return replica.inventory().knows(EvidenceKind.LEADER_EPOCHS)
        ? replica.leaderEpochs().latest().orElse(-1)
        : new BatchLocator()
            .holding(replica, replica.logEndOffset() - 1)
            .map(batch -> batch.header().partitionLeaderEpoch())
            .orElse(-1);
  }
}
