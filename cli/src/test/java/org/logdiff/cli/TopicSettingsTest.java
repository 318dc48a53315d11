package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings that are given for one topic, and what {@code check} says of those of _schemas. */
class TopicSettingsTest {
  private static final String BROKER = "samples/captured/healthy/kafka1";

  @TempDir Path logDir;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "_schemas:cleanup.policy=delete         | segment.ms=1h          | true",
        "_schemas:cleanup.policy=compact,delete | cleanup.policy=compact | true",
        "_schemas:segment.ms=1h,cleanup.policy=delete | segment.ms=2h    | true",
        "_schemas:cleanup.policy=compact        | cleanup.policy=delete  | false",
        "other:cleanup.policy=delete            | cleanup.policy=compact | false",
        "other:cleanup.policy=compact           | cleanup.policy=delete  | true",
        "segment.ms=1h                          | retention.ms=1h        | false"
      })
  void warnsIfRetentionAppliesToSchemas(String first, String second, boolean warns)
      throws IOException {
    Path schemas = Files.createDirectory(logDir.resolve("_schemas-0"));
    try (Stream<Path> files = Files.list(Path.of(BROKER, "bar-0"))) {
      for (Path file : files.toList()) {
        Files.copy(file, schemas.resolve(file.getFileName()));
      }
    }
    TestConsole test = run(0, "check", schemas.toString(), "-c", first, "-c", second, "--plan");
    assertEquals(warns, test.out().contains("schemas-topic-not-compacted"), test.out());
    assertEquals(warns, test.out().contains("--add-config cleanup.policy=compact"), test.out());
    assertEquals(first.startsWith("other"), test.err().contains("were not used"), test.err());
  }

  @Test
  void theSettingOfOneTopicLeavesTheOthersAlone() {
    String expires = "Retention could delete offsets 0 to 33 of bar-0";
    String later = "--at=2027-06-01T00:00:00Z";
    assertTrue(run(0, "start", BROKER, later, "-c", "foo:retention.ms=-1").out().contains(expires));
    assertFalse(
        run(0, "start", BROKER, later, "-c", "bar:retention.ms=-1").out().contains(expires));
  }

  @Test
  void aBrokersSettingIsRefusedForATopic() {
    String err = run(2, "check", BROKER, "-c", "foo:log.retention.ms=5").err();
    assertTrue(err.contains("there it is called retention.ms"), err);
  }

  private static TestConsole run(int status, String... arguments) {
    TestConsole test = TestConsole.pipe();
    assertEquals(status, Program.run(test.console, arguments), () -> test.out() + test.err());
    return test;
  }
}
