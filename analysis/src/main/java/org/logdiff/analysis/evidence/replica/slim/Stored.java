package org.logdiff.analysis.evidence.replica.slim;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;

/**
 * The format of the results that {@code collect} stores in a slim copy. Users keep these files, so
 * a component is never renamed or retyped, and a new one is null in older copies. Enum constants
 * are stored by name. {@code StoredFormatTest} holds the components and those names.
 *
 * <p>Each record has the meaning of the type of the same name in the diagnosis, which does the
 * mapping. Older copies have further fields, such as a finding's remedy, that nothing reads.
 */
public final class Stored {
  private Stored() {}

  /** The content of {@link SlimCopy#CHECK}. The keys of the maps are directories. */
  public record Check(
      Map<String, List<Finding>> logDirs,
      Map<String, CheckedPartition> partitions,
      List<NotExamined> notes) {}

  public record CheckedPartition(
      String partition,
      String topicId,
      ReplicaSummary replica,
      List<Finding> findings,
      long findingsNotListed,
      List<NotExamined> notExamined) {}

  public record ReplicaSummary(
      String name,
      Path directory,
      Integer nodeId,
      Long logStartOffset,
      Long logEndOffset,
      Long highWatermark,
      Long lastStableOffset,
      Long cleanedTo,
      int segments,
      long bytes,
      long damagedBytes,
      BeyondStable beyondStable,
      Long remoteStartOffset) {}

  public record BeyondStable(long records, long batches, long bytes) {}

  public record NotExamined(
      String replica,
      String what,
      String why,
      boolean leavesVerdictOpen,
      boolean isRemark,
      String cause) {}

  /** A finding of the check has no key, picture or timeline. */
  public record Finding(
      String kind,
      String fingerprint,
      String confidence,
      String replica,
      Long offset,
      List<OffsetRange> candidateOffsets,
      Long producerId,
      String summary,
      List<Step> reasoning,
      List<String> assumptions,
      List<Effect> effects,
      List<Exhibit> exhibits,
      List<Reading> readings,
      Fault fault,
      Detail detail) {}

  public record Step(String confidence, String statement, String rule) {}

  public record Effect(
      String replica, String isolationLevel, String statement, List<String> replicas, Seen seen) {}

  public record Seen(String kind, long offset, Boolean isCommitted) {}

  public record Exhibit(
      String replica, Path file, long position, long length, Long offset, String shows) {}

  public record Reading(
      String kind, String replica, List<String> assumptions, List<Fault> faults) {}

  public record Fault(
      String event,
      Long producerId,
      List<OffsetRange> place,
      boolean isPlaceAssumed,
      List<OffsetRange> records) {}

  public record Detail(
      Hazard hazard,
      List<String> facts,
      List<Citation> citations,
      List<LostCommit> commits,
      List<ShortIsr> shortIsrs,
      Timeout timeout) {}

  public record Citation(String file, long line, String shows) {}

  public record LostCommit(String group, TopicPartition partition, long offset) {}

  public record ShortIsr(
      Integer statePartition,
      List<Integer> isr,
      List<Integer> awaited,
      Integer minIsr,
      Long asOfMs) {}

  public record Timeout(long producerId, long atMs, long records, boolean hasPassed) {}

  public record Hazard(
      String cause,
      Path path,
      OffsetRange offsets,
      String seen,
      List<String> details,
      Restore restore,
      List<String> directories,
      String topicId,
      String invariant) {}

  public record Restore(Path from, List<Path> to, List<String> identities) {}

  /** The content of {@link SlimCopy#START}. The keys of the maps are names of directories. */
  public record Start(
      List<Hazard> hazards, Map<String, LoadedLog> logs, Map<String, AccountedLog> accounts) {}

  public record LoadedLog(
      TopicPartition partition,
      Path directory,
      String use,
      long logStartOffset,
      long logEndOffset,
      List<LoadedSegment> segments,
      List<Hazard> hazards,
      String retentionAssumes,
      RaftLog raft) {}

  public record LoadedSegment(
      long baseOffset,
      String fate,
      long keptBytes,
      boolean isRecovered,
      long recoveredBatches,
      boolean isExpired) {}

  public record RaftLog(
      long startOffset,
      long endOffset,
      int lastEpoch,
      long snapshotOffset,
      long lastChangeOffset,
      Mark first,
      long lastWrittenMs,
      Map<Integer, Long> epochStarts,
      Map<Integer, String> voters,
      int metadataVersion,
      int firstMetadataVersion,
      int highestMetadataVersion,
      Map<String, Integer> features,
      Map<Integer, Map<String, Integer>> registeredFeatures,
      int storedEpoch) {}

  public record Mark(long offset, int epoch, long timestampMs) {}

  /**
   * @param gaps the absent offsets that are taken for compaction
   */
  public record AccountedLog(
      List<Entry> dropouts, List<Entry> gaps, List<Hazard> hazards, long servedFromOffset) {}

  public record Entry(
      TopicPartition partition,
      Path directory,
      OffsetRange offsets,
      String location,
      boolean isIntended,
      String why,
      String reason) {}

  /** Maps each element. It refuses a null list or element, which only a damaged copy has. */
  public static <A, B> List<B> each(List<A> list, Function<A, B> mapping) {
    return List.copyOf(list).stream().map(mapping).toList();
  }

  /** Maps each value, and sorts the keys so that the same result gives the same file. */
  public static <A, B> Map<String, B> eachValue(Map<String, A> map, Function<A, B> mapping) {
    Map<String, B> mapped = new TreeMap<>();
    map.forEach((key, value) -> mapped.put(key, mapping.apply(value)));
    return mapped;
  }

  /** Maps a value that may be null. */
  public static <A, B> B ifAny(A value, Function<A, B> mapping) {
    return value == null ? null : mapping.apply(value);
  }

  /** For a list that older copies lack. */
  public static <A> List<A> orEmpty(List<A> list) {
    return list == null ? List.of() : list;
  }
}
