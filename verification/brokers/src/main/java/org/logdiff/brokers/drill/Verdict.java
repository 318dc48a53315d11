package org.logdiff.brokers.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The ledger held against what a consumer got.
 *
 * @param served how many records the consumer got as they were written
 * @param announced how many were gone for good, as logdiff had said
 * @param failures sentences; empty if the drill has passed
 */
record Verdict(int served, int announced, List<String> failures) {
  static final Verdict NOTHING = new Verdict(0, 0, List.of());

  /**
   * @param values the values of each key in order, by topic; null is a tombstone
   */
  static Verdict of(
      Ledger ledger, Map<String, Map<String, List<String>>> values, Warnings warnings) {
    int served = 0;
    int announced = 0;
    Map<String, List<Long>> wrong = new TreeMap<>();
    for (Ledger.Entry entry : ledger.entries()) {
      List<String> all =
          values.getOrDefault(entry.topic(), Map.of()).getOrDefault(entry.key(), List.of());
      String value = all.isEmpty() ? null : all.get(all.size() - 1);
      String failure =
          value != null && all.size() > 1
              ? "records are served twice"
              : failure(entry, value, warnings.cover(entry));
      if (failure != null) {
        wrong
            .computeIfAbsent(entry.topicPartition() + ": " + failure, any -> new ArrayList<>())
            .add(entry.offset());
      } else if (value != null) {
        served++;
      } else if (entry.fate() == Ledger.Fate.LOST) {
        announced++;
      }
    }
    List<String> failures = new ArrayList<>();
    wrong.forEach((what, offsets) ->
        failures.add(
            "%s (%d records, offsets %d to %d)"
                .formatted(what, offsets.size(), offsets.get(0), offsets.get(offsets.size() - 1))));
    return new Verdict(served, announced, failures);
  }

  /** Null if the record is as it should be. */
  private static String failure(Ledger.Entry entry, String value, boolean isAnnounced) {
    if (value != null) {
      if (entry.fate() == Ledger.Fate.HIDDEN) {
        return "aborted or deleted records are served";
      }
      return value.equals(entry.value()) ? null : "records have another value";
    }
    return switch (entry.fate()) {
      case HIDDEN, EXPIRED -> null;
      case LOST -> isAnnounced ? null : "logdiff did not say that records were gone";
      case SERVED ->
          isAnnounced
              ? "records that were still on a disk are lost, though with a warning"
              : "records that were still on a disk are lost without a warning";
    };
  }

  /** With the verdict for another leader. */
  Verdict and(Verdict other) {
    return new Verdict(
        Math.max(served, other.served),
        Math.max(announced, other.announced),
        Stream.concat(failures.stream(), other.failures.stream()).distinct().toList());
  }
}
