package org.logdiff.cli.output.decode;

/** How the fields of a Protobuf message are written as JSON. */
enum ProtobufFields {
  /** The fields that are in the record, by their names. */
  PRESENT,

  /** Also the fields that proto3 leaves out of a record because they have their default values. */
  WITH_DEFAULTS,

  /** The fields that are in the record, by their numbers. */
  NUMBERED
}
