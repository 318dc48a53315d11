package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;

/**
 * The files of a partition directory after a broker has removed temporary ones and finished swaps.
 * It goes by the endings of names, and takes what stands before the first dot for an offset.
 * Source: {@code LogLoader.load}, Kafka 4.4.0.
 */
final class BrokerFiles {
  private static final String SWAP = ".swap";

  private final EvidenceView view;

  /** By the names that they have by then. */
  private final SortedMap<String, DirectoryEntry> files = new TreeMap<>();

  private final CleanerProfile version;

  BrokerFiles(EvidenceView view, List<DirectoryEntry> entries, CleanerProfile version)
      throws IOException, LoadFailure {
    this.view = view;
    this.version = version;
    entries.stream()
        .filter(entry ->
            !entry.isDirectory() && !entry.isBrokenLink() && !entry.name().endsWith(".deleted"))
        .forEach(entry -> files.put(entry.name(), entry));
    long lowestCleaned = offsets(".cleaned").stream().findFirst().orElse(Long.MAX_VALUE);
    files
        .keySet()
        .removeIf(name ->
            name.endsWith(SWAP) && offset(name).filter(at -> at >= lowestCleaned).isPresent());
    for (String ending : List.of(SWAP, ".index", ".timeindex", ".txnindex", ".snapshot")) {
      offsets(ending);
    }
    finishSwaps();
  }

  private void finishSwaps() throws IOException, LoadFailure {
    long end = Long.MIN_VALUE;
    SortedSet<Long> swaps = offsets(".log" + SWAP);
    for (long base : swaps) {
      end = Math.max(end, segment(base, SWAP).readNextOffset());
    }
    long replacedEnd = end;
    files
        .keySet()
        .removeIf(name ->
            !name.endsWith(SWAP)
                && offset(name).filter(at -> at < replacedEnd && at >= swaps.first()).isPresent());
    for (String name : List.copyOf(files.keySet())) {
      if (name.endsWith(SWAP)) {
        files.put(name.substring(0, name.length() - SWAP.length()), files.remove(name));
      }
    }
    // Reading a swap's end has made an empty index where there was none.
    for (long base : swaps) {
      DirectoryEntry log = of(LogFileName.Kind.LOG, base);
      files.putIfAbsent(
          LogFileName.of(LogFileName.Kind.OFFSET_INDEX, base).name(),
          new DirectoryEntry(log.path(), false, 0, 0, "", false));
    }
  }

  /** Of all files with an ending; fails if one of them has none. */
  SortedSet<Long> offsets(String ending) throws LoadFailure {
    SortedSet<Long> offsets = new TreeSet<>();
    for (String name : files.keySet()) {
      if (name.endsWith(ending)) {
        offsets.add(
            offset(name)
                .orElseThrow(() ->
                    new LoadFailure(
                        Hazard.Cause.FOREIGN_NAME,
                        files.get(name).path(),
                        "its name ends in " + ending + " but is not an offset")));
      }
    }
    return offsets;
  }

  /** Null if it is not there. */
  DirectoryEntry of(LogFileName.Kind kind, long offset) {
    return files.get(LogFileName.of(kind, offset).name());
  }

  BrokerSegment segment(long base, String suffix) throws LoadFailure {
    DirectoryEntry log = files.get(LogFileName.of(LogFileName.Kind.LOG, base) + suffix);
    if (log == null) {
      Path odd =
          files.values().stream()
              .filter(file -> offset(file.name()).equals(Optional.of(base)))
              .findFirst()
              .orElseThrow()
              .path();
      throw new LoadFailure(
          Hazard.Cause.ODD_SEGMENT_NAME,
          odd,
          "the broker creates an empty segment with base offset "
              + base
              + " because of this name; move the file away");
    }
    return new BrokerSegment(
        view,
        version,
        base,
        log,
        files.get(LogFileName.of(LogFileName.Kind.OFFSET_INDEX, base) + suffix),
        files.get(LogFileName.of(LogFileName.Kind.TIME_INDEX, base) + suffix));
  }

  private static Optional<Long> offset(String name) {
    String digits = name.substring(0, Math.max(0, name.indexOf('.')));
    try {
      return digits.isEmpty() || !Character.isDigit(digits.charAt(0))
          ? Optional.empty()
          : Optional.of(Long.parseLong(digits));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }
}
