package org.logdiff.cli.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Knows where evidence is, so that nothing is written there: in the directories under examination,
 * and in whatever else looks like a broker's, which may be somebody else's evidence or at work.
 */
public final class EvidenceGuard {
  private final Set<Path> examined;

  private EvidenceGuard(Set<Path> examined) {
    this.examined = examined;
  }

  /**
   * A directory that cannot be resolved is left out: it does not exist. The parent of a partition
   * directory counts too if it is a log dir, for its checkpoints are read.
   */
  public static EvidenceGuard of(List<List<Path>> directories) {
    Set<Path> examined = new LinkedHashSet<>();
    for (List<Path> broker : directories) {
      for (Path directory : broker) {
        try {
          Path real = directory.toRealPath();
          examined.add(real);
          if (real.getParent() != null && LogDirSigns.isLogDir(real.getParent())) {
            examined.add(real.getParent());
          }
        } catch (IOException e) {
          // told by the comparison itself
        }
      }
    }
    return new EvidenceGuard(examined);
  }

  /**
   * Why nothing may be written to a place; null if nothing speaks against it.
   *
   * @param place need not exist yet; then what exists above it counts
   * @throws IOException if that cannot be resolved
   */
  public String objection(Path place) throws IOException {
    Path existing = place.toAbsolutePath().normalize();
    while (Files.notExists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    String reason = reason(existing.toRealPath());
    return reason == null ? null : place + ": " + reason;
  }

  /**
   * Why no file may be written to a place, as in "it lies in DIR, which is under examination".
   *
   * @param real a real path, all links resolved; the file need not exist yet
   * @return null if nothing speaks against it
   */
  String reason(Path real) {
    String reason = reasonForPartition(real);
    Path parent = real.getParent();
    return reason == null && parent != null && LogDirSigns.hasOnlyPartitions(parent)
        ? inLogDir(parent)
        : reason;
  }

  /**
   * The same for a directory that gets a partition's files: it may lie beside others of its kind.
   */
  public String reasonForPartition(Path real) {
    for (Path directory : examined) {
      if (real.startsWith(directory)) {
        return "it is inside " + directory + ", which is being examined";
      }
    }
    for (Path around = real; around != null; around = around.getParent()) {
      if (LogDirSigns.isLogDir(around) || LogDirSigns.isPartition(around)) {
        return inLogDir(around);
      }
    }
    return null;
  }

  private static String inLogDir(Path directory) {
    return "it is inside " + directory + ", which looks like a broker's log dir";
  }
}
