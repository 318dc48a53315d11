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
  record Version(String subject, int number) {}

  /**
   * A version of a subject gets another schema if the subject is deleted for good and registered
   * again. The range of ids says which of those schemas the reference can mean.
   *
   * @param name the type or the import that the reference stands for
   */
  record Reference(String name, Version version, long lowestId, long highestId) {}
}
