package org.logdiff.analysis.replica.slim;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.disk.StandIns;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.view.EvidenceView;

/**
 * The slim copies that the current run has verified ({@link EvidenceView}). A {@code LogDir} and a
 * {@code Replica} know their own slim copy; this class is for code that has only a path. Asked
 * about a path outside the slim copies, each method answers with what is there.
 */
public final class SlimCopies {
  /** A file in a partition directory, that directory, the log dir. */
  private static final int LEVELS = 3;

  private final Map<Path, SlimCopy> byRoot = new ConcurrentHashMap<>();

  private SlimCopies() {}

  private static Map<Path, SlimCopy> ofRun() {
    return EvidenceView.current().attachment(SlimCopies.class, SlimCopies::new).byRoot;
  }

  /**
   * Verifies the slim copy that a path is or lies in; empty if there is none.
   *
   * @throws IOException if it is not as it was collected
   */
  public static Optional<SlimCopy> admit(Path path) throws IOException {
    Map<Path, SlimCopy> byRoot = ofRun();
    Path at = path.toAbsolutePath().normalize();
    for (int level = 0; level < LEVELS && at != null; level++, at = at.getParent()) {
      if (isOne(at)) {
        // What was unpacked lies where nobody else can change it.
        if (StandIns.real(at).equals(at) || !byRoot.containsKey(at)) {
          byRoot.put(at, SlimCopy.verified(at));
        }
        return Optional.of(byRoot.get(at));
      }
      byRoot.remove(at);
    }
    return Optional.empty();
  }

  /** Whether a log dir is one, whole or not. */
  public static boolean isOne(Path directory) {
    try {
      return ReadOnlyFile.describe(directory.resolve(SlimCopy.DIRECTORY)) != null;
    } catch (IOException e) {
      return false; // a file, or who reads it says why
    }
  }

  /** The one that a path is or lies in. */
  public static Optional<SlimCopy> holding(Path path) {
    Map<Path, SlimCopy> byRoot = ofRun();
    for (Path at = byRoot.isEmpty() ? null : path.toAbsolutePath().normalize();
        at != null;
        at = at.getParent()) {
      SlimCopy copy = byRoot.get(at);
      if (copy != null) {
        return Optional.of(copy);
      }
    }
    return Optional.empty();
  }

  public static boolean isRedacted(Path path) {
    return holding(path).filter(SlimCopy::isRedacted).isPresent();
  }

  /** The path for advice: nobody must take a slim copy for what is to be saved. */
  public static Path originalOf(Path path) {
    return holding(path).map(copy -> copy.originalOf(path)).orElse(path);
  }

  public static long originalBytes(Path file, long sizeBytes) {
    return holding(file)
        .flatMap(copy -> copy.entryOf(file))
        .map(SlimManifest.Entry::originalBytes)
        .orElse(sizeBytes);
  }

  /** Empty if it is no segment of a slim copy, or its positions are not known. */
  public static Optional<Long> originalPosition(Path log, long position) {
    return holding(log).flatMap(copy -> copy.originalPosition(log, position));
  }

  /** The bytes that a stretch of a log has in the original. */
  public static long originalLength(Path log, long position, long length) {
    return holding(log).map(copy -> copy.originalLength(log, position, length)).orElse(length);
  }

  /** Why some directories cannot be compared: each record of one would differ from the other's. */
  public static Optional<String> mismatch(List<Path> directories) {
    Map<String, List<String>> byForm = new LinkedHashMap<>();
    for (Path directory : directories) {
      String form =
          holding(directory)
              .map(SlimCopy::manifest)
              .map(
                  manifest ->
                      manifest.secretCheck() == null
                          ? "slim copy without a secret"
                          : "slim copy with secret " + manifest.secretCheck())
              .orElse("full copy");
      byForm.computeIfAbsent(form, key -> new ArrayList<>()).add(directory.toString());
    }
    return byForm.size() < 2
        ? Optional.empty()
        : Optional.of(
            byForm.entrySet().stream()
                .map(form -> String.join(", ", form.getValue()) + " (" + form.getKey() + ")")
                .collect(
                    Collectors.joining(
                        " and ",
                        "cannot compare ",
                        "; run logdiff collect on all of them, with the same --redact FILE or with none")));
  }

  /**
   * @throws IOException if a partition directory was taken out of its slim copy
   */
  public static void requireWhole(PartitionDirectory directory) throws IOException {
    if (directory.unrecognised().stream().anyMatch(entry -> entry.name().equals(SlimCopy.GUARD))
        && holding(directory.path()).isEmpty()) {
      throw new IOException(
          directory.path()
              + ": a part of a slim copy, without its manifest; give the whole archive");
    }
  }

  /** The bytes that the batch of a cursor has in the original. */
  public static long originalLength(SegmentCursor batch) {
    return ofRun().isEmpty()
        ? batch.length()
        : originalLength(batch.file().path(), batch.position(), batch.length());
  }
}
