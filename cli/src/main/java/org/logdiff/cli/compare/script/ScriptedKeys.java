package org.logdiff.cli.compare.script;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.Figures;

/** How many keys a script has tombstones for, and how many it leaves out. */
public final class ScriptedKeys {
  private final Map<String, Long> leftOutByReason = new LinkedHashMap<>();
  private long listed;

  ScriptedKeys() {}

  void list(long keys) {
    listed += keys;
  }

  /**
   * @param reason a clause that follows "because"
   */
  void leaveOut(long keys, String reason) {
    leftOutByReason.merge(reason, keys, Long::sum);
  }

  void add(ScriptedKeys other) {
    list(other.listed);
    other.leftOutByReason.forEach((reason, keys) -> leaveOut(keys, reason));
  }

  /** For the screen, so that nobody takes the script for complete. Empty if it is. */
  public Optional<String> warning() {
    long leftOut = leftOutByReason.values().stream().mapToLong(Long::longValue).sum();
    if (leftOut == 0) {
      return Optional.empty();
    }
    List<String> reasons =
        leftOutByReason.entrySet().stream()
            .map(each ->
                (leftOutByReason.size() == 1 ? "" : each.getValue() + " ")
                    + "because "
                    + each.getKey())
            .toList();
    return Optional.of(
        "the script leaves out %s of %s%s. See its comments."
            .formatted(
                leftOut,
                Figures.count(leftOut + listed, "key"),
                (reasons.size() == 1 ? ", " : ": ") + String.join("; ", reasons)));
  }
}
