package org.logdiff.analysis.diagnosis.check.core;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.analysis.diagnosis.assess.CopyDoubts;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.Segment;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.walk.SpareThreads;
import org.logdiff.analysis.evidence.witness.copy.CopyLimits;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.ReadOnlyFile;

/**
 * Runs {@link OffsetIndexCheck} and {@link TimeIndexCheck} on the batches that the first pass of a
 * comparison meets, so that a healthy log is not read again. That pass does not show these checks
 * the damage or the old message formats that can excuse an entry. So a segment in which they find
 * anything is read once more, as {@code check} reads it, and only that result counts.
 */
public final class ComparedSegments {
  private static final int COMPARED_BYTES = 64 << 10;

  private final List<OfReplica> replicas;

  public ComparedSegments(List<Replica> replicas) {
    this.replicas = replicas.stream().map(OfReplica::new).toList();
  }

  /** May be called by several threads. */
  public IndexedBatches newChunk() {
    return new IndexedBatches(replicas.size(), r -> replicas.get(r)::opened);
  }

  /** Takes the chunks in the order of the log. */
  public void take(IndexedBatches chunk) {
    for (int r = 0; r < replicas.size(); r++) {
      chunk.tell(r, replicas.get(r)::reach);
    }
  }

  /**
   * After the last chunk.
   *
   * @param topicId null if unknown
   * @param isCompacted by the settings, as far as they are known
   * @param others the findings so far. A damaged log can make its indexes seem wrong, and its
   *     repair replaces them
   * @param notes takes what could not be examined
   */
  public List<Finding> findings(
      String partition,
      String topicId,
      boolean isCompacted,
      List<Finding> others,
      List<NotExamined> notes)
      throws IOException {
    List<Finding> all = new ArrayList<>();
    for (OfReplica each : replicas) {
      Replica replica = each.replica;
      each.endBefore(replica.segments().size());
      // The indexes beside fetched batches are logdiff's own.
      if (each.suspects.isEmpty() || replica.fetched().isPresent()) {
        continue;
      }
      // The time index of a merged segment shows a cleaner, even if no setting or checkpoint does.
      boolean isCleaned =
          isCompacted || !CopyLimits.of(replica, true, List.of()).merged().isEmpty();
      CopyDoubts copy = new CopyDoubts(List.of(replica), isCleaned, CopyDoubts.Cluster.UNKNOWN);
      ReplicaFindings found =
          new ReplicaFindings(
              CheckContext.of(replica, partition, topicId, Set.of()), copy::revised);
      Set<Path> damaged = damagedLogsOf(replica, others);
      for (Segment segment : each.suspects) {
        if (!damaged.contains(segment.log().path())) {
          readAgain(segment, found, notes);
        }
      }
      all.addAll(found.listed());
      notes.addAll(copy.notesOn(0));
    }
    return all;
  }

  /** The logs that are damaged or cut. */
  private static Set<Path> damagedLogsOf(Replica replica, List<Finding> findings) {
    Set<Path> logs = new HashSet<>();
    for (Finding finding : findings) {
      if (!replica.name().equals(finding.replica())) {
        continue;
      }
      if (finding.kind() == FindingKind.DAMAGED_BATCH) {
        finding.exhibits().forEach(exhibit -> logs.add(exhibit.file()));
      } else if (finding.kind() == FindingKind.TORN_TAIL) {
        logs.add(replica.segments().get(replica.segments().size() - 1).log().path());
      }
    }
    return logs;
  }

  private static void readAgain(Segment segment, ReplicaFindings into, List<NotExamined> notes)
      throws IOException {
    CheckContext whole = into.context();
    Replica part = whole.replica().with(List.of(segment), whole.replica().logStartOffset());
    ReplicaFindings found =
        new ReplicaFindings(
            CheckContext.of(part, whole.partition(), whole.topicId(), Set.of()), Optional::of);
    String indexes = "the indexes of the segment at " + segment.baseOffset();
    try {
      new ReplicaWalk(
              part,
              List.of(new OffsetIndexCheck(found), new TimeIndexCheck(found)),
              true,
              SpareThreads.none())
          .tell(bytes -> {});
    } catch (IOException e) {
      // The report lists the files that could not be read. A deleted file is not among them.
      notes.add(new NotExamined(part.name(), indexes, Unreadable.why(e), false));
      return;
    }
    if (!found.listed().isEmpty() && isReplaced(part, segment)) {
      notes.add(
          new NotExamined(
              part.name(), indexes, "the broker replaced that segment while it was read", false));
    } else {
      found.listed().forEach(into::add);
    }
  }

  /**
   * The log was opened long before its indexes. A broker renames the old log before it puts the new
   * indexes in place ({@code LocalLog.replaceSegments}, Kafka 4.4.0).
   */
  private static boolean isReplaced(Replica replica, Segment segment) throws IOException {
    if (replica.slim().isPresent()) {
      return false;
    }
    ReadOnlyFile opened = segment.log();
    try (ReadOnlyFile now = replica.view().open(opened.path())) {
      return now.sizeBytes() < opened.sizeBytes() || !beginsWith(now, opened);
    } catch (NoSuchFileException e) {
      return true;
    }
  }

  /** The sizes do not decide, because a cleaned segment is often as large as the one before. */
  private static boolean beginsWith(ReadOnlyFile file, ReadOnlyFile beginning) throws IOException {
    byte[] own = new byte[COMPARED_BYTES];
    byte[] other = new byte[COMPARED_BYTES];
    for (long position = 0; position < beginning.sizeBytes(); position += COMPARED_BYTES) {
      int length = (int) Math.min(COMPARED_BYTES, beginning.sizeBytes() - position);
      file.readFully(own, 0, length, position);
      beginning.readFully(other, 0, length, position);
      if (!Arrays.equals(own, 0, length, other, 0, length)) {
        return false;
      }
    }
    return true;
  }

  /** Only the segments that the pass is in have their indexes in memory. */
  private static final class OfReplica {
    private final Replica replica;
    private final CheckContext context;
    private final Map<Integer, ComparedSegment> open = new ConcurrentHashMap<>();
    private final List<Segment> suspects = new ArrayList<>();
    private ComparedSegment reached;
    private int ended;

    OfReplica(Replica replica) {
      this.replica = replica;
      context = CheckContext.of(replica, "", null, Set.of());
    }

    ComparedSegment opened(int number) {
      return open.computeIfAbsent(number, any -> new ComparedSegment(context, number));
    }

    ComparedSegment reach(int number) {
      if (reached == null || reached.number() != number) {
        endBefore(number);
        reached = opened(number);
      }
      return reached;
    }

    void endBefore(int number) {
      for (; ended < number; ended++) {
        if (!opened(ended).endsSound()) {
          suspects.add(replica.segments().get(ended));
        }
        open.remove(ended);
      }
    }
  }
}
