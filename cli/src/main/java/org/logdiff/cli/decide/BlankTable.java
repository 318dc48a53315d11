package org.logdiff.cli.decide;

import static org.logdiff.cli.decide.FilledTable.DECISION;
import static org.logdiff.cli.decide.FilledTable.ID;
import static org.logdiff.cli.decide.FilledTable.KEY;
import static org.logdiff.cli.decide.FilledTable.PROPOSAL;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVFormat;
import org.logdiff.analysis.advice.repair.ControlId;
import org.logdiff.analysis.advice.repair.ControlKeys;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decision;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Ruling;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.TableCheck;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.output.csv.Cells;
import org.logdiff.cli.output.decode.ConnectJson;
import org.logdiff.cli.output.decode.ReadableKeys;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.row.Escaped;

/** Writes the undecided keys as a table for a spreadsheet, with control rows among them. */
public final class BlankTable {

  /** The rows of one topic. */
  private static final class Part {
    final Map<Integer, Integer> rowsByGroup = new HashMap<>();
    final List<List<String>> controls = new ArrayList<>();
    long rows;
    long writtenRows;
    int writtenControls;
  }

  private final Decisions decisions;
  private final Map<String, Part> parts = new TreeMap<>();
  private final BitSet keys = new BitSet();
  private final RecordDecoder decoder;
  private final KeyColumns fields;
  private final Set<String> topicsWithNumbers = new TreeSet<>();
  private int mostValues = 1;
  private int digest;

  public BlankTable(Decisions decisions, RecordDecoder decoder) {
    this.decoder = decoder;
    fields = new KeyColumns(decoder);
    this.decisions = decisions;
  }

  public void add(SavedKey key) {
    keys.set(key.number());
    fields.add(key);
    if (ReadableKeys.text(key.key()).isEmpty()
        && ReadableKeys.number(key.key()).equals(Optional.of(key.readable()))) {
      topicsWithNumbers.add(key.topic());
    }
    Part part = parts.computeIfAbsent(key.topic(), any -> new Part());
    part.rows++;
    part.rowsByGroup.merge(FilledTable.groupOf(key.topic(), key.readable()), 1, Integer::sum);
    mostValues = Math.max(mostValues, key.values().size());
    digest = Objects.hash(digest, key.id(), key.sinceOffset(), decisions.of(key).ground().name());
  }

  public int size() {
    return keys.cardinality();
  }

  /** As in "3 of foo, 1 of bar". */
  public String countsByTopic() {
    return parts.entrySet().stream()
        .map(each -> each.getValue().rows + " of " + each.getKey())
        .collect(Collectors.joining(", "));
  }

  /** The topics with binary keys that the table shows as numbers, only because of their length. */
  public List<String> topicsWithNumbers() {
    return List.copyOf(topicsWithNumbers);
  }

  /** The owners may be filling in an earlier table, so other keys get another name. */
  public Path path(String stem) {
    return Path.of("%s.table-%08x.csv".formatted(stem, digest));
  }

  public void addControls(Copies copies) throws IOException {
    for (Map.Entry<String, Part> each : parts.entrySet()) {
      addControls(
          each.getKey(),
          each.getValue(),
          ControlKeys.of(each.getKey(), decisions, copies, any -> true, true));
    }
  }

  /** A control has no proposal, or a copy of that column would pass for an answer. */
  private void addControls(String topic, Part part, ControlKeys controls) {
    Map<String, Integer> taken = new HashMap<>();
    for (ControlKeys.Control control : controls.inOrderOfChoice(topic)) {
      KnownKey known = KnownKey.of(decoder, topic, control.key(), control.headers());
      String key =
          known
              .readable()
              .map(ConnectJson::withoutSchema)
              .orElseGet(() -> Escaped.of(control.key().toArray()));
      int group = FilledTable.groupOf(topic, key);
      Integer rows = part.rowsByGroup.get(group);
      if (rows != null
          && taken.merge(group + " " + control.isLive(), 1, Integer::sum)
              <= TableCheck.controlsFor(rows)) {
        String value =
            control
                .value()
                .map(bytes ->
                    decoder
                        .translate(RecordDecoder.Part.VALUE, topic, bytes, control.headers())
                        .json()
                        .map(Cells::of)
                        .orElseGet(() -> Cells.of(bytes)))
                .orElse("");
        List<String> cells =
            new ArrayList<>(
                List.of(
                    new ControlId(ControlId.hashOf(topic, control.key()), group, control.isLive())
                        .text(),
                    "",
                    "",
                    Cells.of(topic),
                    Integer.toString(control.partition()),
                    Cells.of(key)));
        cells.addAll(fields.cells(known.fields()));
        cells.addAll(List.of(value, Decision.KEEP_WORD));
        part.controls.add(cells);
      }
    }
  }

  public void write(Appendable out) throws IOException {
    List<String> head = new ArrayList<>(List.of(ID, DECISION, PROPOSAL, "topic", "partition", KEY));
    head.addAll(fields.head());
    for (int i = 1; i <= mostValues; i++) {
      head.addAll(List.of("value " + i, "decision for value " + i, "origin of value " + i));
    }
    Cells.writeHead(out, head);
    decisions.forEach(key -> {
      if (!keys.get(key.number())) {
        return;
      }
      CSVFormat.RFC4180.printRecord(out, Arrays.copyOf(cells(key).toArray(), head.size()));
      Part part = parts.get(key.topic());
      part.writtenRows++;
      while (part.writtenControls * part.rows < part.writtenRows * part.controls.size()) {
        CSVFormat.RFC4180.printRecord(
            out, Arrays.copyOf(part.controls.get(part.writtenControls++).toArray(), head.size()));
      }
    });
  }

  private List<String> cells(SavedKey key) {
    boolean isContradicted =
        EnumSet.range(Ruling.Ground.OUTDATED, Ruling.Ground.OPEN_IN_LIST)
            .contains(decisions.of(key).ground());
    List<String> cells =
        new ArrayList<>(
            List.of(
                key.id(),
                "",
                decisions
                    .proposal(key)
                    .filter(any -> !isContradicted)
                    .map(each -> each.words(key))
                    .orElse(""),
                Cells.of(key.topic()),
                Integer.toString(key.partition()),
                Cells.of(key.readable())));
    cells.addAll(fields.cells(key));
    List<SavedKey.Version> values = key.values();
    for (int i = 0; i < values.size(); i++) {
      cells.addAll(
          List.of(
              Cells.of(values.get(i).readable()),
              new Decision(i).words(key),
              origin(key, values.get(i))));
    }
    return cells;
  }

  private static String origin(SavedKey key, SavedKey.Version value) {
    List<String> replicas =
        key.versions().stream()
            .filter(value::hasSameContent)
            .map(each ->
                (each.nodeId() < 0 ? each.replica() : "broker " + each.nodeId())
                    + (each.isOpen() ? " (in an open transaction)" : ""))
            .toList();
    return Cells.of(
        "on "
            + Words.and(replicas)
            + (value.timestampMs() < 0
                ? ""
                : " with the timestamp " + Times.of(value.timestampMs()))
            + (value.isOutdated().orElse(false)
                ? " (the key may exist but this value is outdated or was aborted)"
                : ""));
  }
}
