package org.logdiff.cli.file;

import static org.logdiff.live.file.DurableFiles.mode;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.logdiff.live.file.DurableFiles;

/**
 * Files and directories that are removed if the program ends before their owner has done so, as by
 * Ctrl-C or SIGTERM. After a SIGKILL, the next run that uses the same folder removes them.
 *
 * <p>Each has a lock file beside it, which its process holds. The system releases the lock when
 * that process dies. A process id would not show this, since containers that share a volume do not
 * see each other's processes.
 */
public final class TemporaryFiles {
  /** Other threads go on writing while the program ends. */
  private static final int TRIES = 20;

  private static final String LOCK = ".lock";
  private static final String LOCK_NAME = "\\.?logdiff-[0-9a-f]{16}\\.tmp\\.lock";

  private static final Map<Path, FileChannel> LOCKS = new HashMap<>();
  private static final Set<Path> SWEPT = new HashSet<>();
  private static boolean isHooked;
  private static boolean isEnding;

  private TemporaryFiles() {}

  /** A new directory in a folder, for its owner alone. */
  public static Path directory(Path folder) throws IOException {
    return made(folder, "", path -> Files.createDirectory(path, mode(path, "rwx------")));
  }

  /** The same under a name that begins with a dot. */
  public static Path hiddenDirectory(Path folder) throws IOException {
    return made(folder, ".", path -> Files.createDirectory(path, mode(path, "rwx------")));
  }

  /**
   * A new hidden file in a folder.
   *
   * @param isPrivate whether only its owner may read it; else the umask decides
   */
  static Path file(Path folder, boolean isPrivate) throws IOException {
    return made(folder, ".", path -> DurableFiles.create(path, isPrivate));
  }

  private interface Maker {
    void make(Path path) throws IOException;
  }

  private static synchronized Path made(Path folder, String prefix, Maker maker)
      throws IOException {
    refuseIfEnding();
    if (SWEPT.add(folder)) {
      removeAbandoned(folder);
    }
    String random = HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    Path path = folder.resolve(prefix + "logdiff-" + random + ".tmp");
    LOCKS.put(path, lock(lockOf(path)));
    try {
      maker.make(path);
    } catch (IOException e) {
      remove(path);
      throw e;
    }
    return path;
  }

  private static void refuseIfEnding() throws IOException {
    try {
      if (!isHooked) {
        Runtime.getRuntime()
            .addShutdownHook(new Thread(TemporaryFiles::removeAll, "remove temporary files"));
        isHooked = true;
      }
    } catch (IllegalStateException e) {
      isEnding = true;
    }
    if (isEnding) {
      throw new IOException("interrupted");
    }
  }

  private static FileChannel lock(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(
            file,
            Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
            mode(file, "rw-------"));
    boolean isLocked;
    try {
      isLocked = channel.tryLock() != null;
    } catch (IOException e) {
      isLocked = false; // this file system has no locks
    }
    if (!isLocked) {
      Files.deleteIfExists(file); // without a lock file, no other run removes anything
    }
    return channel;
  }

  /** Removes the temporary files that killed runs of this user have left in a folder. */
  public static synchronized void removeAbandoned(Path folder) {
    try {
      List<Path> locks = locksOfOtherRuns(folder);
      if (locks.isEmpty()) {
        return;
      }
      // A container's user may have no name, so a new file shows who this user is.
      Path probe = Files.createTempFile(folder, ".logdiff-", ".owner");
      UserPrincipal user = Files.getOwner(probe);
      Files.delete(probe);
      locks.forEach(lock -> removeIfAbandoned(lock, user));
    } catch (IOException | DirectoryIteratorException e) {
      return; // a folder that cannot be listed or written to is left as it is
    }
  }

  /** Closing a second channel to one of this run's own lock files would release that lock. */
  private static List<Path> locksOfOtherRuns(Path folder) throws IOException {
    List<Path> locks = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (name.endsWith(LOCK)
            && name.matches(LOCK_NAME)
            && LOCKS.keySet().stream().noneMatch(own -> lockOf(own).endsWith(name))
            && Files.isRegularFile(entry, LinkOption.NOFOLLOW_LINKS)) {
          locks.add(entry);
        }
      }
    }
    return locks;
  }

  private static void removeIfAbandoned(Path lock, UserPrincipal user) {
    String name = lock.getFileName().toString();
    Path path = lock.resolveSibling(name.substring(0, name.length() - LOCK.length()));
    try (FileChannel channel =
        FileChannel.open(lock, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
      if (belongsTo(lock, user) && channel.tryLock() != null && belongsTo(path, user)) {
        if (removeTree(path)) {
          Files.deleteIfExists(lock);
        }
      }
    } catch (IOException | OverlappingFileLockException e) {
      return; // it is another user's, or another run is removing it
    }
  }

  private static boolean belongsTo(Path path, UserPrincipal user) throws IOException {
    return Files.notExists(path, LinkOption.NOFOLLOW_LINKS)
        || Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(user);
  }

  /**
   * Removes one with all that is in it, if it is still there. If something cannot be removed, the
   * lock file stays, so that later runs try again.
   */
  public static synchronized void remove(Path path) {
    boolean isGone = removeTree(path);
    try (FileChannel lock = LOCKS.remove(path)) {
      if (lock != null && isGone) {
        Files.deleteIfExists(lockOf(path));
      }
    } catch (IOException e) {
      return; // the next run removes the lock file
    }
  }

  /** Returns whether it is gone. */
  private static boolean removeTree(Path path) {
    for (int i = 0; i < TRIES && !Files.notExists(path, LinkOption.NOFOLLOW_LINKS); i++) {
      removeWhatCanBe(path);
    }
    return Files.notExists(path, LinkOption.NOFOLLOW_LINKS);
  }

  /** One file that resists must not keep the fetched records beside it. */
  private static void removeWhatCanBe(Path path) {
    try {
      if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
        List<Path> entries;
        try (Stream<Path> listed = Files.list(path)) {
          entries = listed.toList();
        }
        entries.forEach(TemporaryFiles::removeWhatCanBe);
      }
      Files.deleteIfExists(path);
    } catch (IOException | UncheckedIOException e) {
      return; // the caller sees what is left
    }
  }

  private static synchronized void removeAll() {
    isEnding = true;
    List.copyOf(LOCKS.keySet()).forEach(TemporaryFiles::remove);
  }

  private static Path lockOf(Path path) {
    return path.resolveSibling(path.getFileName() + LOCK);
  }
}
