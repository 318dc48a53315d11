package org.logdiff.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.SegmentFiles;

/** Takes away from a copy of a sample what people leave out when they collect evidence. */
final class Omissions {
  /** Later than every sample. */
  private static final FileTime COPIED_AT = FileTime.fromMillis(4_000_000_000_000L);

  private static final String FEWER_REPLICAS =
      "\\d+ of \\d+ replicas|not compared|more replicas than these";

  /**
   * @param paths of what belongs to it, below a log dir
   * @param words by which a report names it
   * @param ownErrors of a broker that lacks it
   */
  private record Kind(String paths, String words, List<String> ownErrors) {
    Kind(String paths, String words, String... ownErrors) {
      this(paths, words, List.of(ownErrors));
    }
  }

  private static final List<Kind> KINDS =
      List.of(
          new Kind(".*\\.(index|timeindex)", "indexes"),
          new Kind(".*\\.txnindex", "indexes", "transaction-index-missing-entry"),
          new Kind(".*index", "indexes"),
          new Kind(".*\\.snapshot", "snapshots"),
          new Kind(
              ".*/leader-epoch-checkpoint",
              "leader-epoch-checkpoint",
              "leader-epoch-checkpoint-mismatch"),
          new Kind(".*/partition.metadata", "partition.metadata|topic id", "start-loses-records"),
          new Kind(
              ".*/[^/]*(?<!\\.log)",
              "indexes|snapshots|leader-epoch-checkpoint",
              "start-loses-records"),
          new Kind("[^/]*-checkpoint", "checkpoint"),
          new Kind("cleaner-offset-checkpoint", "cleaner-offset-checkpoint"),
          new Kind("replication-offset-checkpoint", "replication-offset-checkpoint"),
          new Kind("\\.kafka_cleanshutdown", "clean shutdown"),
          new Kind("meta.properties", "meta.properties|" + FEWER_REPLICAS, "broker-does-not-start"),
          new Kind("__cluster_metadata-0", "__cluster_metadata"),
          new Kind("__transaction_state-\\d+", "__transaction_state", "start-loses-records"),
          new Kind("__consumer_offsets-\\d+", "__consumer_offsets", "start-loses-records"),
          new Kind("__[^/]*", "__[a-z]", "start-loses-records"));

  private final Random random;
  private final String partition;
  private final List<Path> brokers;
  private final List<String> done = new ArrayList<>();
  private final List<String> words = new ArrayList<>();
  private final Set<String> ownErrors = new HashSet<>();

  /**
   * @param brokers are changed
   */
  Omissions(List<Path> brokers, String partition, Random random) {
    this.brokers = new ArrayList<>(brokers);
    this.partition = partition;
    this.random = random;
  }

  /** Makes at least one, and returns what is left to give to a command. */
  List<Path> make() throws IOException {
    while (done.isEmpty()) {
      if (random.nextInt(4) == 0) {
        replica();
      }
      for (int kinds = random.nextInt(3); kinds > 0; kinds--) {
        kind();
      }
      if (random.nextInt(3) == 0) {
        segment(); // after the kinds, so that its trace remains
      }
      if (random.nextInt(8) == 0) {
        cutArchive();
      }
    }
    return brokers;
  }

  /** Finds, in a report, the words for any of them. */
  String words() {
    return String.join("|", words);
  }

  /**
   * The errors that would be right if the broker itself lacked what was left out. No file tells a
   * broker that has lost them from such a copy.
   */
  Set<String> ownErrors() {
    return ownErrors;
  }

  @Override
  public String toString() {
    return String.join("; ", done);
  }

  private void did(String what, String inWords) {
    done.add(what);
    words.add(inWords);
  }

  private <T> T anyOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private void replica() throws IOException {
    Path broker = anyOf(brokers);
    if (random.nextBoolean()) {
      brokers.remove(broker);
      did("without " + broker.getFileName(), FEWER_REPLICAS);
    } else if (remove(broker, partition.replace(".", "\\."))) {
      did("without " + broker.getFileName() + "/" + partition, FEWER_REPLICAS);
      ownErrors.add("start-loses-records");
    }
  }

  private void kind() throws IOException {
    List<Path> from = random.nextBoolean() ? brokers : List.of(anyOf(brokers));
    String where = from.size() > 1 ? " on all" : " on " + from.get(0).getFileName();
    if (random.nextInt(KINDS.size()) == 0) {
      for (Path broker : from) {
        for (Path path : below(broker)) {
          Files.setLastModifiedTime(path, COPIED_AT);
        }
      }
      did("without file times" + where, "file times");
      return;
    }
    Kind kind = anyOf(KINDS);
    boolean isAny = false;
    for (Path broker : from) {
      isAny |= remove(broker, kind.paths);
    }
    if (isAny) {
      did("without " + kind.paths + where, kind.words);
      ownErrors.addAll(kind.ownErrors);
    }
  }

  /** Its indexes are the trace; of the first and the last a checkpoint can be it instead. */
  private void segment() throws IOException {
    Path broker = anyOf(brokers);
    Path directory = broker.resolve(partition);
    List<SegmentFiles> segments =
        PartitionDirectory.list(directory).map(PartitionDirectory::segments).orElse(List.of());
    if (segments.size() < 2) {
      return;
    }
    int i = random.nextInt(segments.size());
    String base = "%020d".formatted(segments.get(i).baseOffset());
    boolean hasCheckpoint =
        i == 0
            ? Files.exists(directory.resolve("leader-epoch-checkpoint"))
                && Files.exists(broker.resolve("log-start-offset-checkpoint"))
            : i == segments.size() - 1
                && segments.get(i).log().sizeBytes() > 0
                && Files.exists(broker.resolve(".kafka_cleanshutdown"))
                && Files.exists(broker.resolve("replication-offset-checkpoint"));
    boolean isWhole = hasCheckpoint && random.nextBoolean();
    if (isWhole || Files.exists(directory.resolve(base + ".index"))) {
      String files = base + (isWhole ? ".(log|.*index)" : ".log");
      remove(directory, files);
      did("without " + broker.getFileName() + "/" + partition + "/" + files, "missing|behind");
      ownErrors.addAll(List.of("missing-segment", "start-loses-records"));
    }
  }

  private void cutArchive() throws IOException {
    Path broker = anyOf(brokers);
    boolean isCompressed = random.nextBoolean();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    OutputStream out = isCompressed ? new GZIPOutputStream(bytes) : bytes;
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(out)) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_GNU);
      for (Path file : below(broker).stream().filter(Files::isRegularFile).toList()) {
        // Running brokers preallocate indexes; such an archive is never read to its end.
        byte[] content = Files.size(file) < 1 << 20 ? Files.readAllBytes(file) : new byte[0];
        TarArchiveEntry entry = new TarArchiveEntry(broker.getParent().relativize(file).toString());
        entry.setSize(content.length);
        entry.setModTime(0);
        tar.putArchiveEntry(entry);
        tar.write(content);
        tar.closeArchiveEntry();
      }
    }
    int length = random.nextInt(bytes.size());
    length -= random.nextBoolean() ? length % 512 : 0; // between two records of a tar
    Path archive = broker.resolveSibling(broker.getFileName() + (isCompressed ? ".tgz" : ".tar"));
    Files.write(archive, Arrays.copyOf(bytes.toByteArray(), length));
    brokers.set(brokers.indexOf(broker), archive);
    did(archive.getFileName() + " cut at " + length, "archive");
  }

  private static List<Path> below(Path directory) throws IOException {
    try (Stream<Path> all = Files.walk(directory)) {
      return all.sorted(Comparator.reverseOrder()).toList();
    }
  }

  /** Returns whether there was any. */
  static boolean remove(Path directory, String paths) throws IOException {
    boolean isAny = false;
    for (Path path : below(directory)) {
      if (directory.relativize(path).toString().matches("(" + paths + ")(/.*)?")) {
        Files.delete(path);
        isAny = true;
      }
    }
    return isAny;
  }
}
