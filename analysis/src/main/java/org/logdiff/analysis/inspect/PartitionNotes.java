package org.logdiff.analysis.inspect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.format.layout.LeftoverSuffix;
import org.logdiff.format.layout.LogFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/** What must be known of a partition directory besides what is shown of it. */
final class PartitionNotes {
  private PartitionNotes() {}

  /**
   * The notes, each in a sentence or less.
   *
   * @param isAllShown whether leftovers and snapshots are shown too
   */
  static List<String> of(PartitionDirectory directory, boolean isAllShown) {
    List<String> notes = new ArrayList<>();
    indexesWithoutLog(directory, notes);
    if (!isAllShown) {
      notShown(directory, notes);
    }
    return notes;
  }

  private static void indexesWithoutLog(PartitionDirectory directory, List<String> notes) {
    Map<Long, List<LogFile>> byOffset = new TreeMap<>();
    for (LogFile index : directory.orphanIndexes()) {
      byOffset
          .computeIfAbsent(index.name().offset().getAsLong(), o -> new ArrayList<>())
          .add(index);
    }
    byOffset.forEach((offset, indexes) ->
        notes.add(
            "the .log file of the segment at offset "
                + offset
                + " is missing: there "
                + (indexes.size() == 1 ? "is only its " : "are only its ")
                + indexes.stream().map(PartitionNotes::ending).collect(Collectors.joining(", "))));
  }

  private static String ending(LogFile file) {
    String name = file.path().getFileName().toString();
    return name.substring(name.indexOf('.'));
  }

  private static void notShown(PartitionDirectory directory, List<String> notes) {
    Map<String, Long> leftovers =
        Stream.concat(
                directory.leftoverSegments().stream().map(SegmentFiles::log),
                directory.leftoverFiles().stream())
            .flatMap(file -> file.name().leftover().stream())
            .collect(
                Collectors.groupingBy(LeftoverSuffix::suffix, TreeMap::new, Collectors.counting()));
    List<String> what = new ArrayList<>();
    leftovers.forEach((suffix, count) -> what.add(count + " " + suffix));
    if (!directory.kraftSnapshots().isEmpty()) {
      what.add(directory.kraftSnapshots().size() + " .checkpoint");
    }
    if (!what.isEmpty()) {
      notes.add("not shown without --all-files: " + String.join(", ", what));
    }
  }
}
