package org.logdiff.format.layout;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.checkpoint.PartitionMetadata;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.index.TransactionIndex;
import org.logdiff.format.snapshot.ProducerSnapshot;

/**
 * A partition directory as it was when it was listed, sorted by what the files are for. Names only;
 * the small files are read when asked for, and every time, so a caller keeps what it needs twice.
 * Logs and indexes are not opened.
 *
 * <p>Each entry of the listing is in exactly one of {@link #segments()}, {@link
 * #leftoverSegments()}, {@link #producerSnapshots()}, {@link #kraftSnapshots()}, {@link
 * #stateFiles()}, {@link #orphanIndexes()}, {@link #leftoverFiles()} and {@link #unrecognised()}.
 *
 * <p>A broker at work may remove a file between the listing and its opening; {@link LogFile#open}
 * and {@link SmallFile} say so as a value. {@link #list} again and {@link #isSameListing} tell
 * whether the set changed.
 */
public final class PartitionDirectory {
  private final EvidenceView view;
  private final Path path;
  private final List<DirectoryEntry> entries;
  private final List<SegmentFiles> segments;
  private final List<SegmentFiles> leftoverSegments;
  private final List<LogFile> producerSnapshots;
  private final List<LogFile> kraftSnapshots;
  private final List<LogFile> stateFiles;
  private final List<LogFile> orphanIndexes;
  private final List<LogFile> leftoverFiles;
  private final List<DirectoryEntry> unrecognised;

  /**
   * Whether {@link KeptListings} has this listing. The next two files are then decoded only once.
   */
  private volatile boolean isKept;

  private volatile SmallFile<PartitionMetadata> partitionMetadata;
  private volatile SmallFile<LeaderEpochCheckpoint> leaderEpochs;

  PartitionDirectory(EvidenceView view, Path path, List<DirectoryEntry> entries) {
    this.view = view;
    this.path = path;
    this.entries = entries;
    Sorter sorter = new Sorter(entries);
    this.segments = sorted(sorter.segments, Sorter.BY_SUFFIX_AND_OFFSET);
    this.leftoverSegments = sorted(sorter.leftoverSegments, Sorter.BY_SUFFIX_AND_OFFSET);
    this.producerSnapshots = sorted(sorter.producerSnapshots, Sorter.BY_OFFSET);
    this.kraftSnapshots = sorted(sorter.kraftSnapshots, Sorter.BY_OFFSET);
    this.stateFiles = sorted(sorter.stateFiles, Sorter.BY_OFFSET);
    this.orphanIndexes = sorted(sorter.orphanIndexes, Sorter.BY_OFFSET);
    this.leftoverFiles = List.copyOf(sorter.leftoverFiles);
    this.unrecognised = List.copyOf(sorter.unrecognised);
  }

  private static <T> List<T> sorted(List<T> list, Comparator<T> order) {
    list.sort(order);
    return List.copyOf(list);
  }

  /**
   * Lists a directory; empty if there is none (any more).
   *
   * @throws IOException if it cannot be listed
   */
  public static Optional<PartitionDirectory> list(Path path) throws IOException {
    return list(EvidenceView.shared(), path);
  }

  /** As {@link #list(Path)}, in the view of a run. */
  public static Optional<PartitionDirectory> list(EvidenceView view, Path path) throws IOException {
    try {
      return Optional.of(listExisting(view, path));
    } catch (NoSuchFileException | NotDirectoryException e) {
      return Optional.empty();
    }
  }

  /** The same, but a directory that is not there causes an exception. */
  public static PartitionDirectory listExisting(EvidenceView view, Path path) throws IOException {
    KeptListings kept = KeptListings.of(view);
    return kept == null
        ? new PartitionDirectory(view, path, view.list(path))
        : kept.partition(view, path);
  }

  /** Lists a directory even if the view has kept its listing, to see whether a file was written. */
  public static Optional<PartitionDirectory> listAgain(EvidenceView view, Path path)
      throws IOException {
    forget(view, path);
    return list(view, path);
  }

  /** Frees the listing and the small files that the view has kept of a directory. */
  public static void forget(EvidenceView view, Path path) {
    KeptListings kept = KeptListings.of(view);
    if (kept != null) {
      kept.forgetPartition(path);
    }
  }

  /** A broker replaces these files by renaming, which also ends the use of a kept listing. */
  void keepStateFiles() {
    isKept = true;
  }

  /** The view in which the directory was listed, and in which its files are read. */
  public EvidenceView view() {
    return view;
  }

  public Path path() {
    return path;
  }

  /** The directory's name taken apart; empty if it was copied to a name that no broker gives. */
  public Optional<PartitionDirectoryName> name() {
    return Optional.ofNullable(path.getFileName())
        .flatMap(name -> PartitionDirectoryName.parse(name.toString()));
  }

  /** All that was listed, by name. */
  public List<DirectoryEntry> entries() {
    return entries;
  }

  /** The segments in use, by base offset. */
  public List<SegmentFiles> segments() {
    return segments;
  }

  /** Segments with a leftover's suffix, by suffix and base offset. */
  public List<SegmentFiles> leftoverSegments() {
    return leftoverSegments;
  }

  /** Producer snapshots in use, by offset. */
  public List<LogFile> producerSnapshots() {
    return producerSnapshots;
  }

  /** KRaft snapshots in use, by offset and epoch. */
  public List<LogFile> kraftSnapshots() {
    return kraftSnapshots;
  }

  /** {@code leader-epoch-checkpoint}, {@code partition.metadata}, {@code quorum-state}. */
  public List<LogFile> stateFiles() {
    return stateFiles;
  }

  /** Indexes in use without a log beside them; a broker removes them when it starts. */
  public List<LogFile> orphanIndexes() {
    return orphanIndexes;
  }

  /** Files with a leftover's suffix that belong to no leftover segment, by name. */
  public List<LogFile> leftoverFiles() {
    return leftoverFiles;
  }

  /** Entries that no broker puts here, directories among them, by name. */
  public List<DirectoryEntry> unrecognised() {
    return unrecognised;
  }

  /**
   * Reads {@code partition.metadata}, which has the topic id.
   *
   * @throws IOException if it cannot be read
   */
  public SmallFile<PartitionMetadata> partitionMetadata() throws IOException {
    if (!isKept || partitionMetadata == null) {
      partitionMetadata =
          read(
              LogFileName.Kind.PARTITION_METADATA,
              PartitionMetadata.FILE_NAME,
              PartitionMetadata::read);
    }
    return partitionMetadata;
  }

  /**
   * Reads {@code leader-epoch-checkpoint}.
   *
   * @throws IOException if it cannot be read
   */
  public SmallFile<LeaderEpochCheckpoint> leaderEpochs() throws IOException {
    if (!isKept || leaderEpochs == null) {
      leaderEpochs =
          read(
              LogFileName.Kind.LEADER_EPOCH_CHECKPOINT,
              LeaderEpochCheckpoint.FILE_NAME,
              LeaderEpochCheckpoint::read);
    }
    return leaderEpochs;
  }

  /**
   * Reads one of {@link #producerSnapshots()}.
   *
   * @throws IOException if it cannot be read
   */
  public static SmallFile<ProducerSnapshot> readProducerSnapshot(EvidenceView view, LogFile file)
      throws IOException {
    return SmallFile.read(view, file.path(), ProducerSnapshot::read);
  }

  /**
   * Reads the {@code .txnindex} of a segment.
   *
   * @throws IOException if it cannot be read
   */
  public static SmallFile<TransactionIndex> readTransactionIndex(EvidenceView view, LogFile file)
      throws IOException {
    return SmallFile.read(view, file.path(), TransactionIndex::read);
  }

  /**
   * Whether another listing of this directory shows the same files: the same names, each still the
   * same file of the same size.
   */
  public boolean isSameListing(PartitionDirectory later) {
    return fingerprints().equals(later.fingerprints());
  }

  private List<String> fingerprints() {
    return entries.stream()
        .map(entry -> entry.name() + "/" + entry.fileKey() + "/" + entry.sizeBytes())
        .toList();
  }

  private <T> SmallFile<T> read(LogFileName.Kind kind, String fileName, SmallFile.Reader<T> reader)
      throws IOException {
    boolean isListed = stateFiles.stream().anyMatch(file -> file.name().kind() == kind);
    Path file = path.resolve(fileName);
    return isListed ? SmallFile.read(view, file, reader) : SmallFile.absent(file);
  }

  @Override
  public String toString() {
    return path.toString();
  }

  /** Puts each entry of a listing where it belongs. */
  private static final class Sorter {
    private static final Comparator<LogFile> BY_OFFSET =
        Comparator.<LogFile>comparingLong(file -> file.name().offset().orElse(-1))
            .thenComparing(LogFile::name);
    private static final Comparator<SegmentFiles> BY_SUFFIX_AND_OFFSET =
        Comparator.<SegmentFiles>comparingInt(
                segment -> segment.leftover().map(LeftoverSuffix::ordinal).orElse(-1))
            .thenComparingLong(SegmentFiles::baseOffset);

    private final List<SegmentFiles> segments = new ArrayList<>();
    private final List<SegmentFiles> leftoverSegments = new ArrayList<>();
    private final List<LogFile> producerSnapshots = new ArrayList<>();
    private final List<LogFile> kraftSnapshots = new ArrayList<>();
    private final List<LogFile> stateFiles = new ArrayList<>();
    private final List<LogFile> orphanIndexes = new ArrayList<>();
    private final List<LogFile> leftoverFiles = new ArrayList<>();
    private final List<DirectoryEntry> unrecognised = new ArrayList<>();
    private final Map<OptionalLong, List<LogFile>> byOffset = new HashMap<>();

    Sorter(List<DirectoryEntry> entries) {
      List<LogFile> files = new ArrayList<>();
      for (DirectoryEntry entry : entries) {
        LogFileName name = LogFileName.parse(entry.name());
        if (entry.isDirectory() || name.kind() == LogFileName.Kind.UNRECOGNISED) {
          unrecognised.add(entry);
        } else {
          LogFile file = new LogFile(name, entry);
          files.add(file);
          byOffset.computeIfAbsent(name.offset(), any -> new ArrayList<>()).add(file);
        }
      }
      files.forEach(this::add);
    }

    private void add(LogFile file) {
      boolean isInUse = file.name().isInUse();
      switch (file.name().kind()) {
        case LOG -> (isInUse ? segments : leftoverSegments).add(segment(file));
        case OFFSET_INDEX, TIME_INDEX, TRANSACTION_INDEX -> {
          if (sibling(file, LogFileName.Kind.LOG).isEmpty()) {
            (isInUse ? orphanIndexes : leftoverFiles).add(file);
          }
        }
        case PRODUCER_SNAPSHOT -> (isInUse ? producerSnapshots : leftoverFiles).add(file);
        case KRAFT_SNAPSHOT -> (isInUse ? kraftSnapshots : leftoverFiles).add(file);
        default -> (isInUse ? stateFiles : leftoverFiles).add(file);
      }
    }

    private SegmentFiles segment(LogFile log) {
      return new SegmentFiles(
          log.name().offset().getAsLong(),
          log.name().leftover(),
          log,
          sibling(log, LogFileName.Kind.OFFSET_INDEX),
          sibling(log, LogFileName.Kind.TIME_INDEX),
          sibling(log, LogFileName.Kind.TRANSACTION_INDEX));
    }

    private Optional<LogFile> sibling(LogFile file, LogFileName.Kind kind) {
      for (LogFile other : byOffset.get(file.name().offset())) {
        if (other.name().kind() == kind && other.name().leftover().equals(file.name().leftover())) {
          return Optional.of(other);
        }
      }
      return Optional.empty();
    }
  }
}
