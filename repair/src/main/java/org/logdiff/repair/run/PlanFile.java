package org.logdiff.repair.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.cli.compare.script.Listing;
import org.logdiff.cli.compare.script.PlanFields;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.compare.script.Script;

/**
 * A script as logdiff has written it.
 *
 * @param name as the operator has typed it
 * @param work has a file for each {@link Listing}
 */
public record PlanFile(String name, RepairPlan plan, String checksum, Path work) {
  private static final String AGAIN =
      " Use the file as logdiff wrote it, or compare again for a new script.";

  /** A shell that reads the script from its standard input gives its own name for the script's. */
  private static final String AS_FILE =
      " The script must be a file, as in bash FILE: it cannot come from standard input or a pipe.";

  /** Reads byte by byte, as in ISO 8859-1, so that each key stays as it is. */
  public static PlanFile read(String name, Path work) throws IOException {
    if (!Files.isRegularFile(Path.of(name))) {
      throw new Stop("there is no file " + name + "." + AS_FILE);
    }
    try (BufferedReader lines = Files.newBufferedReader(Path.of(name), ISO_8859_1)) {
      if (lines.lines().noneMatch(Script.BEGIN::equals)) {
        throw new Stop(
            name + " is no script of this release of logdiff, or was cut short." + AGAIN + AS_FILE);
      }
      StringBuilder fields = new StringBuilder();
      String line = next(lines, name);
      for (; !line.startsWith(Script.CHECKSUM); line = next(lines, name)) {
        fields.append(new String(line.getBytes(ISO_8859_1), UTF_8)).append('\n');
      }
      String checksum = PlanFields.checksum(fields.toString());
      if (!line.equals(Script.CHECKSUM + checksum)) {
        throw new Stop(
            "the plan in %s was edited, so nothing is changed. To leave out partitions, compare with -p or -t.%s"
                .formatted(name, AGAIN));
      }
      PlanFile file = new PlanFile(name, parse(name, fields.toString()), checksum, work);
      for (Listing listing : Listing.values()) {
        Files.createFile(file.list(listing));
      }
      file.readLists(lines, name);
      return file;
    }
  }

  private static RepairPlan parse(String name, String fields) {
    try {
      return PlanFields.parse(fields);
    } catch (IllegalArgumentException e) {
      throw new Stop(
          name
              + " was made by another release of logdiff. Compare again to make a new script, and run that with the same STATE_DIR. It takes over the unfinished work.");
    }
  }

  private static String next(BufferedReader lines, String file) throws IOException {
    String line = lines.readLine();
    if (line == null) {
      throw new Stop(file + " was cut short, so nothing is changed." + AGAIN);
    }
    return line;
  }

  private void readLists(BufferedReader lines, String file) throws IOException {
    Writer list = Writer.nullWriter();
    try {
      for (String line = next(lines, file); !line.equals(Script.END); line = next(lines, file)) {
        Optional<Listing> begun = listingOf(line);
        if (begun.isPresent()) {
          list.close();
          list = Files.newBufferedWriter(list(begun.get()), ISO_8859_1);
        } else if (line.startsWith(Script.LISTS_FILE) && file.equals(name)) {
          String beside = line.substring(Script.LISTS_FILE.length());
          readListsApart(
              Path.of(name).resolveSibling(new String(beside.getBytes(ISO_8859_1), UTF_8)));
        } else if (!line.isEmpty() && !line.startsWith("#")) {
          list.append(line).append('\n');
        }
      }
    } finally {
      list.close();
    }
  }

  private static Optional<Listing> listingOf(String line) {
    return line.startsWith("[")
        ? Stream.of(Listing.values()).filter(each -> each.head().equals(line)).findAny()
        : Optional.empty();
  }

  private void readListsApart(Path file) throws IOException {
    if (!Files.exists(file)) {
      throw new Stop(
          "the keys of %s are in %s, which is not here. Copy it beside the script."
              .formatted(name, file));
    }
    try (BufferedReader lines = Files.newBufferedReader(file, ISO_8859_1)) {
      if (!next(lines, file.toString()).equals(Script.LISTS_OF + plan.origin().planId())) {
        throw new Stop("%s belongs to another script than %s.%s".formatted(file, name, AGAIN));
      }
      readLists(lines, file.toString());
    }
  }

  /** The lines of a list, without its comments. */
  public Path list(Listing listing) {
    return work.resolve(listing.name());
  }

  public Path path() {
    return Path.of(name).toAbsolutePath().normalize();
  }
}
