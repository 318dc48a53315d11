package org.logdiff.cli.option;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Fingerprints as people paste and save them. */
class KnownFindingsTest {
  private static final String ONE = "f05e8004f1bc8c00f5b22fee";
  private static final String TWO = "0123456789abcdef01234567";

  @TempDir Path folder;

  private Set<String> read(byte[] bytes) throws IOException {
    return KnownFindings.read(Files.write(folder.resolve("known"), bytes));
  }

  private Set<String> read(String text) throws IOException {
    return read(text.getBytes(StandardCharsets.UTF_8));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "%s\n%s\n",
        "\n  %s # seen on Monday\r\n\r\n%s",
        "Fingerprint: %s\n  Fingerprint: %s\n",
        "fingerprint\n\"%s\"\n\"%s\"\n",
        "\u201c%s\u201d;\n- %s,\n",
        "{\"partitions\":[{\"findings\":[{\"fingerprint\":\"%s\"},{\"fingerprint\" : \"%s\"}]}]}",
        "foo-0: INCONSISTENT\n\n  Fingerprint: %s\n\n  Fingerprint: %s\n\nVerdict: inconsistent.\n",
      })
  void formsOfTheText(String form) throws IOException {
    assertEquals(Set.of(ONE, TWO), read(form.formatted(ONE, TWO)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Fingerprint (to mute it with --known): %s until 2020-01-31\n%s",
        "  Fingerprint (to mute it with --known): %s\n  until 2020-01-31\n%s",
        "%s until 2020-01-31 (inconsistent since the outage)\n%s",
        "%s, until 2020-01-31.\n%s until 2999-01-31",
        "%s (until 2020-01-31)\n%s # inconsistent",
        "// fingerprint %s\n%s // see https://example.org/1",
        "{\n// \"fingerprint\": \"%s\"\n\"fingerprint\": \"%s\"}",
        "%s # until 2020-01-31\n%s # waits until the rebuild",
        "lost-tombstone: foo-0 is inconsistent (fingerprint %2$s)\n# %1$s\n",
        "foo-0: INCONSISTENT\nFingerprint: %2$s # but not %1$s\n",
        "foo-0: INCONSISTENT, and nobody may mute %1$s\nFingerprint: %2$s\n",
        "foo-0: INCONSISTENT\nFingerprint: %1$s\nFingerprint: %2$s\n%1$s until 2020-01-31",
        "%1$s until 2020-01-31\n%2$s until 2020-01-31\n%2$s until 2999-01-31",
        "{\n# \"fingerprint\": \"%s\"\n\"fingerprint\": \"%s\"}",
        "{\"fingerprint\": \"%1$s\"}\n%1$s until 2020-01-31\n%2$s",
        "<?xml version=\"1.0\"?>\n<a>#1 (fingerprint %2$s); waits until noon</a>\n# %1$s",
        "<?xml version=\"1.0\"?>\n<a>(fingerprint %2$s)</a>\n<!--\n(fingerprint %1$s)\n-->",
      })
  void aCommentNeverMutesAndADateAlwaysCounts(String form) throws IOException {
    assertEquals(Set.of(TWO), read(form.formatted(ONE, TWO)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"fingerprint\": \"%s\"\n}\nuntil 2020-01-31\n",
        "<?xml version=\"1.0\"?>\n<a>(fingerprint %s)\n</a>\nuntil 2020-01-31 # a week",
        "Fingerprint: %s\nVerdict: inconsistent\nuntil 2020-01-31"
      })
  void aDateThatFollowsNoFingerprintIsRefused(String form) {
    IOException refusal = assertThrows(IOException.class, () -> read(form.formatted(ONE)));
    assertTrue(refusal.getMessage().contains("follows no fingerprint"), refusal::getMessage);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "foo-0: INCONSISTENT\n%s until 31.01.2020",
        "foo-0: INCONSISTENT\n%s expires 2020-01-31",
        "foo-0: INCONSISTENT\n%s until",
        "foo-0: INCONSISTENT\n%s;31.01.2020",
        "foo-0: INCONSISTENT\n%s,1/31/2020",
      })
  void aDateThatCannotBeReadIsRefused(String form) {
    String message = assertThrows(IOException.class, () -> read(form.formatted(ONE))).getMessage();
    assertTrue(message.startsWith("line 2: "), message);
  }

  @Test
  void capitals() throws IOException {
    assertEquals(Set.of(ONE, TWO), read((ONE + "\n" + TWO).toUpperCase(java.util.Locale.ROOT)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void encodings(String encoding) throws IOException {
    Charset charset = Charset.forName(encoding);
    assertEquals(Set.of(ONE, TWO), read(("\uFEFF" + ONE + "\r" + TWO).getBytes(charset)));
  }

  @Test
  void noEncodingIsGuessed() throws IOException {
    Charset windows = Charset.forName("windows-1252");
    assertEquals(Set.of(ONE), read(("“" + ONE + "” # geprüft").getBytes(windows)));
    assertEquals(Set.of(TWO), read((ONE + " # until\u00a02001-01-01\n" + TWO).getBytes(windows)));
    assertEquals(
        "line 2: 'gepr\uFFFDft' is not a fingerprint (24 hexadecimal digits); save the file as UTF-8",
        assertThrows(IOException.class, () -> read((ONE + "\ngeprüft").getBytes(windows)))
            .getMessage());
    assertEquals(
        "not plain text in UTF-8; save it as UTF-8",
        assertThrows(IOException.class, () -> read(ONE.getBytes(Charset.forName("UTF-16LE"))))
            .getMessage());
  }

  @Test
  void whatIsNoFingerprint() {
    assertEquals(
        "line 2: 'f05e' is not a fingerprint (24 hexadecimal digits)",
        assertThrows(IOException.class, () -> read(ONE + "\nf05e\n")).getMessage());
    assertEquals(
        "an office document; save it as plain text",
        assertThrows(IOException.class, () -> read("PK\u0003\u0004...")).getMessage());
  }
}
