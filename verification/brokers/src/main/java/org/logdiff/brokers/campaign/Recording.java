package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What happened in one cluster. With the copies of the log dirs beside it, any build of logdiff can
 * be judged without a broker. All maps are by the name of the partition.
 *
 * @param writes in the order in which they were sent
 * @param views what consumers got at the end, by the node id of the leader
 */
record Recording(
    String release,
    Map<String, List<Write>> writes,
    List<Start> starts,
    Map<String, Map<Integer, View>> views) {
  static final String FILE = "truth.json";

  /** The folder with the log dirs from the end of the history. */
  static final String END = "end";

  /** What the producer was told. */
  enum Fate {
    COMMITTED,
    ABORTED,
    /** The record was sent with acks=1, or the request or its commit failed. */
    UNKNOWN
  }

  /**
   * @param value null for a tombstone
   * @param offset -1 without an acknowledgement
   */
  record Write(String key, String value, long offset, boolean acksAll, Fate fate) {
    Write with(Fate outcome) {
      return new Write(key, value, offset, acksAll, outcome);
    }
  }

  /**
   * @param folder has the log dirs from just before the start
   * @param running the brokers that ran then
   */
  record Start(
      String folder,
      int broker,
      List<Integer> running,
      Map<String, Integer> leadersBefore,
      Map<String, Integer> leadersAfter) {}

  /**
   * @param values by key, as a read_committed consumer ends with them
   * @param hidden the values that only a read_uncommitted consumer gets
   * @param stuck whether the last stable offset is below the high watermark
   */
  record View(Map<String, String> values, Set<String> hidden, boolean stuck) {
    boolean servesSameAs(View other) {
      return values.equals(other.values) && stuck == other.stuck;
    }
  }

  static Recording read(Path directory) throws IOException {
    return new ObjectMapper().readValue(directory.resolve(FILE).toFile(), Recording.class);
  }

  void write(Path directory) throws IOException {
    new ObjectMapper().writeValue(directory.resolve(FILE).toFile(), this);
  }

  /**
   * By key, the values that consumers may end with: the last committed one, and later ones of
   * unknown fate. Null stands for no value.
   */
  Map<String, List<String>> allowed(String partition) {
    Map<String, List<String>> allowed = new TreeMap<>();
    for (Write write : writes.get(partition)) {
      List<String> values =
          allowed.computeIfAbsent(write.key, key -> new ArrayList<>(Collections.singleton(null)));
      if (write.fate == Fate.COMMITTED) {
        values.clear();
      }
      if (write.fate != Fate.ABORTED) {
        values.add(write.value);
      }
    }
    return allowed;
  }

  Set<String> wrongKeys(String partition, View view) {
    Map<String, List<String>> wrong = allowed(partition);
    wrong.entrySet().removeIf(key -> key.getValue().contains(view.values.get(key.getKey())));
    return wrong.keySet();
  }

  boolean isRight(String partition, View view) {
    return !view.stuck && wrongKeys(partition, view).isEmpty();
  }

  /**
   * Whether consumers are stuck, get an aborted value, or miss a committed one that is in the log.
   */
  boolean hasWrongOutcome(String partition, View view) {
    return view.stuck
        || writes.get(partition).stream()
            .filter(write -> write.value != null)
            .anyMatch(write ->
                (write.fate == Fate.ABORTED && view.values.containsValue(write.value))
                    || (write.fate == Fate.COMMITTED && view.hidden.contains(write.value)));
  }
}
