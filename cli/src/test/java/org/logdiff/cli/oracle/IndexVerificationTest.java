package org.logdiff.cli.oracle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.storage.internals.log.CorruptIndexException;
import org.apache.kafka.tools.DumpLogSegments;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.CheckLevel;
import org.logdiff.analysis.check.CheckReport;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.format.batch.SegmentScanner;
import org.logdiff.format.batch.Span;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;

/**
 * Whatever Kafka's dump tool says of an index with {@code --verify-index-only} or {@code
 * --index-sanity-check}, {@code check} says too; but for what the pages of the findings tell and
 * explain, the {@link Disagreement}s.
 */
@Tag(Effort.SLOW)
class IndexVerificationTest {
  private static final String CLOSED = "foo-0/00000000000000000148.";
  private static final Pattern OFFSET_MISMATCH =
      Pattern.compile("  Index offset: (-?[0-9]+), log offset: (-?[0-9]+)");
  private static final Pattern TIME_MISMATCH =
      Pattern.compile("  Index timestamp: (-?[0-9]+), log timestamp: (-?[0-9]+)");
  private static final Pattern NOT_FOUND =
      Pattern.compile("Indexed offset: (-?[0-9]+), found log offset: (-?[0-9]+)");

  /** Where the tool complains and is wrong. */
  private enum Disagreement {
    /** The entry's offset lies in its batch, or behind, as older brokers and cleaners note it. */
    NOT_THE_LAST_OF_ITS_BATCH,
    /** It takes the first slot of an index without entries, all zero, for an entry. */
    NO_ENTRY,
    /** Brokers of 0.10 note times of their own for messages of magic 0, which have none. */
    NO_TIMESTAMPS_IN_THE_LOG,
    /** It takes the zeros at the end of an active index for entries that step back. */
    PREALLOCATED
  }

  @TempDir Path scratch;

  @Test
  @ResourceLock(Resources.SYSTEM_OUT)
  @ResourceLock(Resources.SYSTEM_ERR)
  void ofIndexesOfEverySample() throws IOException {
    Map<Disagreement, Integer> disagreements = new TreeMap<>();
    int indexes = 0;
    for (Sample sample : Samples.all()) {
      Path copy = scratch.resolve(sample.name());
      KafkaDump.copy(sample.brokers().get(0), copy);
      for (Path index : indexes(copy)) {
        compare(index, disagreements);
        indexes++;
      }
    }
    assertTrue(indexes > 300, "indexes: " + indexes);
    assertEquals(
        EnumSet.complementOf(EnumSet.of(Disagreement.NOT_THE_LAST_OF_ITS_BATCH)),
        disagreements.keySet(),
        disagreements::toString);
  }

  private static List<Path> indexes(Path broker) throws IOException {
    try (Stream<Path> files = Files.walk(broker, 2)) {
      return files
          .filter(f -> f.toString().matches(".*/[0-9]{20}\\.(index|timeindex)"))
          .sorted()
          .toList();
    }
  }

  /** Each eleventh bit of an offset and a time index, and each fifth length. */
  @Test
  @ResourceLock(Resources.SYSTEM_OUT)
  @ResourceLock(Resources.SYSTEM_ERR)
  void ofDamagedOnes() throws IOException {
    Path broker = scratch.resolve("kafka3");
    KafkaDump.copy(Samples.named("healthy").broker("kafka3"), broker);
    Map<Disagreement, Integer> disagreements = new TreeMap<>();
    int found = 0;
    for (String ending : List.of("index", "timeindex")) {
      Path index = broker.resolve(CLOSED + ending);
      byte[] whole = Files.readAllBytes(index);
      for (int bit = 0; bit < 8 * whole.length; bit += 11) {
        byte[] flipped = whole.clone();
        flipped[bit / 8] ^= (byte) (1 << bit % 8);
        Files.write(index, flipped);
        found += compare(index, disagreements) ? 1 : 0;
      }
      for (int length = 1; length < whole.length; length += 5) {
        Files.write(index, Arrays.copyOf(whole, length));
        found += compare(index, disagreements) ? 1 : 0;
      }
      Files.write(index, whole);
    }
    assertTrue(found > 150, "found by the tool: " + found);
    assertEquals(Set.of(Disagreement.NOT_THE_LAST_OF_ITS_BATCH), disagreements.keySet());
  }

  /** Whether the tool complains. */
  private static boolean compare(Path index, Map<Disagreement, Integer> disagreements)
      throws IOException {
    List<String> complaints = complaints(index);
    if (complaints.isEmpty() || isTold(index)) {
      return !complaints.isEmpty();
    }
    for (String complaint : complaints) {
      Disagreement disagreement = disagreement(index, complaint);
      assertTrue(disagreement != null, () -> "not told of " + index + ": " + complaint);
      disagreements.merge(disagreement, 1, Integer::sum);
    }
    return true;
  }

  private static List<String> complaints(Path index) throws IOException {
    List<String> complaints = new ArrayList<>();
    for (String how : List.of("--verify-index-only", "--index-sanity-check")) {
      try {
        said(how, "--files", index.toString())
            .lines()
            .filter(line -> !line.startsWith("Dumping "))
            .filter(line -> !line.startsWith("Mismatches in "))
            .filter(line -> !line.startsWith("Found timestamp mismatch in "))
            .filter(line -> !line.startsWith("The following indexed offsets are not found in "))
            .filter(line -> !line.startsWith("Found out of order timestamp in "))
            .filter(line -> !line.endsWith(" passed sanity check."))
            .filter(line -> !line.endsWith(" is empty."))
            .forEach(complaints::add);
      } catch (CorruptIndexException e) {
        complaints.add(e.getMessage());
      } catch (RuntimeException e) {
        complaints.add(e.toString());
      }
    }
    return complaints;
  }

  /** What the tool prints; its complaints go to standard error. */
  private static String said(String... arguments) throws IOException {
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    PrintStream out = System.out;
    PrintStream err = System.err;
    PrintStream both = KafkaDump.ofThisThread(said, out);
    System.setOut(both);
    System.setErr(both);
    try {
      DumpLogSegments.main(arguments);
    } finally {
      both.flush();
      System.setOut(out);
      System.setErr(err);
    }
    return said.toString(StandardCharsets.UTF_8);
  }

  /** Whether {@code check} has a finding about the index. */
  private static boolean isTold(Path index) {
    CheckReport report =
        Checkup.run(
            new CheckRequest(
                List.of(List.of(index)),
                List.of(),
                List.of(),
                CheckLevel.NORMAL,
                GivenConfig.NONE,
                1,
                false),
            Progress.NONE);
    assertEquals(List.of(), report.failures());
    return report.partitions().stream().anyMatch(p -> !p.findings().isEmpty());
  }

  private static Disagreement disagreement(Path index, String complaint) throws IOException {
    byte[] bytes = Files.readAllBytes(index);
    int entryBytes = index.toString().endsWith(".timeindex") ? 12 : 8;
    boolean isFirstZero = isZero(bytes, 0, entryBytes);
    Matcher offset = OFFSET_MISMATCH.matcher(complaint);
    if (offset.matches()) {
      return isFirstZero
          ? Disagreement.NO_ENTRY
          : isAtOrAboveItsBatch(index, Long.parseLong(offset.group(1)))
              ? Disagreement.NOT_THE_LAST_OF_ITS_BATCH
              : null;
    }
    Matcher time = TIME_MISMATCH.matcher(complaint);
    Matcher notFound = NOT_FOUND.matcher(complaint);
    if (isFirstZero && (time.matches() || notFound.matches() || isOfNoBatch(complaint))) {
      return Disagreement.NO_ENTRY;
    }
    if (time.matches() && time.group(2).equals("-1")) {
      return Disagreement.NO_TIMESTAMPS_IN_THE_LOG;
    }
    if (notFound.matches()
        && isInBatch(index, Long.parseLong(notFound.group(1)), Long.parseLong(notFound.group(2)))) {
      return Disagreement.NOT_THE_LAST_OF_ITS_BATCH;
    }
    boolean endsInZero = isZero(bytes, bytes.length - entryBytes, bytes.length);
    return endsInZero && isActive(index) && complaint.contains("orrupt")
        ? Disagreement.PREALLOCATED
        : null;
  }

  /** It looks for the batch of that entry and there is none. */
  private static boolean isOfNoBatch(String complaint) {
    return complaint.startsWith("java.util.NoSuchElementException");
  }

  private static boolean isZero(byte[] bytes, int from, int to) {
    for (int i = Math.max(0, from); i < Math.min(to, bytes.length); i++) {
      if (bytes[i] != 0) {
        return false;
      }
    }
    return bytes.length > 0;
  }

  private static boolean isActive(Path index) throws IOException {
    try (Stream<Path> files = Files.list(index.getParent())) {
      String last =
          files
              .map(f -> f.getFileName().toString())
              .filter(name -> name.endsWith(".log"))
              .max(String::compareTo)
              .orElseThrow();
      return index.getFileName().toString().startsWith(last.substring(0, 20));
    }
  }

  /** As of the entry with that offset: a reader that begins at its batch misses nothing. */
  private static boolean isAtOrAboveItsBatch(Path index, long offset) throws IOException {
    ByteBuffer entries = ByteBuffer.wrap(Files.readAllBytes(index));
    while (entries.remaining() >= 8) {
      long entryOffset = base(index) + entries.getInt();
      int position = entries.getInt();
      if (entryOffset == offset) {
        return batches(index).stream()
            .anyMatch(b -> b.position() == position && b.header().baseOffset() <= offset);
      }
    }
    return false;
  }

  /** Whether it is an offset of the batch that ends with another. */
  private static boolean isInBatch(Path index, long offset, long last) throws IOException {
    return batches(index).stream()
        .anyMatch(b ->
            b.header().lastOffset() == last && b.header().baseOffset() <= offset && offset <= last);
  }

  private static long base(Path index) {
    return LogFileName.parse(index.getFileName().toString()).offset().orElseThrow();
  }

  private static List<Span.Batch> batches(Path index) throws IOException {
    long base = base(index);
    Path log = index.resolveSibling(LogFileName.of(LogFileName.Kind.LOG, base).toString());
    try (ReadOnlyFile file = ReadOnlyFile.open(log)) {
      return SegmentScanner.scan(file, base).stream()
          .filter(Span.Batch.class::isInstance)
          .map(Span.Batch.class::cast)
          .toList();
    }
  }
}
