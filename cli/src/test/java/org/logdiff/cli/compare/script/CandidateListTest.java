package org.logdiff.cli.compare.script;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script for misdirected tombstones reads its list as an editor or a mail has left it. */
class CandidateListTest {
  private static final String LIST = "# DECISION\ndelete foo 0 7 \"a\"\nkeep foo 0 8 \"b\"\n";

  @TempDir Path folder;

  private String chosenRows(byte[] list) throws Exception {
    try (InputStream part = MisdirectedScript.class.getResourceAsStream("misdirected.sh")) {
      Files.copy(part, folder.resolve("part.sh"));
    }
    Files.write(folder.resolve("list"), list);
    Process bash =
        new ProcessBuilder(
                "bash",
                "-c",
                """
                source ./part.sh
                keys() { printf 'foo\\t0\\t7\\t-\\ta\\nfoo\\t0\\t8\\t-\\tb\\n'; }
                stop() { echo "$1"; exit 1; }
                established() { cat rows; }
                work=. CANDIDATES=list choose_rows
                """)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .start();
    String said = new String(bash.getInputStream().readAllBytes(), UTF_8);
    bash.waitFor();
    return said;
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, '', LF", "UTF-16LE, '', CRLF", "UTF-16BE, '', CR", "UTF-8, '> ', CRLF"})
  void aByteOrderMarkAndQuotationChangeNothing(Charset charset, String prefix, String lineEnd)
      throws Exception {
    String text =
        "\uFEFF"
            + LIST.replaceAll("(?m)^", prefix)
                .replace("\n", lineEnd.replace("CR", "\r").replace("LF", "\n"));

    assertEquals("foo\t0\t7\t-\ta\n", chosenRows(text.getBytes(charset)));
  }

  @Test
  void aLineThatWasChangedIsStillRefused() throws Exception {
    String said = chosenRows(("\uFEFF" + LIST.replace("0 7", "0 9")).getBytes(UTF_8));

    assertTrue(said.startsWith("line 2 of list is not a candidate"), said);
  }
}
