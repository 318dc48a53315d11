package org.logdiff.brokers.campaign;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.logdiff.brokers.campaign.Recording.Write;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.server.ClassArchives;

/**
 * Goes back to the start whose elections destroyed records in the most partitions. This time, a
 * {@link StartOperator} starts the brokers.
 */
record ElectionReplay(Path directory, Recording recording, Questions questions) {
  void run(ClassArchives archives, Tally tally) throws Exception {
    Recording.Start worst = null;
    int most = 0;
    for (Recording.Start start : recording.starts()) {
      int harm = harm(start);
      if (harm > most) {
        worst = start;
        most = harm;
      }
    }
    if (worst == null) {
      return;
    }

    try (Site site = new Site(questions.folder(), recording.release(), archives)) {
      site.resume(directory.resolve(worst.folder()), worst.running());
      Path before = questions.folder().resolve("before");
      site.copyTo(before);
      Set<String> offline = new TreeSet<>(recording.writes().keySet());
      offline.removeAll(site.leaders().keySet());
      offline.remove(Workload.OFFSETS.toString());

      new StartOperator(site, questions).startAll(worst.broker());
      site.copyTo(questions.folder().resolve("after"));
      Map<String, Map<Integer, Recording.View>> views = Readers.ofEachReplica(site);
      for (String partition : offline) {
        Collection<Write> atStake = atStake(partition, before);
        if (!atStake.isEmpty()) {
          tally.add(
              "plans of start, for partitions with committed records that a replica lacked",
              before,
              partition,
              areServed(atStake, views.get(partition).values())
                  ? Outcome.RECORDS_KEPT
                  : Outcome.RECORDS_LOST);
        }
      }
    }
  }

  /** Topics that allow unclean elections count little, or they would hide the rarer losses. */
  private int harm(Recording.Start start) throws IOException {
    StartJudge judge = new StartJudge(directory, recording, start);
    int harm = 0;
    for (String partition : recording.writes().keySet()) {
      if (!start.leadersBefore().containsKey(partition)
          && judge.destroyed(partition, Cluster.BROKERS).stream()
              .anyMatch(write -> write.fate() == Recording.Fate.COMMITTED)) {
        harm += partition.contains(".unclean") ? 1 : 100;
      }
    }
    return harm;
  }

  /**
   * The committed values in the log with the latest end, beyond the end of the shortest log. Only
   * the last record of a key is safe from compaction, and the replay aborts open transactions.
   */
  private Collection<Write> atStake(String partition, Path copies) throws IOException {
    List<List<RecordBatch>> logs = new ArrayList<>();
    for (int broker : Cluster.BROKERS) {
      Path replica = Questions.logDir(copies, broker).resolve(partition);
      if (Files.exists(replica)) {
        logs.add(LogFiles.batches(replica));
      }
    }
    long shortest = logs.stream().mapToLong(ElectionReplay::endOffset).min().orElseThrow();
    List<RecordBatch> latest =
        Collections.max(
            logs,
            Comparator.comparingInt(ElectionReplay::lastEpoch)
                .thenComparingLong(ElectionReplay::endOffset));
    long lastMarker = endOffset(latest.stream().filter(RecordBatch::isControlBatch).toList());

    Map<String, Write> last = new HashMap<>();
    for (RecordBatch batch : latest) {
      for (Write write : recording.writes().get(partition)) {
        if (LogFiles.has(batch, write)) {
          boolean isOpen = batch.isTransactional() && write.offset() >= lastMarker;
          last.put(write.key(), isOpen ? write.with(Recording.Fate.UNKNOWN) : write);
        }
      }
    }
    last.values()
        .removeIf(write ->
            write.fate() != Recording.Fate.COMMITTED
                || write.value() == null
                || write.offset() < shortest);
    return last.values();
  }

  private static int lastEpoch(List<RecordBatch> log) {
    return log.isEmpty() ? -1 : log.get(log.size() - 1).partitionLeaderEpoch();
  }

  private static long endOffset(List<RecordBatch> log) {
    return log.isEmpty() ? 0 : log.get(log.size() - 1).nextOffset();
  }

  /** A marker that was lost earlier can keep a record from read_committed consumers. */
  private static boolean areServed(Collection<Write> writes, Collection<Recording.View> views) {
    return writes.stream()
        .allMatch(write ->
            views.stream()
                .allMatch(view ->
                    write.value().equals(view.values().get(write.key()))
                        || (view.stuck() && view.hidden().contains(write.value()))));
  }
}
