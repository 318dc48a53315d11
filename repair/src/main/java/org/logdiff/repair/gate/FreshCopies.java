package org.logdiff.repair.gate;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.format.disk.EvidenceView;

/** The replicas that {@code logdiff collect --whole} has fetched into a directory. */
public final class FreshCopies {
  private static final String PREFIX = "broker-";

  /** A fetch is costly, so the gate asks for one only when it needs one. */
  public static final class Needed extends IOException {
    private static final long serialVersionUID = 1L;
  }

  private FreshCopies() {}

  public static Copies in(EvidenceView view, Path directory) throws IOException {
    Map<String, Map<Integer, Path>> replicas = new HashMap<>();
    try (Stream<Path> entries = Files.walk(directory, 2, FileVisitOption.FOLLOW_LINKS)) {
      for (Path entry : entries.skip(1).filter(Files::isDirectory).toList()) {
        String broker = entry.getParent().getFileName().toString();
        if (broker.matches(PREFIX + "\\d+")) {
          replicas
              .computeIfAbsent(entry.getFileName().toString(), any -> new HashMap<>())
              .put(Integer.valueOf(broker.substring(PREFIX.length())), entry);
        }
      }
    }
    return new Copies(view, replicas);
  }

  /** The folder of each broker. */
  public static List<Path> logDirs(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries
          .filter(each -> each.getFileName().toString().startsWith(PREFIX))
          .sorted()
          .toList();
    }
  }
}
