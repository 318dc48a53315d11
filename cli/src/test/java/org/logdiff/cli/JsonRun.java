package org.logdiff.cli;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Runs the program for its JSON. */
final class JsonRun {
  private static final Set<String> USERS_TEXT =
      Set.of("text", "group", "groups", "transactionalId", "commandLine", "directory");

  private JsonRun() {}

  static JsonNode of(Object... words) throws IOException {
    TestConsole test = new TestConsole();
    Program.run(
        test.console,
        Stream.concat(Stream.of(words).map(Object::toString), Stream.of("--json", "-"))
            .toArray(String[]::new));
    JsonNode document = new ObjectMapper().readTree(test.out());
    requireStoredNames("", document);
    OperationsTest.requireOperationsOfSentences(document);
    return document;
  }

  /** Finds a field that names a broker and lacks {@code @BrokerName}. */
  private static void requireStoredNames(String field, JsonNode node) {
    if (node.isObject()) {
      node.properties().forEach(each -> requireStoredNames(each.getKey(), each.getValue()));
    } else if (node.isArray()) {
      node.forEach(each -> requireStoredNames(field, each));
    } else {
      assertFalse(
          node.asString().matches("broker \\d+") && !USERS_TEXT.contains(field),
          () -> "mark the JSON field '" + field + "' with @BrokerName: it has " + node);
    }
  }
}
