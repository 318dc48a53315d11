package org.logdiff.analysis.diagnosis.compare.finding;

import static org.logdiff.analysis.diagnosis.compare.finding.RetentionOfStart.KEYS;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.config.TopicConfiguration;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.Batches;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.format.batch.SegmentCursor;

/**
 * Finds the earlier settings that let a replica delete records which another one still has, and
 * tells a lasting retention from a short purge.
 *
 * <p>A setting is lasting if it was in force for an hour. A shorter one counts if the missing
 * records end within ten minutes of the holder's first segment. It must also have been in force for
 * five minutes, Kafka's default interval between retention checks, or else the holder must have
 * deleted every record from before it. It does not count if the holder still has a segment that was
 * due when the setting was made.
 */
final class EarlierRetention {
  /** The default of log.retention.check.interval.ms. */
  private static final long CHECK_MS = Duration.ofMinutes(5).toMillis();

  /** A setting that was in force for this long was no short purge, whatever the logs look like. */
  private static final long LASTING_MS = Duration.ofHours(1).toMillis();

  private final Replica replica;
  private final Replica holder;
  private final TopicConfiguration topic;
  private final long newestMs;
  private final ReplicaConfig now;
  private final TreeSet<Long> changesMs = new TreeSet<>();

  /**
   * Earlier settings that deleted more than the present ones.
   *
   * @param wereLasting whether the longer replica has gone by them too
   */
  record Settings(String text, long untilMs, boolean wereLasting) {
    String inWords() {
      return "the topic had " + text + " until " + Times.readable(untilMs);
    }
  }

  /**
   * @param newestMs the latest timestamp of the records that only the holder has
   */
  EarlierRetention(Replica replica, Replica holder, TopicConfiguration topic, long newestMs) {
    this.replica = replica;
    this.holder = holder;
    this.topic = topic;
    this.newestMs = newestMs;
    now = topic.last(replica.nodeId());
    KEYS.forEach(key ->
        topic.history(key, replica.nodeId()).stream()
            .skip(1)
            .forEach(each -> changesMs.add(each.fromMs())));
  }

  /** Lasting settings under which the records could go, or else the latest purge. */
  Optional<Settings> find() throws IOException {
    Optional<Settings> found = Optional.empty();
    for (long untilMs : changesMs.descendingSet()) {
      ReplicaConfig then = before(untilMs);
      if (deletes(then, untilMs)) {
        Settings settings =
            new Settings(
                RetentionOfStart.text(
                    then,
                    KEYS.stream()
                        .filter(key -> !then.value(key).text().equals(now.value(key).text()))),
                untilMs,
                wereLasting(untilMs));
        if (settings.wereLasting()) {
          return Optional.of(settings);
        }
        found = found.or(() -> Optional.of(settings));
      }
    }
    return found;
  }

  /**
   * Whether the holder has deleted records too, and the retention can have been raised without a
   * trace: before the metadata log begins, or in the brokers' properties files.
   */
  boolean mayBeUnrecorded() {
    return holder.logStartOffset() > 0
        && (!topic.isMetadataRead()
            || (now.isDeleted() && now.value(ConfigKey.RETENTION_MS).setting().isEmpty())
            || wentByBrokerFile()
            || isForgotten());
  }

  /** Whether the records were written under a limit that the metadata log does not have. */
  private boolean wentByBrokerFile() {
    ReplicaConfig then = topic.at(replica.nodeId(), newestMs);
    return then.isDeleted()
        && (then.value(ConfigKey.RETENTION_MS).setting().isEmpty()
            || (then.value(ConfigKey.RETENTION_BYTES).setting().isEmpty()
                && now.value(ConfigKey.RETENTION_BYTES).setting().isPresent()));
  }

  /** Whether the metadata log begins too late to show a purge of the records. */
  boolean isForgotten() {
    return topic.isKnownOnlyAfter(newestMs);
  }

  /** Whether any lasting retention.ms can leave two replicas so far apart. */
  boolean isOneCheckApart() throws IOException {
    return isOneCheckApart(now);
  }

  private boolean isOneCheckApart(ReplicaConfig config) throws IOException {
    return newestMs - endOfFirstSegmentMs(config) <= 2 * CHECK_MS;
  }

  private ReplicaConfig before(long changeMs) {
    return topic.at(replica.nodeId(), changeMs - 1);
  }

  private boolean deletes(ReplicaConfig config, long atMs) throws IOException {
    RetentionRule rule = RetentionRule.of(config);
    if (rule.equals(RetentionRule.of(now))) {
      return false;
    }
    return rule.isOld(newestMs, atMs)
        || (newestMs < atMs && wasFull(config, rule.retentionBytes(), atMs));
  }

  private boolean wasFull(ReplicaConfig config, long limitBytes, long atMs) throws IOException {
    if (limitBytes < 0 || limitBytes == RetentionRule.of(now).retentionBytes()) {
      return false;
    }
    PastLogSize size = new PastLogSize(replica, holder);
    return config.isCompacted() || now.isCompacted()
        ? size.mayHaveReached(limitBytes, true)
        : size.hadReached(limitBytes, atMs + RetentionOfStart.CLOCKS_APART_MS);
  }

  private boolean wereLasting(long untilMs) throws IOException {
    Long changeMs = changesMs.lower(untilMs);
    while (changeMs != null && deletes(before(changeMs), untilMs)) {
      changeMs = changesMs.lower(changeMs);
    }
    long fromMs =
        changeMs != null
            ? changeMs
            : topic.history(ConfigKey.RETENTION_MS, replica.nodeId()).get(0).fromMs();
    // A setting in a snapshot can have been made just before that snapshot.
    long lastedMs =
        untilMs - (fromMs == Long.MIN_VALUE ? snapshotMs(before(changesMs.first())) : fromMs);
    if (lastedMs >= LASTING_MS) {
      return true;
    }
    SegmentCursor first = new Batches(holder, holder.logStartOffset()).next();
    boolean hasDeletedAllOlder =
        holder.logStartOffset() > 0 && first != null && first.maxTimestamp() > fromMs;
    ReplicaConfig then = before(untilMs);
    return (lastedMs >= CHECK_MS || hasDeletedAllOlder)
        && isOneCheckApart(then)
        && (changeMs == null || !hasMissed(then, changeMs));
  }

  /** Whether the holder has a segment that its first check after a change would have deleted. */
  private boolean hasMissed(ReplicaConfig config, long changeMs) throws IOException {
    RetentionRule rule = RetentionRule.of(config);
    long endMs = Math.min(newestMs, endOfFirstSegmentMs(config));
    if (rule.isOld(endMs, changeMs)) {
      return true;
    }
    if (rule.retentionBytes() < 0) {
      return false;
    }
    long laterBytes = 0;
    Batches batches = new Batches(holder, holder.logStartOffset());
    for (SegmentCursor batch = batches.next();
        batch != null && batch.maxTimestamp() <= changeMs;
        batch = batches.next()) {
      laterBytes += batch.maxTimestamp() > endMs ? batch.length() : 0;
    }
    return endMs < changeMs && laterBytes >= rule.retentionBytes();
  }

  /** The time of the metadata snapshot that some of the settings come from; 0 without one. */
  private static long snapshotMs(ReplicaConfig config) {
    return KEYS.stream()
        .flatMap(key -> config.value(key).setting().stream())
        .filter(setting -> setting.at().isSnapshot())
        .mapToLong(setting -> setting.at().timestampMs())
        .max()
        .orElse(0);
  }

  /**
   * The timestamp by which the holder's first segment expires. A fetch does not show the segments,
   * so there the settings say where that one has ended at the latest ({@code
   * LogSegment.shouldRoll}).
   */
  long endOfFirstSegmentMs(ReplicaConfig config) throws IOException {
    int segment = holder.segmentOf(holder.logStartOffset());
    Batches batches = new Batches(holder, holder.logStartOffset());
    SegmentCursor batch = batches.next();
    long firstMs = batch == null ? newestMs : batch.maxTimestamp();
    long endMs = firstMs;
    for (long bytes = 0; batch != null && endMs < newestMs; batch = batches.next()) {
      bytes += batch.length();
      boolean hasRolled =
          holder.fetched().isEmpty()
              ? holder.segmentOf(batch.baseOffset()) > segment
              : bytes > config.longValue(ConfigKey.SEGMENT_BYTES)
                  || batch.maxTimestamp() - firstMs > config.longValue(ConfigKey.SEGMENT_MS);
      if (hasRolled) {
        break;
      }
      endMs = Math.max(endMs, batch.maxTimestamp());
    }
    return endMs;
  }
}
