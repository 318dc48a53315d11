package org.logdiff.live;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.format.TopicPartition;

/** Counts what a fetch has on disk, and keeps that within a share of the disk's free space. */
public final class ScratchSpace {
  /** A replica's directory and its small files take a block each. */
  private static final long BYTES_PER_REPLICA = 24 << 10;

  /** The offset index that is written with a log takes less than this part of it. */
  private static final int LOG_BYTES_PER_INDEX_BYTE = 1024;

  private final FreeSpace disk;
  private final Rule rule;
  private final Map<TopicPartition, Map<Integer, Long>> held = new HashMap<>();
  private long usedBytes;
  private long roomBytes;

  /** Measures the bytes that are free on a disk. */
  interface FreeSpace {
    long bytes(long usedBytes) throws IOException;
  }

  /** A fetch has filled its share of the disk. */
  static final class FullException extends IOException {
    private static final long serialVersionUID = 1L;

    FullException(String message) {
      super(message);
    }
  }

  /** How much of the free space may be used. */
  public enum Rule {
    /** Temporary files leave half of the free space to other programs. */
    TEMPORARY(50, "half of the free space in TMPDIR", "set TMPDIR to a folder on a larger disk"),
    /** The same for replicas from which slim copies are made. */
    BESIDE_COPY(50, "half of the free space on the disk of --to", "choose a larger disk"),
    /** The replicas are the very copy that the user has asked for. */
    COPY(
        95,
        "95% of the free space on the disk of --to",
        "choose a larger disk, or select fewer partitions with --topic or --partition");

    private final int percent;
    private final String share;
    private final String wayOut;

    Rule(int percent, String share, String wayOut) {
      this.percent = percent;
      this.share = share;
      this.wayOut = wayOut;
    }
  }

  ScratchSpace(FreeSpace disk, Rule rule) throws IOException {
    this.disk = disk;
    this.rule = rule;
    measure();
  }

  public static ScratchSpace of(Path folder, Rule rule) throws IOException {
    FileStore disk = Files.getFileStore(folder);
    return new ScratchSpace(used -> disk.getUsableSpace(), rule);
  }

  /** Looks at the disk again, since other programs write to it too. */
  synchronized void measure() throws IOException {
    roomBytes = (long) ((disk.bytes(usedBytes) + (double) usedBytes) * rule.percent / 100);
  }

  /** The space that some replicas take on disk. */
  static long neededFor(long logBytes, int replicas) {
    return logBytes + logBytes / LOG_BYTES_PER_INDEX_BYTE + replicas * BYTES_PER_REPLICA;
  }

  synchronized long roomBytes() {
    return roomBytes;
  }

  synchronized long usedBytes() {
    return usedBytes;
  }

  /**
   * Takes note of how large a replica's copy is now.
   *
   * @throws FullException if the share of the disk is exceeded
   */
  synchronized void hold(TopicPartition partition, int node, long logBytes) throws FullException {
    long bytes = neededFor(logBytes, 1);
    Long before = held.computeIfAbsent(partition, any -> new HashMap<>()).put(node, bytes);
    usedBytes += bytes - (before == null ? 0 : before);
    if (usedBytes > roomBytes) {
      throw new FullException(limit() + "; " + rule.wayOut);
    }
  }

  /** Takes note that only the copies of some of a partition's replicas are left. */
  synchronized void keepOnly(TopicPartition partition, Set<Integer> nodes) {
    Map<Integer, Long> own = held.getOrDefault(partition, new HashMap<>());
    own.forEach((node, bytes) -> usedBytes -= nodes.contains(node) ? 0 : bytes);
    own.keySet().retainAll(nodes);
    if (own.isEmpty()) {
      held.remove(partition);
    }
  }

  /** A clause that says how much may be used. */
  public synchronized String limit() {
    return "logdiff uses at most " + Figures.bytes(roomBytes) + " (" + rule.share + ")";
  }

  /** A clause that says how to get more space. */
  public String wayOut() {
    return rule.wayOut;
  }
}
