/**
 * Turns keys and values into JSON that people can read: Avro, Protobuf and JSON Schema in
 * Confluent's wire format, with the schemas in the evidence. See docs/reference/decoding.md.
 */
package org.logdiff.cli.output.decode;
