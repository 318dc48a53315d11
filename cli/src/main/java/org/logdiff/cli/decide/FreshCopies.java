package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.format.disk.EvidenceView;

/**
 * The replicas that the script has fetched for this step. A fetch is costly, so it is made only
 * when asked for.
 *
 * @param directory null if nothing is fetched yet
 */
public record FreshCopies(EvidenceView view, Path directory, boolean canBeFetched) {
  private static final String PREFIX = "broker-";

  /** Asks the script to fetch the replicas, and to run the step again. */
  public static final class Needed extends IOException {
    private static final long serialVersionUID = 1L;
  }

  public void require() throws Needed {
    if (directory == null && canBeFetched) {
      throw new Needed();
    }
  }

  public Optional<Copies> ifPossible() throws IOException {
    require();
    return directory == null ? Optional.empty() : Optional.of(in(view, directory));
  }

  /** What {@code logdiff collect --whole} has written into a directory. */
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
}
