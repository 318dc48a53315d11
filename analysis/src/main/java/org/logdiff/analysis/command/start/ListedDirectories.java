package org.logdiff.analysis.command.start;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.evidence.config.NodeFile;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.format.disk.EvidenceView;

/**
 * Which of the given directories each directory of a properties file is. The given ones may be
 * copies, so two paths match if they end in the same names, and no other path shares as many.
 */
final class ListedDirectories {
  private final EvidenceView view;
  private final List<String> listed;
  private final List<Path> given;
  private final Map<String, Path> matches = new HashMap<>();

  ListedDirectories(EvidenceView view, NodeFile file, List<Path> given) {
    this.view = view;
    this.given = given;
    listed = file.directories();
    for (String name : listed) {
      for (Path path : given) {
        int shared = sharedNames(view, name, path);
        if (shared > 0
            && given.stream().filter(other -> sharedNames(view, name, other) >= shared).count() == 1
            && listed.stream().filter(other -> sharedNames(view, other, path) >= shared).count()
                == 1) {
          matches.put(name, path);
        }
      }
    }
  }

  /** Whether the given directories are copies under other names, as many as the file lists. */
  boolean areRenamed() {
    return matches.isEmpty()
        && listed.size() == given.size()
        && listed.stream()
            .noneMatch(name -> given.stream().anyMatch(path -> isBeside(view, name, path)));
  }

  /** As the file spells it. */
  Optional<String> nameOf(Path path) {
    return listed.stream().filter(name -> path.equals(matches.get(name))).findFirst();
  }

  List<String> notGiven() {
    return listed.stream().filter(name -> !matches.containsKey(name)).toList();
  }

  List<Path> notListed() {
    return given.stream().filter(path -> !matches.containsValue(path)).toList();
  }

  /** A path next to a given one is a path of this host, so its name is meant as it is written. */
  private static boolean isBeside(EvidenceView view, String name, Path path) {
    List<String> own = names(name);
    List<String> other =
        names(name.startsWith("/") ? absolute(view, path) : path.normalize().toString());
    return !own.isEmpty()
        && own.size() == other.size()
        && own.subList(0, own.size() - 1).equals(other.subList(0, own.size() - 1));
  }

  private static int sharedNames(EvidenceView view, String name, Path path) {
    List<String> own = names(name);
    List<String> other = names(absolute(view, path));
    int shared = 0;
    while (shared < Math.min(own.size(), other.size())
        && own.get(own.size() - 1 - shared).equals(other.get(other.size() - 1 - shared))) {
      shared++;
    }
    // A path that is the same as a whole beats one that only ends in it.
    return shared == own.size() && shared == other.size() ? shared + 1 : shared;
  }

  private static String absolute(EvidenceView view, Path path) {
    return SlimCopies.of(view).originalOf(path).toAbsolutePath().normalize().toString();
  }

  private static List<String> names(String path) {
    List<String> names = new ArrayList<>(Arrays.asList(path.split("[/\\\\]+")));
    names.removeAll(List.of("", "."));
    return names;
  }
}
