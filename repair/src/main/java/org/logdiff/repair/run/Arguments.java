package org.logdiff.repair.run;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.option.MemoryBudget;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What follows the name of a script. */
public final class Arguments {
  private static final String USAGE =
      """
      usage: bash FILE [OPTION]... [HOST:PORT [CLIENT.PROPERTIES]]

      Without --execute or --restore, the script only checks the steps and shows them.

        --execute                  carries out the plan, or goes on with it
        --restore                  gives up, and undoes the pause, the throttle and the moves of leaders
        --throttle RATE            limits a rebuild to so many bytes per second, as in 50M
        --memory SIZE              for the tables of keys, as logdiff takes it
        --through BROKERS|none     these brokers may stand in for a replica during its rebuild, as in 4,5
        --decisions [TOPIC=]FILE   the filled table, or a list of the keys that exist; may be repeated
        --approve CODE             approves the change that an earlier run has shown
        --write-keys SAVED_VALUES  only decides, writes and verifies the keys of that file
        --only NAME                limits --write-keys to a topic or a partition; may be repeated
        --put-back KEY             only writes the saved value of one key again
        --put-back-all             only undoes all that the repair has changed in the saved keys
      """;
  private static final String USAGE_OF_TOMBSTONES =
      "usage: sh FILE HOST:PORT [CLIENT.PROPERTIES]\n";
  private static final Pattern RATE = Pattern.compile("([1-9]\\d{0,11})([KMG]?)");

  @Option(names = {"-h", "--help"})
  private boolean wantsHelp;

  @Option(names = "--execute")
  private boolean executes;

  @Option(names = "--restore")
  private boolean restores;

  @Option(names = "--throttle")
  private String rate;

  @Option(names = "--memory", converter = MemoryBudget.class)
  private Long memoryBytes;

  @Option(names = "--through")
  private String through;

  @Option(names = "--decisions")
  private List<String> answers = new ArrayList<>();

  @Option(names = "--approve")
  private String approval = "";

  @Option(names = "--write-keys")
  private String savedValues;

  @Option(names = "--only")
  private List<String> onlyNames = new ArrayList<>();

  @Option(names = "--put-back")
  private List<String> putBack = new ArrayList<>();

  @Option(names = "--put-back-all")
  private boolean putsBackAll;

  @Parameters private List<String> operands = new ArrayList<>();

  private Optional<Address> address;

  private Arguments() {}

  public static String usage(RepairPlan.Kind kind) {
    return (kind == RepairPlan.Kind.PLAN ? USAGE : USAGE_OF_TOMBSTONES) + "\n" + Variables.HELP;
  }

  /**
   * @throws BadArguments if they do not fit together
   */
  public static Arguments parse(RepairPlan.Kind kind, List<String> words, Variables variables) {
    Arguments given = new Arguments();
    try {
      new CommandLine(given)
          .setExpandAtFiles(false)
          .setOverwrittenOptionsAllowed(true)
          .parseArgs(words.toArray(String[]::new));
    } catch (CommandLine.ParameterException e) {
      throw new BadArguments(e.getMessage() + ".");
    }
    given.address = Address.of(given.operands, variables);
    if (!given.wantsHelp) {
      require(
          given.operands.size() <= 2,
          "Give only HOST:PORT and CLIENT.PROPERTIES beside the options.");
      if (kind == RepairPlan.Kind.PLAN) {
        given.check();
      } else {
        require(given.operands.equals(words), "This script takes no options.");
        given.executes = true;
      }
    }
    return given;
  }

  private void check() {
    require(
        address.isPresent() || !(acts() || onlyWrites() || !answers.isEmpty()),
        "--execute, --restore, --decisions, --write-keys and --put-back need HOST:PORT.");
    require(
        !restores || !(onlyWrites() || !answers.isEmpty()),
        "--restore decides and writes no keys. Give it alone.");
    require(putBack.size() + (putsBackAll ? 1 : 0) <= 1, "Put back one key at a time, or all.");
    require(onlyWrites() || onlyNames.isEmpty(), "--only goes with --write-keys or --put-back.");
    require(
        rate == null || RATE.matcher(rate).matches(),
        "The throttle is a number, or a number with K, M or G, as in 50M.");
    require(
        through == null || through.matches("none|\\d{1,9}(,\\d{1,9})*"),
        "--through takes the ids of brokers, as in 4 or 4,5, or the word none.");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new BadArguments(otherwise);
    }
  }

  public boolean wantsHelp() {
    return wantsHelp;
  }

  /** False for a dry run. */
  public boolean acts() {
    return executes || restores;
  }

  public boolean restores() {
    return restores;
  }

  /** Whether the run does no step of the plan. */
  public boolean onlyWrites() {
    return savedValues != null || putsBackAll || !putBack.isEmpty();
  }

  public Optional<Address> address() {
    return address;
  }

  public OptionalLong throttleBytesPerSecond() {
    Matcher parts = RATE.matcher(Objects.requireNonNullElse(rate, ""));
    if (!parts.matches()) {
      return OptionalLong.empty();
    }
    long unit = 1L << (10 * List.of("", "K", "M", "G").indexOf(parts.group(2)));
    return OptionalLong.of(Math.min(Long.parseLong(parts.group(1)), Long.MAX_VALUE / unit) * unit);
  }

  /** In bytes. Empty if logdiff is to choose. */
  public Optional<Long> memory() {
    return Optional.ofNullable(memoryBytes);
  }

  public long memoryBytes() {
    return memory().orElseGet(() -> new MemoryBudget().convert(MemoryBudget.AUTO));
  }

  /** The brokers through which a rebuild may go, unless that choice is left to the program. */
  public Optional<List<Integer>> spares() {
    return Optional.ofNullable(through).map(Lists::parseIds);
  }

  public List<String> answers() {
    return answers;
  }

  /** Empty if none was given. */
  public String approval() {
    return approval;
  }

  public Optional<Path> savedValues() {
    return Optional.ofNullable(savedValues).map(file -> Path.of(file).toAbsolutePath());
  }

  public List<String> onlyNames() {
    return onlyNames;
  }

  public Optional<String> putBack() {
    return putBack.stream().findFirst();
  }

  public boolean putsBackAll() {
    return putsBackAll;
  }
}
