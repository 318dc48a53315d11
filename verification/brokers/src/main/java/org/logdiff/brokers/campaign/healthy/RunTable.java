package org.logdiff.brokers.campaign.healthy;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Counts runs by the way in which the evidence was taken, by command and by exit status. */
final class RunTable {
  private record Entry(int status, boolean asksAboutStart, boolean doubtsCopy, boolean hasFailed) {}

  private final Map<String, List<Entry>> rows = new TreeMap<>();

  void add(String name, Run run) {
    List<String> faults = run.faults();
    rows.computeIfAbsent(
            run.evidence().way()
                + " | "
                + run.command()
                + (run.isSecondRun() ? ", second run" : ""),
            any -> new ArrayList<>())
        .add(new Entry(run.status(), run.asksAboutStart(), run.doubtsCopy(), !faults.isEmpty()));
    System.out.println(
        name
            + ": status "
            + run.status()
            + (faults.isEmpty() ? "" : ", FAILED: " + String.join(", ", faults)));
  }

  boolean isEmpty() {
    return rows.isEmpty();
  }

  long failures() {
    return rows.values().stream().flatMap(List::stream).filter(Entry::hasFailed).count();
  }

  void print() {
    System.out.println(
        "| evidence | command | status 0 | 1 | 2 | 3 | asks about a start | doubts the copy | failed |");
    System.out.println("|---|---|---|---|---|---|---|---|---|");
    rows.forEach((row, entries) ->
        System.out.printf(
            "| %s | %s | %d | %d | %d |%n",
            row,
            IntStream.rangeClosed(0, 3)
                .mapToObj(status ->
                    Long.toString(entries.stream().filter(each -> each.status() == status).count()))
                .collect(Collectors.joining(" | ")),
            entries.stream().filter(Entry::asksAboutStart).count(),
            entries.stream().filter(Entry::doubtsCopy).count(),
            entries.stream().filter(Entry::hasFailed).count()));
  }
}
