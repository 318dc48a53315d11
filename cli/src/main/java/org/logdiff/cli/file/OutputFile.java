package org.logdiff.cli.file;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.OptionalInt;
import org.logdiff.cli.console.Utf8Writer;
import org.logdiff.live.file.DurableFiles;

/** A file that the user wants written: a report, a script, an archive or exported records. */
public final class OutputFile {
  /** Ends the objection to a directory. */
  public static final String IS_DIRECTORY = ": it is a directory";

  /** Writes the content. */
  @FunctionalInterface
  public interface Content {
    void to(Utf8Writer out) throws IOException;
  }

  private final String given;

  private OutputFile(String given) {
    this.given = given;
  }

  public static OutputFile at(String given) {
    return new OutputFile(given);
  }

  /** Whether it is another name of standard output, such as {@code /dev/stdout}. */
  public boolean isStandardOutput() {
    try {
      return Descriptors.of(Path.of(given)).equals(OptionalInt.of(Descriptors.STANDARD_OUTPUT));
    } catch (InvalidPathException | IOException e) {
      return false; // the objection says why
    }
  }

  /** Whether both name one file, however they are spelled. Any number may name /dev/null. */
  public boolean isSameAs(OutputFile other) {
    try {
      return target().equals(other.target()) && !target().equals(Path.of("/dev/null"));
    } catch (InvalidPathException | IOException e) {
      return given.equals(other.given);
    }
  }

  /** Why it must not or cannot be written; null if nothing speaks against it. */
  public String objection(EvidenceGuard guard) {
    Path target;
    try {
      target = target();
      OptionalInt descriptor = Descriptors.of(Path.of(given));
      if (descriptor.isPresent() && !Descriptors.isOpenForWriting(descriptor.getAsInt())) {
        return "cannot write " + given + ": that descriptor is not open for writing";
      }
    } catch (InvalidPathException e) {
      return "cannot write '" + given + "': not a valid path";
    } catch (IOException e) {
      return "cannot write " + given + ": " + reason(e);
    }
    if (Files.isDirectory(target)) {
      return "cannot write " + given + IS_DIRECTORY;
    }
    String reason = guard.reason(target);
    if (reason != null) {
      return "will not write " + given + ": " + reason;
    }
    return whyNotWritable(target).map(why -> "cannot write " + given + ": " + why).orElse(null);
  }

  /** Of a file or directory, or of its parent if it does not exist yet. Empty if it is writable. */
  public static Optional<String> whyNotWritable(Path target) {
    Path existing = Files.exists(target) ? target : target.getParent();
    try {
      existing.getFileSystem().provider().checkAccess(existing, AccessMode.WRITE);
      return Optional.empty();
    } catch (IOException e) {
      // Linux checks the permissions of a read-only bind mount first, but no permission would help.
      return Optional.of(
          isOnReadOnlyFileSystem(existing) ? "the file system is read-only" : reason(e));
    }
  }

  private static boolean isOnReadOnlyFileSystem(Path path) {
    try {
      return Files.getFileStore(path).isReadOnly();
    } catch (IOException e) {
      return false; // the first error says enough
    }
  }

  /**
   * Writes to a temporary name beside it first, so that no half-written file is ever seen under the
   * name ({@link DurableFiles}). A pipe, a device and a file that the shell has opened are written
   * directly. Only its owner may read the file.
   */
  public void write(Content content) throws IOException {
    write(content, true);
  }

  /**
   * As {@link #write(Content)}.
   *
   * @param isPrivate whether only its owner may read it, from the first byte on. False only for a
   *     file that has no key, no value and no hash of one
   */
  public void write(Content content, boolean isPrivate) throws IOException {
    Path target = target();
    OptionalInt descriptor = Descriptors.of(Path.of(given));
    if (descriptor.isPresent()) {
      fill(Descriptors.append(descriptor.getAsInt()), content);
      return;
    }
    boolean exists = Files.exists(target);
    if (exists && !Files.isRegularFile(target)) {
      fill(Files.newOutputStream(target, StandardOpenOption.WRITE), content);
      return;
    }
    Path temporary = TemporaryFiles.file(target.getParent(), isPrivate || exists);
    try {
      fill(
          Files.newOutputStream(temporary, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS),
          content);
      DurableFiles.publish(temporary, target, isPrivate);
    } finally {
      TemporaryFiles.remove(temporary);
    }
  }

  /** Whether a file has the name, other than one that the shell has opened for this run. */
  public boolean isStored() {
    try {
      return Descriptors.of(Path.of(given)).isEmpty() && Files.isRegularFile(target());
    } catch (InvalidPathException | IOException e) {
      return false; // nothing can be read under that name either
    }
  }

  /**
   * Renames the file to NAME.old, or NAME.old2 and so on, which works on a full disk. It is not
   * deleted, because the evidence from which it was made may be gone.
   */
  public Path setAside() throws IOException {
    Path target = target();
    for (int number = 1; ; number++) {
      Path aside = Path.of(target + ".old" + (number == 1 ? "" : number));
      if (!Files.exists(aside, LinkOption.NOFOLLOW_LINKS)) {
        return Files.move(target, aside);
      }
    }
  }

  private static void fill(OutputStream stream, Content content) throws IOException {
    try (Utf8Writer out = new Utf8Writer(stream)) {
      content.to(out);
    }
  }

  /** What went wrong with a file, for people. */
  public static String reason(IOException e) {
    if (e instanceof NoSuchFileException missing) {
      return "there is no " + missing.getFile();
    }
    if (e instanceof AccessDeniedException) {
      return "permission denied";
    }
    if (e instanceof FileSystemException failure && failure.getReason() != null) {
      return failure.getReason();
    }
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }

  /** The place itself, all links resolved; the file need not exist yet, its directory must. */
  private Path target() throws IOException {
    Path path = Path.of(given);
    if (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path)) {
      return path.toAbsolutePath(); // a pipe of the shell's, as >(...) gives, has no real path
    }
    Path absolute = DurableFiles.target(path);
    if (absolute.getParent() == null || given.endsWith("/")) {
      return absolute.toRealPath();
    }
    return absolute.getParent().toRealPath().resolve(absolute.getFileName());
  }
}
