package org.logdiff.analysis.replica.slim;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.SegmentCursor;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.disk.StandIns;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * The slim copies among the evidence. Holds for the whole process, as {@code StandIns} does. Asked
 * about any other path, each method answers with what is there.
 */
public final class SlimCopies {
  /** A file in a partition directory, that directory, the log dir. */
  private static final int LEVELS = 3;

  private static final Map<Path, SlimCopy> BY_ROOT = new ConcurrentHashMap<>();

  private SlimCopies() {}

  /**
   * Verifies the slim copy that a path is or lies in; empty if there is none.
   *
   * @throws IOException if it is not as it was collected
   */
  public static Optional<SlimCopy> admit(Path path) throws IOException {
    Path at = path.toAbsolutePath().normalize();
    for (int level = 0; level < LEVELS && at != null; level++, at = at.getParent()) {
      if (isOne(at)) {
        // What was unpacked lies where nobody else can change it.
        if (StandIns.real(at).equals(at) || !BY_ROOT.containsKey(at)) {
          BY_ROOT.put(at, SlimCopy.verified(at));
        }
        return Optional.of(BY_ROOT.get(at));
      }
      BY_ROOT.remove(at);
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

  /** Forgets those in or below a directory. */
  public static void forget(Path directory) {
    BY_ROOT.keySet().removeIf(root -> root.startsWith(directory.toAbsolutePath().normalize()));
  }

  /** The one that a path is or lies in. */
  public static Optional<SlimCopy> holding(Path path) {
    for (Path at = BY_ROOT.isEmpty() ? null : path.toAbsolutePath().normalize();
        at != null;
        at = at.getParent()) {
      SlimCopy copy = BY_ROOT.get(at);
      if (copy != null) {
        return Optional.of(copy);
      }
    }
    return Optional.empty();
  }

  /** Whether a partition was not asked for, and may be cut down to what others need of it. */
  public static boolean isOnlyWitness(Path logDir, TopicPartition partition) {
    return holding(logDir)
        .filter(copy -> !copy.manifest().selection().takes(partition))
        .isPresent();
  }

  public static boolean isRedacted(Path path) {
    return holding(path).filter(copy -> copy.manifest().secretCheck() != null).isPresent();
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
    Optional<SlimCopy> copy = holding(log);
    try {
      return copy.isEmpty()
          ? Optional.empty()
          : copy.get().spansOf(log).map(spans -> spans.toOriginal(position));
    } catch (IOException e) {
      throw new UncheckedIOException(e); // it was verified a moment ago
    }
  }

  /** The bytes that a stretch of a log has in the original. */
  public static long originalLength(Path log, long position, long length) {
    return originalPosition(log, position)
        .map(from -> originalPosition(log, position + length).orElseThrow() - from)
        .orElse(length);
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
    return BY_ROOT.isEmpty()
        ? batch.length()
        : originalLength(batch.file().path(), batch.position(), batch.length());
  }
}
