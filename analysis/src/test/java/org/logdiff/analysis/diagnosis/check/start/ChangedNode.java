package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.logdiff.format.layout.LogFileName;

/**
 * The metadata of a captured broker or controller, in several segments and perhaps trimmed, with
 * one or two things done to its files.
 */
final class ChangedNode {
  private static final List<String> ENDINGS =
      List.of(
          ".log",
          ".log",
          ".log",
          ".checkpoint",
          ".checkpoint",
          ".checkpoint",
          "index",
          ".snapshot",
          "quorum-state",
          "epoch-checkpoint",
          ".metadata",
          "meta.properties");

  final List<String> changes = new ArrayList<>();
  final int nodeId;
  private final Path logDir;
  private final Path metadata;
  private final Random random;

  /**
   * @param release whose nodes have written it
   */
  ChangedNode(long seed, String release, Path logDir) throws IOException {
    this.logDir = logDir;
    metadata = Files.createDirectories(logDir.resolve(PartitionStart.METADATA.toString()));
    random = new Random(new Random(seed).nextLong());
    FileChanges acts = new FileChanges(random);
    // A static and a dynamic quorum; of 4.4 two whose only fault is an id, which loading ignores.
    String sample =
        acts.any(
            release.equals("3.9")
                ? List.of("sound-static", "sound-dynamic")
                : List.of("other-cluster-id", "voter-with-other-directory-id"));
    nodeId = acts.any(List.of(1, 100));
    Path source =
        Path.of(
            "..", "samples", "quorums", release, sample, nodeId == 1 ? "kafka1" : "controller100");
    changes.add(source.toString());
    for (Path file : files(source, "")) {
      Files.write(logDir.resolve(source.relativize(file)), Files.readAllBytes(file));
    }
    roll();
    for (int i = random.nextBoolean() ? 2 : 1; i > 0; i--) {
      List<Path> files = files(logDir, acts.any(ENDINGS));
      if (random.nextInt(25) == 0) {
        changes.add("a foreign file");
        Files.writeString(metadata.resolve(acts.any(List.of("old.checkpoint", "notes.txt"))), "x");
      } else if (!files.isEmpty()) {
        changes.add(acts.toOneOf(files));
      }
    }
  }

  /** The new segments have no indexes. Trimming may take more than the snapshots cover. */
  private void roll() throws IOException {
    Path whole = files(logDir, ".log").get(0);
    byte[] bytes = Files.readAllBytes(whole);
    List<Integer> borders = FileChanges.borders(bytes);
    int end = bytes.length;
    for (int batch = borders.size() - 2; batch > 0; batch--) {
      if (random.nextInt(borders.size()) < 3) {
        int at = borders.get(batch);
        long base = ByteBuffer.wrap(bytes).getLong(at);
        Files.write(
            metadata.resolve(LogFileName.of(LogFileName.Kind.LOG, base).name()),
            Arrays.copyOfRange(bytes, at, end));
        changes.add("rolled at " + base);
        end = at;
      }
    }
    Files.write(whole, Arrays.copyOf(bytes, end));
    if (end < bytes.length && random.nextBoolean()) {
      changes.add("trimmed");
      Files.delete(whole);
    }
  }

  private static List<Path> files(Path logDir, String ending) throws IOException {
    try (Stream<Path> all =
        Stream.concat(
            Files.list(logDir), Files.list(logDir.resolve(PartitionStart.METADATA.toString())))) {
      return all.filter(file -> Files.isRegularFile(file) && file.toString().endsWith(ending))
          .sorted()
          .toList();
    }
  }
}
