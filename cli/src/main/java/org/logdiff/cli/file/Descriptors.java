package org.logdiff.cli.file;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.OptionalInt;

/**
 * Paths that stand for a file which the shell has opened, such as {@code /dev/stdout} and {@code
 * /dev/fd/3}. Such a file is never replaced, since the shell may have opened it for appending.
 */
final class Descriptors {
  static final int STANDARD_OUTPUT = 1;
  private static final int STANDARD_ERROR = 2;
  private static final int MOST_LINKS = 40;
  private static final Path OWN = Path.of("/dev/fd");

  private Descriptors() {}

  /** The descriptor of this process that a path leads to, or that has this regular file open. */
  static OptionalInt of(Path path) throws IOException {
    if (!Files.exists(path) || !Files.isDirectory(OWN)) {
      return OptionalInt.empty();
    }
    Path at = path.toAbsolutePath();
    for (int links = 0; links < MOST_LINKS && at.getParent() != null; links++) {
      String name = at.getFileName().toString();
      if (name.matches("[0-9]{1,9}") && at.getParent().toRealPath().equals(OWN.toRealPath())) {
        return OptionalInt.of(Integer.parseInt(name));
      }
      if (!Files.isSymbolicLink(at)) {
        break;
      }
      at = at.resolveSibling(Files.readSymbolicLink(at));
    }
    for (int stream = STANDARD_OUTPUT; stream <= STANDARD_ERROR; stream++) {
      if (Files.isRegularFile(path)
          && Files.exists(path(stream))
          && Files.isSameFile(path, path(stream))) {
        return OptionalInt.of(stream);
      }
    }
    return OptionalInt.empty();
  }

  /** A number that the shell did not open for writing may be one of the JVM's own files. */
  static boolean isOpenForWriting(int descriptor) throws IOException {
    return Files.getPosixFilePermissions(path(descriptor), LinkOption.NOFOLLOW_LINKS)
        .contains(PosixFilePermission.OWNER_WRITE);
  }

  /** Writes after what is there. Closing the stream leaves the descriptor open. */
  static OutputStream append(int descriptor) throws IOException {
    if (descriptor != STANDARD_OUTPUT && descriptor != STANDARD_ERROR) {
      return Files.newOutputStream(path(descriptor), StandardOpenOption.APPEND);
    }
    return new FileOutputStream(
        descriptor == STANDARD_OUTPUT ? FileDescriptor.out : FileDescriptor.err) {
      @Override
      public void close() {}
    };
  }

  private static Path path(int descriptor) {
    return OWN.resolve(Integer.toString(descriptor));
  }
}
