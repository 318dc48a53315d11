package org.logdiff.cli.closing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One run of a script, as the log of the repair has it.
 *
 * @param entries the first is the run's start
 */
record LoggedRun(List<RepairEvent> entries) {
  static List<LoggedRun> allOf(List<String> lines) {
    List<LoggedRun> runs = new ArrayList<>();
    for (RepairEvent entry :
        lines.stream().flatMap(line -> RepairEvent.parse(line).stream()).toList()) {
      if (entry.kind().equals(RepairEvent.START)) {
        runs.add(new LoggedRun(new ArrayList<>()));
      }
      if (!runs.isEmpty()) {
        runs.getLast().entries().add(entry);
      }
    }
    return runs;
  }

  /** As in {@code ana@admin-1}. */
  String by() {
    return entries.getFirst().text().replaceFirst(" runs logdiff-repair .*", "");
  }

  Stream<RepairEvent> all(String kind) {
    return entries.stream().filter(each -> each.kind().equals(kind));
  }

  List<String> texts(String kind) {
    return all(kind).map(RepairEvent::text).toList();
  }

  boolean onlyWrites() {
    return all(RepairEvent.ONLY_WRITES).findAny().isPresent();
  }

  boolean hasSucceeded() {
    return texts("end").equals(List.of("status 0"));
  }

  /**
   * What the run has left undone, in sentences. The reason of a stop can quote a key of the
   * operator's table, so it stays in the log.
   */
  List<String> open() {
    List<String> open = new ArrayList<>();
    boolean hasStopped = all("stop").findAny().isPresent();
    if (!hasSucceeded() && (hasStopped || texts("left out").isEmpty())) {
      boolean isSignalled =
          !texts("end").contains("status 1")
              || texts("stop").stream().anyMatch(each -> each.startsWith("interrupted"));
      open.add(
          (onlyWrites() ? "The run that writes keys" : "The last run")
              + (isSignalled ? " was interrupted" : " has stopped")
              + texts("step").reversed().stream()
                  .findFirst()
                  .map(" in step %s"::formatted)
                  .orElse("")
              + (hasStopped && !isSignalled ? ". The reason is in repair.log." : "."));
    }
    texts("left out").forEach(what -> open.add("Left out: " + what));
    texts(RepairEvent.FOR_OPERATOR).forEach(step -> open.add(step + "."));
    open.addAll(texts("left"));
    return open;
  }
}
