package org.logdiff.analysis.evidence.replica.request;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.replica.LogDir;
import org.logdiff.analysis.evidence.replica.SmallFiles;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.checkpoint.MetaProperties;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/** Finds out what a given directory is: a log dir, a partition directory, or something else. */
final class BrokerReader {
  private final EvidenceView view;
  private final List<NotExamined> notes;
  private final List<String> failures;

  BrokerReader(EvidenceView view, List<NotExamined> notes, List<String> failures) {
    this.view = view;
    this.notes = notes;
    this.failures = failures;
  }

  /** Reads one argument; empty if nothing of it can be used, which the failures then say. */
  Optional<GivenBroker> read(String name, List<Path> paths) {
    List<GivenBroker.OwnLogDir> logDirs = new ArrayList<>();
    List<GivenBroker.OwnPartition> partitions = new ArrayList<>();
    for (Path path : paths) {
      try {
        read(name, path, logDirs, partitions);
      } catch (AccessDeniedException e) {
        failures.add(Unreadable.why(e));
      } catch (IOException e) {
        failures.add(Shown.path(path) + ": " + Unreadable.why(e));
      }
    }
    GivenBroker broker = new GivenBroker(name, logDirs, partitions);
    return (logDirs.isEmpty() && partitions.isEmpty()) || isOfSeveralNodes(broker)
        ? Optional.empty()
        : Optional.of(broker);
  }

  /** Joined by a comma are the log dirs of one broker only. */
  private boolean isOfSeveralNodes(GivenBroker broker) {
    Map<String, List<String>> byNode = new LinkedHashMap<>();
    for (LogDir logDir : broker.files().toList()) {
      logDir
          .meta()
          .filter(meta -> meta.nodeId().isPresent())
          .ifPresent(meta ->
              byNode
                  .computeIfAbsent(
                      "node "
                          + meta.nodeId().getAsInt()
                          + meta.clusterId().map(id -> " of cluster " + id).orElse(""),
                      node -> new ArrayList<>())
                  .add(Shown.path(logDir.path())));
    }
    if (byNode.size() < 2) {
      return false;
    }
    failures.add(
        "joined by a comma, but not log dirs of one broker: "
            + byNode.entrySet().stream()
                .map(e -> String.join(", ", e.getValue()) + " of " + e.getKey())
                .collect(Collectors.joining("; "))
            + "; separate different brokers with spaces");
    return true;
  }

  private void read(
      String name,
      Path path,
      List<GivenBroker.OwnLogDir> logDirs,
      List<GivenBroker.OwnPartition> partitions)
      throws IOException {
    DirectoryEntry entry = view.describe(path);
    if (entry == null) {
      failures.add(Shown.path(path) + ": does not exist");
      return;
    }
    if (!entry.isDirectory()) {
      failures.add(
          Shown.path(path)
              + (entry.sizeBytes() == 0 ? ": is an empty file" : ": is a file")
              + "; give the broker's log dir (log.dirs), or a partition directory in it"
              + (LogFileName.parse(entry.name()).kind() == LogFileName.Kind.UNRECOGNISED
                  ? ""
                  : ". To read this one file, use logdiff inspect FILE"));
      return;
    }
    List<DirectoryEntry> entries = view.list(path);
    if (entries.isEmpty()) {
      failures.add(Shown.path(path) + ": is empty");
      return;
    }
    boolean hasLogs =
        entries.stream().anyMatch(e -> LogFileName.parse(e.name()).kind() == LogFileName.Kind.LOG);
    LogDirectory listing = LogDirectory.list(view, path).orElseThrow(() -> vanished(path));
    if (listing.hasMetaProperties() || (!hasLogs && !listing.partitions().isEmpty())) {
      logDirs.add(new GivenBroker.OwnLogDir(logDir(name, listing), listing));
    } else if (hasLogs) {
      addPartition(name, path, partitions);
    } else {
      failures.add(
          Shown.path(path) + ": is not a broker's log dir" + whatItLooksLike(view, entries));
    }
  }

  private static IOException vanished(Path path) {
    return new IOException(Shown.path(path) + ": has disappeared");
  }

  private LogDir logDir(String name, LogDirectory listing) {
    LogDir logDir = LogDir.read(listing, new SmallFiles(name, notes, failures));
    if (logDir.meta().isPresent() && logDir.meta().get().nodeId().isEmpty()) {
      notes.add(new NotExamined(name, MetaProperties.FILE_NAME, "has no node id", false));
    }
    return logDir;
  }

  private void addPartition(String name, Path path, List<GivenBroker.OwnPartition> partitions)
      throws IOException {
    Path absolute = path.toAbsolutePath().normalize();
    Path fileName = absolute.getFileName();
    if (fileName == null || PartitionDirectoryName.parse(fileName.toString()).isEmpty()) {
      failures.add(
          Shown.path(path)
              + ": has segments, but is not named like a partition directory, such as foo-0; rename"
              + " a copy of it");
      return;
    }
    Path parent = absolute.getParent();
    Optional<LogDirectory> listing =
        parent == null ? Optional.empty() : LogDirectory.list(view, parent);
    boolean isLogDir = listing.isPresent() && listing.get().hasMetaProperties();
    partitions.add(
        new GivenBroker.OwnPartition(
            isLogDir ? logDir(name, listing.get()) : LogDir.unknown(view, absolute), path));
  }

  private static String whatItLooksLike(EvidenceView view, List<DirectoryEntry> entries) {
    List<String> inside =
        entries.stream()
            .filter(entry -> entry.isDirectory() && isLogDir(view, entry.path()))
            .map(DirectoryEntry::name)
            .toList();
    return inside.isEmpty()
        ? ": no meta.properties and no partition directories"
        : "; these directories in it look like log dirs: "
            + Shown.foreign(String.join(", ", inside));
  }

  static boolean isLogDir(EvidenceView view, Path directory) {
    try {
      return view.describe(directory.resolve(MetaProperties.FILE_NAME)) != null;
    } catch (IOException e) {
      return false; // what may not be looked at is not offered
    }
  }
}
