package org.logdiff.format.disk;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.logdiff.format.privacy.Shown;

/**
 * The file system as one run sees it: the archives that the run has unpacked, the files that it
 * reads under other names, its mounts and its reading pace. All code that reads evidence is given a
 * view, so no run sees the files of another run, even if both are given the same paths. Several
 * threads may use one view. See decision 100.
 */
public final class EvidenceView implements AutoCloseable {
  private static final EvidenceView SHARED = new EvidenceView();

  private final StandInTable standIns;
  private final Map<Path, Mounts.Store> mounts;
  private final Map<Class<?>, Object> attachments;
  private final FailedReads failedReads;

  /** Absolute paths that listings leave out. */
  private final Set<Path> leftOut;

  /** Null unless this view keeps listings. */
  private final Listings listings;

  /** Null if files are read at full speed. */
  private volatile ReadingPace pace;

  /** A view that unpacks nothing. */
  public EvidenceView() {
    this(source -> Optional.empty());
  }

  public EvidenceView(StandIns.Unpacking unpacking) {
    this(unpacking, Set.of());
  }

  private EvidenceView(StandIns.Unpacking unpacking, Set<Path> leftOut) {
    standIns = new StandInTable(unpacking);
    mounts = new ConcurrentHashMap<>();
    attachments = new ConcurrentHashMap<>();
    failedReads = new FailedReads();
    listings = null;
    this.leftOut = leftOut;
  }

  private EvidenceView(EvidenceView whole, Set<Path> leftOut, Listings listings) {
    this.listings = listings;
    standIns = whole.standIns;
    mounts = whole.mounts;
    attachments = whole.attachments;
    failedReads = whole.failedReads;
    pace = whole.pace;
    this.leftOut = leftOut;
  }

  /**
   * The view of the documented methods that take only a path. The program never uses this view
   * ({@code NoSharedViewTest}).
   */
  public static EvidenceView shared() {
    return SHARED;
  }

  /**
   * A view with the same unpacker, mounts and pace, which has seen no evidence yet. Close the new
   * view when its run ends.
   */
  public EvidenceView newRun() {
    EvidenceView view = new EvidenceView(standIns.unpacking(), leftOut);
    view.mounts.putAll(mounts);
    view.pace = pace;
    return view;
  }

  /** This view as if some files and directories had been moved away: listings leave them out. */
  public EvidenceView without(Collection<Path> paths) {
    return new EvidenceView(
        this, paths.stream().map(StandInTable::absolute).collect(Collectors.toSet()), null);
  }

  /** The listings that a view keeps. The package {@code layout} decides which those are. */
  public interface Listings {
    /**
     * A file of up to one page is kept with its listing, since opening it costs more than reading
     * it.
     */
    int SMALL_FILE_BYTES = 4 << 10;

    /** By path, the small files that were read in a directory; null unless its listing is kept. */
    Map<Path, byte[]> smallFilesIn(Path directory);
  }

  /** This view with a place for listings, which no other view shares. */
  public EvidenceView keeping(Listings kept) {
    return new EvidenceView(this, leftOut, kept);
  }

  /** Null unless this view keeps listings. */
  public Listings listings() {
    return listings;
  }

  /** Whether nothing is left out, and there are neither stand-ins nor mounts so far. */
  public boolean showsOnlyDisk() {
    return standIns.isEmpty() && mounts.isEmpty() && leftOut.isEmpty();
  }

  /** The modification time of a path on the local disk; 0 if it cannot be read. */
  public long lastModifiedMs(Path path) {
    return ReadOnlyFile.lastModifiedMsOnDisk(real(path));
  }

  public FailedReads failedReads() {
    return failedReads;
  }

  /** On the local disk, only a {@link FileSystemException} comes from the operating system. */
  private IOException recorded(Path path, IOException e, boolean isOfContent) {
    Path real = real(path);
    if (isMounted(real)) {
      failedReads.add(path, e, isOfContent);
    } else if (e instanceof FileSystemException && !ReadOnlyFile.liesBelowFile(real)) {
      failedReads.add(path, e, isOfContent && ReadOnlyFile.isFileOnDisk(real));
    }
    return e;
  }

  /** Removes the files that were unpacked for this view. */
  @Override
  public void close() {
    standIns.releaseAll();
  }

  /** As {@link ReadOnlyFile#open}. */
  public ReadOnlyFile open(Path path) throws IOException {
    Path directory = listings != null && showsOnlyDisk() ? path.getParent() : null;
    Map<Path, byte[]> smallFiles = directory == null ? null : listings.smallFilesIn(directory);
    byte[] content = smallFiles == null ? null : smallFiles.get(path);
    if (content == null) {
      ReadOnlyFile file = open(path, pace());
      content = smallFiles == null ? null : file.contentUpTo(Listings.SMALL_FILE_BYTES);
      if (content == null) {
        return file;
      }
      file.close();
      smallFiles.put(path, content);
    }
    return ReadOnlyFile.inMemory(path, content);
  }

  /**
   * @param wanted null for full speed
   */
  ReadOnlyFile open(Path path, ReadingPace wanted) throws IOException {
    standIns.requireReadable(path);
    Path real = real(path);
    Mounts.Store store = storeOf(real);
    try {
      ReadOnlyFile file =
          store != null
              ? ReadOnlyFile.inStore(path, real, store)
              : ReadOnlyFile.onDisk(
                  path, real, wanted != null && wanted.appliesTo(path) ? wanted : null);
      file.recordFailuresIn(failedReads);
      return file;
    } catch (IOException e) {
      throw recorded(path, e, true);
    }
  }

  /** Reads a whole small file. A file above the limit gives an {@link IOException} that says so. */
  public byte[] readAll(Path path, int limitBytes) throws IOException {
    try (ReadOnlyFile file = open(path)) {
      if (file.sizeBytes() > limitBytes) {
        throw new IOException(
            Shown.path(path)
                + ": "
                + file.sizeBytes()
                + " bytes, more than the limit of "
                + limitBytes);
      }
      byte[] bytes = new byte[(int) file.sizeBytes()];
      file.readFully(bytes, 0, bytes.length, 0);
      return bytes;
    }
  }

  /**
   * What a directory holds, sorted by name, under the names that a broker gives ({@link StandIns}).
   * One link that leads nowhere hides no other entry. The AppleDouble files of macOS are left out.
   */
  public List<DirectoryEntry> list(Path directory) throws IOException {
    List<DirectoryEntry> named = standIns.named(this, directory, listWithoutMacFiles(directory));
    return leftOut.isEmpty()
        ? List.copyOf(named)
        : named.stream()
            .filter(entry -> !leftOut.contains(StandInTable.absolute(entry.path())))
            .toList();
  }

  private List<DirectoryEntry> listWithoutMacFiles(Path directory) throws IOException {
    List<DirectoryEntry> kept = new ArrayList<>();
    List<Path> skipped = new ArrayList<>();
    for (DirectoryEntry entry : listAsItLies(directory)) {
      if (isMacFile(entry)) {
        skipped.add(entry.path());
      } else {
        kept.add(entry);
      }
    }
    macFiles().put(directory, skipped);
    return kept;
  }

  private boolean isMacFile(DirectoryEntry entry) {
    if (entry.isDirectory()
        || entry.isBrokenLink()
        || entry.sizeBytes() < MacFiles.MAGIC_BYTES
        || !MacFiles.isName(entry.name())) {
      return false;
    }
    try (ReadOnlyFile file = open(entry.path(), null)) {
      byte[] start = new byte[MacFiles.MAGIC_BYTES];
      file.readFully(start, 0, start.length, 0);
      return MacFiles.isMagic(start);
    } catch (IOException e) {
      return false; // it stays in the listing, as any unknown file does
    }
  }

  /** The metadata files of macOS that {@link #list} has skipped so far. */
  public MacFiles macFiles() {
    return attachment(MacFiles.class, MacFiles::new);
  }

  /** As {@link #list}, but under the names on disk, and without unpacking anything. */
  public List<DirectoryEntry> listAsItLies(Path directory) throws IOException {
    Path real = real(directory);
    Mounts.Store store = storeOf(real);
    List<DirectoryEntry> entries;
    try {
      entries =
          store == null
              ? ReadOnlyFile.listOnDisk(directory, real)
              : store.list(real).stream()
                  .map(entry -> entry.at(directory.resolve(entry.name())))
                  .toList();
    } catch (IOException e) {
      throw recorded(directory, e, false);
    }
    // Each name is made once, and not for every comparison.
    List<Map.Entry<String, DirectoryEntry>> byName = new ArrayList<>(entries.size());
    for (DirectoryEntry entry : entries) {
      byName.add(Map.entry(entry.name(), entry));
    }
    byName.sort(Map.Entry.comparingByKey());
    List<DirectoryEntry> sorted = new ArrayList<>(entries.size());
    byName.forEach(named -> sorted.add(named.getValue()));
    return sorted;
  }

  /**
   * The entry at a path, or null if there is nothing (any more). Links are followed.
   *
   * @throws IOException if it cannot be looked at, or is a symbolic link that leads nowhere
   */
  public DirectoryEntry describe(Path path) throws IOException {
    Path real = real(path);
    Mounts.Store store = storeOf(real);
    try {
      if (store == null) {
        return ReadOnlyFile.describeOnDisk(path, real);
      }
      DirectoryEntry entry = store.describe(real);
      return entry == null ? null : entry.at(path);
    } catch (IOException e) {
      throw recorded(path, e, false);
    }
  }

  /**
   * The Unix attributes {@code uid}, {@code gid} and {@code mode} of what a path leads to. Empty if
   * nothing is there, if the file system has no Unix permissions, or if the path is in an archive
   * or stands for a file of another name.
   */
  public Map<String, Object> ownerAndMode(Path path) throws IOException {
    return isMounted(path) || !real(path).equals(path)
        ? Map.of()
        : ReadOnlyFile.ownerAndModeOnDisk(path);
  }

  /**
   * Whether a file is a symbolic link or has several hard links. False if the file system does not
   * say.
   */
  public boolean hasSeveralNames(Path file) throws IOException {
    return !isMounted(file) && ReadOnlyFile.hasSeveralNamesOnDisk(real(file));
  }

  /** Whether two paths lead to the same file or directory. */
  public boolean isSame(Path a, Path b) throws IOException {
    return isMounted(a) || isMounted(b) ? a.equals(b) : ReadOnlyFile.isSameOnDisk(real(a), real(b));
  }

  /** The path with all links resolved. */
  public Path realPath(Path path) throws IOException {
    return isMounted(path) ? path : ReadOnlyFile.realPathOnDisk(real(path));
  }

  /** The file or directory that is read for a path. */
  public Path real(Path path) {
    return standIns.real(path);
  }

  /** Shows a file or directory under another name, in the same directory or its own place. */
  public StandIns.StandIn show(Path source, Path shown) {
    return standIns.show(source, shown);
  }

  /**
   * Shows an archive as the directory that was packed, or a compressed file as its content.
   *
   * @return empty if the file is neither an archive nor compressed
   * @throws IOException if the file cannot be unpacked
   */
  public Optional<StandIns.StandIn> unpack(Path source, Path shown) throws IOException {
    return standIns.unpack(this, source, shown);
  }

  /** The stand-in that is shown at a path; empty if the path is read as it is. */
  public Optional<StandIns.StandIn> standInAt(Path shown) {
    return standIns.at(shown);
  }

  /** The stand-in that is shown in place of a given file; empty if the file is shown as it is. */
  public Optional<StandIns.StandIn> standInFor(Path source) {
    return standIns.of(source);
  }

  /** Why a compressed file could not be unpacked; empty if it was, or is not compressed. */
  public Optional<String> unpackingRefusal(Path source) {
    return standIns.refusal(source);
  }

  /**
   * Shows another file system, such as an object store, below a path.
   *
   * @param root absolute
   */
  public void mount(Path root, Mounts.Store store) {
    mounts.put(root, store);
  }

  public boolean isMounted(Path path) {
    return storeOf(path) != null;
  }

  /** Null for a path of the local file system. */
  private Mounts.Store storeOf(Path path) {
    if (mounts.isEmpty()) {
      return null;
    }
    for (Map.Entry<Path, Mounts.Store> mount : mounts.entrySet()) {
      if (path.startsWith(mount.getKey())) {
        return mount.getValue();
      }
    }
    return null;
  }

  /** Limits the files that are opened from now on, until the pace is closed or replaced. */
  public ReadingPace beginPace(long bytesPerSecond) {
    ReadingPace begun = new ReadingPace(bytesPerSecond);
    pace = begun;
    return begun;
  }

  /** The pace of the files that are opened now; null if they are read at full speed. */
  public ReadingPace pace() {
    ReadingPace latest = pace;
    return latest == null || latest.isClosed() ? null : latest;
  }

  /** The one object of a type in which a later module keeps its knowledge of this view's files. */
  public <T> T attachment(Class<T> type, Supplier<T> first) {
    Object known = attachments.get(type);
    return type.cast(known != null ? known : attachments.computeIfAbsent(type, any -> first.get()));
  }
}
