package org.logdiff.analysis.command.export;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.walk.OffsetRanges;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;

/** Another replica, with which the exported or salvaged one is compared. */
public final class OtherReplica implements Closeable {
  private final GivenReplica given;
  private final LogOutcomes outcomes;
  private final long sharedEndOffset;
  private final OffsetRanges holes = OffsetRanges.firstOf(Integer.MAX_VALUE);
  private LatestRecords latest;

  private OtherReplica(GivenReplica own, GivenReplica given) throws IOException {
    this.given = given;
    LogWalk walk = new LogWalk(given, false);
    outcomes = LogOutcomes.of(given, walk.notingLosses(holes), new LostMarkers(given), false);
    sharedEndOffset = SharedHistory.endOffset(own, given);
  }

  /** Opens the same partition in each of some directories; failures say which cannot be. */
  public static List<OtherReplica> open(
      GivenReplica own,
      List<List<Path>> brokers,
      BrokerNames names,
      GivenConfig config,
      ReadSegments.Deleted deleted,
      Progress progress,
      List<NotExamined> notes,
      List<String> failures)
      throws IOException {
    List<OtherReplica> others = new ArrayList<>();
    for (List<Path> paths : brokers) {
      if (own.partition().isPresent()
          && areLogDirsWithout(own.replica().view(), paths, own.partition().get())) {
        notes.add(
            new NotExamined(
                null,
                paths.get(0).toString(),
                "no replica of " + own.partition().get() + " is stored there",
                false));
        continue;
      }
      List<String> refusals = new ArrayList<>();
      Optional<GivenReplica> other =
          GivenReplica.open(
              own.replica().view(),
              paths,
              List.of(),
              own.partition().map(Object::toString),
              names,
              config,
              deleted,
              progress,
              notes,
              refusals);
      String prefix = paths.get(0).toString();
      refusals.forEach(why -> failures.add(why.startsWith(prefix) ? why : prefix + ": " + why));
      if (other.isEmpty()) {
        continue;
      }
      if (own.replica()
          .view()
          .isSame(own.replica().directory(), other.get().replica().directory())) {
        notes.add(new NotExamined(null, prefix, "this is the replica itself", false));
        other.get().close();
      } else {
        others.add(new OtherReplica(own, other.get()));
      }
    }
    return others;
  }

  /** Operators give all other brokers, and all disks of each, whichever has the partition. */
  private static boolean areLogDirsWithout(
      EvidenceView view, List<Path> paths, TopicPartition partition) throws IOException {
    for (Path path : paths) {
      if (LogDirectory.list(view, path)
          .filter(logDir -> logDir.hasMetaProperties() && logDir.partitions(partition).isEmpty())
          .isEmpty()) {
        return false;
      }
    }
    return true;
  }

  public GivenReplica given() {
    return given;
  }

  public String name() {
    return given.name();
  }

  public LogOutcomes outcomes() {
    return outcomes;
  }

  /** Below this offset the two are proven to be of one history. */
  public long sharedEndOffset() {
    return sharedEndOffset;
  }

  /** Whether it would have a record of the shared history at an offset, but for compaction. */
  public boolean covers(long offset) {
    return offset >= given.replica().logStartOffset()
        && offset < sharedEndOffset
        && !holes.intersects(offset, offset);
  }

  /** Whether damage or a missing segment has cost it any offset. */
  public boolean hasHoles() {
    return !holes.isEmpty();
  }

  /** Read when first asked for. */
  public LatestRecords latest() throws IOException {
    if (latest == null) {
      latest =
          LatestRecords.of(new LogWalk(given, false), outcomes, given.replica().logStartOffset());
    }
    return latest;
  }

  /** How it has ended the transaction of a batch, if it has that batch and the marker. */
  Optional<LogOutcome> outcomeAt(long offset, long producerId) throws IOException {
    return covers(offset)
            && new Seeker(given).reaching(offset) instanceof IntactBatch batch
            && batch.firstOffset() <= offset
            && batch.header.producerId() == producerId
        ? Optional.of(outcomes.of(batch.header))
            .filter(outcome -> outcome == LogOutcome.COMMITTED || outcome == LogOutcome.ABORTED)
        : Optional.empty();
  }

  @Override
  public void close() throws IOException {
    if (latest != null) {
      latest.close();
    }
    given.close();
  }
}
