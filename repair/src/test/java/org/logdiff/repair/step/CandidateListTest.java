package org.logdiff.repair.step;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script for misdirected tombstones reads its list as an editor or a mail has left it. */
class CandidateListTest {
  private static final String LIST = "# DECISION\ndelete foo 0 7 \"a\"\nkeep foo 0 8 \"b\"\n";

  @TempDir Path folder;

  private String chosenRows(byte[] list) throws Exception {
    Path rows =
        Files.writeString(
            folder.resolve("rows"), "foo\t0\t7\t-\ta\tdelete\nfoo\t0\t8\t-\tb\tdelete\n");
    return Candidates.confirm(
            rows,
            Files.write(folder.resolve("list"), list),
            Map.of(new TopicPartition("foo", 0), 20L))
        .orElse(Files.readString(rows));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, '', LF", "UTF-16LE, '', CRLF", "UTF-16BE, '', CR", "UTF-8, '> ', CRLF"})
  void aByteOrderMarkAndQuotationChangeNothing(Charset charset, String prefix, String lineEnd)
      throws Exception {
    String text =
        "\uFEFF"
            + LIST.replaceAll("(?m)^", prefix)
                .replace("\n", lineEnd.replace("CR", "\r").replace("LF", "\n"));

    assertEquals("foo\t0\t20\t-\ta\tdelete\n", chosenRows(text.getBytes(charset)));
  }

  @Test
  void aLineThatWasChangedIsStillRefused() throws Exception {
    String said = chosenRows(("\uFEFF" + LIST.replace("0 7", "0 9")).getBytes(UTF_8));

    assertTrue(said.matches("Line 2 of .* is not a candidate.*"), said);
  }
}
