package org.logdiff.repair.run;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Lets one repair of a cluster run at a time, because two would take each other's rebuild for an
 * interrupted one. The operating system releases the lock when the process ends, also after a kill.
 */
record StateLock(FileChannel file) {
  static StateLock take(Path directory) throws IOException {
    FileChannel file =
        FileChannel.open(
            directory.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (file.tryLock() != null) {
        return new StateLock(file);
      }
    } catch (OverlappingFileLockException _) {
      // Another run in this process has the lock.
    }
    file.close();
    throw new Stop(
        "another process repairs this cluster already, with the state in %s. Let that run end, and run this again."
            .formatted(directory));
  }

  /** The file stays, because a run that has just opened it would lock a deleted file. */
  void release() throws IOException {
    file.close();
  }
}
