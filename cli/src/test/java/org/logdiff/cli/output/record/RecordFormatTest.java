package org.logdiff.cli.output.record;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.console.Printable;
import org.logdiff.format.Bytes;
import org.logdiff.format.batch.Record;
import org.logdiff.format.batch.RecordHeader;
import picocli.CommandLine.TypeConversionException;

class RecordFormatTest {
  private static final Record RECORD =
      new Record(
          7,
          1234,
          -1,
          (byte) 0,
          Optional.empty(),
          Optional.of(Bytes.ofUtf8("a\033b")),
          List.of(
              new RecordHeader(Bytes.ofUtf8("h"), Optional.of(Bytes.ofUtf8("1"))),
              new RecordHeader(Bytes.ofUtf8("i"), Optional.empty())));

  @Test
  void printsEachField() throws IOException {
    assertEquals(
        "foo 3 7 1234 [] -1 [a\033b] 3 \0\0\0\3 h=1,i=NULL 100%\t\0a\\\n",
        printed(RecordFormat.parse("%t %p %o %T [%k] %K [%s] %S %R %h 100%%\\t\\x00a\\\\\\n")));
  }

  @Test
  void keepsControlCharactersOfRecordsFromATerminal() throws IOException {
    assertEquals("a\\x1bb\n", printed(RecordFormat.parse("%s\\n").escapedBy(new Printable(true))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"%", "%z", "%s\\x", "%ä"})
  void refusesWhatIsNoFormat(String format) {
    assertThrows(TypeConversionException.class, () -> RecordFormat.parse(format));
  }

  private static String printed(RecordFormat format) throws IOException {
    ByteBuilder line = new ByteBuilder();
    format.append("foo", 3, RECORD, line);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    line.moveTo(out);
    return out.toString(ISO_8859_1);
  }
}
