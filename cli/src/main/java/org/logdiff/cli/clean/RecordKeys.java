package org.logdiff.cli.clean;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.cli.console.Console;
import org.logdiff.format.Bytes;

/** Reads keys from the replicas of a partition. The replay of a cleaner knows only offsets. */
public final class RecordKeys {
  /** So many records are on the heap at once, with their values. */
  private static final int RECORDS_PER_READ = 200;

  private final List<LogSteps> logs = new ArrayList<>();

  public RecordKeys(Console console, List<Path> directories) {
    directories.forEach(
        each -> logs.add(new LogSteps(console.view(), each, console::wantsResults)));
  }

  /** The latest records that match on any replica, by their offsets. */
  SortedMap<Long, Bytes> latest(KeyFilter filter, int most) {
    TreeMap<Long, Bytes> found = new TreeMap<>();
    for (LogSteps log : logs) {
      log.latest(filter, most)
          .forEach(entry -> keyOf(entry).ifPresent(key -> found.putIfAbsent(entry.offset(), key)));
    }
    while (found.size() > most) {
      found.pollFirstEntry();
    }
    return found;
  }

  /** Leaves out the offsets at which no replica has a record with a key. */
  public Map<Long, Bytes> at(SortedSet<Long> offsets) {
    Map<Long, Bytes> keys = new HashMap<>();
    for (LogSteps log : logs) {
      SortedSet<Long> rest = offsets;
      while (!rest.isEmpty()) {
        List<LogEntry> entries =
            log.from(
                rest.first(), (int) Math.min(RECORDS_PER_READ, rest.last() - rest.first() + 1));
        if (entries.isEmpty()) {
          break;
        }
        entries.stream()
            .filter(entry -> offsets.contains(entry.offset()))
            .forEach(entry -> keyOf(entry).ifPresent(key -> keys.putIfAbsent(entry.offset(), key)));
        rest = offsets.tailSet(entries.get(entries.size() - 1).lastOffset() + 1);
      }
    }
    return keys;
  }

  /** Whether a search may have missed records. */
  boolean hasMetTrouble() {
    return logs.stream().anyMatch(log -> !log.failures().isEmpty() || !log.damageMet().isEmpty());
  }

  private static Optional<Bytes> keyOf(LogEntry entry) {
    return entry.item() instanceof Item.LogRecord record && !record.batch().isControl()
        ? record.record().key()
        : Optional.empty();
  }
}
