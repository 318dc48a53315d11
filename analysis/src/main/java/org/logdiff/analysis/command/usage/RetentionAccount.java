package org.logdiff.analysis.command.usage;

import static org.logdiff.analysis.advice.plan.NeededFact.RECORDS_HAVE_EXPIRED;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.advice.plan.Note;
import org.logdiff.analysis.advice.plan.Relief;
import org.logdiff.analysis.advice.plan.SpaceAction;
import org.logdiff.analysis.command.usage.DirectoryUsage.Expiry;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Ages;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle.Kind;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.SegmentRoll;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ConfigValue;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;

/** What of a replica lies beyond its retention, why it is still there, and when it goes. */
final class RetentionAccount {
  /** A shorter {@code segment.ms} makes more files than it saves bytes. */
  private static final long SHORTEST_SEGMENT_MS = Duration.ofMinutes(10).toMillis();

  /** Of segments with future timestamps, so much is read to count their records exactly. */
  private static final long MOST_COUNTED_BYTES = 64L << 20;

  private final Account account;
  private final StoredLog log;
  private final ReplicaConfig config;
  private final TopicRetention limits;
  private final RetentionRule rule;
  private final long keptFromOffset;
  private final long atMs;

  /** How many segments the next check deletes. */
  private final int due;

  /** The first segment that stays even if all is uploaded. */
  private final int head;

  /** By segment. */
  private final long[] beyondBytes;

  /**
   * @param keptFromOffset the log end, or the first offset that is not uploaded
   */
  RetentionAccount(
      Account account,
      StoredLog log,
      ReplicaConfig config,
      TopicRetention limits,
      long keptFromOffset,
      long atMs)
      throws IOException {
    this.account = account;
    this.log = log;
    this.config = config;
    this.limits = limits;
    this.keptFromOffset = keptFromOffset;
    this.atMs = atMs;
    rule = limits.rule();
    due = rule.expired(log, log.logStartOffset(), keptFromOffset, atMs);
    head = rule.expired(log, log.logStartOffset(), log.logEndOffset(), atMs);
    beyondBytes = new long[log.count()];
    for (int s = 0; s < log.count(); s++) {
      beyondBytes[s] = s < head || isBeyond(s) ? log.sizeBytes(s) : 0;
    }
    if (rule.retentionMs() >= 0
        && head < log.count()
        && beyondBytes[head] == 0
        && log.sizeBytes(head) > 0) {
      beyondBytes[head] = log.bytesBefore(head, atMs - rule.retentionMs());
    }
  }

  /**
   * The time of a file tells the age of records that are stamped in the future. A copy only makes
   * it later.
   */
  private boolean isBeyond(int segment) throws IOException {
    return rule.retentionMs() >= 0
        && rule.isOld(
            isFuture(segment) ? log.lastModifiedMs(segment) : log.largestTimestampMs(segment),
            atMs);
  }

  private boolean isFuture(int segment) throws IOException {
    return log.stampedMs(segment) > atMs;
  }

  private boolean isSkewed(int segment) throws IOException {
    return log.stampedMs(segment) - atMs > RetentionRule.TOLERATED_SKEW_MS;
  }

  long beyondBytes(int segment) {
    return beyondBytes[segment];
  }

  /** What is beyond the local retention and waits for its upload. */
  long notUploadedBytes() {
    return log.bytes(due, Math.max(due, Math.min(head, log.active())));
  }

  /**
   * @param nowMs when a broker that is stopped could start
   */
  void enter(long nowMs, OverdueRetention overdue) throws IOException {
    account.settings.add(limits.policy());
    account.settings.addAll(limits.limits());
    account.expiry = Optional.of(expiry(nowMs));
    account.excessBytes += Arrays.stream(beyondBytes).sum();
    // When a segment became deletable in a tiered topic depends on the time of its upload.
    if (log.bytes(0, due) > 0 && (limits.isTiered() || !overdue.enter(due))) {
      account.add(dueNow());
    }
    if (head == log.count() && due < head) {
      account.add(
          new Obstacle(
                  Kind.ACTIVE_SEGMENT,
                  log.sizeBytes(log.active()),
                  "The active segment is beyond the local retention, and only closed segments are uploaded.",
                  "The next retention check closes it, and it goes once it is uploaded.")
              .at(log.baseOffset(log.active())));
    } else if (rule.retentionMs() >= 0 && head < log.count()) {
      atHead();
    } else if (limits.applies()
        && limits.limits().isEmpty()
        && log.bytes() > 0
        && !limits.isTiered()) {
      account.add(
          new Obstacle(
              Kind.NO_RETENTION,
              log.bytes(due, log.count()),
              "Neither "
                  + limits.time().readable()
                  + " nor "
                  + limits.size().readable()
                  + " sets a limit.",
              "Records stay until a client deletes them.",
              limits.time(),
              limits.size()));
    }
  }

  private Expiry expiry(long nowMs) throws IOException {
    OptionalLong nextMs = goesAtMs(due);
    int last = log.sizeBytes(log.active()) > 0 ? log.active() : log.active() - 1;
    return new Expiry(
        Arrays.stream(beyondBytes).sum(),
        log.bytes(0, due),
        log.bytes(0, goneAt(Math.max(nowMs, atMs))),
        nextMs,
        nextMs.isEmpty() ? 0 : log.bytes(due, goneAt(nextMs.getAsLong())),
        last < due ? OptionalLong.of(atMs) : goesAtMs(last));
  }

  /** How many segments are gone by a later time: what went by size has gone first. */
  private int goneAt(long timeMs) throws IOException {
    return Math.max(due, rule.expired(log, log.logStartOffset(), keptFromOffset, timeMs));
  }

  /** A segment goes when it and all before it are old. */
  private OptionalLong goesAtMs(int segment) throws IOException {
    if (rule.retentionMs() < 0
        || segment >= log.count()
        || log.endOffset(segment) > keptFromOffset
        || (segment == log.active() && log.sizeBytes(segment) == 0)) {
      return OptionalLong.empty();
    }
    return rule.oldFromMs(log.largestTimestampMs(newest(due, segment)));
  }

  private int newest(int from, int last) throws IOException {
    int newest = from;
    for (int s = from + 1; s <= last; s++) {
      newest = log.largestTimestampMs(s) > log.largestTimestampMs(newest) ? s : newest;
    }
    return newest;
  }

  private Obstacle dueNow() throws IOException {
    int belowStart =
        new RetentionRule(-1, -1).expired(log, log.logStartOffset(), keptFromOffset, atMs);
    String segments = Figures.count(due, "segment lies", "segments lie");
    boolean isLongDue = rule.isOld(log.largestTimestampMs(0), atMs - OverdueRetention.LONG_MS);
    return new Obstacle(
            Kind.RETENTION_CHECK,
            log.bytes(0, due),
            belowStart == due
                ? segments + " below the log start offset."
                : segments
                    + " beyond "
                    + Words.or(limits.limits().stream().map(ConfigValue::readable).toList())
                    + ".",
            "The next retention check deletes that."
                + (isLongDue && !limits.time().isKnown()
                    ? " If the broker has been running, its retention is longer than assumed."
                    : ""),
            limits.limits().toArray(ConfigValue[]::new))
        .at(log.baseOffset(0))
        .until(OptionalLong.of(atMs));
  }

  /** Retention deletes from the oldest segment on, and stops at the first that is not old. */
  private void atHead() throws IOException {
    int last = log.active();
    while (last > head && beyondBytes[last] == 0) {
      last--;
    }
    long held = Arrays.stream(beyondBytes, head, last + 1).sum();
    int newest = newest(head, last);
    // The time of a file says nothing about a producer's clock.
    long newestMs = log.stampedMs(newest);
    if ((held > 0 && isSkewed(newest)) || rule.isFarAhead(newestMs, atMs)) {
      account.add(
          blocked(
              Kind.FUTURE_TIMESTAMP,
              held,
              newest,
              ", " + Figures.duration(newestMs - atMs) + " in the future,"));
      pastFutureTimestamp(last);
      account.need(Note.CORRECT_PRODUCER_CLOCK, Relief.of(held));
    } else if (last > head) {
      account.add(
          blocked(Kind.NEWER_SEGMENT_FIRST, held, newest, ", newer than those of later segments,"));
    } else if (held > 0) {
      withinSegment(held);
    }
  }

  private Obstacle blocked(Kind kind, long held, int newest, String how) throws IOException {
    long newestMs = log.largestTimestampMs(newest);
    OptionalLong untilMs = rule.oldFromMs(newestMs);
    return new Obstacle(
            kind,
            held,
            "The segment at offset %d has %s%s so %s deletes neither it nor any later one."
                .formatted(
                    log.baseOffset(newest),
                    Ages.basis(newestMs, log.stampedMs(newest) >= 0),
                    how,
                    limits.time().readable()),
            untilMs.isPresent()
                ? "They stay until " + Times.readable(untilMs.getAsLong()) + "."
                : "They stay for ever.",
            limits.time())
        .at(log.baseOffset(newest))
        .until(untilMs);
  }

  /** No segment is deleted whose timestamps are both believable and within the retention. */
  private void pastFutureTimestamp(int last) throws IOException {
    int end = head;
    for (int s = head; s <= last && (isBeyond(s) || isSkewed(s)); s++) {
      // A higher log start frees only closed segments.
      end = isBeyond(s) && (s < log.active() || !isFuture(s)) ? s + 1 : end;
    }
    if (end == head) {
      return;
    }
    long bytes = log.bytes(head, end);
    if (!limits.isUpToDate()) {
      return;
    } else if (!RECORDS_HAVE_EXPIRED.accepts(limits.time())
        || limits.policy().certainty() == ConfigValue.Certainty.UNLESS_TOPIC_SETS_IT) {
      account.need(SpaceAction.GIVE_SETTINGS, Relief.of(bytes));
    } else if (limits.isUploaded()) {
      // DeleteRecords would remove the remote segments too.
      account.need(
          SpaceAction.LIMIT_LOCAL_BYTES,
          Relief.of(bytes).setting(ConfigKey.LOCAL_RETENTION_BYTES, log.bytes(end, log.count())));
    } else if (!limits.isTiered()) {
      long offset = log.baseOffset(end);
      account.need(
          SpaceAction.DELETE_RECORDS,
          Relief.of(bytes).deleting(offset, offset - log.logStartOffset(), notExpiredRecords(end)));
    }
  }

  /** At most so many: a batch counts with its latest record. */
  private long notExpiredRecords(int end) throws IOException {
    long[] records = {0};
    long readBytes = 0;
    for (int s = head; s < end; s++) {
      if (isFuture(s)) {
        readBytes += log.sizeBytes(s);
        if (readBytes > MOST_COUNTED_BYTES) {
          records[0] += log.endOffset(s) - log.baseOffset(s);
          continue;
        }
        log.walk(
            s,
            0,
            batch -> {
              records[0] += rule.isOld(batch.maxTimestamp(), atMs) ? 0 : batch.recordsCount();
              return true;
            });
      }
    }
    return records[0];
  }

  private void withinSegment(long held) throws IOException {
    boolean isActive = head == log.active();
    OptionalLong untilMs = rule.oldFromMs(log.largestTimestampMs(head));
    String goes = untilMs.isPresent() ? "at " + Times.readable(untilMs.getAsLong()) : "never";
    long firstMs = log.firstTimestampMs(head);
    String why =
        "Records that are past %s share %s with newer ones."
            .formatted(limits.time().readable(), isActive ? "the active segment" : "a segment");
    if (!isActive) {
      account.add(
          new Obstacle(Kind.SEGMENT_NOT_EXPIRED, held, why, "It goes " + goes + ".", limits.time())
              .at(log.baseOffset(head))
              .until(untilMs));
      return;
    }
    SegmentRoll roll = new SegmentRoll(config);
    account.add(
        new Obstacle(
                Kind.ACTIVE_SEGMENT,
                held,
                why,
                roll.inWords(firstMs) + " Without further writes it goes " + goes + ".",
                limits.time(),
                roll.age(),
                roll.size())
            .at(log.baseOffset(head))
            .until(untilMs));
    long segmentMs = Math.max(rule.retentionMs(), SHORTEST_SEGMENT_MS);
    if (segmentMs < roll.age().asLong() && RECORDS_HAVE_EXPIRED.accepts(limits.time())) {
      account.need(
          SpaceAction.ROLL_FOR_RETENTION, Relief.of(held).setting(ConfigKey.SEGMENT_MS, segmentMs));
    }
  }
}
