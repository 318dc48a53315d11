package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.PartitionRoles;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.UnequalRetention;
import org.logdiff.analysis.diagnosis.compare.evidence.Leadership;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.evidence.brokerlog.BrokerLogs;
import org.logdiff.analysis.evidence.brokerlog.LogLine;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.EvidenceKind;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.Batches;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.message.InternalTopic;

/**
 * Looks for an explanation of each log that begins above another one. The rows are those of "Log
 * starts" in docs/internals/semantics.md.
 */
final class LogStarts {
  private static final long HOUR_MS = 3_600_000;

  private final PartitionContext context;
  private final List<NotExamined> notes;
  private final Leadership leadership;
  private final Placement placement;
  private final Optional<Replica> leader;

  /** How far the evidence rules out that a healthy cluster has left the difference. */
  enum Proof {
    PROVEN,
    /** There is a sign of a fault, but the assumptions may well be false. */
    OPEN,
    /** A purge and a raised retention both fit, because the earlier settings are not known. */
    WITHOUT_HISTORY,
    /** The records had expired under a lasting setting, which was then raised. */
    EXPIRED,
    /** There is no such sign, and the retention is not known. */
    NONE
  }

  /**
   * Offsets that only compaction can still explain.
   *
   * @param firstKeptOffset of the first batch that the present retention keeps
   * @param atMs the time for which retention is judged
   */
  record Gap(
      Replica replica,
      Replica holder,
      OffsetRange offsets,
      long firstKeptOffset,
      RetentionOfStart retention,
      long atMs,
      Optional<EarlierRetention.Settings> earlier,
      Optional<UnequalRetention> unequal,
      Proof proof,
      List<String> assumptions) {}

  LogStarts(PartitionContext context, List<NotExamined> notes) {
    this.context = context;
    this.notes = notes;
    leadership = context.cluster().leadership();
    TopicPartition partition = TopicPartition.parse(context.partition()).orElseThrow();
    placement = context.cluster().placement(partition).until(leadership.lastRecordMs());
    int node =
        PartitionRoles.lastLeader(
            partition, leadership.events(), context.cluster().configuration().given());
    leader =
        context.replicas().stream()
            .filter(each -> each.nodeId().equals(Optional.of(node)))
            .findFirst();
  }

  List<Gap> unexplained() throws IOException {
    List<Gap> gaps = new ArrayList<>();
    if (context.topic().equals(InternalTopic.CLUSTER_METADATA.topic())
        || context.cluster().configuration().isTiered().orElse(false)
        || context.replicas().stream()
            .anyMatch(each -> each.inventory().has(EvidenceKind.REMOTE_SEGMENTS))) {
      // tiered or metadata log
      return gaps;
    }
    for (Replica replica : context.replicas()) {
      Optional<Replica> holder =
          context.replicas().stream()
              .filter(other -> isCurrent(other, replica) || beginsAsShownBy(replica, other))
              .min(
                  Comparator.comparingLong(this::keptFrom)
                      .thenComparing(other -> !isCurrent(other, replica))
                      .thenComparing(other -> !isLeader(other)));
      if (holder.isPresent() && (!mayLackFiles(replica) || isLackNoted(replica))) {
        long first = keptFrom(holder.get());
        long end =
            Math.min(
                replica.logStartOffset(),
                context.ranges().get(context.replicas().indexOf(holder.get())).end());
        if (first < end) { // leader starts there
          judge(replica, holder.get(), new OffsetRange(first, end - 1)).ifPresent(gaps::add);
        }
      }
    }
    return gaps;
  }

  private boolean isLeader(Replica replica) {
    return leader.filter(replica::equals).isPresent();
  }

  /** A replica that is away has not heard of the leader's log start. */
  private boolean isCurrent(Replica holder, Replica other) {
    if (holder.logEndOffset() >= other.logEndOffset()) {
      return isLeader(holder) || !leadership.isOutOfSync(holder);
    }
    return (isLeader(holder) || leadership.isInSync(holder))
        && holder.leaderEpochs().latest().orElse(0) >= other.leaderEpochs().latest().orElse(0);
  }

  /** The replica's own leader epochs confirm the holder's log start, however old that copy is. */
  private boolean beginsAsShownBy(Replica replica, Replica holder) {
    return mayLackFiles(replica) && keptFrom(holder) >= startOnBroker(replica);
  }

  /** A follower adopts its leader's log start with its next fetch. */
  private long keptFrom(Replica holder) {
    return Math.max(
        holder.logStartOffset(),
        Math.max(startOnBroker(holder), leader.map(this::startOnBroker).orElse(0L)));
  }

  /**
   * A broker trims the leader epochs at once, but checkpoints its log starts only once a minute.
   */
  private long startOnBroker(Replica replica) {
    long byEpochs = replica.leaderEpochs().firstStartOffset().orElse(replica.logStartOffset());
    if (mayLackFiles(replica)) {
      return byEpochs;
    }
    return isExact(replica) || retentionOf(replica).refusesDeleteRecords()
        ? replica.logStartOffset()
        : Math.max(replica.logStartOffset(), byEpochs);
  }

  /** Whether the replica's state is that of one moment. */
  static boolean isExact(Replica replica) {
    return replica.fetched().isPresent() || replica.lastStop().isKnownClean();
  }

  /** If Kafka had deleted the first segments, it would have trimmed the leader epochs too. */
  static boolean mayLackFiles(Replica replica) {
    return replica.fetched().isEmpty()
        && replica.logStartOffset() == replica.segments().get(0).baseOffset()
        && replica.leaderEpochs().firstStartOffset().orElse(0) < replica.logStartOffset();
  }

  /** Not if logdiff has itself listed the files on their broker. */
  static boolean mayBeLeftOutOfCopy(Replica replica) {
    return mayLackFiles(replica) && !replica.copy().wasSeenRunning();
  }

  private boolean isLackNoted(Replica replica) {
    return notes.stream()
        .anyMatch(note ->
            replica.name().equals(note.replica())
                && note.has(NotExamined.Cause.ABSENT_OFFSETS)
                && note.leavesVerdictOpen());
  }

  private RetentionOfStart retentionOf(Replica replica) {
    return new RetentionOfStart(
        replica, context.cluster().configuration().last(replica.nodeId()), Optional.empty());
  }

  /**
   * A line in which retention has deleted records that were too young by the holder's timestamps,
   * as after a time index of zeros. A line from before the records is about an earlier topic.
   */
  private Optional<LogLine> earlyDeletion(Replica replica, Replica holder, OffsetRange offsets)
      throws IOException {
    Optional<BrokerLogs> logs = context.cluster().configuration().given().brokerLogs();
    if (logs.isEmpty()) {
      return Optional.empty();
    }
    for (LogLine line :
        logs.get().deletions(TopicPartition.parse(context.partition()).orElseThrow())) {
      long offset = line.message().offset("offset").orElseThrow();
      if (replica.nodeId().equals(Optional.of(line.node())) && offsets.contains(offset)) {
        SegmentCursor first = new Batches(holder, offset).next();
        long atMs = line.time() == null ? retentionOf(replica).seenAtMs() : line.time().ms();
        long ageMs = first == null ? -1 : atMs - first.maxTimestamp();
        long marginMs =
            logs.get().mayBeAnHourOff(line) ? HOUR_MS : RetentionOfStart.CLOCKS_APART_MS;
        if (first != null
            && ageMs > -marginMs
            && ageMs + marginMs < RetentionOfStart.retentionMsIn(line)) {
          return Optional.of(line);
        }
      }
    }
    return Optional.empty();
  }

  /** Row "unequal settings": a broker's own settings do not excuse what the others keep. */
  private Optional<UnequalRetention> unequalRetention(Replica replica, Replica holder)
      throws IOException {
    TopicConfiguration topic = context.cluster().configuration();
    Optional<UnequalRetention> unequal =
        UnequalRetention.of(topic, replica.nodeId(), holder.nodeId());
    if (unequal.isEmpty() || mayLackFiles(replica)) {
      return Optional.empty();
    }
    RetentionRule rule = unequal.get().beyondRollingChange();
    long atMs =
        Math.max(
            Objects.requireNonNullElse(placement.asOfMs(), 0L), retentionOf(replica).seenAtMs());
    long firstEndedMs =
        new EarlierRetention(replica, holder, topic, Long.MAX_VALUE)
            .endOfFirstSegmentMs(unequal.get().other());
    // Retention by size deletes whole segments, so even equal limits leave one segment between
    // logs.
    long firstBytes =
        holder.fetched().isPresent()
            ? unequal.get().other().longValue(ConfigKey.SEGMENT_BYTES)
            : holder.segments().getFirst().originalBytes();
    long laterBytes = holder.originalBytes() - firstBytes;
    return unequal.filter(each ->
        !each.other().isDeleted()
            || rule.isOld(firstEndedMs, atMs)
            || (rule.retentionBytes() >= 0
                && laterBytes > replica.originalBytes()
                && laterBytes >= rule.retentionBytes()));
  }

  private Optional<Gap> judge(Replica replica, Replica holder, OffsetRange offsets)
      throws IOException {
    TopicConfiguration topic = context.cluster().configuration();
    Optional<UnequalRetention> unequal = unequalRetention(replica, holder);
    RetentionOfStart retention =
        new RetentionOfStart(
            replica,
            unequal.map(UnequalRetention::other).orElse(topic.last(replica.nodeId())),
            earlyDeletion(replica, holder, offsets));
    if (retention.isExplainedBySize()) { // size limit kept
      return Optional.empty();
    }
    long newestMs = -1;
    Batches batches = new Batches(holder, offsets.first());
    for (SegmentCursor batch = batches.next();
        batch != null && batch.baseOffset() <= offsets.last();
        batch = batches.next()) {
      newestMs = hasData(batch) ? Math.max(newestMs, batch.maxTimestamp()) : newestMs;
    }
    boolean hasRecords = newestMs >= 0;
    long clusterMs = Objects.requireNonNullElse(placement.asOfMs(), 0L);
    // An assumed retention raises no alarm, but it does not prove that the records had expired.
    boolean isAssumed =
        retention.assumedSettings().isPresent()
            || (hasRecords && goesByOtherFile(replica, holder, newestMs));
    Optional<Gap> ifExpired =
        Optional.of(replica)
            .filter(_ -> isAssumed && hasRecords)
            .map(_ ->
                new Gap(
                    replica,
                    holder,
                    offsets,
                    offsets.first(),
                    retention,
                    clusterMs,
                    Optional.empty(),
                    Optional.empty(),
                    Proof.NONE,
                    List.of()));
    // Kafka has not removed these files, so an assumed retention does not excuse their loss.
    boolean mayHaveExpired = !mayLackFiles(replica) || retention.assumedSettings().isEmpty();
    if (mayHaveExpired && retention.hasExpired(newestMs, clusterMs)) { // expired
      return ifExpired;
    }
    EarlierRetention history =
        new EarlierRetention(replica, holder, context.cluster().configuration(), newestMs);
    Optional<EarlierRetention.Settings> earlier =
        unequal.isPresent() ? Optional.empty() : history.find();
    // A change of settings dates the deletion. The time of a file may only be that of its last
    // copy.
    long atMs = earlier.isPresent() ? clusterMs : Math.max(clusterMs, retention.seenAtMs());
    if (mayHaveExpired && retention.hasExpired(newestMs, atMs)) { // expired
      return ifExpired;
    }
    boolean hasSign =
        unequal.isPresent()
            || earlier.isPresent()
            || mayLackFiles(replica)
            || retention.earlyDeletion().isPresent();
    if (!hasSign
        && (mayHaveShrunk(replica, holder, retention)
            || looksLikeDeleteRecords(replica, holder, retention))) {
      // size limit likely, recent DeleteRecords
      return Optional.empty();
    }
    List<String> assumptions = doubts(replica, holder, retention, earlier);
    if (unequal.isPresent()
        && unequal
            .get()
            .isOfMajority(topic, context.replicas().stream().map(Replica::nodeId).toList())) {
      assumptions.add("the settings of " + holder.name() + " are the intended ones");
    }
    boolean isUnknown =
        !hasSign && (retention.assumedSettings().isPresent() || retention.isSizeLimitUnknown());
    Proof proof = assumptions.isEmpty() && !isUnknown ? Proof.PROVEN : Proof.OPEN;
    if (isUnknown && !mayBeForgottenPurge(history, retention)) { // unknown retention
      proof = Proof.NONE;
    } else if (earlier.filter(EarlierRetention.Settings::wereLasting).isPresent()) {
      // raised retention
      proof = Proof.EXPIRED;
      assumptions.clear();
    } else if (!hasSign && history.mayBeUnrecorded()) { // possibly raised retention
      proof = Proof.WITHOUT_HISTORY;
      assumptions.add("the topic's retention was not raised after these records were written");
    }
    if (proof != Proof.EXPIRED && retention.isSizeLimitUnknown()) {
      assumptions.add("the brokers' properties files do not set log.retention.bytes");
    }
    batches = new Batches(holder, offsets.first());
    for (SegmentCursor batch = batches.next();
        batch != null && batch.baseOffset() <= offsets.last();
        batch = batches.next()) {
      if (hasData(batch) && !(mayHaveExpired && retention.hasExpired(batch.maxTimestamp(), atMs))) {
        return Optional.of(
            new Gap(
                replica,
                holder,
                offsets,
                Math.max(offsets.first(), batch.baseOffset()),
                retention,
                atMs,
                earlier,
                unequal,
                proof,
                assumptions));
      }
    }
    return Optional.empty();
  }

  /** Whether the holder keeps the records far longer than the only given file would let it. */
  private boolean goesByOtherFile(Replica replica, Replica holder, long newestMs)
      throws IOException {
    TopicConfiguration topic = context.cluster().configuration();
    return Stream.of(ConfigKey.CLEANUP_POLICY, ConfigKey.RETENTION_MS)
            .anyMatch(key -> topic.isOfOtherBrokersFile(key, holder.nodeId()))
        && (topic.losesCompaction(holder.nodeId())
            || !new EarlierRetention(replica, holder, topic, newestMs).isOneCheckApart());
  }

  /** An unknown retention.ms explains one retention check, and no more. */
  private static boolean mayBeForgottenPurge(EarlierRetention history, RetentionOfStart retention)
      throws IOException {
    return history.isForgotten()
        && (retention.assumedSettings().isEmpty() || !history.isOneCheckApart());
  }

  private static boolean hasData(SegmentCursor batch) {
    return !batch.isControl() && batch.recordsCount() > 0;
  }

  /** Whether the log may have reached retention.bytes, although this copy of it is smaller. */
  private static boolean mayHaveShrunk(Replica replica, Replica holder, RetentionOfStart retention)
      throws IOException {
    return new PastLogSize(replica, holder)
        .mayHaveReached(retention.limitBytes(), retention.isCompacted());
  }

  /** A replica's own retention deletes whole segments. Any other log start came from a leader. */
  private boolean looksLikeDeleteRecords(
      Replica replica, Replica holder, RetentionOfStart retention) {
    return !retention.refusesDeleteRecords()
        && !isSeenLast(holder, replica)
        && (startOnBroker(replica) > replica.segments().get(0).baseOffset()
            || (holder.logEndOffset() < replica.logEndOffset()
                && holder.logEndOffset() <= replica.logStartOffset())
            || context.topic().endsWith("-repartition")
            || context.topic().equals(InternalTopic.SHARE_GROUP_STATE.topic()));
  }

  /** Whether the leader had its log start after the other replica was read. */
  private boolean isSeenLast(Replica holder, Replica other) {
    return isLeader(holder)
        && (holder.fetched().isPresent()
            || (isExact(holder) && holder.logEndOffset() >= other.logEndOffset()));
  }

  /** Row "only assumed": what has to be assumed, and may well be false. */
  private List<String> doubts(
      Replica replica,
      Replica holder,
      RetentionOfStart retention,
      Optional<EarlierRetention.Settings> earlier) {
    List<String> doubts = new ArrayList<>();
    if (mayBeLeftOutOfCopy(replica)) {
      doubts.add(
          "the files are missing on " + replica.name() + " itself, and not only in this copy");
    } else if (!isSeenLast(holder, replica)
        && (earlier.isPresent()
            ? leadership.wasCopiedBefore(holder, earlier.get().untilMs())
            : !retention.refusesDeleteRecords())) {
      doubts.add(holder.name() + " has not deleted these records since it was copied");
    }
    retention
        .assumedSettings()
        .ifPresent(settings ->
            doubts.add("the brokers go by " + settings + ", which --config can confirm"));
    return doubts;
  }
}
