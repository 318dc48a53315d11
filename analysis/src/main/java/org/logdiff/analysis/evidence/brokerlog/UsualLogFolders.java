package org.logdiff.analysis.evidence.brokerlog;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;

/**
 * Finds folders with text logs in their usual places: Kafka's scripts write them to "logs" in the
 * installation, which often holds the log dir too.
 */
public final class UsualLogFolders {
  private static final List<String> NAMES = List.of("logs", "log");
  private static final Pattern TEXT_LOG = Pattern.compile("(?!\\d{20}).*\\.(log|out)(\\..*)?");

  private UsualLogFolders() {}

  /** Beside each log dir, and beside its parent. No file is opened. */
  public static List<String> beside(EvidenceView view, Collection<Path> logDirs) {
    return logDirs.stream()
        .flatMap(logDir -> Stream.of(logDir, logDir.getParent()).filter(Objects::nonNull))
        .flatMap(near -> NAMES.stream().map(near::resolveSibling))
        .distinct()
        .filter(folder -> hasTextLogs(view, folder, 2))
        .map(Path::toString)
        .sorted()
        .toList();
  }

  private static boolean hasTextLogs(EvidenceView view, Path folder, int depth) {
    try {
      DirectoryEntry own = view.describe(folder);
      return own != null
          && own.isDirectory()
          && view.list(folder).stream()
              .anyMatch(entry ->
                  entry.isDirectory()
                      ? depth > 1 && hasTextLogs(view, entry.path(), depth - 1)
                      : TEXT_LOG.matcher(entry.name()).matches());
    } catch (IOException e) {
      return false; // it was not given, so it need not be readable
    }
  }
}
