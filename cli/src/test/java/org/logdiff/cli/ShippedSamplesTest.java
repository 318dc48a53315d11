package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A user who has only the release archive can run every example of the README and the manual. */
public class ShippedSamplesTest {
  private static final Pattern SAMPLE =
      Pattern.compile("(?<![\\w/])samples/(captured/)?[a-z][a-z0-9-]*");

  /** The folders that the users' pages name. The pages for developers assume the sources. */
  public static Set<String> samplesOfTheManual() throws IOException {
    Set<String> samples = new TreeSet<>();
    for (Path page : DocumentLinksTest.documents()) {
      if (page.equals(Path.of("README.md"))
          || (page.startsWith("docs") && !page.startsWith("docs/internals"))) {
        SAMPLE.matcher(Files.readString(page)).results().forEach(name -> samples.add(name.group()));
      }
    }
    assertTrue(samples.contains("samples/captured/lost-tombstone"), samples.toString());
    return samples;
  }

  @Test
  void theArchiveIncludesEachSampleOfTheManual() throws IOException {
    String assembly = Files.readString(Path.of("repair/src/main/assembly/distribution.xml"));
    assertEquals(
        List.of(),
        samplesOfTheManual().stream()
            .filter(sample -> !assembly.contains("<include>" + sample + "/**</include>"))
            .toList());
  }
}
