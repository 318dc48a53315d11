package org.logdiff.cli.decide;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.cli.output.csv.Cells;
import org.logdiff.cli.output.decode.RecordDecoder;

/** The columns that a file has for the fields of structured keys, which a lookup can use. */
public final class KeyColumns {
  /** A key that is a map can have any number of names. The column key still has it whole. */
  private static final int MOST_COLUMNS = 200;

  private final RecordDecoder decoder;
  private final Set<String> names = new LinkedHashSet<>();

  public KeyColumns(RecordDecoder decoder) {
    this.decoder = decoder;
  }

  public void add(SavedKey key) {
    for (String name : fieldsOf(key).byName().keySet()) {
      if (!name.isEmpty() && names.size() < MOST_COLUMNS) {
        names.add(name);
      }
    }
  }

  /** This host may lack the schema with which the key was decoded when it was saved. */
  private KeyFields fieldsOf(SavedKey key) {
    if (!key.readable().startsWith("{")) {
      return KeyFields.NONE;
    }
    return KeyFields.of(
        decoder.keyAsColumns(key.topic(), key.key(), key.newestHeaders()).orElse(key.readable()));
  }

  public List<String> head() {
    return names.stream().map(name -> Cells.of(KeyFields.COLUMN_PREFIX + name)).toList();
  }

  public List<String> cells(SavedKey key) {
    return cells(fieldsOf(key));
  }

  List<String> cells(KeyFields fields) {
    return names.stream().map(fields::cell).toList();
  }
}
