package org.logdiff.cli;

import java.io.File;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.words.OutputArguments;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.GivenInputs;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Finds among the arguments of a run those that a following command needs too. */
final class RunInputs {
  private static final List<String> OPTIONS =
      List.of(
          GivenInputs.CLUSTER,
          "--command-config",
          "--class-path",
          "--bootstrap-controller",
          "--controller-config",
          "--config",
          "--broker-logs",
          "--ignore-ids",
          GivenInputs.KNOWN,
          GivenInputs.OF_COPIES);

  private static final Set<String> DIRECTORY_LABELS = Set.of("DIR", "PATH");

  /** A pipe cannot be read again, and few commands take a single file of a segment. */
  private static final Pattern UNFIT =
      Pattern.compile("-|/dev/(stdin|fd/\\d+)|(.*[/\\\\])?\\d{20}\\.[a-z.]+");

  private RunInputs() {}

  static GivenInputs of(ParseResult run, Console console) {
    List<String> directories = directories(run);
    if (run.hasMatchedOption("--redact")
        || directories.stream().anyMatch(UNFIT.asMatchPredicate())) {
      return GivenInputs.UNKNOWN;
    }
    List<GivenInputs.Option> options = new ArrayList<>();
    for (String name : Stream.concat(OPTIONS.stream(), GivenInputs.STATEMENTS.stream()).toList()) {
      OptionSpec option = run.matchedOption(name);
      if (option != null && option.arity().max() == 0) {
        options.add(new GivenInputs.Option(name, null));
      } else if (option != null) {
        option.originalStringValues().stream()
            .filter(value -> !UNFIT.matcher(value).matches() && !isOverwritten(value, run))
            .forEach(value -> options.add(new GivenInputs.Option(name, value)));
      }
    }
    Map<String, CommandSpec> commands = new HashMap<>();
    return new GivenInputs(
        directories.stream().map(each -> CommandTree.isCommand(each) ? "./" + each : each).toList(),
        options,
        (command, option) ->
            commands
                    .computeIfAbsent(
                        command, name -> CommandTree.command(name, console).getCommandSpec())
                    .findOption(option)
                != null,
        console.brokerNames()::count,
        () -> !SlimCopies.of(console.view()).isEmpty());
  }

  /** A report that replaces the file of --known would mute this run's findings in the next one. */
  private static boolean isOverwritten(String file, ParseResult run) {
    return OutputArguments.FILES.stream()
        .filter(run::hasMatchedOption)
        .flatMap(name -> run.matchedOption(name).originalStringValues().stream())
        .anyMatch(output ->
            new File(output).toURI().normalize().equals(new File(file).toURI().normalize()));
  }

  private static List<String> directories(ParseResult run) {
    List<ArgSpec> arguments = new ArrayList<>();
    // With --misdirected, the argument in the place of the key is a directory too.
    run.commandSpec().positionalParameters().stream()
        .filter(each ->
            DIRECTORY_LABELS.contains(each.paramLabel()) || run.hasMatchedOption("--misdirected"))
        .forEach(arguments::add);
    if (run.hasMatchedOption("--beside")) {
      arguments.add(run.matchedOption("--beside"));
    }
    return arguments.stream()
        .flatMap(each -> each.originalStringValues().stream())
        .distinct()
        .toList();
  }
}
