package org.logdiff.cli.compare.script;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.words.PosixShell;

/**
 * A script, ready to be written. Whatever comes from the evidence stands in a comment, in single
 * quotes, or below the last line that a shell runs.
 *
 * @param comments the lines at the top, for people
 */
public record Script(
    List<String> comments, RepairPlan plan, Map<Listing, List<String>> lists, ScriptedKeys counts) {

  /** The fields follow this line. */
  public static final String BEGIN = ": <<'END-OF:PLAN'";

  public static final String CHECKSUM = "checksum: ";

  /** Names the file with the lists, if they are not in the script. */
  public static final String LISTS_FILE = "# The lists are beside this script, in: ";

  /** With the plan's id, the first line of that file. */
  public static final String LISTS_OF = "# The lists of the plan ";

  /** The last line of a script and of its file of lists, which shows that it was not cut short. */
  public static final String END = "END-OF:PLAN";

  private static final String PROGRAM = "logdiff-repair";
  private static final int MOST_LINES_INSIDE = 1_000;

  /**
   * A shell runs no part of a group in braces that lacks its end, and calls that a syntax error. So
   * a script that is cut anywhere behind its first line fails: by that error, by this trap, or
   * because the program misses {@link #END}.
   */
  private static final String HEAD =
      """
      #!/bin/sh
      { trap 'echo "Stopped: $0 was cut short, so nothing is changed." >&2; exit 1' EXIT; } #
      #
      """;

  /**
   * The program beside the logdiff that the operator uses comes first, as it is of that release.
   * Each line ends in a comment, which takes the carriage return that a mail or a ticket may add.
   */
  private static final String START =
      """
      #
      { trap - EXIT #
        logdiff=$(readlink -f "$(command -v "${LOGDIFF:-logdiff}")" 2>/dev/null) #
        for program in "$logdiff-repair" "$(command -v logdiff-repair)" %s; do #
          if [ -x "$program" ]; then exec "$program" apply "$0" "$@"; fi #
        done #
        echo 'Stopped: logdiff-repair is not on this host. Unpack logdiff here, and put its folder bin on the PATH.' >&2 #
        exit 1; } #
      #
      # shellcheck disable=SC2317
      """;

  boolean hasLongLists() {
    return lists.values().stream().mapToLong(List::size).sum() > MOST_LINES_INSIDE;
  }

  /** With its lists inside. */
  public void writeTo(Appendable out) throws IOException {
    writeTo(out, Optional.empty());
  }

  /**
   * @param listsFile the name of the file that {@link #writeListsApart} has written
   */
  void writeTo(Appendable out, Optional<String> listsFile) throws IOException {
    out.append(HEAD);
    comment(comments, out);
    String fields = PlanFields.text(plan);
    out.append(START.formatted(PosixShell.quoted(installed(PROGRAM).orElse(""))))
        .append(BEGIN + "\n")
        .append(fields)
        .append(CHECKSUM + PlanFields.checksum(fields) + "\n");
    if (listsFile.isPresent()) {
      out.append(LISTS_FILE + listsFile.get() + "\n" + END + "\n");
    } else {
      writeLists(out);
    }
  }

  void writeListsApart(Appendable out) throws IOException {
    out.append(LISTS_OF + plan.origin().planId() + "\n");
    writeLists(out);
  }

  private void writeLists(Appendable out) throws IOException {
    for (Listing listing : Listing.values()) {
      List<String> lines = lists.getOrDefault(listing, List.of());
      if (!lines.isEmpty()) {
        out.append("\n" + listing.head() + "\n");
        comment(ScriptText.wrapped(listing.explanation()), out);
        for (String line : lines) {
          out.append(line).append('\n');
        }
      }
    }
    out.append(END + "\n");
  }

  private static void comment(List<String> lines, Appendable out) throws IOException {
    for (String line : lines) {
      out.append(("# " + ScriptText.printable(line)).stripTrailing()).append('\n');
    }
  }

  /** A launcher of this installation, for a host on which logdiff is not on the PATH. */
  public static Optional<String> installed(String program) {
    Path jar =
        Path.of(
            URI.create(
                Script.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    return Stream.iterate(jar.getParent(), Objects::nonNull, Path::getParent)
        .limit(4)
        .map(folder -> folder.resolve("bin").resolve(program))
        .filter(Files::isExecutable)
        .findFirst()
        .map(Path::toString);
  }
}
