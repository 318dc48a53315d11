package org.logdiff.cli.step;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.AddedPartitions;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.RepairScope;
import org.logdiff.analysis.advice.repair.Route;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.ScopedPartition;
import org.logdiff.format.message.InternalTopic;

/**
 * Reads what the script says about its partitions. The file {@code scope} has the rows {@code TOPIC
 * PARTITION COMPARED_OFFSET CORRECT LEADER PARTITION_COUNT REPAIR_SCOPE}, and {@code notes} has
 * {@code WORD TOPIC PARTITION ...} for what earlier steps have noted.
 */
final class ScopeFile {
  private static final String NONE = "-";

  private ScopeFile() {}

  /** By their names, and without those of internal topics. */
  static Map<String, ScopedPartition> read(Path work) throws IOException {
    Map<String, String[]> notes = new HashMap<>();
    for (String[] note : rows(work.resolve("notes"))) {
      if (note.length >= 3) {
        notes.putIfAbsent(note[0] + " " + note[1] + "-" + note[2], note);
      }
    }
    Map<String, ScopedPartition> partitions = new LinkedHashMap<>();
    for (String[] row : rows(work.resolve("scope"))) {
      String name = row[0] + "-" + row[1];
      if (InternalTopic.of(row[0]).isEmpty()) {
        partitions.put(
            name,
            new ScopedPartition(
                row[0],
                Integer.parseInt(row[1]),
                Long.parseLong(row[2]),
                ids(row[3]),
                ids(row[4]).stream().findAny().orElse(SavedKey.NONE),
                Integer.parseInt(row[5]),
                !row[6].equals(NONE) ? Optional.of(RepairScope.parse(row[6])) : Optional.empty(),
                Optional.ofNullable(notes.get("route " + name))
                    .map(note -> new Route(ids(note[3]), ids(note[4]), false, false)),
                notes.containsKey("sampled " + name)
                    ? Optional.of(Ruling.Ground.SAMPLE)
                    : Optional.of(Ruling.Ground.APPLICATION)
                        .filter(any -> notes.containsKey("accepted " + name))));
      }
    }
    return partitions;
  }

  /**
   * Makes the partitions of a saved file those of the run. Each keeps its row of {@code planned},
   * and a topic keeps the plan's id if the file has none.
   */
  static void selectSaved(Path work, Path saved) throws IOException {
    Map<String, String[]> planned = new HashMap<>();
    rows(work.resolve("planned")).forEach(row -> planned.put(row[0] + " " + row[1], row));
    Map<String, String> plannedIds = new HashMap<>();
    rows(work.resolve("expected")).forEach(row -> plannedIds.put(row[0], row[1]));
    List<String> gated = new ArrayList<>();
    Set<String> topicIds = new TreeSet<>();
    for (String[] row : rows(work.resolve("saved-partitions"))) {
      String partition = row[0] + " " + row[1];
      String[] own = planned.get(partition);
      gated.add(
          own != null && !own[2].equals(NONE)
              ? String.join(" ", own)
              : String.join(
                  " ", partition, row[2], NONE, own == null ? NONE : withoutProposals(own[4])));
      topicIds.add(
          row[0] + " " + (row[3].equals(NONE) ? plannedIds.getOrDefault(row[0], NONE) : row[3]));
    }
    if (gated.isEmpty()) {
      throw new BadInput(
          saved + " has no key of an application's topic that this run could write.");
    }
    Files.write(work.resolve("gated"), gated);
    Files.write(work.resolve("expected"), topicIds);
  }

  /**
   * The topic's application and readers hold for any saved file, and the plan's proposals do not.
   */
  private static String withoutProposals(String word) {
    RepairScope plan = RepairScope.parse(word);
    return new RepairScope(
            plan.sources(),
            plan.eligible(),
            plan.mustRebuild(),
            plan.canRebuild(),
            RepairScope.Basis.PER_KEY,
            plan.application(),
            plan.streamsReaders(),
            Optional.empty(),
            plan.showsCopy(),
            plan.onlyRebuilds())
        .word();
  }

  /** The first run notes each count, in a file with the rows {@code TOPIC SAVED_FILE_ID COUNT}. */
  static void checkPartitionCounts(Decisions decisions, Path file, String savedId)
      throws IOException {
    Map<String, Integer> counts = new TreeMap<>();
    rows(file).stream()
        .filter(row -> row.length == 3 && row[2].matches("\\d{1,9}"))
        .forEach(row -> counts.put(row[0] + " " + row[1], Integer.valueOf(row[2])));
    int known = counts.size();
    for (ScopedPartition each : decisions.scope().values()) {
      if (each.partitionCount() > 0) {
        AddedPartitions.checkUnchanged(
            each,
            counts.computeIfAbsent(each.topic() + " " + savedId, any -> each.partitionCount()),
            decisions.saved().path());
      }
    }
    if (counts.size() > known) {
      Files.write(
          file,
          counts.entrySet().stream().map(each -> each.getKey() + " " + each.getValue()).toList());
    }
  }

  /** By partition, the brokers that are rebuilt. Their notes begin with the number of the step. */
  static Map<String, Set<Integer>> rebuiltBrokers(Path work) throws IOException {
    Map<String, Set<Integer>> brokers = new HashMap<>();
    for (String[] note : rows(work.resolve("notes"))) {
      if (note.length >= 4 && note[0].matches("\\d\\w*")) {
        brokers
            .computeIfAbsent(note[1] + "-" + note[2], any -> new TreeSet<>())
            .addAll(ids(note[3]));
      }
    }
    return brokers;
  }

  /** None if there is no such file. */
  static List<String[]> rows(Path file) throws IOException {
    return Files.exists(file)
        ? Files.readAllLines(file).stream().map(line -> line.split(" ", -1)).toList()
        : List.of();
  }

  static int lineCount(Path file) throws IOException {
    try (Stream<String> lines = Files.lines(file, StandardCharsets.ISO_8859_1)) {
      return Math.toIntExact(lines.count());
    }
  }

  static String row(ScopedPartition partition) {
    return partition.topic() + " " + partition.partition();
  }

  static String list(Set<Integer> ids) {
    return ids.isEmpty()
        ? NONE
        : ids.stream().sorted().map(Object::toString).collect(Collectors.joining(","));
  }

  static Set<Integer> ids(String list) {
    return Stream.of(list.split(",", -1))
        .filter(id -> id.matches("\\d+"))
        .map(Integer::valueOf)
        .collect(Collectors.toSet());
  }
}
