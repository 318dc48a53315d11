/**
 * Turns keys and values into JSON that people can read (docs/reference/decoding.md). {@code
 * RecordDecoder} does that, and {@code SchemaDecoder} chooses their Avro, Protobuf or JSON schemas
 * from {@code KnownSchemas}. {@code JsonKey} matches a key that is given as JSON.
 */
package org.logdiff.cli.output.decode;
