package org.logdiff.cli.output.redact;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.replica.intake.GivenEntry;
import org.logdiff.analysis.replica.intake.Intake;
import org.logdiff.analysis.replica.slim.SlimCopy;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * The names of what no broker has put among the evidence. A report tells of them, and people name
 * their backups after topics.
 */
final class ForeignNames {
  private static final Set<String> KNOWN_TO_ALL =
      Set.of("lost+found", SlimCopy.DIRECTORY, SlimCopy.GUARD);

  private ForeignNames() {}

  /**
   * @param given have names of their own in a redacted report
   */
  static Set<String> of(EvidenceView view, Intake intake, List<Path> given) {
    Set<String> names = new TreeSet<>();
    for (GivenEntry entry : intake.entries()) {
      try {
        if (entry.use() != GivenEntry.Use.USED && !given.contains(entry.path())) {
          names.add(String.valueOf(entry.path().getFileName()));
        }
        for (DirectoryEntry inside : toldOfInside(view, entry)) {
          names.add(inside.name());
        }
      } catch (IOException e) {
        continue; // then nothing is told of what is inside
      }
    }
    names.removeIf(
        name ->
            KNOWN_TO_ALL.contains(name)
                || name.codePoints().noneMatch(Character::isLetter) // offsets stay
                || LogFileName.parse(name).kind() != LogFileName.Kind.UNRECOGNISED);
    return names;
  }

  private static List<DirectoryEntry> toldOfInside(EvidenceView view, GivenEntry entry)
      throws IOException {
    Path path = entry.path();
    DirectoryEntry itself = view.describe(path);
    if (itself == null || !itself.isDirectory()) {
      return List.of();
    }
    if (entry.use() == GivenEntry.Use.NOT_USED) {
      return view.list(path).stream().filter(DirectoryEntry::isDirectory).toList();
    }
    return PartitionDirectory.list(view, path)
        .filter(directory -> !directory.segments().isEmpty())
        .map(PartitionDirectory::unrecognised)
        .orElse(List.of());
  }
}
