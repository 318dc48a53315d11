package org.logdiff.cli.inspect;

import org.logdiff.cli.output.record.ByteBuilder;
import org.logdiff.format.batch.RecordBatchHeader;

/** The delete horizon in the JSON lines of batches and records. */
final class DeleteHorizonFields {
  private static final byte[][] NAMES = {
    ByteBuilder.ascii(",\"deleteHorizonMs\":"), ByteBuilder.ascii(",\"deleteHorizonLeftMs\":")
  };

  private static final byte[] NONE =
      ByteBuilder.ascii(",\"deleteHorizonMs\":null,\"deleteHorizonLeftMs\":null");

  private DeleteHorizonFields() {}

  /**
   * Adds them.
   *
   * @param atMs when it is looked at
   */
  static void write(RecordBatchHeader header, long atMs, ByteBuilder text) {
    if (header.hasDeleteHorizon()) {
      text.numbers(NAMES, header.baseTimestamp(), header.baseTimestamp() - atMs);
    } else {
      text.add(NONE);
    }
  }
}
