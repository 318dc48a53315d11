package org.logdiff.cli.output.json;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.List;
import org.apache.commons.io.output.BrokenWriter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;

class JsonDocumentTest {
  record Nested(List<String> values) {}

  /** The long value fills Jackson's buffer, so that the write fails within the document. */
  @ParameterizedTest
  @ValueSource(ints = {1, 100_000})
  void aFullDiskIsAnIoException(int length) {
    IOException full = new IOException("No space left on device");
    Nested document = new Nested(List.of("x".repeat(length)));
    assertSame(
        full,
        assertThrows(
            IOException.class,
            () ->
                JsonDocument.write(
                    document, BrokerNames.STORED, new BrokenWriter((Throwable) full))));
  }
}
