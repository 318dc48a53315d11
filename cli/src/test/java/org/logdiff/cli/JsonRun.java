package org.logdiff.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.stream.Stream;

/** Runs the program for its JSON. */
final class JsonRun {
  private JsonRun() {}

  static JsonNode of(Object... words) throws IOException {
    TestConsole test = new TestConsole();
    Program.run(
        test.console,
        Stream.concat(Stream.of(words).map(Object::toString), Stream.of("--json", "-"))
            .toArray(String[]::new));
    return new ObjectMapper().readTree(test.out());
  }
}
