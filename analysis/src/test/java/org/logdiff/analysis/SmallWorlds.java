package org.logdiff.analysis;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.logdiff.analysis.model.Aftermath;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.report.ComparisonReport;

/**
 * Every life of two or three replicas, one key and one transaction, up to some number of events:
 *
 * <pre>SmallWorlds REPLICAS EVENTS</pre>
 *
 * <p>Left out are lives that differ from another only in the followers' numbers, and those that end
 * as a shorter or earlier one does: with the same disks, metadata and truth but for the times.
 */
final class SmallWorlds {
  private static final Pattern TIME = Pattern.compile("\\d{13}");

  private final int replicas;
  private final Set<UUID> seen = new HashSet<>();
  final List<String> failures = new ArrayList<>();
  final SortedMap<String, Integer> counts = new TreeMap<>();
  private List<String> lives;

  SmallWorlds(int replicas) {
    this.replicas = replicas;
    lives = List.of("");
  }

  public static void main(String[] arguments) {
    SmallWorlds worlds = new SmallWorlds(Integer.parseInt(arguments[0]));
    for (int events = 1; events <= Integer.parseInt(arguments[1]); events++) {
      int known = worlds.failures.size();
      worlds.grow();
      worlds.failures.stream().skip(known).forEach(System.out::println);
      System.out.println(
          events
              + " events: "
              + worlds.seen.size()
              + " worlds, "
              + worlds.failures.size()
              + " failures, "
              + worlds.counts);
    }
    System.exit(worlds.failures.isEmpty() ? 0 : 1);
  }

  /** Judges all lives that have one event more. */
  void grow() {
    List<String> longer = new ArrayList<>();
    for (String life : lives) {
      for (String event : eventsAfter(life)) {
        if (isNew(life + " | " + event)) {
          longer.add(life + " | " + event);
        }
      }
    }
    lives = longer;
  }

  private List<String> eventsAfter(String life) {
    List<String> events = new ArrayList<>(List.of("k=v", "k=-", "clean", "start 1"));
    if (!life.contains("begin")) {
      events.addAll(List.of("p1: begin k=v", "p1: begin k=-"));
    } else if (!life.contains("commit") && !life.contains("abort")) {
      events.addAll(List.of("p1: commit", "p1: abort"));
    }
    // Replicas 2 and 3 are alike until one is named, or takes over from replica 1.
    int distinct = life.contains(" 2") || life.contains("kill 1") ? replicas : 2;
    for (int r = 1; r <= distinct; r++) {
      for (String event : List.of("kill ", "back ", "rebuild ", "clean ", "leader ", "unclean ")) {
        events.add(event + r);
      }
    }
    return events;
  }

  private boolean isNew(String life) {
    History history = History.history("replicas " + replicas + life);
    Aftermath aftermath;
    try {
      aftermath = history.replay();
    } catch (IllegalArgumentException e) {
      return false; // that cannot happen here
    }
    // A life begins with its first record.
    if (aftermath.replicas().stream().allMatch(replica -> replica.logEndOffset() == 0)
        || !seen.add(
            UUID.nameUUIDFromBytes(
                TIME.matcher(aftermath + " " + history.controllerNotes())
                    .replaceAll("")
                    .getBytes(StandardCharsets.UTF_8)))) {
      return false;
    }
    ComparisonReport report = ComparedHistory.compare(aftermath, NotedHistory.noted(history));
    HarmCheck harm = new HarmCheck(aftermath);
    counts.merge(harm.answer(report), 1, Integer::sum);
    harm.problems(report).stream()
        .findFirst()
        .ifPresent(problem -> failures.add(life + ": " + problem));
    return true;
  }
}
