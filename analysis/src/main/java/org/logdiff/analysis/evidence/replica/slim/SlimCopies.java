package org.logdiff.analysis.evidence.replica.slim;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.privacy.Shown;

/**
 * The slim copies that have been verified in one {@link EvidenceView}. A {@code LogDir} and a
 * {@code Replica} know their own slim copy; this class is for code that has only a path. For a path
 * outside the slim copies, each method returns the path, size or position that it was given.
 */
public final class SlimCopies {
  /** A file in a partition directory, that directory, the log dir. */
  private static final int LEVELS = 3;

  private final Map<Path, SlimCopy> byRoot = new ConcurrentHashMap<>();

  private final EvidenceView view;

  private SlimCopies(EvidenceView view) {
    this.view = view;
  }

  /** The slim copies that have been verified in a view. */
  public static SlimCopies of(EvidenceView view) {
    return view.attachment(SlimCopies.class, () -> new SlimCopies(view));
  }

  /** For a report whose evidence is not at hand. */
  public static SlimCopies none() {
    return of(new EvidenceView());
  }

  /**
   * Verifies the slim copy that a path is or lies in; empty if there is none.
   *
   * @throws IOException if it is not as it was collected
   */
  public Optional<SlimCopy> admit(Path path) throws IOException {
    Path at = path.toAbsolutePath().normalize();
    for (int level = 0; level < LEVELS && at != null; level++, at = at.getParent()) {
      if (isOne(at)) {
        // What was unpacked lies where nobody else can change it.
        if (view.real(at).equals(at) || !byRoot.containsKey(at)) {
          byRoot.put(at, SlimCopy.verified(view, at));
        }
        return Optional.of(byRoot.get(at));
      }
      byRoot.remove(at);
    }
    return Optional.empty();
  }

  /** Whether a log dir is one, whole or not. */
  public boolean isOne(Path directory) {
    try {
      return view.describe(directory.resolve(SlimCopy.DIRECTORY)) != null;
    } catch (IOException e) {
      return false; // a file, or who reads it says why
    }
  }

  /** The one that a path is or lies in. */
  public Optional<SlimCopy> holding(Path path) {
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

  /**
   * The same, also for a path on the broker, as the results that {@code collect} stored have it.
   */
  public Optional<SlimCopy> standingFor(Path path) {
    return holding(path)
        .or(() ->
            byRoot.values().stream()
                .filter(copy -> path.startsWith(copy.manifest().logDir()))
                .findAny());
  }

  public boolean isEmpty() {
    return byRoot.isEmpty();
  }

  public boolean isRedacted(Path path) {
    return holding(path).filter(SlimCopy::isRedacted).isPresent();
  }

  /** The path for advice: nobody must take a slim copy for what is to be saved. */
  public Path originalOf(Path path) {
    return holding(path).map(copy -> copy.originalOf(path)).orElse(path);
  }

  public long originalBytes(Path file, long sizeBytes) {
    return holding(file)
        .flatMap(copy -> copy.entryOf(file))
        .map(SlimManifest.Entry::originalBytes)
        .orElse(sizeBytes);
  }

  /** Empty if it is no segment of a slim copy, or its positions are not known. */
  public Optional<Long> originalPosition(Path log, long position) {
    return holding(log).flatMap(copy -> copy.originalPosition(log, position));
  }

  /** The bytes that a stretch of a log has in the original. */
  public long originalLength(Path log, long position, long length) {
    return holding(log).map(copy -> copy.originalLength(log, position, length)).orElse(length);
  }

  /** Why some directories cannot be compared: each record of one would differ from the other's. */
  public Optional<String> mismatch(List<Path> directories) {
    Map<String, List<String>> byForm = new LinkedHashMap<>();
    for (Path directory : directories) {
      String form =
          holding(directory)
              .map(SlimCopy::manifest)
              .map(manifest ->
                  manifest.secretCheck() == null
                      ? "slim copy without a secret"
                      : "slim copy with secret " + manifest.secretCheck())
              .orElse("full copy");
      byForm.computeIfAbsent(form, key -> new ArrayList<>()).add(Shown.path(directory));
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
  public void requireWhole(PartitionDirectory directory) throws IOException {
    if (directory.unrecognised().stream().anyMatch(entry -> entry.name().equals(SlimCopy.GUARD))
        && holding(directory.path()).isEmpty()) {
      throw new IOException(
          Shown.path(directory.path())
              + ": a part of a slim copy, without its manifest; give the whole archive");
    }
  }
}
