package org.logdiff.live.file;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The one way in which a state file, a report or a backup gets its name. The caller writes it under
 * a temporary name beside its place, and then publishes it. After a crash or a loss of power, the
 * name has either the old content or all of the new.
 */
public final class DurableFiles {
  /** What fsync answers on a file system that cannot sync a directory, such as some of SMB. */
  private static final String UNSUPPORTED = "(?s).*(Invalid argument|not supported).*";

  private static final Set<PosixFilePermission> OF_OWNER =
      Set.copyOf(PosixFilePermissions.fromString("rwx------"));

  private DurableFiles() {}

  /**
   * The place that a path leads to. Neither that place nor the target of a link has to exist yet.
   * The directories above a place that does not exist are left as they are written.
   */
  public static Path target(Path path) throws IOException {
    try {
      // The system refuses a circle of links here, and a link that fs.protected_symlinks forbids.
      Files.readAttributes(path, BasicFileAttributes.class);
      return path.toRealPath();
    } catch (NoSuchFileException e) {
      Path absolute = path.toAbsolutePath();
      return Files.isSymbolicLink(absolute)
          ? target(absolute.resolveSibling(Files.readSymbolicLink(absolute)))
          : absolute;
    }
  }

  /**
   * Creates an empty file, which must not exist.
   *
   * @param isPrivate whether only its owner may read it; else the umask decides
   */
  public static void create(Path file, boolean isPrivate) throws IOException {
    Files.createFile(file, mode(file, isPrivate ? "rw-------" : "rw-rw-rw-"));
  }

  /** Permissions for a new file, such as {@code rw-------}, if its file system has any. */
  public static FileAttribute<?>[] mode(Path path, String permissions) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix")
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  /** Creates a directory and those above it, whose names are then on the disk too. */
  public static Path createDirectories(Path directory) throws IOException {
    Path absolute = directory.toAbsolutePath();
    if (!Files.isDirectory(absolute)) {
      createDirectories(absolute.getParent());
      Files.createDirectories(absolute);
      syncDirectory(absolute.getParent());
    }
    return directory;
  }

  /** The same for a directory of keys or values. One that exists already keeps its mode. */
  public static Path createPrivateDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createDirectories(directory);
      closeToOthers(directory);
    }
    return directory;
  }

  /**
   * Syncs a file, or a directory with all that is in it, renames it, and syncs the new name. It
   * gets the owner, the group and the mode of the file or the empty directory that it replaces.
   *
   * @param target as {@link #target} gives it
   * @param isPrivate whether it has keys, values or hashes of them, so that every mode is limited
   *     to the owner
   */
  public static void publish(Path temporary, Path target, boolean isPrivate) throws IOException {
    Optional<PosixFileAttributes> old = attributes(target);
    sync(
        temporary,
        path -> {
          if (old.isPresent() && path.equals(temporary)) {
            imitate(old.get(), path, isPrivate);
          } else if (old.isPresent()) {
            isAllowed(() -> view(path).setGroup(old.get().group()));
            isAllowed(() -> view(path).setOwner(old.get().owner()));
          }
          if (isPrivate) {
            closeToOthers(path);
          }
        });
    Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    syncDirectory(target.getParent());
  }

  /** Gives a new file the owner, the group and the mode of another, if that other exists. */
  public static void imitate(Path model, Path fresh) throws IOException {
    Optional<PosixFileAttributes> attributes = attributes(model);
    if (attributes.isPresent()) {
      imitate(attributes.get(), fresh, false);
    }
  }

  /** The new file can be read by nobody who could not read the old one, except by this user. */
  private static void imitate(PosixFileAttributes old, Path fresh, boolean isPrivate)
      throws IOException {
    PosixFileAttributeView view = view(fresh);
    Set<PosixFilePermission> permissions = new HashSet<>(old.permissions());
    if (!isAllowed(() -> view.setGroup(old.group()))) {
      permissions.removeAll(PosixFilePermissions.fromString("---rwx---"));
    }
    if (isPrivate) {
      permissions.retainAll(OF_OWNER);
    }
    isAllowed(() -> view.setPermissions(permissions));
    isAllowed(() -> view.setOwner(old.owner()));
  }

  private static void closeToOthers(Path path) throws IOException {
    Optional<PosixFileAttributes> present = attributes(path);
    if (present.isPresent() && !OF_OWNER.containsAll(present.get().permissions())) {
      Set<PosixFilePermission> permissions = new HashSet<>(present.get().permissions());
      permissions.retainAll(OF_OWNER);
      isAllowed(() -> view(path).setPermissions(permissions));
    }
  }

  private interface Change {
    void make() throws IOException;
  }

  /** Only root may give a file away, and some file systems have no owners or permissions. */
  private static boolean isAllowed(Change change) throws IOException {
    try {
      change.make();
      return true;
    } catch (FileSystemException e) {
      return false;
    }
  }

  private interface Preparation {
    void of(Path path) throws IOException;
  }

  private static void sync(Path path, Preparation preparation) throws IOException {
    if (Files.isDirectory(path, NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
        for (Path entry : entries) {
          sync(entry, preparation);
        }
      }
      preparation.of(path);
      syncDirectory(path);
      return;
    }
    // Opened first, because the old mode need not let this user write.
    try (FileChannel channel = FileChannel.open(path, StandardOpenOption.WRITE, NOFOLLOW_LINKS)) {
      preparation.of(path);
      channel.force(true);
    }
  }

  private static void syncDirectory(Path directory) throws IOException {
    try (FileChannel channel = FileChannel.open(directory)) {
      channel.force(true);
    } catch (AccessDeniedException e) {
      return; // Windows opens no directory, and no system opens one that may only be written
    } catch (IOException e) {
      if (!String.valueOf(e.getMessage()).matches(UNSUPPORTED)) {
        throw e;
      }
    }
  }

  private static Optional<PosixFileAttributes> attributes(Path path) throws IOException {
    PosixFileAttributeView view = view(path);
    try {
      return view == null ? Optional.empty() : Optional.of(view.readAttributes());
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  private static PosixFileAttributeView view(Path path) {
    return Files.getFileAttributeView(path, PosixFileAttributeView.class, NOFOLLOW_LINKS);
  }
}
