package org.logdiff.format.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The types with which an {@link EvidenceView} shows evidence under the names that a broker gives.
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
}
