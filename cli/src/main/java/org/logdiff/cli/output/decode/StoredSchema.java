package org.logdiff.cli.output.decode;

import java.util.List;

/**
 * The text of a schema.
 *
 * @param type {@code AVRO}, {@code PROTOBUF} or {@code JSON}, unless the registry has a plug-in
 */
record StoredSchema(String type, String text, List<Reference> references) {
  static final String AVRO = "AVRO";
  static final String PROTOBUF = "PROTOBUF";
  static final String JSON = "JSON";

  /** A version of a subject. The subject includes its context, as in {@code :.staging:foo}. */
  record Reference(String subject, int version) {}
}
