package org.logdiff.repair.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.live.file.DurableFiles;

/**
 * One file of the state directory. Each line is a row of fields with blanks between them, as all
 * releases write them. A change is on the disk when its method returns, wholly or not at all.
 */
public final class Notes {
  private final Path file;
  private List<Line> lines;

  /** A row. */
  public record Line(String text) {
    public static Line of(Object... fields) {
      return new Line(
          Stream.of(fields)
              .map(field ->
                  field instanceof TopicPartition each
                      ? each.topic() + " " + each.partition()
                      : field.toString())
              .collect(Collectors.joining(" ")));
    }

    /** Empty if the row has no such field. */
    public String field(int index) {
      String[] fields = text.split(" ", index + 2);
      return index < fields.length ? fields[index] : "";
    }

    /** The row from a field on, as for a path with blanks. */
    public Line from(int index) {
      String[] fields = text.split(" ", index + 1);
      return new Line(index < fields.length ? fields[index] : "");
    }

    public String topic() {
      return field(0);
    }

    public TopicPartition partition() {
      return new TopicPartition(field(0), Integer.parseInt(field(1)));
    }

    public List<Integer> ids(int index) {
      return Lists.parseIds(field(index));
    }

    private List<String> key(int fields) {
      return IntStream.range(0, fields).mapToObj(this::field).toList();
    }
  }

  /**
   * @param form of each row, so that a damaged file is refused before anything changes
   */
  Notes(Path file, String form) throws IOException {
    this.file = file;
    lines =
        Files.exists(file)
            ? Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank())
                .map(Line::new)
                .toList()
            : List.of();
    Predicate<String> isWhole = Pattern.compile(form).asMatchPredicate();
    for (Line line : lines) {
      if (!isWhole.test(line.text())) {
        throw new Stop(
            "%s is damaged at the line \"%s\". Correct that line, or take it out."
                .formatted(file, line.text()));
      }
    }
  }

  public Path file() {
    return file;
  }

  public List<Line> lines() {
    return lines;
  }

  public boolean isEmpty() {
    return lines.isEmpty();
  }

  /** The first field of each row, once. */
  public List<String> topics() {
    return lines.stream().map(Line::topic).distinct().toList();
  }

  public List<TopicPartition> partitions() {
    return lines.stream().map(Line::partition).toList();
  }

  /** The brokers in the third field of the rows of some topics. */
  public Map<TopicPartition, List<Integer>> listsOf(Collection<String> topics) {
    Map<TopicPartition, List<Integer>> lists = new LinkedHashMap<>();
    lines.stream()
        .filter(line -> topics.contains(line.topic()))
        .forEach(line -> lists.putIfAbsent(line.partition(), line.ids(2)));
    return lists;
  }

  public void add(Collection<Line> more) throws IOException {
    replace(Stream.concat(lines.stream(), more.stream()).toList());
  }

  /**
   * Adds the rows whose first fields are new, so that the file keeps the state before the first
   * round.
   */
  public void remember(int keyFields, Collection<Line> more) throws IOException {
    Set<List<String>> known = new HashSet<>();
    lines.forEach(line -> known.add(line.key(keyFields)));
    List<Line> added = new ArrayList<>();
    for (Line line : more) {
      if (known.add(line.key(keyFields))) {
        added.add(line);
      }
    }
    add(added);
  }

  public void rememberLists(Map<TopicPartition, List<Integer>> lists) throws IOException {
    remember(
        2,
        lists.entrySet().stream()
            .map(each -> Line.of(each.getKey(), Lists.ids(each.getValue())))
            .toList());
  }

  public void forget(Predicate<Line> which) throws IOException {
    replace(Lists.those(lines, which.negate()));
  }

  public void forgetTopics(Collection<String> topics) throws IOException {
    forget(line -> topics.contains(line.topic()));
  }

  public void replace(List<Line> others) throws IOException {
    if (!others.equals(lines)) {
      Path fresh = Files.write(Path.of(file + ".new"), others.stream().map(Line::text).toList());
      DurableFiles.publish(fresh, file, true);
      lines = List.copyOf(others);
    }
  }
}
