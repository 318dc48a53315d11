package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.logdiff.format.checkpoint.CleanShutdownMarker;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.checkpoint.OffsetCheckpoint;
import org.logdiff.samples.Samples;

/**
 * One partition of a captured broker, stopped cleanly or not, with one or two things done to its
 * files.
 */
final class ChangedLogDir {
  private static final List<String> SAMPLES =
      List.of(
          "healthy",
          "healthy-transactions-tv2",
          "healthy-transactions-tv0",
          "lost-tombstone",
          "behind",
          "not-compacted",
          "half-cleaned-abort",
          "stuck-lso-tv2-killed");
  private static final List<String> FOREIGN =
      List.of(
          "lost+found/",
          "foo-0.bak/",
          "notes.txt",
          "foo-0/notes.txt",
          "foo-0/dump.log",
          "foo-0/old.index",
          "foo-0/old.snapshot",
          "foo-0/backup/");

  final List<String> changes = new ArrayList<>();
  final Path source;
  private final Random random;
  private final Path logDir;

  ChangedLogDir(long seed, Path logDir) throws IOException {
    this.logDir = logDir;
    random = new Random(new Random(seed).nextLong());
    String sample = any(SAMPLES);
    source = Samples.named(sample).broker("kafka2");
    changes.add(sample);
    Files.createDirectories(logDir.resolve("foo-0"));
    for (Path file : files(source, "")) {
      Files.copy(file, logDir.resolve(source.relativize(file)));
    }
    stop();
    if (random.nextInt(5) == 0) {
      changes.add("no indexes"); // as in a copy that leaves them out
      for (Path index : files(logDir, ".index")) {
        Files.delete(index);
      }
    }
    for (int i = random.nextBoolean() ? 2 : 1; i > 0; i--) {
      change();
    }
  }

  private void stop() throws IOException {
    // Without its last segments, a larger one with entries in its index is the active one.
    List<Path> logs = files(logDir, ".log");
    for (Path log :
        logs.subList(
            random.nextBoolean() ? logs.size() : 1 + random.nextInt(logs.size()), logs.size())) {
      Files.delete(log);
    }
    Path marker = logDir.resolve(CleanShutdownMarker.FILE_NAME);
    Files.deleteIfExists(marker);
    if (random.nextBoolean()) {
      Files.createFile(marker);
      changes.add("clean");
    } else if (random.nextBoolean()) {
      store(OffsetCheckpoint.Kind.RECOVERY_POINT);
    }
  }

  private void change() throws IOException {
    String ending =
        any(
            List.of(
                ".log",
                ".log",
                ".log",
                ".index",
                ".timeindex",
                ".txnindex",
                ".snapshot",
                "offset-checkpoint",
                "epoch-checkpoint",
                ".metadata"));
    List<Path> files = files(logDir, ending);
    if (files.isEmpty() || random.nextInt(12) == 0) {
      changeLogDir();
      return;
    }
    changes.add(new FileChanges(random).toOneOf(files));
  }

  private void changeLogDir() throws IOException {
    int act = random.nextInt(10);
    if (act < 4) {
      store(OffsetCheckpoint.Kind.LOG_START);
    } else if (act == 4) {
      changes.add("no meta.properties");
      Files.deleteIfExists(logDir.resolve(MetaProperties.FILE_NAME));
    } else {
      String name = any(FOREIGN);
      changes.add(name);
      if (name.endsWith("/")) {
        Files.createDirectories(logDir.resolve(name));
      } else {
        Files.writeString(logDir.resolve(name), "text");
      }
    }
  }

  private void store(OffsetCheckpoint.Kind kind) throws IOException {
    int offset = random.nextInt(any(List.of(1, 20, 700)));
    changes.add(kind + " " + offset);
    Files.writeString(logDir.resolve(kind.fileName()), "0\n1\nfoo 0 " + offset + "\n");
  }

  static List<Path> files(Path logDir, String ending) throws IOException {
    try (Stream<Path> all =
        Stream.concat(Files.list(logDir), Files.list(logDir.resolve("foo-0")))) {
      return all.filter(file -> Files.isRegularFile(file) && file.toString().endsWith(ending))
          .sorted()
          .toList();
    }
  }

  private <T> T any(List<T> among) {
    return among.get(random.nextInt(among.size()));
  }
}
