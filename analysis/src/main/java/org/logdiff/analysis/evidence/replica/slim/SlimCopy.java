package org.logdiff.analysis.evidence.replica.slim;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.Function;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.privacy.MarkedNames;
import org.logdiff.format.privacy.Shown;

/** The slim copy of one log dir, verified against its manifest. Serves several threads. */
public final class SlimCopy {
  /**
   * What the copy has beside the broker's files. No broker starts with a directory of this name in
   * its log dir.
   */
  public static final String DIRECTORY = "logdiff.slim";

  /**
   * In each partition directory, should somebody move one: no broker loads a log whose name is no
   * offset.
   */
  public static final String GUARD = "SLIM_COPY_NO_BACKUP.log";

  public static final String MANIFEST = DIRECTORY + "/manifest.json";
  public static final String MANIFEST_HASH = DIRECTORY + "/manifest.xxh3";
  public static final String CHECK = DIRECTORY + "/check.json";
  public static final String START = DIRECTORY + "/start.json";

  /** Of a result with its names marked, for redaction. It is empty if the result has no names. */
  public static final String MARKED_SUFFIX = ".marked";

  public static final String SPANS_SUFFIX = ".spans";
  public static final String WARNING =
      "values are hashes. It is not a backup, and no broker starts on it";
  private static final int LONGEST_FILE_BYTES = 1 << 30;

  private final EvidenceView view;
  private final Path root;
  private final SlimManifest manifest;
  private final Map<Object, SoftReference<Object>> loaded = new HashMap<>();

  private SlimCopy(EvidenceView view, Path root, SlimManifest manifest) {
    this.view = view;
    this.root = root;
    this.manifest = manifest;
  }

  /**
   * @param root absolute
   * @throws IOException if it is not as it was collected; the message says why and what to do
   */
  static SlimCopy verified(EvidenceView view, Path root) throws IOException {
    if (view.describe(root.resolve(MANIFEST_HASH)) == null) {
      throw refusal("is cut short: its manifest is missing");
    }
    byte[] block = new byte[1 << 17];
    if (!new String(view.readAll(root.resolve(MANIFEST_HASH), 1024), StandardCharsets.US_ASCII)
        .equals(hashOf(view, root.resolve(MANIFEST), block))) {
      throw refusal("is truncated or was changed: its manifest is damaged");
    }
    SlimManifest manifest =
        SlimJson.read(
            view.readAll(root.resolve(MANIFEST), LONGEST_FILE_BYTES),
            SlimManifest.class,
            Function.identity(),
            null);
    if (manifest.version() != SlimManifest.VERSION) {
      throw new IOException(
          "this slim copy has version " + manifest.version() + "; read it with a later logdiff");
    }
    SlimCopy copy = new SlimCopy(view, root, manifest);
    Set<String> missing = new TreeSet<>(manifest.files().keySet());
    copy.verify(root, missing, block);
    if (!missing.isEmpty()) {
      throw refusal(
          "lacks "
              + Shown.foreign(missing.iterator().next(), "a file")
              + (missing.size() > 1 ? " and " + (missing.size() - 1) + " more" : ""));
    }
    return copy;
  }

  private void verify(Path directory, Set<String> missing, byte[] block) throws IOException {
    for (DirectoryEntry entry : view.list(directory)) {
      String name = nameOf(entry.path());
      if (entry.isDirectory()) {
        verify(entry.path(), missing, block);
      } else if (missing.remove(name)
          ? !manifest.files().get(name).xxh3().equals(hashOf(view, entry.path(), block))
          : LogFileName.parse(entry.name()).kind() != LogFileName.Kind.UNRECOGNISED) {
        throw refusal(
            "is not as it was collected: "
                + Shown.foreign(name, "a file")
                + " was changed or added, or is another broker's");
      }
    }
  }

  private static IOException refusal(String what) {
    return new IOException(
        "this slim copy " + what + "; copy the archive again, or run logdiff collect again");
  }

  private static String hashOf(EvidenceView view, Path path, byte[] block) throws IOException {
    HashStream64 hash = Hashing.xxh3_64().hashStream();
    try (ReadOnlyFile file = view.open(path)) {
      for (long at = 0; at < file.sizeBytes(); at += block.length) {
        hash.putBytes(block, 0, file.read(block, 0, block.length, at));
      }
    }
    return HexFormat.of().toHexDigits(hash.getAsLong());
  }

  public SlimManifest manifest() {
    return manifest;
  }

  private PartitionSelection selection() {
    return new PartitionSelection(
        manifest.selection().partitions(), manifest.selection().topicGlobs());
  }

  /** Whether only some of the broker's partitions were collected. */
  public boolean isPartial() {
    return !selection().takesAll();
  }

  /** Whether a partition was not asked for, and may be cut down to what others need of it. */
  public boolean isOnlyWitness(TopicPartition partition) {
    return !selection().takes(partition);
  }

  /** Whether the keys are hashed with a secret. */
  public boolean isRedacted() {
    return manifest.secretCheck() != null;
  }

  /** Where a position of one of its logs is in the original; empty if that is not known. */
  public Optional<Long> originalPosition(Path log, long position) {
    try {
      return spansOf(log).map(spans -> spans.toOriginal(position));
    } catch (IOException e) {
      throw new UncheckedIOException(e); // it was verified a moment ago
    }
  }

  /** The bytes that a stretch of one of its logs has in the original. */
  public long originalLength(Path log, long position, long length) {
    return originalPosition(log, position)
        .map(from -> originalPosition(log, position + length).orElseThrow() - from)
        .orElse(length);
  }

  /** What every report says of it. */
  public String remark() {
    return "a slim copy of "
        + Shown.path(manifest.logDir())
        + " ("
        + selection().inWords()
        + "), collected at "
        + Instant.ofEpochSecond(manifest.collectedAtMs() / 1000)
        + ": "
        + (manifest.secretCheck() == null ? "" : "keys and ")
        + WARNING;
  }

  /** Where a file or directory of the copy lies on its broker. */
  public Path originalOf(Path path) {
    return Path.of(manifest.logDir()).resolve(nameOf(path));
  }

  Optional<SlimManifest.Entry> entryOf(Path file) {
    return Optional.ofNullable(manifest.files().get(nameOf(file)));
  }

  /** Empty for a file whose positions are not known, as of a witness that was cut down. */
  private Optional<SpanMap> spansOf(Path log) throws IOException {
    String name = DIRECTORY + "/" + nameOf(log) + SPANS_SUFFIX;
    return manifest.files().containsKey(name)
        ? Optional.of(load(name, name, SpanMap.class, SpanMap::new))
        : Optional.empty();
  }

  /**
   * A result that was worked out on the broker.
   *
   * @param logDir under which the paths in it are to appear
   */
  public <S, T> T quoted(
      String name, Class<S> stored, Function<S, T> mapping, Class<T> type, Path logDir)
      throws IOException {
    SlimJson.Move move = new SlimJson.Move(Path.of(manifest.logDir()), logDir);
    return load(
        List.of(name, logDir, Shown.naming()),
        name,
        type,
        json ->
            SlimJson.read(Shown.isPlain() ? json : redacted(name, json), stored, mapping, move));
  }

  private byte[] redacted(String name, byte[] plain) throws IOException {
    if (!manifest.files().containsKey(name + MARKED_SUFFIX)) {
      return SlimJson.rewritten(plain, UnmarkedSentences::ofField);
    }
    byte[] marked = view.readAll(root.resolve(name + MARKED_SUFFIX), LONGEST_FILE_BYTES);
    return marked.length == 0
        ? plain
        : SlimJson.rewritten(marked, (field, text) -> MarkedNames.shown(text));
  }

  private interface Decoder<T> {
    T decode(byte[] bytes) throws IOException;
  }

  private synchronized <T> T load(Object key, String name, Class<T> type, Decoder<T> decoder)
      throws IOException {
    Object value = loaded.containsKey(key) ? loaded.get(key).get() : null;
    if (value == null) {
      value = decoder.decode(view.readAll(root.resolve(name), LONGEST_FILE_BYTES));
      loaded.put(key, new SoftReference<>(value));
    }
    return type.cast(value);
  }

  /** The manifest has slashes, on Windows too. */
  private String nameOf(Path path) {
    StringJoiner name = new StringJoiner("/");
    root.relativize(path.toAbsolutePath().normalize()).forEach(part -> name.add(part.toString()));
    return name.toString();
  }
}
