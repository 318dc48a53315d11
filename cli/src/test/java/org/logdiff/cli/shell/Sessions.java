package org.logdiff.cli.shell;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;

/** Runs the shell for tests. */
final class Sessions {
  static final Path CAPTURED = Path.of("samples/captured");

  /** What came of it. */
  record Result(int status, String out, String err) {}

  private Sessions() {}

  /** A session over the brokers of a sample. */
  static Result run(Path sample, int brokers, String... commands) {
    List<String> arguments = new ArrayList<>(List.of("shell"));
    for (int broker = 1; broker <= brokers; broker++) {
      arguments.add(sample.resolve("kafka" + broker).toString());
    }
    return run(arguments, List.of(commands));
  }

  /** A session whose output has each command after its prompt. */
  static Result echoed(List<Path> brokers, List<String> commands) {
    List<String> arguments = new ArrayList<>(List.of("shell", "--echo"));
    brokers.forEach(broker -> arguments.add(broker.toString()));
    return run(arguments, commands);
  }

  private static Result run(List<String> arguments, List<String> commands) {
    for (String command : commands) {
      arguments.addAll(List.of("-c", command));
    }
    TestConsole console = new TestConsole(false, Map.of());
    int status = Program.run(console.console, arguments.toArray(String[]::new));
    return new Result(status, console.out(), console.err());
  }

  static Result run(String sample, String... commands) {
    return run(CAPTURED.resolve(sample), 3, commands);
  }
}
