package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
    file.readLines(
        (line, number) -> {
          Matcher first = firstCell.matcher(line.get(0));
          if (first.lookingAt() && topics.contains(first.group(1))) {
            found.add(first.group(1));
          }
        });
    return found;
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
