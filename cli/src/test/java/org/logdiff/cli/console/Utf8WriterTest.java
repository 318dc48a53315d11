package org.logdiff.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class Utf8WriterTest {
  private final ByteArrayOutputStream target = new ByteArrayOutputStream();
  private final Utf8Writer writer = new Utf8Writer(new BufferedOutputStream(target));

  @Test
  void textAndBytesKeepTheirOrder() throws IOException {
    writer.write("a");
    writer.bytes().write('b');
    writer.write(new char[] {'c'});
    writer.writeAscii(new byte[] {'d', 'x'}, 1);
    writer.flush();

    assertEquals("abcd", target.toString(StandardCharsets.UTF_8));
  }

  @Test
  void bytesStayInTheBufferFromOneRecordToTheNext() throws IOException {
    writer.bytes().write('a');
    writer.bytes().write('b');

    assertEquals(0, target.size());
  }
}
