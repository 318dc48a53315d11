package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One way to divide a list into rows and columns.
 *
 * @param delimiter empty if each line is one key
 * @param topic if present, only the rows count that begin with this topic
 */
record ListLayout(TextFile file, Optional<Character> delimiter, Optional<String> topic) {
  /** Those that the beginning of the file allows. */
  static List<ListLayout> of(TextFile file, Optional<String> topic) throws IOException {
    List<ListLayout> layouts = new ArrayList<>();
    if (topic.isEmpty()) {
      layouts.add(new ListLayout(file, Optional.empty(), topic));
    }
    String start = file.start();
    for (char delimiter : ",;\t|".toCharArray()) {
      if (start.indexOf(delimiter) >= 0 || (delimiter == ',' && start.contains("\""))) {
        layouts.add(new ListLayout(file, Optional.of(delimiter), topic));
      }
    }
    return layouts;
  }

  /** Those of the topics with which a row begins that has further cells. */
  static Set<String> topicsIn(TextFile file, Set<String> topics) throws IOException {
    Pattern firstCell = Pattern.compile("[\\s\"']*+([\\w.-]++)[ \"]*+[,;\t|]");
    Set<String> found = new TreeSet<>();
    file.readLines((line, number) -> {
      Matcher first = firstCell.matcher(line.get(0));
      if (first.lookingAt() && topics.contains(first.group(1))) {
        found.add(first.group(1));
      }
    });
    return found;
  }

  /**
   * Reads the rows that bad quoting may have damaged, each as the pieces that may be keys: a row
   * with an unusual number of cells, and a cell that may have swallowed further rows.
   */
  void readUneven(TextFile.Rows into) throws IOException {
    if (delimiter.isEmpty()) {
      return;
    }
    Map<Integer, Long> rowsByWidth = new TreeMap<>();
    read((cells, line) -> rowsByWidth.merge(cells.size(), 1L, Long::sum));
    int usual =
        rowsByWidth.entrySet().stream()
            .max(Map.Entry.comparingByValue())
            .map(Map.Entry::getKey)
            .orElse(0);
    Pattern between = Pattern.compile("[\r\n\"" + delimiter.get() + "]");
    read((cells, line) -> {
      if (cells.size() != usual || cells.stream().anyMatch(cell -> mayHaveRows(cell, usual))) {
        into.accept(
            cells.stream()
                .flatMap(cell -> Stream.concat(Stream.of(cell), between.splitAsStream(cell)))
                .filter(piece -> !piece.isBlank())
                .toList(),
            line);
      }
    });
  }

  /** The end of one row and the beginning of the next have the delimiters of a whole row. */
  private boolean mayHaveRows(String cell, int width) {
    return (cell.contains("\n") || cell.contains("\r"))
        && cell.chars().filter(each -> each == delimiter.orElseThrow()).count() >= width - 1;
  }

  boolean maySplit(String text) {
    return delimiter.filter(each -> text.indexOf(each) >= 0).isPresent();
  }

  void read(TextFile.Rows into) throws IOException {
    if (delimiter.isEmpty()) {
      file.readLines(into);
      return;
    }
    file.readRows(
        delimiter.get(),
        (cells, line) -> {
          if (topic.isEmpty() || topic.get().equals(cells.get(0).replace("'", "").strip())) {
            into.accept(cells, line);
          }
        });
  }
}
