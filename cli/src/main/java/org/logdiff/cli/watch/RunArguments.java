package org.logdiff.cli.watch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.logdiff.format.TopicPartition;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The arguments of the runs, which get the options of {@code watch} as they were typed. */
record RunArguments(ParseResult given) {
  /** With more, the command line and the name of the run in the state file get too long. */
  static final int MOST_NAMED_PARTITIONS = 500;

  private static final Set<String> OWN =
      Set.of(
          "--listen",
          "--run-name",
          "--external-url",
          "--observe-every",
          "--compare-every",
          "--compare-at",
          "--stall-limit");
  private static final Set<String> SELECTION = Set.of("--partition", "--topic");
  private static final Set<String> OF_COMPARISON_ONLY =
      Set.of(
          "--bootstrap-controller",
          "--controller-config",
          "--no-coordinators",
          "--estimate",
          "--budget",
          "--max-age",
          "--io-nice",
          "--threads",
          "--memory");

  List<String> observation() {
    List<String> words = new ArrayList<>(List.of("risk", "--metadata-only"));
    words.addAll(options(name -> !OF_COMPARISON_ONLY.contains(name)));
    return words;
  }

  List<String> comparison() {
    return options(name -> true);
  }

  /** Without names, a comparison takes the partitions that had an outage first by itself. */
  List<String> comparisonOf(Collection<TopicPartition> partitions) {
    if (partitions.size() > MOST_NAMED_PARTITIONS) {
      return comparison();
    }
    List<String> words = options(name -> !SELECTION.contains(name));
    partitions.forEach(each -> words.add("--partition=" + each));
    return words;
  }

  /** The same with a smaller budget, if there is one. */
  List<String> comparisonOf(Collection<TopicPartition> partitions, OptionalLong budgetBytes) {
    List<String> words = comparisonOf(partitions);
    words.removeIf(word -> word.startsWith("--budget="));
    budgetBytes.ifPresent(bytes -> words.add("--budget=" + bytes));
    return words;
  }

  /** What a person repeats to ask the same cluster for its transactions. */
  List<String> ofTransactions() {
    return options(
        Set.of("--bootstrap-server", "--command-config", "--class-path", "--state")::contains);
  }

  boolean hasLogin() {
    return given.hasMatchedOption("--command-config");
  }

  String bootstrapServer() {
    return given.matchedOptionValue("--bootstrap-server", "");
  }

  /** What a person repeats to compare one partition with the same state file. */
  List<String> ofCluster() {
    return options(
        name -> !SELECTION.contains(name) && !Set.of("--budget", "--exclude-topic").contains(name));
  }

  private List<String> options(Predicate<String> isWanted) {
    List<String> words = new ArrayList<>();
    for (OptionSpec option : given.matchedOptionsSet()) {
      String name = option.longestName();
      if (OWN.contains(name) || !isWanted.test(name)) {
        continue;
      }
      if (option.arity().max() > 0) {
        option.originalStringValues().forEach(value -> words.add(name + "=" + value));
      } else if (option.<Boolean>getValue()) {
        words.add(name);
      }
    }
    return words;
  }
}
