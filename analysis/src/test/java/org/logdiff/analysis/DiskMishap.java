package org.logdiff.analysis;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.batch.SegmentScanner;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/**
 * What happens to one segment after a history: a field outside the checksum changes, or copying
 * breaks off within a batch.
 */
final class DiskMishap implements ComparedHistory.Change {
  private final Random random;
  private String replica;
  private String words = "";

  DiskMishap(long seed) {
    random = new Random(new Random(seed).nextLong());
  }

  /** The one that it has happened to; empty if that had no batch. */
  Optional<String> replica() {
    return Optional.ofNullable(replica);
  }

  @Override
  public void apply(List<Path> logDirs) throws IOException {
    Path logDir = any(logDirs);
    List<SegmentFiles> segments =
        PartitionDirectory.list(logDir.resolve("foo-0")).orElseThrow().segments().stream()
            .filter(files -> files.log().sizeBytes() > 0)
            .toList();
    int act = random.nextInt(3);
    int bit = 1 << random.nextInt(Byte.SIZE);
    if (segments.isEmpty()) {
      return;
    }
    SegmentFiles segment = any(segments);
    int at;
    try (ReadOnlyFile log = segment.log().open(EvidenceView.shared()).orElseThrow()) {
      at = (int) any(SegmentScanner.scan(log, segment.baseOffset())).position();
    }
    byte[] bytes = Files.readAllBytes(segment.log().path());
    switch (act) {
      case 0 -> bytes[at + Long.BYTES - 1] ^= (byte) bit;
      case 1 -> bytes[at + RecordBatchHeader.MAGIC_POSITION - 1] ^= (byte) bit;
      default -> bytes = Arrays.copyOf(bytes, at + 30);
    }
    Files.write(segment.log().path(), bytes);
    replica = logDir.getFileName().toString();
    words =
        " ("
            + replica
            + ", segment "
            + segment.baseOffset()
            + ", position "
            + at
            + ": "
            + List.of("base offset ^ " + bit, "leader epoch ^ " + bit, "cut").get(act)
            + ")";
  }

  @Override
  public String toString() {
    return words;
  }

  private <T> T any(List<T> choice) {
    return choice.get(random.nextInt(choice.size()));
  }
}
