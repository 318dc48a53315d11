package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Digests;

/** A column of a list, and the spelling in which it has the undisputed keys of a topic. */
record ListColumn(ListLayout layout, int index, Spelling spelling) {
  private record Match(ListColumn column, List<KnownKey> missing, long found) {}

  /** Whether a line of a file can hold this key so that it is read back unchanged. */
  static boolean canHold(String key) {
    return !key.isEmpty()
        && key.equals(key.strip())
        && key.chars().noneMatch(Character::isISOControl);
  }

  /**
   * Finds the columns that have the undisputed keys, or else the one that has the most.
   *
   * @param foundByFields no column is returned unless it has more keys than this
   */
  static List<ListColumn> find(
      List<ListLayout> layouts, List<KnownKey> undisputed, long foundByFields) throws IOException {
    List<Match> matches = new ArrayList<>();
    BadInput malformed = null;
    for (ListLayout layout : layouts) {
      try {
        for (Spelling spelling : Spelling.values()) {
          matches.addAll(match(layout, spelling, undisputed));
        }
      } catch (BadInput e) {
        malformed = e; // the file may have another layout
      }
    }

    long most = matches.stream().mapToLong(Match::found).max().orElse(0);
    if (most == 0 && foundByFields == 0 && malformed != null) {
      throw malformed;
    } else if (most <= foundByFields) {
      return List.of();
    }
    matches.removeIf(each -> each.found() < most);
    List<ListColumn> whole =
        matches.stream().filter(each -> each.missing().isEmpty()).map(Match::column).toList();
    if (whole.isEmpty()) {
      checkRowsOfMissingKeys(matches.get(0));
      return List.of(matches.get(0).column());
    }
    return whole;
  }

  private static void checkRowsOfMissingKeys(Match best) throws IOException {
    ListLayout layout = best.column().layout();
    Set<String> missing =
        best.missing().stream()
            .map(key -> best.column().spelling().of(key).orElseThrow())
            .collect(Collectors.toCollection(LinkedHashSet::new));
    layout.readUneven((cells, line) -> {
      if (cells.stream().anyMatch(cell -> missing.contains(cell.strip()))) {
        throw new BadInput(
            layout.file().path(),
            line,
            "this row cannot be divided into cells like the others. Export the list again, with proper quoting or with the keys alone.");
      }
    });
  }

  private static List<Match> match(ListLayout layout, Spelling spelling, List<KnownKey> undisputed)
      throws IOException {
    if (spelling == Spelling.ESCAPED
        && undisputed.stream().allMatch(key -> key.readable().isPresent())) {
      return List.of(); // no key could tell it from READABLE
    }
    Digests spelled = new Digests();
    List<KnownKey> wanted =
        undisputed.stream()
            .filter(key -> spelling.of(key).filter(ListColumn::canHold).isPresent())
            .toList();
    if (wanted.isEmpty()) {
      return List.of();
    }
    wanted.forEach(key -> spelled.add(spelling.of(key).orElseThrow()));
    Map<Integer, BitSet> foundByColumn = new TreeMap<>();
    layout.read((cells, line) -> {
      for (int column = 0; column < cells.size(); column++) {
        int found = spelled.indexOf(spelling.ofEntry(cells.get(column).strip()));
        if (found >= 0) {
          foundByColumn.computeIfAbsent(column, any -> new BitSet()).set(found);
        }
      }
    });
    List<Match> matches = new ArrayList<>();
    foundByColumn.forEach((column, found) -> {
      List<KnownKey> missing =
          wanted.stream()
              .filter(key -> !found.get(spelled.indexOf(spelling.of(key).orElseThrow())))
              .toList();
      matches.add(
          new Match(
              new ListColumn(layout, column, spelling),
              missing,
              (long) wanted.size() - missing.size()));
    });
    return matches;
  }

  void forEachEntry(Consumer<String> into) throws IOException {
    layout.read((cells, line) -> {
      if (index < cells.size() && !cells.get(index).isBlank()) {
        into.accept(spelling.ofEntry(cells.get(index).strip()));
      }
    });
  }
}
