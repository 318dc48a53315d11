package org.logdiff.cli.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BuildTest {
  /** The first column is what {@code git describe} prints. */
  @ParameterizedTest
  @CsvSource({
    "v1.2.0, 1.2.0",
    "v1.2.0-dirty, 1.2.0+unreleased",
    "v1.2.0-16-g0123abc, 1.2.0+unreleased",
    "v1.1.0, 1.2.0+unreleased",
    "'', 1.2.0+unreleased"
  })
  void onlyTheUnchangedSourcesOfItsTagAreARelease(String tag, String version) {
    Properties properties = new Properties();
    properties.putAll(Map.of("version", "1.2.0", "build", "0123abc", "tag", tag));

    Build build = Build.of(properties);

    assertEquals("logdiff " + version + " (build 0123abc)", build.toString());
    assertEquals(version, build.tool(List.of()).version());
  }
}
