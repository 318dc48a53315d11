package org.logdiff.cli.output.decode;

/** How the fields of a record are written as JSON. Only {@link #AS_COLUMNS} matters to Avro. */
enum FieldForm {
  /** The fields that are in the record, by their names. */
  PRESENT,

  /** Also the fields that proto3 leaves out of a record because they have their default values. */
  WITH_DEFAULTS,
  /** As a database has them: with the defaults, and with Connect's logical types resolved. */
  AS_COLUMNS,

  /** The fields that are in the record, by their numbers. */
  NUMBERED
}
