package org.logdiff.format.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.logdiff.format.Internal;

/**
 * Shows evidence under the names that a broker gives, in whatever form people bring it: a segment
 * that was compressed or got another ending, a partition directory that was renamed, an archive.
 * {@link ReadOnlyFile} asks here what to read at a path, so that nobody else need know.
 *
 * <p>Each method works on the current {@code EvidenceView}. If that view has no stand-ins, each
 * path is what it is.
 */
@Internal
public final class StandIns {
  /**
   * What is read at a path.
   *
   * @param shown where everybody finds it
   * @param source what was brought
   * @param real what is read: the source, or what it was unpacked to
   * @param trouble what of it could not be unpacked, in words
   * @param remarks what was left aside and can hide no fault, in words
   */
  public record StandIn(
      Path shown, Path source, Path real, List<String> trouble, List<String> remarks) {
    public StandIn {
      trouble = List.copyOf(trouble);
      remarks = List.copyOf(remarks);
    }

    public StandIn(Path shown, Path source, Path real, List<String> trouble) {
      this(shown, source, real, trouble, List.of());
    }

    public boolean isUnpacked() {
      return !real.equals(source);
    }
  }

  /**
   * What unpacking gave.
   *
   * @param trouble what could not be unpacked, in words; the rest is there
   * @param remarks what was left aside and can hide no fault, in words
   */
  public record Unpacked(Path path, List<String> trouble, List<String> remarks) {
    public Unpacked {
      trouble = List.copyOf(trouble);
      remarks = List.copyOf(remarks);
    }

    public Unpacked(Path path, List<String> trouble) {
      this(path, trouble, List.of());
    }
  }

  /** Unpacks to a temporary place. */
  public interface Unpacking {
    /**
     * Unpacks one compressed file, or a whole archive to a directory.
     *
     * @return empty if the file is neither
     * @throws IOException if nothing of it can be had; the message says why and what to do
     */
    Optional<Unpacked> unpack(Path source) throws IOException;

    /** Told that nobody reads any more what it has unpacked. */
    default void release(Path unpacked) {}
  }

  private StandIns() {}

  /** Sets the unpacker of the current view and of the runs that begin in it. */
  public static void unpackWith(Unpacking unpacker) {
    DiskView.current().unpacking = unpacker;
  }

  /** Shows a file or directory under another name, in the same directory or its own place. */
  public static StandIn show(Path source, Path shown) {
    return put(new StandIn(absolute(shown), absolute(source), absolute(source), List.of()));
  }

  /**
   * Shows an archive as the directory that was packed, or a compressed file as what it was.
   *
   * @return empty if it is neither
   * @throws IOException if it cannot be unpacked
   */
  public static Optional<StandIn> unpack(Path source, Path shown) throws IOException {
    DiskView view = DiskView.current();
    Path key = absolute(shown);
    synchronized (view.byShown) {
      StandIn known = view.byShown.get(key);
      if (known != null) {
        return Optional.of(known);
      }
      return view.unpacking
          .unpack(real(source))
          .map(
              found ->
                  put(
                      new StandIn(
                          key, absolute(source), found.path(), found.trouble(), found.remarks())));
    }
  }

  private static StandIn put(StandIn standIn) {
    DiskView view = DiskView.current();
    view.byShown.put(standIn.shown(), standIn);
    view.bySource.put(standIn.source(), standIn);
    return standIn;
  }

  /** What stands at a path in place of something else; empty if it is what it is. */
  public static Optional<StandIn> at(Path shown) {
    return find(DiskView.current().byShown, shown);
  }

  /** What is shown in place of something that was brought; empty if it is shown as it is. */
  public static Optional<StandIn> of(Path source) {
    return find(DiskView.current().bySource, source);
  }

  private static Optional<StandIn> find(Map<Path, StandIn> standIns, Path path) {
    return standIns.isEmpty()
        ? Optional.empty()
        : Optional.ofNullable(standIns.get(absolute(path)));
  }

  /** Why a compressed file is not read unpacked; empty if it is, or is none. */
  public static Optional<String> refusal(Path source) {
    return of(source)
        .filter(found -> !found.isUnpacked())
        .flatMap(found -> found.trouble().stream().findFirst());
  }

  /**
   * A compressed file that cannot be unpacked is there, and cannot be read. Were it left out, the
   * broker would seem to lack it.
   */
  static void requireReadable(Path shown) throws IOException {
    Optional<Path> source = at(shown).map(StandIn::source);
    Optional<String> refusal = source.flatMap(StandIns::refusal);
    if (refusal.isPresent()) {
      throw new IOException(
          shown.resolveSibling(source.get().getFileName()) + ": " + refusal.get());
    }
  }

  /** Forgets what lies in or below a directory, and releases what was unpacked of it. */
  public static void forget(Path directory) {
    DiskView view = DiskView.current();
    Path root = absolute(directory);
    view.byShown.values().stream()
        .filter(each -> each.shown().startsWith(root) && each.isUnpacked())
        .forEach(each -> view.unpacking.release(each.real()));
    for (Map<Path, ?> known : List.of(view.byShown, view.bySource)) {
      known.keySet().removeIf(path -> path.startsWith(root));
    }
  }

  /**
   * Does something as if files and directories had been moved away: the work's listings leave them
   * out.
   */
  public static <T> T without(Collection<Path> paths, Supplier<T> work) {
    Set<Path> leftOut = new HashSet<>();
    paths.forEach(path -> leftOut.add(absolute(path)));
    return DiskView.without(leftOut).enter(work::get);
  }

  /** Forgets all. What was unpacked is not removed. */
  public static void clear() {
    DiskView.current().byShown.clear();
    DiskView.current().bySource.clear();
  }

  /** What to open for a path. */
  public static Path real(Path path) {
    Map<Path, StandIn> byShown = DiskView.current().byShown;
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
  static List<DirectoryEntry> shown(Path directory, List<DirectoryEntry> entries)
      throws IOException {
    List<DirectoryEntry> named = named(directory, entries);
    Set<Path> leftOut = DiskView.current().leftOut;
    return leftOut.isEmpty()
        ? named
        : named.stream().filter(entry -> !leftOut.contains(absolute(entry.path()))).toList();
  }

  private static List<DirectoryEntry> named(Path directory, List<DirectoryEntry> entries)
      throws IOException {
    Set<String> names = null;
    List<DirectoryEntry> shown = null;
    for (int i = 0; i < entries.size(); i++) {
      DirectoryEntry entry = entries.get(i);
      Optional<DirectoryEntry> other = Optional.empty();
      StandIn known = of(entry.path()).orElse(null);
      if (known != null && absolute(directory).equals(known.shown().getParent())) {
        other = entry(directory, known);
      } else if (!entry.isDirectory() && !entry.isBrokenLink()) {
        Optional<GivenFileName> name = GivenFileName.of(entry.name());
        if (name.isPresent()) {
          names = names == null ? names(entries) : names;
          // Of two that would have the same name, the second stays what it is.
          other = names.add(name.get().name()) ? file(directory, entry, name.get()) : other;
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

  private static Optional<DirectoryEntry> file(
      Path directory, DirectoryEntry entry, GivenFileName name) throws IOException {
    Path shown = directory.resolve(name.name());
    if (!name.isPacked()) {
      return entry(directory, show(entry.path(), shown));
    }
    try {
      Optional<StandIn> unpacked = unpack(entry.path(), shown);
      return unpacked.isEmpty() ? Optional.empty() : entry(directory, unpacked.get());
    } catch (IOException e) {
      Path source = absolute(entry.path());
      List<String> why = List.of(String.valueOf(e.getMessage()));
      return entry(directory, put(new StandIn(absolute(shown), source, source, why)));
    }
  }

  private static Optional<DirectoryEntry> entry(Path directory, StandIn standIn)
      throws IOException {
    return Optional.ofNullable(
        ReadOnlyFile.describe(directory.resolve(standIn.shown().getFileName())));
  }

  private static Path absolute(Path path) {
    return path.toAbsolutePath().normalize();
  }
}
