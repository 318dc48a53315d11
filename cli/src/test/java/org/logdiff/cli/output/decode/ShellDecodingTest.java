package org.logdiff.cli.output.decode;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;

/** The shell shows and searches decoded records, also if the schemas are on another broker. */
class ShellDecodingTest {
  @TempDir Path folder;

  @BeforeEach
  void writeBrokers() throws IOException {
    Serialized.write(
        folder.resolve("one/orders-0"),
        Stream.concat(
                Stream.of(
                    Serialized.record(
                        "k", "plain", new RecordHeader("trace", "a1".getBytes(UTF_8)))),
                Serialized.records("orders").stream().map(Serialized::record))
            .toList());
    Serialized.writeSchemas(folder.resolve("two"), Serialized.schemas());
  }

  private String shell(String commands) {
    TestConsole test = new TestConsole();
    String[] arguments = {
      "shell",
      folder.resolve("one").toString(),
      folder.resolve("two").toString(),
      "-c",
      "cd orders-0; " + commands
    };
    assertEquals(0, Program.run(test.console, arguments), test.err());
    return test.out();
  }

  @ParameterizedTest
  @ValueSource(strings = {"around 1", "goto 2", "show record 1", "next 3"})
  void nothingDecodedAppearsUntilItIsAskedFor(String command) {
    assertFalse(shell(command).contains("region"));
    String keys = shell("set keys; " + command);
    assertTrue(keys.contains("\"region\"") && !keys.contains("\"customer\""), keys);
    assertTrue(shell("set values; " + command).contains("\"customer\""));
    assertFalse(shell("set keys; set values; set decode none; " + command).contains("\"region\""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "find value country.:.DE | 1",
        "find value country.:.DE --back | 2",
        "find key /region.:.eu/ | 1",
        "find header trace=a1 --back | 0",
        "find header __key_schema_id | 2"
      })
  void searchesMatchTheDecodedTextAndTheHeaders(String search, int offset) {
    String shown = shell(search);
    assertTrue(shown.lines().anyMatch(line -> line.matches(" +" + offset + "  20.*")), shown);
    assertFalse(shown.contains("country"), shown);
  }
}
