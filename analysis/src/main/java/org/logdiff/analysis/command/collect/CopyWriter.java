package org.logdiff.analysis.command.collect;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.diagnosis.compare.evidence.FileDigest;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.replica.slim.SlimJson;
import org.logdiff.analysis.evidence.replica.slim.SlimManifest;
import org.logdiff.analysis.evidence.replica.slim.SpanMap;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.disk.ZeroTail;
import org.logdiff.format.index.OffsetIndex;
import org.logdiff.format.layout.LogFileName;

/** Writes the files of one log dir's slim copy, and lists them for its manifest. */
final class CopyWriter {
  private static final byte[] WARNING =
      ("This is a slim copy, made by logdiff collect: " + SlimCopy.WARNING + ".\n")
          .getBytes(StandardCharsets.UTF_8);
  private static final int LONGEST_SMALL_FILE_BYTES = 1 << 30;

  private final ArchiveSink archive;
  private final String root;
  private final long atMs;
  private final FileDigest sha256;
  private final BoundedBuffer buffer;
  private final SegmentSlimming slimming = new SegmentSlimming();
  private final Map<String, SlimManifest.Entry> files = new TreeMap<>();
  private long verbatimBytes;

  /**
   * Begins the copy, with the file by which one that is cut short is known for a slim one.
   *
   * @param root its name in the archive
   */
  CopyWriter(ArchiveSink archive, String root, long atMs, boolean withSha256, BoundedBuffer buffer)
      throws IOException {
    this.archive = archive;
    this.root = root;
    this.atMs = atMs;
    this.buffer = buffer;
    sha256 = withSha256 ? new FileDigest() : null;
    own(SlimCopy.DIRECTORY + "/README", WARNING);
  }

  Map<String, SlimManifest.Entry> files() {
    return files;
  }

  long verbatimBytes() {
    return verbatimBytes;
  }

  /**
   * @param progress takes how many bytes of its logs are done
   */
  void partition(OpenedDirectory directory, Treatment treatment, LongConsumer progress)
      throws IOException {
    String folder = directory.name().name() + "/";
    own(folder + SlimCopy.GUARD, WARNING);
    Map<String, OpenedDirectory.Opened> left = new HashMap<>();
    directory.files().forEach(file -> left.put(file.name().name(), file));
    long doneBytes = 0;
    for (OpenedDirectory.Opened file : directory.files()) {
      String name = file.name().name();
      if (left.remove(name) == null) {
        continue;
      }
      if (!OpenedDirectory.holdsBatches(file.name().kind())) {
        small(folder, file, directory.isAppendedTo(file));
        continue;
      }
      long before = doneBytes;
      byte[] spans = log(folder + name, file, treatment, bytes -> progress.accept(before + bytes));
      OpenedDirectory.Opened index = left.remove(name.replace(".log", ".index"));
      if (index != null) {
        index(
            folder + index.name(),
            index,
            contentOf(index, directory.isAppendedTo(index)),
            new SpanMap(spans));
      }
      doneBytes += file.file().sizeBytes();
      progress.accept(doneBytes);
    }
  }

  /** Copies a file that holds no records. */
  void small(String folder, OpenedDirectory.Opened file) throws IOException {
    small(folder, file, false);
  }

  private void small(String folder, OpenedDirectory.Opened file, boolean isAppendedTo)
      throws IOException {
    byte[] bytes = contentOf(file, isAppendedTo);
    add(folder + file.name(), bytes.length, file, out -> out.write(bytes));
  }

  /** Adds a file that the original does not have. */
  void own(String name, byte[] bytes) throws IOException {
    add(name, bytes.length, null, out -> out.write(bytes));
  }

  void finish(SlimManifest manifest) throws IOException {
    own(SlimCopy.MANIFEST, SlimJson.write(manifest, UnaryOperator.identity()));
    own(
        SlimCopy.MANIFEST_HASH,
        files.get(SlimCopy.MANIFEST).xxh3().getBytes(StandardCharsets.US_ASCII));
  }

  private byte[] log(
      String name, OpenedDirectory.Opened log, Treatment treatment, LongConsumer progress)
      throws IOException {
    long baseOffset =
        log.name().kind() == LogFileName.Kind.LOG ? log.name().offset().orElseThrow() : 0;
    buffer.clear();
    SegmentSlimming.Result result =
        slimming.write(log.file(), baseOffset, treatment, buffer, progress);
    verbatimBytes += result.verbatimBytes();
    add(
        name,
        buffer.sizeBytes(),
        log,
        buffer.holdsAll()
            ? buffer::copyTo
            : out -> slimming.write(log.file(), baseOffset, treatment, out, progress));
    if (result.spans().length > 0) {
      own(SlimCopy.DIRECTORY + "/" + name + SlimCopy.SPANS_SUFFIX, result.spans());
    }
    return result.spans();
  }

  private void index(String name, OpenedDirectory.Opened index, byte[] bytes, SpanMap spans)
      throws IOException {
    if (bytes.length > 0) {
      own(SlimCopy.DIRECTORY + "/" + name, bytes);
    }
    ByteBuffer entries = ByteBuffer.wrap(bytes);
    for (int at = Integer.BYTES;
        at + Integer.BYTES <= bytes.length;
        at += OffsetIndex.ENTRY_SIZE_BYTES) {
      entries.putInt(at, (int) Math.min(Integer.MAX_VALUE, spans.toSlim(entries.getInt(at))));
    }
    add(name, bytes.length, index, out -> out.write(bytes));
  }

  /**
   * Without most of the zeros that brokers preallocate in an index. A broker may have trimmed it
   * since it was opened.
   */
  private static byte[] contentOf(OpenedDirectory.Opened opened, boolean isAppendedTo)
      throws IOException {
    ReadOnlyFile file = opened.file();
    if (file.sizeBytes() > LONGEST_SMALL_FILE_BYTES) {
      throw new IOException(
          file.path()
              + ": "
              + file.sizeBytes()
              + " bytes, far more than a broker writes there; leave this partition out");
    }
    int size = (int) file.sizeBytes();
    if (opened.name().kind() == LogFileName.Kind.OFFSET_INDEX
        || opened.name().kind() == LogFileName.Kind.TIME_INDEX) {
      OptionalLong end = isAppendedTo ? ZeroTail.presumedStart(file) : OptionalLong.empty();
      return ZeroTail.shortened(file, end.isPresent() ? end.getAsLong() : ZeroTail.start(file));
    }
    byte[] bytes = new byte[size];
    int read = file.read(bytes, 0, size, 0);
    return read == size ? bytes : Arrays.copyOf(bytes, read);
  }

  /**
   * @param original null if there is none
   */
  private void add(
      String name, long sizeBytes, OpenedDirectory.Opened original, ArchiveSink.Content content)
      throws IOException {
    HashStream64 hash = Hashing.xxh3_64().hashStream();
    long modifiedMs = original == null ? atMs : original.lastModifiedMs();
    archive.add(
        root + "/" + name,
        sizeBytes,
        modifiedMs,
        out ->
            content.to(
                new OutputStream() {
                  @Override
                  public void write(int b) throws IOException {
                    write(new byte[] {(byte) b}, 0, 1);
                  }

                  @Override
                  public void write(byte[] bytes, int from, int length) throws IOException {
                    hash.putBytes(bytes, from, length);
                    out.write(bytes, from, length);
                  }
                }));
    long originalBytes = original == null ? 0 : original.file().sizeBytes();
    files.put(
        name,
        new SlimManifest.Entry(
            HexFormat.of().toHexDigits(hash.getAsLong()),
            originalBytes,
            modifiedMs,
            sha256 == null || original == null
                ? null
                : sha256.of(
                    original.file(),
                    0,
                    Math.min(originalBytes, original.file().currentSizeBytes()))));
  }
}
