package org.logdiff.brokers.drill;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The program behind {@code tools/drill}. */
public final class DrillCommand {
  private static final String USAGE =
      """
      usage: tools/drill DIR [--pairs N] [--seed N] [--jobs N] [WHAT...]
             tools/drill DIR TRIAL [ARGUMENT...]
             tools/drill --list

      WHAT is SETUP for all mishaps and N pairs (default 5) on that setup, SETUP/pairs for only the
      pairs, SETUP/MISHAP[+MISHAP][@SEED] for one drill, or steps for the drills that carry out each
      kind of step. Without it, all usual setups are drilled.
      --jobs says how many drills run at once (default 2).
      """;

  private DrillCommand() {}

  /** Exits with 0 if all has passed, with 1 if not, and with 2 if the arguments are wrong. */
  public static void main(String[] arguments) throws Exception {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() ->
                ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
    int status = 1;
    try {
      status = run(List.of(arguments));
    } catch (Exception e) {
      e.printStackTrace();
    }
    System.exit(status); // Kafka's clients may have left threads
  }

  private static int run(List<String> arguments) throws Exception {
    if (arguments.equals(List.of("--list"))) {
      list();
      return 0;
    }
    if (arguments.isEmpty() || arguments.get(0).startsWith("-")) {
      System.err.print(USAGE);
      return 2;
    }
    Optional<Trials.Trial> trial = arguments.stream().skip(1).findFirst().flatMap(Trials::named);
    if (trial.isPresent()) {
      List<String> own = new ArrayList<>(arguments);
      own.remove(1);
      trial.get().program().main(own.toArray(String[]::new));
      List<String> leftOut = DrilledSteps.leftOutBy(trial.get().name());
      leftOut.forEach(step -> System.out.println("FAILED: the trial has not carried out " + step));
      return leftOut.isEmpty() ? 0 : 1;
    }
    Map<String, Integer> options = new HashMap<>(Map.of("--pairs", 5, "--seed", 1, "--jobs", 2));
    List<Drill> drills;
    try {
      drills = select(new ArrayDeque<>(arguments.subList(1, arguments.size())), options);
    } catch (IllegalArgumentException e) {
      System.err.println("drill: " + e.getMessage());
      return 2;
    }
    Drills run =
        new Drills(
            Path.of(arguments.get(0)), Path.of(System.getProperty("logdiff.launcher")), System.out);
    return run.run(drills, Math.max(1, options.get("--jobs"))) ? 0 : 1;
  }

  /**
   * @param options gets the values that the words give
   */
  static List<Drill> select(Deque<String> words, Map<String, Integer> options) {
    List<String> wanted = new ArrayList<>();
    while (!words.isEmpty()) {
      String word = words.pop();
      if (!options.containsKey(word)) {
        wanted.add(word);
      } else if (words.isEmpty() || !words.peek().matches("\\d{1,9}")) {
        throw new IllegalArgumentException(word + " needs a number.");
      } else {
        options.put(word, Integer.parseInt(words.pop()));
      }
    }
    int pairs = options.get("--pairs");
    int seed = options.get("--seed");
    List<Drill> drills = new ArrayList<>();
    for (String what : wanted.isEmpty() ? Setup.USUAL : wanted) {
      if (what.equals("steps")) {
        DrilledSteps.drills().forEach(name -> drills.add(Drill.named(name, seed)));
      } else if (what.endsWith("/pairs")) {
        drills.addAll(Matrix.pairs(Setup.named(what.replace("/pairs", "")), pairs, seed));
      } else if (what.contains("/")) {
        drills.add(Drill.named(what, seed));
      } else {
        drills.addAll(Matrix.of(Setup.named(what), pairs, seed));
      }
    }
    return drills.stream().distinct().toList();
  }

  private static void list() {
    System.out.println("Usual setups: " + String.join(" ", Setup.USUAL) + "\n\nMishaps:");
    Stream.of(Mishaps.values()).forEach(mishap -> System.out.println("  " + mishap));
    System.out.println("\nTrials:");
    for (Trials.Trial trial : Trials.ALL) {
      System.out.printf("  %-34s%s%n", trial.name() + " " + trial.arguments(), trial.purpose());
    }
  }
}
