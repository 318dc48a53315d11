package org.logdiff.analysis.diagnosis.cleaner;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * Replays one pass of the log cleaner. The evidence is only read; what the pass would write goes to
 * a {@link CleanedOutput}.
 *
 * <p>Memory: the key map ({@code LatestOffsets}, at most 96 bytes for each of {@link
 * CleanerConfig#keysPerPass} keys), the aborted transactions expected and the producers begun
 * ({@link CleanedTransactions}), the active producers ({@link LogState}), and one batch, up to the
 * limits of {@code FormatLimits}, before and after.
 */
public final class CleanerReplay {
  private final CleanerConfig config;
  private final CleanerProfile profile;
  private final LongConsumer bytesRead;

  /**
   * @param bytesRead is told of progress
   */
  public CleanerReplay(CleanerConfig config, CleanerProfile profile, LongConsumer bytesRead) {
    this.config = config;
    this.profile = profile;
    this.bytesRead = bytesRead;
  }

  /**
   * Replays a pass.
   *
   * @param nowMs the time of the pass
   * @throws IOException if the medium fails, or the output cannot be written
   */
  public PassResult pass(LogState log, long nowMs, PassListener listener, CleanedOutput output)
      throws IOException {
    return pass(log, range(log, nowMs), nowMs, listener, output);
  }

  /**
   * The range of the next pass, and whether there is one, without reading records.
   *
   * @throws IOException if the medium fails
   */
  public CleaningRange range(LogState log, long nowMs) throws IOException {
    return CleaningRange.of(log, config, nowMs);
  }

  /**
   * Replays a pass that no broker makes: over all below an offset, as if all of it were dirty and
   * nothing held the cleaner back. It tells what is superseded.
   *
   * @param endOffset the base offset of a segment, or the log end
   * @throws IOException if the medium fails
   */
  public PassResult passBelow(LogState log, long endOffset, long nowMs, PassListener listener)
      throws IOException {
    long start = log.logStartOffset();
    long bytes = log.segments(start, endOffset).stream().mapToLong(LogSegment::sizeBytes).sum();
    CleaningRange range =
        new CleaningRange(
            start,
            CleaningRange.DirtyFrom.NO_CHECKPOINT,
            endOffset,
            CleaningRange.Stop.ACTIVE_SEGMENT,
            endOffset,
            0,
            bytes,
            0,
            bytes == 0 ? CleaningRange.Choice.NOTHING_DIRTY : CleaningRange.Choice.DIRTY_ENOUGH);
    return pass(log, range, nowMs, listener, CleanedOutput.NOWHERE);
  }

  private PassResult pass(
      LogState log, CleaningRange range, long nowMs, PassListener listener, CleanedOutput output)
      throws IOException {
    if (!range.choice().isPass()) {
      return none(range, Optional.empty());
    }
    try (KeyMap keys =
        KeyMap.of(log, range, config.keysPerPass(), RecordLimit.of(config, profile), bytesRead)) {
      return pass(log, range, keys, nowMs, listener, output);
    } catch (UncleanableLog e) {
      return none(range, Optional.of(e));
    }
  }

  private PassResult none(CleaningRange range, Optional<UncleanableLog> obstacle) {
    return new PassResult(
        range,
        0,
        config.keysPerPass(),
        false,
        range.firstDirtyOffset(),
        List.of(),
        obstacle.map(UncleanableLog::getMessage),
        obstacle.filter(each -> each.isRecordTooLarge).isPresent());
  }

  private PassResult pass(
      LogState log,
      CleaningRange range,
      KeyMap keys,
      long nowMs,
      PassListener listener,
      CleanedOutput output)
      throws IOException, UncleanableLog {
    long cleanedTo = keys.latestOffset() + 1;
    PassRules rules = new PassRules(config, profile, log, range, keys, nowMs);
    List<PassResult.Group> groups = new ArrayList<>();
    for (List<LogSegment> group :
        SegmentGroups.of(log.segments(0, cleanedTo), config, range.firstUncleanableOffset())) {
      groups.add(new GroupCleaning(rules, listener, output, bytesRead).clean(group));
    }
    return new PassResult(
        range,
        keys.size(),
        config.keysPerPass(),
        keys.isFull(),
        cleanedTo,
        groups,
        Optional.empty(),
        false);
  }

  /**
   * Forecasts single records, without a whole pass.
   *
   * @throws IOException if the medium fails
   * @hidden returns a type that is not exported
   */
  public static Forecasts forecasts(LogState log, CleanerConfig config, long nowMs)
      throws IOException {
    return new RecordForecasts(log, config, nowMs);
  }
}
