package org.logdiff.format.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The types with which an {@link EvidenceView} shows evidence under the names that a broker gives.
 * The static methods are released, and work on the {@linkplain EvidenceView#shared shared view}.
 */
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

    /** As {@link #unpack(Path)}, for an unpacker that reads the files of a view's mounts too. */
    default Optional<Unpacked> unpack(EvidenceView view, Path source) throws IOException {
      return unpack(source);
    }

    /** Told that nobody reads any more what it has unpacked. */
    default void release(Path unpacked) {}
  }

  private StandIns() {}

  private static StandInTable shared() {
    return EvidenceView.shared().standIns();
  }

  /** Sets the unpacker of the shared view, and of the runs that the library begins afterwards. */
  public static void unpackWith(Unpacking unpacker) {
    shared().unpackWith(unpacker);
  }

  /** As {@link EvidenceView#show}. */
  public static StandIn show(Path source, Path shown) {
    return shared().show(source, shown);
  }

  /** As {@link EvidenceView#unpack}. */
  public static Optional<StandIn> unpack(Path source, Path shown) throws IOException {
    return EvidenceView.shared().unpack(source, shown);
  }

  /** As {@link EvidenceView#standInAt}. */
  public static Optional<StandIn> at(Path shown) {
    return shared().at(shown);
  }

  /** As {@link EvidenceView#standInFor}. */
  public static Optional<StandIn> of(Path source) {
    return shared().of(source);
  }

  /** As {@link EvidenceView#unpackingRefusal}. */
  public static Optional<String> refusal(Path source) {
    return shared().refusal(source);
  }

  /** Forgets the stand-ins in or below a directory, and releases the files unpacked for them. */
  public static void forget(Path directory) {
    shared().forget(directory);
  }

  /**
   * Does work as if files and directories had been moved away: the calling thread's listings leave
   * them out, and so do the runs that this thread begins.
   */
  public static <T> T without(Collection<Path> paths, Supplier<T> work) {
    return EvidenceView.withSharedLeavingOut(paths, work);
  }

  /** Forgets all stand-ins. The unpacked files are not removed. */
  public static void clear() {
    shared().clear();
  }

  /** As {@link EvidenceView#real}. */
  public static Path real(Path path) {
    return shared().real(path);
  }
}
