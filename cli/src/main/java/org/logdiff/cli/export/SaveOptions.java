package org.logdiff.cli.export;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.analysis.command.export.SavedTransaction;
import org.logdiff.analysis.command.export.WantedTransactions;
import org.logdiff.format.TopicPartition;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options with which {@code export} saves what a step of a plan could destroy. */
final class SaveOptions {
  private static final String ALL_OPEN = "open";
  private static final Pattern TAIL = Pattern.compile("(.+):(\\d{1,18})");

  /** A save has one form, and nothing may narrow it. */
  private static final List<String> EXCLUDED =
      List.of(
          "--partition",
          "--topic",
          "--with-deleted",
          "--isolation",
          "--skip-open",
          "--offsets",
          "--time",
          "--key",
          "--producer",
          "--latest",
          "--not-on",
          "--as",
          "--format",
          "--decode",
          "--schemas",
          "--json",
          "--estimate");

  @Option(
      names = "--transaction",
      paramLabel = "TXN",
      description =
          "Save a transaction, whatever its outcome, and the values that it replaces. TXN is T-P:PRODUCER:FIRST[..LAST], with offsets. Without LAST, all that the producer has open is saved too. The word open saves all open transactions. May be repeated.")
  private List<String> transactions = new ArrayList<>();

  @Option(
      names = "--tails",
      description =
          "Save the end of each log of a broker, from its high watermark on. A start can truncate it.")
  private boolean wantsTails;

  @Option(
      names = "--tail",
      paramLabel = "T-P:OFFSET",
      description = "With --tails: save this partition from a lower offset. May be repeated.")
  private List<String> tails = new ArrayList<>();

  /**
   * Whether a save is asked for.
   *
   * @throws ParameterException if other options contradict it
   */
  boolean isGiven(CommandLine command, boolean hasCluster) {
    if (!tails.isEmpty() && !wantsTails) {
      throw new ParameterException(command, "--tail goes with --tails");
    }
    if (wantsTails && !transactions.isEmpty()) {
      throw new ParameterException(command, "--tails and --transaction exclude each other");
    }
    if (hasCluster && transactions.isEmpty()) {
      throw new ParameterException(
          command,
          "export reads a running cluster only with --transaction; give log dirs, or a copy made by logdiff collect --whole");
    }
    boolean isGiven = wantsTails || !transactions.isEmpty();
    for (String option : EXCLUDED) {
      if (isGiven && command.getParseResult().hasMatchedOption(option)) {
        throw new ParameterException(command, name() + " and " + option + " exclude each other");
      }
    }
    return isGiven;
  }

  String name() {
    return wantsTails ? "--tails" : "--transaction";
  }

  boolean wantsTails() {
    return wantsTails;
  }

  WantedTransactions transactions(CommandLine command) {
    return new WantedTransactions(named(command), transactions.contains(ALL_OPEN));
  }

  private List<SavedTransaction> named(CommandLine command) {
    return transactions.stream()
        .filter(text -> !text.equals(ALL_OPEN))
        .map(text ->
            SavedTransaction.parse(text)
                .orElseThrow(() ->
                    new ParameterException(
                        command,
                        "--transaction: '"
                            + text
                            + "' is not T-P:PRODUCER:FIRST[..LAST], such as foo-0:1000:42")))
        .toList();
  }

  Map<TopicPartition, Long> tails(CommandLine command) {
    Map<TopicPartition, Long> offsets = new HashMap<>();
    for (String text : tails) {
      Matcher parts = TAIL.matcher(text);
      Optional<TopicPartition> partition =
          parts.matches() ? TopicPartition.parse(parts.group(1)) : Optional.empty();
      if (partition.isEmpty()) {
        throw new ParameterException(
            command, "--tail: '" + text + "' is not T-P:OFFSET, such as foo-0:42");
      }
      offsets.merge(partition.get(), Long.parseLong(parts.group(2)), Math::min);
    }
    return offsets;
  }
}
