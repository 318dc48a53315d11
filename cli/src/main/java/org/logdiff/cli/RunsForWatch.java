package org.logdiff.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.watch.Runs;
import org.logdiff.cli.watch.WatchMemory;

/** What the command line lends {@code watch}. */
final class RunsForWatch implements Runs {
  /** An agent, or the JVM's own JMX server, would fail on the port that this process holds. */
  private static final String NOT_INHERITED =
      "-(agentlib|agentpath|javaagent|Xrunjdwp|Dcom\\.sun\\.management\\.).*";

  @Override
  public int inThisProcess(Console console, List<String> arguments) {
    return Program.run(console, arguments.toArray(String[]::new));
  }

  /** The same Java, options and jars as this process has, with a share of the memory. */
  @Override
  public List<String> inOwnProcess(List<String> arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> !option.matches(NOT_INHERITED))
        .forEach(command::add);
    WatchMemory memory = WatchMemory.of(arguments);
    command.addAll(memory.jvmOptions());
    command.add("-Dlogdiff.terminals=none");
    command.add("--enable-native-access=ALL-UNNAMED"); // the jar's manifest counts only with -jar
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Child.class.getName()));
    command.addAll(memory.limit(arguments));
    return command;
  }

  /** The program in a process that must not outlive its parent, even if that gets SIGKILL. */
  public static final class Child {
    private Child() {}

    public static void main(String[] arguments) throws Exception {
      Thread waiting = new Thread(Child::exitWithParent, "wait for the parent's end");
      waiting.setDaemon(true);
      waiting.start();
      Main.main(arguments);
    }

    private static void exitWithParent() {
      try {
        System.in.transferTo(OutputStream.nullOutputStream());
      } catch (IOException e) {
        // a broken pipe means the same as its end
      }
      System.exit(ExitStatus.NOT_DONE.code());
    }
  }
}
