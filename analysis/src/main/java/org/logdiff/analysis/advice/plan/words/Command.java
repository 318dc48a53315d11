package org.logdiff.analysis.advice.plan.words;

import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.evidence.words.PosixShell;

/**
 * A command line to be pasted into a shell.
 *
 * @param parts quoted already; a line may be broken between two of them, and nowhere else
 * @param listings the stretches of parts that name many partitions
 * @param changesFiles whether it moves, removes or edits one of Kafka's files, for which the broker
 *     must be stopped
 * @param readsOtherCopies whether its directories are not just those that the run has read
 */
public record Command(
    List<String> parts, List<Listing> listings, boolean changesFiles, boolean readsOtherCopies) {
  /** A part that stands for the log dirs of the run that prints the command. */
  public static final String DIRS = "DIR...";

  /** The same in a command that needs the log dirs of all brokers. */
  public static final String ALL_BROKERS = "DIR DIR...";

  /** A part that takes the place of the run's slim copies in a command that needs the values. */
  public static final String WHOLE_COPIES = "\"${WHOLE_COPIES:?}\"";

  private static final String CONTINUED = " \\";

  public Command {
    parts = List.copyOf(parts);
    listings = List.copyOf(listings);
  }

  public Command(List<String> parts) {
    this(parts, List.of(), false, false);
  }

  /**
   * Parts that {@link PartitionLists} can replace.
   *
   * @param until the index after the last of the parts
   * @param lists of partitions, as in {@code foo-0}
   * @param instead parts in which {@code LIST} stands for a command that prints the next list
   */
  public record Listing(int from, int until, List<List<String>> lists, List<String> instead) {}

  public static Command of(String... parts) {
    return new Command(List.of(parts));
  }

  /** The beginning of a command that {@linkplain #changesFiles changes Kafka's files}. */
  static Command changing(String... parts) {
    return of(parts).changing(true);
  }

  Command changing(boolean changes) {
    return new Command(parts, listings, changes, readsOtherCopies);
  }

  Command onOtherCopies() {
    return new Command(parts, listings, changesFiles, true);
  }

  /** The same command with other parts, which have no listings. */
  public Command withParts(List<String> others) {
    return new Command(others, List.of(), changesFiles, readsOtherCopies);
  }

  /** The shell refuses the command unless the operator has given a variable this value. */
  Command onlyWith(String variable, String value) {
    return of("{ [ \"${" + variable + ":?}\" = " + value + " ] || ! echo Not confirmed; }")
        .then(this);
  }

  /** One command that runs the next one only if this one has succeeded. */
  Command then(Command next) {
    int shift = parts.size();
    List<String> all = new ArrayList<>(parts);
    all.set(shift - 1, parts.get(shift - 1) + " &&");
    all.addAll(next.parts);
    List<Listing> both = new ArrayList<>(listings);
    for (Listing each : next.listings) {
      both.add(new Listing(each.from + shift, each.until + shift, each.lists, each.instead));
    }
    return new Command(
        all, both, changesFiles || next.changesFiles, readsOtherCopies || next.readsOtherCopies);
  }

  /** The comparison of all brokers. */
  public static Command comparison() {
    return of("logdiff", ALL_BROKERS);
  }

  public Command and(String... further) {
    return and(List.of(further));
  }

  public Command and(List<String> further) {
    List<String> all = new ArrayList<>(parts);
    all.addAll(further);
    return new Command(all, listings, changesFiles, readsOtherCopies);
  }

  /** With further parts that name partitions; see {@link Listing}. */
  Command andListing(List<String> further, List<List<String>> lists, List<String> instead) {
    List<Listing> all = new ArrayList<>(listings);
    all.add(new Listing(parts.size(), parts.size() + further.size(), lists, instead));
    return new Command(and(further).parts, all, changesFiles, readsOtherCopies);
  }

  /** With the options that make a command of logdiff take just some partitions. */
  Command andPartitions(List<String> partitions) {
    return andListing(
        partitions.stream().map(name -> "-p " + PosixShell.word(name)).toList(),
        List.of(partitions),
        List.of("$(LIST | sed 's/^/-p /')"));
  }

  /** The same for whole topics. */
  Command andTopics(List<String> topics) {
    return and(topics.stream().map(name -> "-t " + PosixShell.word(name)).toList());
  }

  /** On one line. */
  public String text() {
    return String.join(" ", parts);
  }

  /** Broken with backslashes, so that the lines fit a width wherever the parts do. */
  public List<String> lines(int width) {
    List<String> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder(parts.get(0));
    for (String part : parts.subList(1, parts.size())) {
      if (line.length() + 1L + part.length() + CONTINUED.length() > width) {
        lines.add(line + CONTINUED);
        line = new StringBuilder(" ");
      }
      line.append(' ').append(part);
    }
    lines.add(line.toString());
    return lines;
  }
}
