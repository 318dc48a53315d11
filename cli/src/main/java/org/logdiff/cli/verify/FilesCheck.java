package org.logdiff.cli.verify;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.diagnosis.compare.evidence.FileDigest;
import org.logdiff.cli.output.key.Salt;
import org.logdiff.format.batch.RecordBatchHeader;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.ReadOnlyFile;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import tools.jackson.databind.JsonNode;

/** Holds a document against the files that it speaks of, wherever they are now. */
final class FilesCheck {
  private final EvidenceView view;
  private final List<Directory> directories = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();
  private final List<Problem> notChecked = new ArrayList<>();
  private final FileDigest digest = new FileDigest();
  private final Optional<Salt> salt;
  private final UnaryOperator<String> revealing;
  private int exhibits;
  private int files;

  /** A directory given, and the node that it is of; empty if that is unknown. */
  private record Directory(Path path, OptionalInt nodeId) {}

  /**
   * @param salt with which a redacted report has hashed its digests again
   * @param revealing gives a path the topic's name back
   */
  FilesCheck(
      EvidenceView view,
      List<Path> directories,
      Optional<Salt> salt,
      UnaryOperator<String> revealing) {
    this.view = view;
    this.revealing = revealing;
    this.salt = salt;
    for (Path directory : directories) {
      this.directories.add(new Directory(directory, nodeId(view, directory)));
    }
  }

  List<Problem> problems() {
    return problems;
  }

  List<Problem> notChecked() {
    return notChecked;
  }

  int exhibits() {
    return exhibits;
  }

  int files() {
    return files;
  }

  void check(JsonNode document) {
    Map<String, Integer> allNodeIds = new HashMap<>();
    for (DocumentNode partition : DocumentNode.root(document).each("partitions")) {
      Map<String, Integer> nodeIds = new HashMap<>();
      for (DocumentNode replica : partition.each("replicas")) {
        if (replica.node().hasNonNull("nodeId")) {
          nodeIds.put(replica.text("name"), replica.node().path("nodeId").intValue(0));
        }
      }
      allNodeIds.putAll(nodeIds);
      for (DocumentNode replica : partition.each("replicas")) {
        Optional<Integer> nodeId = Optional.ofNullable(nodeIds.get(replica.text("name")));
        for (DocumentNode file : replica.each("files")) {
          if (!file.text("sha256").isEmpty()) {
            long length = file.node().path("size").longValue(0);
            files += check(file, file.text("path"), nodeId, 0, length, true) ? 1 : 0;
          }
        }
      }
      for (DocumentNode finding : partition.withExhibits()) {
        finding.each("exhibits").forEach(exhibit -> exhibit(exhibit, nodeIds));
      }
    }
    DocumentNode.root(document).exhibitsOfLosses().forEach(exhibit -> exhibit(exhibit, allNodeIds));
    DocumentNode.root(document)
        .member("session")
        .each("seen")
        .forEach(exhibit -> exhibit(exhibit, allNodeIds));
  }

  /** Without a hash, only the range and the header can be checked. */
  private void exhibit(DocumentNode exhibit, Map<String, Integer> nodeIds) {
    Optional<Integer> nodeId = Optional.ofNullable(nodeIds.get(exhibit.text("replica")));
    long position = exhibit.node().path("position").longValue(0);
    long length = exhibit.node().path("length").longValue(0);
    exhibits += check(exhibit, exhibit.text("file"), nodeId, position, length, false) ? 1 : 0;
  }

  /** Whether one of the places where the file can be has what the document says. */
  private boolean check(
      DocumentNode place,
      String path,
      Optional<Integer> nodeId,
      long position,
      long length,
      boolean isWhole) {
    List<Path> found = new ArrayList<>();
    for (Path file : placesOf(path, nodeId)) {
      try (ReadOnlyFile open = view.open(file)) {
        boolean isLongEnough =
            isWhole
                ? open.sizeBytes() == length
                : position >= 0 && length >= 0 && open.sizeBytes() - position >= length;
        if (isLongEnough && place.text("sha256").isEmpty()) {
          // Only the header tells this file from that of another broker.
          if (differingInHeader(place, open, position).isEmpty()) {
            return true;
          }
        } else if (isLongEnough
            && sealed(digest.of(open, position, length)).equals(place.text("sha256"))) {
          return hasHeader(place, open, position);
        }
        found.add(file);
      } catch (java.nio.file.NoSuchFileException e) {
        // it may be in another of the directories
      } catch (IOException e) {
        notChecked.add(new Problem(place.pointer(), String.valueOf(e.getMessage())));
        return false;
      }
    }
    if (found.isEmpty()) {
      notChecked.add(new Problem(place.pointer(), path + " is in none of the directories given"));
    } else {
      problems.add(
          new Problem(
              place.pointer(),
              found.get(0)
                  + (isWhole
                      ? " does not match the report"
                      : " has different bytes at position " + position)));
    }
    return false;
  }

  private String sealed(String sha256) {
    return salt.map(secret -> secret.digest(sha256)).orElse(sha256);
  }

  /** Whether the batch has the header that an exhibit states, if the exhibit states one. */
  private boolean hasHeader(DocumentNode exhibit, ReadOnlyFile file, long position)
      throws IOException {
    List<String> differing = differingInHeader(exhibit, file, position);
    for (String field : differing) {
      problems.add(
          new Problem(
              exhibit.pointer() + "/header/" + field, "the batch in the file has another value"));
    }
    return differing.isEmpty();
  }

  private static List<String> differingInHeader(
      DocumentNode exhibit, ReadOnlyFile file, long position) throws IOException {
    if (!exhibit.node().hasNonNull("header")) {
      return List.of();
    }
    byte[] bytes = new byte[RecordBatchHeader.SIZE_BYTES];
    file.read(bytes, 0, bytes.length, position);
    if (bytes[RecordBatchHeader.MAGIC_POSITION] < 2) {
      return List.of(); // the header of a legacy message is derived, and is not in the file as such
    }
    return HeaderClaims.differing(RecordBatchHeader.read(bytes, 0), exhibit.node().path("header"));
  }

  /** A file of a partition is sought by its own and its directory's name, others by their name. */
  private List<Path> placesOf(String path, Optional<Integer> nodeId) {
    Path file;
    try {
      file = Path.of(revealing.apply(path));
    } catch (InvalidPathException e) {
      return List.of();
    }
    if (file.getFileName() == null) {
      return List.of();
    }
    List<Path> places = new ArrayList<>();
    for (Directory directory : directories) {
      boolean isOther =
          nodeId.isPresent()
              && directory.nodeId().isPresent()
              && directory.nodeId().getAsInt() != nodeId.get();
      if (isOther) {
        continue;
      }
      Path parent = file.getParent() == null ? null : file.getParent().getFileName();
      if (parent != null) {
        places.add(directory.path().resolve(parent).resolve(file.getFileName()));
        if (isPartition(parent) && isPartition(directory.path().getFileName())) {
          // A comparison of partition directories also reads the internal topics beside them.
          places.add(
              directory.path().toAbsolutePath().resolveSibling(parent).resolve(file.getFileName()));
        }
        if (parent.equals(directory.path().getFileName())) {
          places.add(directory.path().resolve(file.getFileName()));
        }
      }
      if (LogDirFiles.isOne(file.getFileName().toString())) {
        places.add(directory.path().resolve(file.getFileName()));
        places.add(directory.path().toAbsolutePath().resolveSibling(file.getFileName()));
      }
    }
    return places;
  }

  private static boolean isPartition(Path name) {
    return name != null && PartitionDirectoryName.parse(name.toString()).isPresent();
  }

  private static OptionalInt nodeId(EvidenceView view, Path directory) {
    try {
      return LogDirectory.nodeIdOf(view, directory);
    } catch (IOException e) {
      return OptionalInt.empty();
    }
  }
}
