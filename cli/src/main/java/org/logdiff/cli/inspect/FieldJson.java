package org.logdiff.cli.inspect;

import java.util.HexFormat;
import java.util.List;
import org.logdiff.format.FieldBytes;

/** A field with its bytes. */
record FieldJson(String field, int position, String hex) {

  /** Null if there are none. */
  static List<FieldJson> of(List<FieldBytes> layout) {
    return layout.isEmpty() ? null : layout.stream().map(FieldJson::of).toList();
  }

  private static FieldJson of(FieldBytes field) {
    return new FieldJson(
        /* field= */ field.name(),
        field.position(),
        /* hex= */ HexFormat.of().formatHex(field.bytes().toArray()));
  }
}
