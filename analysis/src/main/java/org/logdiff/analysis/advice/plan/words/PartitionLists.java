package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The long lists of partitions in a plan's commands. Each is printed once, as a shell function, and
 * the commands call that function. A function that was not pasted fails with a message, whereas a
 * variable would silently be empty.
 */
public final class PartitionLists {
  /** A command names up to so many partitions itself. */
  static final int FEW = 20;

  /** Kafka's own names. Any other would need quotes where the shell splits a list. */
  private static final Pattern PLAIN = Pattern.compile("[\\w.][\\w.-]*-\\d+");

  private static final Pattern PLACEHOLDER = Pattern.compile("LIST");

  private final Map<List<String>, String> functions = new LinkedHashMap<>();

  public PartitionLists(List<Advice> steps) {
    steps.stream()
        .flatMap(advice -> advice.instructions().stream())
        .flatMap(instruction -> instruction.commands().stream())
        .flatMap(command -> command.listings().stream())
        .filter(PartitionLists::isLong)
        .flatMap(listing -> listing.lists().stream())
        .filter(list -> list.size() > FEW)
        .forEach(
            list -> functions.putIfAbsent(sorted(list), "partitions_" + (functions.size() + 1)));
  }

  private static boolean isLong(Command.Listing listing) {
    return listing.lists().stream().mapToInt(List::size).sum() > FEW
        && listing.lists().stream().flatMap(List::stream).allMatch(PLAIN.asMatchPredicate());
  }

  private static List<String> sorted(List<String> list) {
    return list.stream().sorted().toList();
  }

  /** One for each list; empty if no list is long. */
  public List<Command> definitions() {
    return functions.entrySet().stream()
        .map(each -> Command.of(each.getValue() + "() {").and(printing(each.getKey())).and("; }"))
        .toList();
  }

  private static List<String> printing(List<String> list) {
    return Command.of("printf '%s\\n'").and(list).parts();
  }

  /** A command of the steps, with the functions in place of its long lists. */
  public Command shortened(Command command) {
    List<String> parts = new ArrayList<>();
    int next = 0;
    for (Command.Listing listing : command.listings()) {
      if (isLong(listing)) {
        parts.addAll(command.parts().subList(next, listing.from()));
        Iterator<List<String>> lists = listing.lists().iterator();
        for (String part : listing.instead()) {
          parts.add(
              PLACEHOLDER
                  .matcher(part)
                  .replaceAll(any -> Matcher.quoteReplacement(call(lists.next()))));
        }
        next = listing.until();
      }
    }
    parts.addAll(command.parts().subList(next, command.parts().size()));
    return command.withParts(parts);
  }

  private String call(List<String> list) {
    return functions.getOrDefault(sorted(list), String.join(" ", printing(list)));
  }
}
