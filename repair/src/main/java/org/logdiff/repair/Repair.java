package org.logdiff.repair;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.kafka.common.KafkaException;
import org.logdiff.cli.Main;
import org.logdiff.cli.Mishap;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.console.Console;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.commit.Commit;
import org.logdiff.repair.produce.Produce;
import org.logdiff.repair.run.Arguments;
import org.logdiff.repair.run.BadArguments;
import org.logdiff.repair.run.Outside;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.run.Variables;

/** One run of logdiff-repair, from arguments to exit status. */
public final class Repair {
  private static final int STOPPED = 1;
  private static final int BAD_ARGUMENTS = 2;

  private static final String USAGE =
      """
      usage: logdiff-repair apply FILE [OPTION]... [HOST:PORT [CLIENT.PROPERTIES]]
             logdiff-repair produce HOST:PORT CLIENT.PROPERTIES FILE [UNDONE_FILE [--delete-new-keys]]
             logdiff-repair commit HOST:PORT CLIENT.PROPERTIES TOPIC PARTITION START_OFFSET

      This program changes a cluster, which logdiff itself never does.

        apply     carries out a script of --plan-script or --remedy-script, as bash FILE does
        produce   puts back the records of a JSON export that the log lacks
        commit    commits a transaction whose COMMIT marker all replicas have lost

      Add --help to a command for its options.
      """;

  private Repair() {}

  public static void main(String[] arguments) throws Exception {
    Main.enter(console ->
        run(List.of(arguments), console, new Variables(System.getenv()), new RealOutside()));
  }

  /** Returns the exit status. Everything for the user has gone to the console. */
  public static int run(
      List<String> arguments, Console console, Variables variables, Outside outside) {
    try {
      return dispatch(arguments, console, variables, outside);
    } catch (BadArguments e) {
      e.getMessage().lines().forEach(console::advise);
      return BAD_ARGUMENTS;
    } catch (IOException | UncheckedIOException | Stop | ClusterFailure | KafkaException e) {
      Stop stop = Stop.of(e);
      stop.reasons().forEach(console::advise);
      console.advise("Stopped: " + stop.getMessage());
      return STOPPED;
    } catch (Throwable problem) { // the last stop for errors of the JVM too
      Mishap.of(problem, console);
      return STOPPED;
    } finally {
      console.finish();
    }
  }

  private static int dispatch(
      List<String> arguments, Console console, Variables variables, Outside outside)
      throws IOException {
    List<String> rest = arguments.stream().skip(1).toList();
    return switch (arguments.isEmpty() ? "" : arguments.getFirst()) {
      case "apply" ->
          rest.equals(List.of("--help"))
              ? print(Arguments.usage(RepairPlan.Kind.PLAN), console)
              : Apply.run(rest, console, variables, outside);
      case "produce" ->
          rest.equals(List.of("--help"))
              ? print(Produce.USAGE, console)
              : new Produce(rest, console, variables, outside).run();
      case "commit" ->
          rest.equals(List.of("--help"))
              ? print(Commit.USAGE, console)
              : new Commit(rest, console, variables).run();
      case "--version" -> print(Build.current() + "\n", console);
      case "--help", "-h", "help" -> print(USAGE, console);
      default -> throw new BadArguments(USAGE);
    };
  }

  private static int print(String text, Console console) {
    console.out().print(text);
    return 0;
  }
}
