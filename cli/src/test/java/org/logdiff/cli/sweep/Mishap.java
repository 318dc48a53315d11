package org.logdiff.cli.sweep;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.logdiff.samples.Sample;

/**
 * One thing that happens to the files of one replica of a healthy sample.
 *
 * @param file the name of a file of the partition or of its log dir; empty for the whole directory
 */
record Mishap(String sample, String broker, String partition, String file, Kind kind) {
  private static final int INDEX_ENTRY_BYTES = 8;
  private static final int TIME_ENTRY_BYTES = 12;
  private static final int ABORT_ENTRY_BYTES = 34;
  private static final int BATCH_PREFIX_BYTES = 12;

  enum Kind {
    REMOVED,
    /** The segment goes with its indexes and its producer snapshot. */
    SEGMENT_REMOVED,
    EMPTIED,
    CUT,
    CORRUPTED,
    /** As it was before its last batches, entries or segments were written. */
    OLDER,
    OF_OTHER_BROKER,
    OF_OTHER_PARTITION
  }

  /** Every kind for every file of a partition and of its log dir, on every broker. */
  static List<Mishap> all(Sample sample, String partition) throws IOException {
    List<Mishap> all = new ArrayList<>();
    for (Path logDir : sample.brokers()) {
      String broker = logDir.getFileName().toString();
      for (Kind kind : List.of(Kind.OLDER, Kind.OF_OTHER_BROKER, Kind.OF_OTHER_PARTITION)) {
        all.add(new Mishap(sample.name(), broker, partition, "", kind));
      }
      for (Path directory : List.of(logDir.resolve(partition), logDir)) {
        for (Path path : files(directory)) {
          String name = path.getFileName().toString();
          for (Kind kind : Kind.values()) {
            if (kind != Kind.SEGMENT_REMOVED || name.endsWith(".log")) {
              all.add(new Mishap(sample.name(), broker, partition, name, kind));
            }
          }
        }
      }
    }
    return all;
  }

  static List<Path> files(Path directory) throws IOException {
    try (Stream<Path> all = Files.list(directory)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    }
  }

  /** Replaces the files of a directory with those of another, and keeps their times. */
  static void replaceFiles(Path directory, Path source) throws IOException {
    Files.createDirectories(directory);
    for (Path path : files(directory)) {
      Files.delete(path);
    }
    for (Path path : files(source)) {
      Files.copy(path, directory.resolve(path.getFileName()), StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  /**
   * Changes the files of a copy of the sample.
   *
   * @return false if this mishap changes nothing
   */
  boolean happenTo(Sample copy) throws IOException {
    Path logDir = copy.broker(broker);
    Path directory = logDir.resolve(partition);
    List<Path> brokers = copy.brokers();
    Path otherBroker = brokers.get((brokers.indexOf(logDir) + 1) % brokers.size());
    Path otherPartition =
        Stream.of(partition.replace("-0", "-1"), "bar-0", "__transaction_state-0")
            .map(logDir::resolve)
            .filter(Files::isDirectory)
            .findFirst()
            .orElseThrow();
    Random random = new Random(toString().hashCode());
    if (file.isEmpty()) {
      switch (kind) {
        case OF_OTHER_BROKER -> replaceFiles(directory, otherBroker.resolve(partition));
        case OF_OTHER_PARTITION -> replaceFiles(directory, otherPartition);
        default -> turnBack(directory, random);
      }
      return true;
    }
    boolean isOfPartition = Files.exists(directory.resolve(file));
    Path path = (isOfPartition ? directory : logDir).resolve(file);
    byte[] bytes = Files.readAllBytes(path);
    if (kind == Kind.REMOVED) {
      Files.delete(path);
      return true;
    }
    if (kind == Kind.SEGMENT_REMOVED) {
      for (Path each : files(directory)) {
        if (each.getFileName().toString().startsWith(file.replace(".log", ""))) {
          Files.delete(each);
        }
      }
      return true;
    }
    byte[] changed =
        switch (kind) {
          case CUT -> Arrays.copyOf(bytes, random.nextInt(Math.max(1, bytes.length)));
          case CORRUPTED -> corrupted(bytes, random);
          case OLDER -> older(path, bytes, random);
          case OF_OTHER_BROKER ->
              alike(isOfPartition ? otherBroker.resolve(partition) : otherBroker).orElse(bytes);
          case OF_OTHER_PARTITION -> isOfPartition ? alike(otherPartition).orElse(bytes) : bytes;
          default -> new byte[0];
        };
    Files.write(path, changed);
    return !Arrays.equals(bytes, changed);
  }

  /** Gives a broker that has shut down cleanly a second log dir, which has no partition. */
  static Path addLogDir(Path first, Path second) throws IOException {
    Files.createDirectory(second);
    Files.writeString(
        second.resolve("meta.properties"),
        Files.readString(first.resolve("meta.properties"))
            .replaceFirst("directory.id=.*", "directory.id=c0qhth5BTCiYb1kfZt6KVw"));
    for (String name : List.of("replication", "recovery-point", "log-start")) {
      Files.writeString(second.resolve(name + "-offset-checkpoint"), "0\n0\n");
    }
    Files.copy(first.resolve(".kafka_cleanshutdown"), second.resolve(".kafka_cleanshutdown"));
    return second;
  }

  private static byte[] corrupted(byte[] bytes, Random random) {
    byte[] changed = bytes.clone();
    if (bytes.length > 0) {
      changed[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(Byte.SIZE));
    }
    return changed;
  }

  /** The file of the same name, or else the last one of the same kind. */
  private Optional<byte[]> alike(Path directory) throws IOException {
    String ending = file.substring(Math.max(0, file.indexOf('.')));
    Optional<Path> found =
        Optional.of(directory.resolve(file)).filter(Files::exists).isPresent()
            ? Optional.of(directory.resolve(file))
            : files(directory).stream()
                .filter(each -> each.toString().endsWith(ending))
                .reduce((earlier, later) -> later);
    return found.isEmpty() ? Optional.empty() : Optional.of(Files.readAllBytes(found.get()));
  }

  private static byte[] older(Path path, byte[] bytes, Random random) throws IOException {
    String name = path.getFileName().toString();
    if (name.endsWith(".log")) {
      List<Integer> starts = new ArrayList<>(List.of(0));
      for (int at = 0; at < bytes.length; ) {
        starts.add(at);
        at += BATCH_PREFIX_BYTES + ByteBuffer.wrap(bytes).getInt(at + Long.BYTES);
      }
      return Arrays.copyOf(bytes, starts.get(random.nextInt(starts.size())));
    }
    if (name.endsWith("index")) {
      int size =
          name.endsWith(".index")
              ? INDEX_ENTRY_BYTES
              : name.endsWith(".timeindex") ? TIME_ENTRY_BYTES : ABORT_ENTRY_BYTES;
      return Arrays.copyOf(bytes, random.nextInt(Math.max(1, bytes.length / size)) * size);
    }
    if (name.endsWith(".snapshot")) {
      Optional<Path> earlier =
          files(path.getParent()).stream()
              .filter(each -> each.toString().endsWith(".snapshot") && each.compareTo(path) < 0)
              .reduce((first, second) -> second);
      return earlier.isEmpty() ? bytes : Files.readAllBytes(earlier.get());
    }
    if (name.equals("leader-epoch-checkpoint")) {
      return "0\n1\n0 0\n".getBytes(StandardCharsets.US_ASCII);
    }
    return name.endsWith("-checkpoint")
        ? Files.readString(path)
            .replaceAll("(?m)^(\\S+ \\d+ \\d+)\\d$", "$1")
            .getBytes(StandardCharsets.US_ASCII)
        : bytes;
  }

  /** Leaves the directory as it was before one of its segments began. */
  private static void turnBack(Path directory, Random random) throws IOException {
    List<String> bases =
        files(directory).stream()
            .map(path -> path.getFileName().toString())
            .filter(name -> name.endsWith(".log"))
            .map(name -> name.replace(".log", ""))
            .toList();
    String end = bases.get(1 + random.nextInt(bases.size() - 1));
    for (Path path : files(directory)) {
      String name = path.getFileName().toString();
      if (Character.isDigit(name.charAt(0)) && name.compareTo(end) > 0) {
        Files.delete(path);
      }
    }
    Path epochs = directory.resolve("leader-epoch-checkpoint");
    List<String> kept =
        Files.readAllLines(epochs).stream()
            .skip(2)
            .filter(
                line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)) < Long.parseLong(end))
            .toList();
    Files.writeString(epochs, "0\n" + kept.size() + "\n" + String.join("\n", kept) + "\n");
  }

  @Override
  public String toString() {
    return sample + "/" + broker + "/" + partition + "/" + file + " " + kind;
  }
}
