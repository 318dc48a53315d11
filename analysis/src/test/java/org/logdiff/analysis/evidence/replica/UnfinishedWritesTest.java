package org.logdiff.analysis.evidence.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.Mounts;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;

/** A file that its broker goes on writing is not damaged, and one that stays cut is. */
class UnfinishedWritesTest {
  private static final String LOG = "00000000000000000686.log";
  private static final String SNAPSHOT = "00000000000000000690.snapshot";

  @TempDir Path mountPoint;

  /** A partition directory in which one file is short until it has been opened. */
  private static final class Writer implements Mounts.Store {
    private final Map<String, byte[]> files = new HashMap<>();
    private final String written;
    private final boolean goesOn;
    private int size;

    Writer(String written, int size, boolean goesOn) throws IOException {
      files.put(LOG, bytesOf(LOG));
      files.put(SNAPSHOT, bytesOf(SNAPSHOT));
      this.written = written;
      this.size = size;
      this.goesOn = goesOn;
    }

    private byte[] visible(Path file) {
      String name = file.getFileName().toString();
      return name.equals(written) ? Arrays.copyOf(files.get(name), size) : files.get(name);
    }

    @Override
    public DirectoryEntry describe(Path path) {
      if (path.endsWith("foo-0")) {
        return new DirectoryEntry(path, true, 0, 0, "foo-0", false);
      }
      byte[] bytes = visible(path);
      return bytes == null
          ? null
          : new DirectoryEntry(path, false, bytes.length, 0, path.toString(), false);
    }

    @Override
    public List<DirectoryEntry> list(Path directory) {
      return files.keySet().stream().map(name -> describe(directory.resolve(name))).toList();
    }

    @Override
    public Mounts.Content open(Path file) {
      byte[] bytes = visible(file);
      if (goesOn && file.endsWith(written)) {
        size = files.get(written).length;
      }
      return new Mounts.Content() {
        @Override
        public int read(long position, byte[] into, int at, int length) {
          System.arraycopy(bytes, (int) position, into, at, length);
          return length;
        }

        @Override
        public void close() {}
      };
    }
  }

  private static byte[] bytesOf(String name) throws IOException {
    return Files.readAllBytes(Samples.named("healthy").brokers().get(0).resolve("foo-0/" + name));
  }

  private Replica open(Writer writer, List<NotExamined> notes) throws IOException {
    EvidenceView view = new EvidenceView();
    Path directory = mountPoint.resolve("foo-0");
    view.mount(directory, writer);
    ReplicaSource source =
        new ReplicaSource(
            "kafka1", LogDir.unknown(view, mountPoint), directory, new TopicPartition("foo", 0));
    return ReplicaOpener.open(source, notes, new ArrayList<>()).orElseThrow();
  }

  @Test
  void aLogEndsBeforeTheBatchThatIsBeingAppended() throws IOException {
    ByteBuffer log = ByteBuffer.wrap(bytesOf(LOG));
    for (int seed = 0; seed < Effort.of(20, 200); seed++) {
      int size = new Random(seed).nextInt(log.limit());
      int whole = 0;
      while (whole + 12 + log.getInt(whole + 8) <= size) {
        whole += 12 + log.getInt(whole + 8);
      }
      // The first bytes of a base offset are zeros, which cannot be told from preallocated space.
      if (size - whole < Long.BYTES) {
        continue;
      }
      for (boolean goesOn : List.of(true, false)) {
        try (Replica replica = open(new Writer(LOG, size, goesOn), new ArrayList<>())) {
          assertEquals(goesOn ? whole : size, replica.sizeBytes(), "cut at " + size);
        }
      }
    }
  }

  @Test
  void aSnapshotThatIsBeingWrittenIsReadAgain() throws IOException {
    for (int size = 0; size < bytesOf(SNAPSHOT).length; size += 7) {
      List<NotExamined> notes = new ArrayList<>();
      try (Replica replica = open(new Writer(SNAPSHOT, size, true), notes)) {
        assertEquals(List.of(), notes);
        assertEquals(1, replica.snapshots().size());
      }
      open(new Writer(SNAPSHOT, size, false), notes).close();
      assertFalse(notes.isEmpty());
    }
  }
}
