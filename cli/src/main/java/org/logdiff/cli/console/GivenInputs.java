package org.logdiff.cli.console;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.evidence.words.PosixShell;

/**
 * The directories or the cluster that a run was given. They take the place of {@link Command#DIRS}
 * and {@link Command#ALL_BROKERS} in the commands that people read. JSON keeps the placeholders,
 * because it must not depend on where the evidence lies, and so do the scripts.
 */
public final class GivenInputs {
  /** Leaves the placeholders in place, as under {@code --redact}. */
  public static final GivenInputs UNKNOWN =
      new GivenInputs(List.of(), List.of(), (command, option) -> false, () -> 0, () -> false);

  /** The option that names a running cluster. */
  public static final String CLUSTER = "--bootstrap-server";

  static final String OTHERS = "OTHER_DIR...";

  private static final String AWAY = "--away";

  /** What the operator has stated. Without it, the next run could come to another answer. */
  public static final List<String> STATEMENTS =
      List.of(AWAY, "--no-unclean-election", "--cannot-answer");

  /** It is about the copies that the run has read, and may be false for any others. */
  public static final String OF_COPIES = "--brokers-were";

  /** Its file is an input like the directories, so the JSON and the scripts do not name it. */
  public static final String KNOWN = "--known";

  /** The commands that refuse a slim copy. */
  private static final List<String> NEED_VALUES = List.of("clean", "export");

  private final List<String> directories;
  private final List<Option> options;
  private final BiPredicate<String, String> takes;
  private final IntSupplier brokers;
  private final BooleanSupplier areSlim;

  /**
   * An option that says where the evidence is, or how to read it.
   *
   * @param value null for a flag
   */
  public record Option(String name, String value) {
    private String text() {
      return value == null ? name : name + " " + PosixShell.word(value);
    }
  }

  /**
   * A command as it is shown.
   *
   * @param note says what to write in place of a placeholder that is left
   */
  public record Pasted(Command command, Optional<String> note) {}

  /**
   * @param takes whether the command of a name has an option
   * @param brokers how many brokers the run has found in the directories so far
   * @param areSlim whether the run has found a slim copy among them
   */
  public GivenInputs(
      List<String> directories,
      List<Option> options,
      BiPredicate<String, String> takes,
      IntSupplier brokers,
      BooleanSupplier areSlim) {
    this.directories = List.copyOf(directories);
    this.options = List.copyOf(options);
    this.takes = takes;
    this.brokers = brokers;
    this.areSlim = areSlim;
  }

  /** The same inputs, for a caller that has counted their brokers itself. */
  public GivenInputs ofBrokers(int count) {
    return new GivenInputs(directories, options, takes, () -> count, areSlim);
  }

  /**
   * With the options as a report records them, so that its verification prints the same commands.
   *
   * @param recorded each as {@code --name} or {@code --name=value}
   */
  public GivenInputs withOptions(List<String> recorded) {
    List<Option> read =
        recorded.stream()
            .map(word -> word.split("=", 2))
            .map(parts -> new Option(parts[0], parts.length == 1 ? null : parts[1]))
            .toList();
    return new GivenInputs(directories, read, takes, brokers, areSlim);
  }

  public boolean areSlim() {
    return areSlim.getAsBoolean();
  }

  List<String> directories() {
    return directories;
  }

  /** The command with the inputs in place of its placeholder, if it has one. */
  public Pasted in(Command general) {
    Command command = stating(general);
    List<String> parts = new ArrayList<>(command.parts());
    int place = placeOfEvidence(parts);
    boolean hasCluster = hasCluster();
    String name = nameOf(command);
    if (place < 0 || (directories.isEmpty() && !hasCluster)) {
      return new Pasted(command, Optional.empty());
    }
    boolean fetches = hasCluster && takes.test(name, CLUSTER);
    String placeholder = parts.remove(place);
    // txns reads either a cluster or directories.
    List<String> inputs =
        new ArrayList<>(
            fetches && name.equals("txns")
                ? List.of()
                : directories.stream().map(PosixShell::path).toList());
    Optional<String> note = Optional.empty();
    if (placeholder.equals(Command.WHOLE_COPIES)) {
      inputs = new ArrayList<>(List.of(placeholder));
    } else if (areSlim() && NEED_VALUES.contains(name)) {
      inputs = new ArrayList<>(List.of(placeholder));
      note =
          Optional.of("For " + placeholder + " name each broker's log dir, or a whole copy of it.");
    } else if (!fetches && directories.isEmpty()) {
      inputs.add(placeholder);
      note = Optional.of("For " + placeholder + " give the brokers' log dirs, or copies of them.");
    } else if (!fetches && placeholder.equals(Command.ALL_BROKERS) && brokers.getAsInt() < 2) {
      inputs.add(OTHERS);
      note =
          Optional.of(
              "For %s give %s of the other brokers."
                  .formatted(OTHERS, areSlim() ? "slim copies" : "the log dirs"));
    }
    options.stream()
        .filter(option -> !STATEMENTS.contains(option.name()) && !option.name().equals(OF_COPIES))
        .filter(option -> !option.name().equals(KNOWN) || !has(command, KNOWN))
        .filter(option -> takes.test(name, option.name()))
        .map(Option::text)
        .forEach(inputs::add);
    parts.addAll(place, inputs);
    return new Pasted(new Command(parts), note);
  }

  /**
   * A command of logdiff that reads the evidence, the cluster or a broker's own files, with those
   * of the operator's statements that hold there. One that asks for a statement gets no earlier
   * answer.
   */
  public Command stating(Command command) {
    List<String> parts = new ArrayList<>(command.parts());
    int place = placeOfEvidence(parts);
    boolean fetches = isLogdiff(parts.get(0)) && has(command, CLUSTER + " \"$");
    if (place < 0 && !fetches && !parts.get(0).equals("logdiff start")) {
      return command;
    }
    List<String> repeated = new ArrayList<>();
    if (!parts.contains("ANSWER") && STATEMENTS.stream().noneMatch(name -> has(command, name))) {
      repeated.addAll(STATEMENTS);
    }
    if (place < 0 && !(fetches && hasCluster()) && namesAwayBroker()) {
      repeated.remove(AWAY);
    }
    if (place >= 0
        && !command.readsOtherCopies()
        && !(parts.contains(Command.ALL_BROKERS) && brokers.getAsInt() < 2)) {
      repeated.add(OF_COPIES);
    }
    List<String> stated =
        options.stream()
            .filter(option -> repeated.contains(option.name()))
            .filter(option -> takes.test(nameOf(command), option.name()))
            .map(Option::text)
            .toList();
    if (stated.isEmpty() || (place < 0 && fetches)) {
      return command.and(stated);
    }
    parts.addAll(Math.max(place, 1) + 1, stated);
    return command.withParts(parts);
  }

  /** Whether the first part of a command starts logdiff, and not logdiff-repair. */
  static boolean isLogdiff(String program) {
    return program.equals("logdiff") || program.startsWith("logdiff ");
  }

  /** The index of the part that stands for directories; -1 if there is none. */
  private static int placeOfEvidence(List<String> parts) {
    return Stream.of(Command.DIRS, Command.ALL_BROKERS, Command.WHOLE_COPIES)
        .mapToInt(parts::indexOf)
        .max()
        .orElseThrow();
  }

  /** Unlike a node id, the name of a directory means nothing to a run on other files. */
  private boolean namesAwayBroker() {
    return options.stream()
        .filter(option -> option.name().equals(AWAY))
        .flatMap(option -> Stream.of(option.value().split(",", -1)))
        .anyMatch(broker -> !broker.strip().matches("none|\\d+(=.*)?"));
  }

  private boolean hasCluster() {
    return options.stream().anyMatch(option -> option.name().equals(CLUSTER));
  }

  /** The value of an option that says where the evidence is. */
  public Optional<String> valueOf(String name) {
    return options.stream()
        .filter(option -> option.name().equals(name))
        .map(Option::value)
        .findFirst();
  }

  /** The statements that a comparison of the running cluster repeats. */
  public List<String> statementsForCluster() {
    return options.stream()
        .filter(option -> STATEMENTS.contains(option.name()))
        .filter(option -> !option.name().equals(AWAY) || hasCluster() || !namesAwayBroker())
        .map(option -> option.name() + (option.value() == null ? "" : "=" + option.value()))
        .toList();
  }

  private static boolean has(Command command, String option) {
    return command.parts().stream().anyMatch(part -> part.startsWith(option));
  }

  private static String nameOf(Command command) {
    String[] words = command.parts().get(0).split(" ", -1);
    return words.length > 1 ? words[1] : "compare";
  }
}
