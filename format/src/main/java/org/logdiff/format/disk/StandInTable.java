package org.logdiff.format.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.logdiff.format.disk.StandIns.StandIn;
import org.logdiff.format.disk.StandIns.Unpacking;
import org.logdiff.format.privacy.Shown;

/**
 * The stand-ins of one {@link EvidenceView}. They show evidence under the names that a broker
 * gives, in whatever form people bring it: a segment that was compressed or got another ending, a
 * partition directory that was renamed, an archive.
 */
final class StandInTable {
  private final Map<Path, StandIn> byShown = new ConcurrentHashMap<>();
  private final Map<Path, StandIn> bySource = new ConcurrentHashMap<>();
  private volatile Unpacking unpacking;

  StandInTable(Unpacking unpacking) {
    this.unpacking = unpacking;
  }

  boolean isEmpty() {
    return byShown.isEmpty() && bySource.isEmpty();
  }

  Unpacking unpacking() {
    return unpacking;
  }

  /** Shows a file or directory under another name, in the same directory or its own place. */
  StandIn show(Path source, Path shown) {
    return put(new StandIn(absolute(shown), absolute(source), absolute(source), List.of()));
  }

  /**
   * Shows an archive as the directory that was packed, or a compressed file as what it was.
   *
   * @return empty if it is neither
   * @throws IOException if it cannot be unpacked
   */
  Optional<StandIn> unpack(EvidenceView view, Path source, Path shown) throws IOException {
    Path key = absolute(shown);
    synchronized (byShown) {
      StandIn known = byShown.get(key);
      if (known != null) {
        return Optional.of(known);
      }
      return unpacking
          .unpack(view, real(source))
          .map(found ->
              put(
                  new StandIn(
                      key, absolute(source), found.path(), found.trouble(), found.remarks())));
    }
  }

  private StandIn put(StandIn standIn) {
    byShown.put(standIn.shown(), standIn);
    bySource.put(standIn.source(), standIn);
    return standIn;
  }

  /** What stands at a path in place of something else; empty if it is what it is. */
  Optional<StandIn> at(Path shown) {
    return find(byShown, shown);
  }

  /** What is shown in place of something that was brought; empty if it is shown as it is. */
  Optional<StandIn> of(Path source) {
    return find(bySource, source);
  }

  private static Optional<StandIn> find(Map<Path, StandIn> standIns, Path path) {
    return standIns.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(standIns.get(absolute(path)));
  }

  /** Why a compressed file is not read unpacked; empty if it is, or is none. */
  Optional<String> refusal(Path source) {
    return of(source)
        .filter(found -> !found.isUnpacked())
        .flatMap(found -> found.trouble().stream().findFirst());
  }

  /**
   * A compressed file that cannot be unpacked is there, and cannot be read. Were it left out, the
   * broker would seem to lack it.
   */
  void requireReadable(Path shown) throws IOException {
    Optional<Path> source = at(shown).map(StandIn::source);
    Optional<String> refusal = source.flatMap(this::refusal);
    if (refusal.isPresent()) {
      throw new IOException(
          Shown.path(shown.resolveSibling(source.get().getFileName()))
              + ": "
              + Shown.foreign(refusal.get()));
    }
  }

  /** Releases all that was unpacked. */
  void releaseAll() {
    for (StandIn standIn : byShown.values()) {
      if (standIn.isUnpacked()) {
        unpacking.release(standIn.real());
      }
    }
  }

  /** What to open for a path. */
  Path real(Path path) {
    if (byShown.isEmpty()) {
      return path;
    }
    Path real = path;
    for (Path at = absolute(path); at != null; at = at.getParent()) {
      StandIn found = byShown.get(at);
      if (found != null) {
        Path below = at.relativize(absolute(real));
        real = below.toString().isEmpty() ? found.real() : found.real().resolve(below);
        if (found.isUnpacked()) {
          break;
        }
        at = real; // what was renamed may lie in what was unpacked
      }
    }
    return real;
  }

  /** The entries of a directory under the names that a broker gives. */
  List<DirectoryEntry> named(EvidenceView view, Path directory, List<DirectoryEntry> entries)
      throws IOException {
    Set<String> names = null;
    List<DirectoryEntry> shown = null;
    for (int i = 0; i < entries.size(); i++) {
      DirectoryEntry entry = entries.get(i);
      Optional<DirectoryEntry> other = Optional.empty();
      StandIn known = of(entry.path()).orElse(null);
      if (known != null && absolute(directory).equals(known.shown().getParent())) {
        other = entry(view, directory, known);
      } else if (!entry.isDirectory() && !entry.isBrokenLink()) {
        Optional<GivenFileName> name = GivenFileName.of(entry.name());
        if (name.isPresent()) {
          names = names == null ? names(entries) : names;
          // Of two that would have the same name, the second stays what it is.
          other = names.add(name.get().name()) ? file(view, directory, entry, name.get()) : other;
        }
      }
      if (other.isPresent()) {
        shown = shown == null ? new ArrayList<>(entries) : shown;
        shown.set(i, other.get());
      }
    }
    if (shown != null) {
      shown.sort((a, b) -> a.name().compareTo(b.name()));
      return shown;
    }
    return entries;
  }

  private static Set<String> names(List<DirectoryEntry> entries) {
    Set<String> names = new HashSet<>();
    entries.forEach(entry -> names.add(entry.name()));
    return names;
  }

  private Optional<DirectoryEntry> file(
      EvidenceView view, Path directory, DirectoryEntry entry, GivenFileName name)
      throws IOException {
    Path shown = directory.resolve(name.name());
    if (!name.isPacked()) {
      return entry(view, directory, show(entry.path(), shown));
    }
    try {
      Optional<StandIn> unpacked = unpack(view, entry.path(), shown);
      return unpacked.isEmpty() ? Optional.empty() : entry(view, directory, unpacked.get());
    } catch (IOException e) {
      Path source = absolute(entry.path());
      List<String> why = List.of(String.valueOf(e.getMessage()));
      return entry(view, directory, put(new StandIn(absolute(shown), source, source, why)));
    }
  }

  private static Optional<DirectoryEntry> entry(EvidenceView view, Path directory, StandIn standIn)
      throws IOException {
    return Optional.ofNullable(view.describe(directory.resolve(standIn.shown().getFileName())));
  }

  static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
