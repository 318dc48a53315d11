package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Most brokers' Java is too old for logdiff, so the manual's recipes must bring their own. */
class OwnRuntimeTest {
  @Test
  void theContainersRunLogdiffsImageAsTheBrokersUser() throws IOException {
    String recipes = section("docs/reference/kubernetes.md", "The brokers' files");
    assertEach(recipes, "(?m)^image=(\\S+)", "\\S+/logdiff:\\S+");
    int containers = assertEach(recipes, "(?:--image=|\\bimage: )(\\S+)", "\\$image");
    assertEquals(containers, assertEach(recipes, "runAsUser\"?: ([^,}]+)", "\\$user"));
  }

  @Test
  void aBrokersHostRunsTheArchiveThatHasARuntime() throws IOException {
    String recipes = section("docs/03-evidence.md", "Slim copies");
    assertEach(recipes, "<(\\S+\\.tar\\.gz)", "logdiff-VERSION-java-\\S+");
    assertEach(recipes, "tar -xzf .* -C ([^\\s']+)", "/var/tmp/logdiff");
    assertEach(recipes, "ssh \\S+ (\\S+) collect", "/var/tmp/logdiff/bin/logdiff");
  }

  /** Checks the group of each match, and returns the number of matches, which is at least 1. */
  private static int assertEach(String text, String search, String expected) {
    List<String> found =
        Pattern.compile(search).matcher(text).results().map(match -> match.group(1)).toList();
    assertFalse(found.isEmpty(), "nothing matches " + search);
    found.forEach(each -> assertTrue(each.matches(expected), each + " is not " + expected));
    return found.size();
  }

  private static String section(String page, String heading) throws IOException {
    return Stream.of(Files.readString(Path.of(page)).split("(?m)^## "))
        .filter(section -> section.startsWith(heading + "\n"))
        .findFirst()
        .orElseThrow(() -> new AssertionError(page + " has no section " + heading));
  }
}
