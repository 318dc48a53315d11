package org.logdiff.analysis.evidence.replica.intake;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.MacFiles;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.privacy.Shown;

/**
 * Finds the log dirs and partition directories in a folder that is neither: one level too high, as
 * {@code pod/data-0/kafka-log0}, or a folder with all brokers in it.
 */
public final class PlaceFinder {
  /** As {@code evidence/cluster/pod/var/lib/kafka/data/kafka-log0}. */
  private static final int DEEPEST = 8;

  /** Who gives a whole file system is told so, not kept waiting. */
  private static final int MOST_DIRECTORIES = 20_000;

  /** Also one that is packed once more; not the checksum or signature that lies beside it. */
  private static final Pattern ARCHIVE =
      Pattern.compile(
          "(?i).*\\.(tar(\\.(?!sha|md5|asc|sig)[a-z0-9]+)?|tgz|tbz|tbz2|tzst|txz|zip)"
              + "(\\.(gz|zst|bz2|xz|lz4))*");

  private final EvidenceView view;
  private final List<GivenEntry> unread = new ArrayList<>();
  private final List<Path> ofRedpanda = new ArrayList<>();
  private int looked;

  public PlaceFinder(EvidenceView view) {
    this.view = view;
  }

  /** What could not be looked into. */
  List<GivenEntry> unread() {
    return unread;
  }

  /** Whether the search has met Redpanda's segments in or below a directory. */
  boolean hasRedpandaIn(Path directory) {
    return ofRedpanda.stream().anyMatch(each -> each.startsWith(directory));
  }

  /** Whether there was too much to look through. */
  boolean hasGivenUp() {
    return looked > MOST_DIRECTORIES;
  }

  /** All that a broker has in or below a directory; the directory itself if it is a broker's. */
  List<BrokerDirectory> in(Path directory) throws IOException {
    return in(directory, LogDirectory.listExisting(view, directory).entries(), 0);
  }

  private List<BrokerDirectory> in(Path directory, List<DirectoryEntry> entries, int depth) {
    if (entries.stream()
        .anyMatch(e ->
            e.name().equals(MetaProperties.FILE_NAME) || e.name().equals(SlimCopy.DIRECTORY))) {
      return List.of(new BrokerDirectory(directory, BrokerDirectory.Kind.LOG_DIR));
    }
    if (holdsLogs(entries)) {
      return List.of(new BrokerDirectory(directory, BrokerDirectory.Kind.PARTITION));
    }
    if (entries.stream().anyMatch(RedpandaFiles::isSegment)) {
      ofRedpanda.add(directory);
    }
    if (depth == DEEPEST) {
      return List.of();
    }
    List<BrokerDirectory> partitions = new ArrayList<>();
    List<BrokerDirectory> further = new ArrayList<>();
    Map<DirectoryEntry, Boolean> fruitless = new LinkedHashMap<>();
    List<String> fruitful = new ArrayList<>();
    boolean isAnyEmpty = false;
    for (DirectoryEntry entry : entries) {
      Optional<List<DirectoryEntry>> inside = look(entry);
      if (inside.isEmpty() || hasGivenUp()) {
        continue;
      }
      isAnyEmpty |= isWithoutRecords(entry, inside.get());
      List<BrokerDirectory> below = in(entry.path(), inside.get(), depth + 1);
      if (below.isEmpty()) {
        fruitless.put(entry, inside.get().isEmpty());
      } else {
        fruitful.add(entry.name());
      }
      for (BrokerDirectory found : below) {
        boolean isHere =
            found.kind() == BrokerDirectory.Kind.PARTITION && found.path().equals(entry.path());
        (isHere ? partitions : further).add(found);
      }
    }
    if (further.isEmpty()
        && (isAnyEmpty || !partitions.isEmpty())
        && isOfOneBroker(view, partitions)) {
      return List.of(new BrokerDirectory(directory, BrokerDirectory.Kind.LOG_DIR));
    }
    partitions.addAll(further);
    if (!partitions.isEmpty()) {
      fruitless.forEach((entry, isEmpty) -> unread.add(withoutBroker(entry, isEmpty, fruitful)));
    }
    return partitions;
  }

  /**
   * A failed mount or copy leaves a folder like this one: named as its neighbours are, or empty
   * between several of them.
   *
   * @param neighbours the names of the folders beside it that hold something of a broker
   */
  private GivenEntry withoutBroker(DirectoryEntry entry, boolean isEmpty, List<String> neighbours) {
    boolean isAccident =
        (isEmpty
                && neighbours.size() > 1
                && !entry.name().equals("lost+found")
                && !entry.name().startsWith("."))
            || neighbours.stream()
                .map(PlaceFinder::withoutNumbers)
                .anyMatch(withoutNumbers(entry.name())::equals);
    return GivenEntry.notUsed(
        entry.path(),
        (isEmpty
                ? "is empty"
                : hasRedpandaIn(entry.path())
                    ? RedpandaFiles.REFUSAL
                    : "contains no log dir and no partition directory")
            + (isAccident
                ? "; if it should be a broker's, check whether the mount or the copy failed"
                : ""),
        isAccident);
  }

  private static String withoutNumbers(String name) {
    return name.replaceAll("\\d+", "0");
  }

  /** What is in a directory; an archive is one. Empty for a file, and for what may not be read. */
  private Optional<List<DirectoryEntry>> look(DirectoryEntry entry) {
    if (entry.name().equals(MacFiles.FINDER_FOLDER)) {
      return Optional.empty();
    }
    looked += entry.isDirectory() ? 1 : 0;
    if (!entry.isDirectory() && !entry.isBrokenLink() && !isNamedArchive(entry.name())) {
      return Optional.empty();
    }
    try {
      if (entry.isBrokenLink()
          || (!entry.isDirectory() && view.unpack(entry.path(), entry.path()).isEmpty())) {
        unread.add(
            GivenEntry.notUsed(
                entry.path(),
                entry.isBrokenLink()
                    ? "a broken symbolic link"
                    : "is named like an archive but is not one; copy it again",
                true));
        return Optional.empty();
      }
      GivenEntry.ofArchive(view, entry.path(), entry.path()).ifPresent(unread::add);
      return Optional.of(view.list(entry.path()));
    } catch (AccessDeniedException e) {
      if (!entry.name().equals(LogDirLeftover.LOST_AND_FOUND)) {
        unread.add(GivenEntry.notUsed(entry.path(), "permission denied", true));
      }
    } catch (IOException e) {
      unread.add(GivenEntry.notUsed(entry.path(), String.valueOf(Shown.message(e)), true));
    }
    return Optional.empty();
  }

  /** Of a file that nobody has named, only the name says that it is worth unpacking. */
  public static boolean isNamedArchive(String name) {
    return ARCHIVE.matcher(name).matches();
  }

  static boolean holdsLogs(List<DirectoryEntry> entries) {
    return entries.stream()
        .anyMatch(
            e -> !e.isDirectory() && LogFileName.parse(e.name()).kind() == LogFileName.Kind.LOG);
  }

  /** A partition's directory in which no log is: empty, or with some small files only. */
  private static boolean isWithoutRecords(DirectoryEntry entry, List<DirectoryEntry> inside) {
    return AlteredNames.proper(entry.name()).isPresent()
        && inside.stream()
            .allMatch(e ->
                !e.isDirectory()
                    && LogFileName.parse(e.name()).kind() != LogFileName.Kind.UNRECOGNISED);
  }

  /**
   * Whether the partition directories in one folder are of one broker, which has each partition
   * once. Copies of several brokers have names like {@code foo-0-1} and {@code foo-0-2}.
   */
  private static boolean isOfOneBroker(EvidenceView view, List<BrokerDirectory> partitions) {
    Map<TopicPartition, List<SameLog>> byName = new HashMap<>();
    for (BrokerDirectory partition : partitions) {
      SameLog log = new SameLog(view, partition.path());
      for (TopicPartition name : AlteredNames.in(partition.path().getFileName().toString())) {
        List<SameLog> others = byName.computeIfAbsent(name, n -> new ArrayList<>());
        if (others.stream().anyMatch(log::sharesBatches)) {
          return false;
        }
        others.add(log);
      }
    }
    return true;
  }
}
