package org.logdiff.analysis.command.start;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * Whether the user that a broker runs as may open its files. That user is the owner of the log dirs
 * or, if root owns all of them as it does mount points, the owner of most partitions.
 *
 * <p>A broker opens segments and indexes for writing even if it only reads them, and replaces its
 * small files by renaming. Source: {@code FileRecords.open}, {@code AbstractIndex}, {@code
 * CheckpointFile.write}, {@code LogManager.lockLogDirs}, Kafka 4.4.0.
 */
final class FilePermissions {
  private static final int ROOT = 0;
  private static final int READ = 4;
  private static final int WRITE = 2;
  private static final int ENTER = 1;
  private static final Pattern WRITTEN =
      Pattern.compile("\\d+\\.(log|index|timeindex|txnindex)|\\.lock|.*checkpoint\\.tmp");
  private static final Pattern ONLY_READ =
      Pattern.compile(
          "\\d+\\.snapshot|.*checkpoint|meta\\.properties|partition\\.metadata|quorum-state");

  private final EvidenceView view;
  private final BrokerLogDirs own;

  /** Of all log dirs, in the order of their names. */
  private final List<Need> needs = new ArrayList<>();

  /**
   * @param mode the nine permission bits, as in {@code chmod}
   */
  record FileAccess(int userId, int groupId, int mode) {
    static Optional<FileAccess> of(EvidenceView view, Path path) throws IOException {
      return Optional.of(view.ownerAndMode(path))
          .filter(unix -> !unix.isEmpty())
          .map(unix ->
              new FileAccess(
                  (int) unix.get("uid"), (int) unix.get("gid"), (int) unix.get("mode") & 0777));
    }
  }

  /** Reads owners and modes; an interface so that tests need not run as root. */
  interface Source {
    Optional<FileAccess> of(Path path) throws IOException;
  }

  private record Need(Path logDir, Path path, FileAccess access, int bits) {
    boolean isLogDir() {
      return path.equals(logDir);
    }

    boolean isDirectory() {
      return (bits & ENTER) != 0;
    }

    boolean isGranted(int shift) {
      return (access.mode() >> shift & bits) == bits;
    }
  }

  FilePermissions(EvidenceView view, BrokerLogDirs own, Source source) throws IOException {
    this.view = view;
    this.own = own;
    for (LogDirectory listing : own.listings()) {
      Path logDir = listing.path();
      if (SlimCopies.of(view).holding(logDir).isPresent()) {
        continue;
      }
      addDirectory(logDir, logDir, source);
      for (PartitionDirectoryName partition : listing.partitions()) {
        addDirectory(logDir, logDir.resolve(partition.name()), source);
      }
    }
  }

  private void addDirectory(Path logDir, Path directory, Source source) throws IOException {
    try {
      add(logDir, directory, READ | WRITE | ENTER, source);
      for (DirectoryEntry entry :
          directory.equals(logDir) ? view.listAsItLies(logDir) : filesOf(directory)) {
        if (WRITTEN.matcher(entry.name()).matches()) {
          add(logDir, entry.path(), READ | WRITE, source);
        } else if (ONLY_READ.matcher(entry.name()).matches()) {
          add(logDir, entry.path(), READ, source);
        }
      }
    } catch (NoSuchFileException e) {
      return; // a running broker has just deleted it
    }
  }

  /**
   * Under their names on the disk. Without stand-ins, the listing that the view keeps has those.
   */
  private List<DirectoryEntry> filesOf(Path partition) throws IOException {
    List<DirectoryEntry> shown = PartitionDirectory.listExisting(view, partition).entries();
    return view.showsOnlyDisk() ? shown : view.listAsItLies(partition);
  }

  private void add(Path logDir, Path path, int bits, Source source) throws IOException {
    source.of(path).ifPresent(access -> needs.add(new Need(logDir, path, access, bits)));
  }

  /**
   * @param notes takes the files that the user may or may not be able to open
   * @return one for each log dir with files that the user cannot open
   */
  List<Hazard> hazards(List<NotExamined> notes) {
    Optional<Integer> ofLogDirs =
        commonestOwner(need -> need.isLogDir() && need.access().userId() != ROOT);
    int user =
        ofLogDirs
            .or(() -> commonestOwner(need -> need.isDirectory() && !need.isLogDir()))
            .orElse(ROOT);
    if (user == ROOT) {
      return List.of();
    }
    if (needs.stream().allMatch(need -> (need.access().mode() & 0222) == 0)) {
      notes.add(
          new NotExamined(
              own.name(),
              "file permissions",
              "every file is write-protected, as in a copy. A broker cannot start on such files",
              false));
      return List.of();
    }
    Set<Integer> groups =
        needs.stream()
            .filter(need -> need.access().userId() == user)
            .map(need -> need.access().groupId())
            .collect(Collectors.toSet());
    Map<Path, List<Need>> denied = new LinkedHashMap<>();
    List<Need> doubtful = new ArrayList<>();
    for (Need need : needs) {
      boolean isOwner = need.access().userId() == user;
      if (need.isGranted(isOwner ? 6 : groups.contains(need.access().groupId()) ? 3 : 0)) {
        continue;
      }
      // The user may be in further groups, and root may have made the folder for a copy.
      if ((!isOwner && need.isGranted(3)) || (need.isLogDir() && ofLogDirs.isEmpty())) {
        doubtful.add(need);
      } else {
        denied.computeIfAbsent(need.logDir(), any -> new ArrayList<>()).add(need);
      }
    }
    if (!doubtful.isEmpty()) {
      notes.add(
          new NotExamined(
              own.name(),
              "whether the broker may open its files",
              describe(doubtful, user) + ". On the broker, check the owners with ls -l",
              true));
    }
    return denied.entrySet().stream()
        .map(each ->
            new Hazard(Hazard.Cause.NO_PERMISSION, each.getKey(), describe(each.getValue(), user)))
        .toList();
  }

  private Optional<Integer> commonestOwner(Predicate<Need> counts) {
    return needs.stream()
        .filter(counts)
        .collect(
            Collectors.groupingBy(
                need -> need.access().userId(), TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .max(
            Comparator.comparing(Map.Entry<Integer, Long>::getValue)
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getKey);
  }

  private static String describe(List<Need> all, int user) {
    Need first = all.get(0);
    return "uid %d, the owner of the broker's other files, lacks permission to %s %s (owner uid %d, mode %03o)%s"
        .formatted(
            user,
            (first.bits() & WRITE) == 0 ? "read" : "write to",
            first.isLogDir()
                ? Shown.path(first.path())
                : Shown.tail(first.path(), first.logDir().relativize(first.path()).getNameCount()),
            first.access().userId(),
            first.access().mode(),
            all.size() == 1 ? "" : " and " + (all.size() - 1) + " more");
  }
}
