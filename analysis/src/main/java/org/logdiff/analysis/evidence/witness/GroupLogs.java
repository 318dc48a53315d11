package org.logdiff.analysis.evidence.witness;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.logdiff.analysis.evidence.replica.LogEnd;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.index.OffsetIndexLookup;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.layout.SegmentFiles;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/**
 * The partitions of {@code __consumer_offsets} and {@code __share_group_state} in some log dirs.
 */
public final class GroupLogs {
  private static final List<String> TOPICS = List.of("__consumer_offsets", "__share_group_state");

  private static final int SMALL_SEGMENT_BYTES = 64 << 10;

  private final EvidenceView view;
  private final Map<TopicPartition, List<Copy>> copies = new TreeMap<>();
  private final List<NotExamined> notes;
  private final Set<String> topics = new HashSet<>();

  private record Copy(String broker, PartitionDirectory directory) {
    long sizeBytes() {
      return directory.segments().stream()
          .mapToLong(segment ->
              SlimCopies.of(directory.view())
                  .originalBytes(segment.log().path(), segment.log().sizeBytes()))
          .sum();
    }
  }

  /**
   * Lists them.
   *
   * @param logDirs the brokers' names by log dir
   * @param notes takes what cannot be read
   */
  public GroupLogs(EvidenceView view, Map<Path, String> logDirs, List<NotExamined> notes) {
    this.view = view;
    this.notes = notes;
    logDirs.forEach((path, broker) -> {
      try {
        Optional<LogDirectory> logDir = LogDirectory.list(view, path);
        if (logDir.isPresent()) {
          add(logDir.get(), broker);
        }
      } catch (IOException e) {
        note(Shown.path(path), Unreadable.why(e));
      }
    });
  }

  /** The names of all topics in the log dirs. */
  public Set<String> topics() {
    return topics;
  }

  public boolean isEmpty() {
    return copies.isEmpty();
  }

  /** Says that they were not read, and why. */
  public void skip(String why) {
    note(String.join(" and ", TOPICS), why);
  }

  /** Of all copies. */
  public long sizeBytes() {
    return copies.values().stream().flatMap(List::stream).mapToLong(Copy::sizeBytes).sum();
  }

  /**
   * Streams through one copy of each; a group's positions come in their order.
   *
   * @param sinks by partition, as in {@code foo-0}, and for share groups as in {@code TOPIC_ID:0}.
   *     It returns null for a partition that is not wanted
   */
  public void readInto(Function<String, Consumer<GroupPosition>> sinks) {
    readByGroup(log -> (group, partition) -> sinks.apply(partition));
  }

  /**
   * The same with a function for each partition of the groups' topics. That function takes a group
   * and the partition that it reads, and is asked at least once for each such pair.
   */
  public void readByGroup(
      Function<TopicPartition, BiFunction<String, String, Consumer<GroupPosition>>> sinks) {
    readByGroup(sinks, null);
  }

  /**
   * The same, and notes the changes of each group's members before the positions that follow them.
   * A slim copy has no such records.
   */
  public void readByGroup(
      Function<TopicPartition, BiFunction<String, String, Consumer<GroupPosition>>> sinks,
      GroupMembers members) {
    copies.forEach((partition, all) -> {
      try {
        Copy copy = latest(view, all);
        GroupRecords records =
            new GroupRecords(
                InternalTopic.of(partition.topic()).orElseThrow(),
                copy.broker,
                sinks.apply(partition),
                SlimCopies.of(view).holding(copy.directory.path()).isPresent() ? null : members);
        new RecordWalk(view, records).walk(copy.directory.segments());
        records.end();
        records
            .firstTrouble()
            .ifPresent(why -> note(Shown.partition(partition) + " on " + copy.broker, why));
      } catch (IOException e) {
        note(Shown.partition(partition), Unreadable.why(e));
      }
    });
  }

  private void add(LogDirectory logDir, String broker) throws IOException {
    for (PartitionDirectoryName name : logDir.partitions()) {
      topics.add(name.partition().topic());
      if (name.state() == PartitionDirectoryName.State.CURRENT
          && TOPICS.contains(name.partition().topic())) {
        logDir
            .partition(name)
            .filter(directory -> !directory.segments().isEmpty())
            .ifPresent(directory ->
                copies
                    .computeIfAbsent(name.partition(), partition -> new ArrayList<>())
                    .add(new Copy(broker, directory)));
      }
    }
  }

  /** Of those that end alike, the one that its cleaner has left most of. */
  private static Copy latest(EvidenceView view, List<Copy> all) throws IOException {
    if (all.size() == 1) {
      return all.get(0);
    }
    Copy latest = null;
    long latestEnd = -1;
    for (Copy copy :
        all.stream()
            .sorted(
                Comparator.comparingLong(Copy::sizeBytes).reversed().thenComparing(Copy::broker))
            .toList()) {
      long end =
          endOffset(view, copy.directory.segments().get(copy.directory.segments().size() - 1));
      if (end > latestEnd) {
        latest = copy;
        latestEnd = end;
      }
    }
    return latest;
  }

  private static long endOffset(EvidenceView view, SegmentFiles segment) throws IOException {
    try (ReadOnlyFile log = segment.log().open(view).orElse(null);
        OffsetIndexLookup index = indexOf(view, segment)) {
      return log == null
          ? segment.baseOffset()
          : LogEnd.of(log, segment.baseOffset(), Optional.ofNullable(index));
    }
  }

  /** Null unless the segment has an index that saves time. */
  private static OffsetIndexLookup indexOf(EvidenceView view, SegmentFiles segment) {
    try {
      return segment.offsetIndex().isPresent() && segment.log().sizeBytes() > SMALL_SEGMENT_BYTES
          ? OffsetIndexLookup.open(view, segment.offsetIndex().get().path())
          : null;
    } catch (IOException e) {
      return null; // the segment itself shows its end too
    }
  }

  private void note(String what, String why) {
    notes.add(new NotExamined(null, "committed offsets in " + what, why, false));
  }
}
