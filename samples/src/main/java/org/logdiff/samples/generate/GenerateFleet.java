package org.logdiff.samples.generate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.samples.Samples;

/**
 * Arranges captured partitions as clusters, by symbolic links, and plants faults among them.
 *
 * <pre>GenerateFleet DIR [--clusters N] [--partitions N] [--seed N]</pre>
 *
 * Prints each fault as {@code CLUSTER PARTITION FINDING}.
 */
public final class GenerateFleet {
  private static final List<String> BROKERS = List.of("kafka1", "kafka2", "kafka3");
  private static final List<String> CHECKPOINTS =
      List.of("cleaner", "log-start", "recovery-point", "replication");

  /** Without transactions: producers of different samples have the same ids. */
  private static final List<String> SOUND =
      List.of("healthy-after-outage", "healed-by-rebuild", "healed-by-deletions", "behind");

  /** Each is named after its finding. */
  private static final List<String> FAULTY =
      List.of("lost-tombstone", "tombstone-gone-before-catch-up");

  private static final int PARTITIONS_PER_FAULT = 100;

  private GenerateFleet() {}

  public static void main(String[] words) throws IOException {
    Arguments arguments =
        new Arguments(words, "directory", Set.of("clusters", "partitions", "seed"), Set.of());
    generate(
            Path.of(arguments.text("directory", "fleet")),
            (int) arguments.number("clusters", 10),
            (int) arguments.number("partitions", 1000),
            arguments.number("seed", 1))
        .forEach(System.out::println);
  }

  /**
   * Gives the faults, sorted.
   *
   * @param partitions of each cluster
   */
  public static List<String> generate(Path fleet, int clusters, int partitions, long seed)
      throws IOException {
    Random random = new Random(seed);
    List<String> faults = new ArrayList<>();
    for (int c = 0; c < clusters; c++) {
      List<String> samples = new ArrayList<>();
      for (int p = 0; p < partitions; p++) {
        boolean isFaulty = random.nextInt(PARTITIONS_PER_FAULT) == 0;
        List<String> choice = isFaulty ? FAULTY : SOUND;
        samples.add(choice.get(random.nextInt(choice.size())));
        if (isFaulty) {
          faults.add("cluster" + c + " topic" + p + "-0 " + samples.get(p));
        }
      }
      for (String broker : BROKERS) {
        logDir(Files.createDirectories(fleet.resolve("cluster" + c).resolve(broker)), samples);
      }
    }
    return faults.stream().sorted().toList();
  }

  private static void logDir(Path logDir, List<String> samples) throws IOException {
    Map<String, Path> sources =
        samples.stream()
            .distinct()
            .collect(
                Collectors.toMap(
                    name -> name,
                    name -> Samples.named(name).broker(logDir.getFileName().toString())));
    Files.copy(
        Samples.named(SOUND.get(0))
            .broker(logDir.getFileName().toString())
            .resolve("meta.properties"),
        logDir.resolve("meta.properties"));
    for (int p = 0; p < samples.size(); p++) {
      Files.createSymbolicLink(
          logDir.resolve("topic" + p + "-0"), sources.get(samples.get(p)).resolve("foo-0"));
    }
    for (String kind : CHECKPOINTS) {
      String file = kind + "-offset-checkpoint";
      Map<String, String> entries = new HashMap<>();
      for (Map.Entry<String, Path> source : sources.entrySet()) {
        if (Files.exists(source.getValue().resolve(file))) {
          Files.readAllLines(source.getValue().resolve(file)).stream()
              .filter(line -> line.startsWith("foo 0 "))
              .forEach(line -> entries.put(source.getKey(), line));
        }
      }
      List<String> lines =
          IntStream.range(0, samples.size())
              .filter(p -> entries.containsKey(samples.get(p)))
              .mapToObj(p -> entries.get(samples.get(p)).replace("foo", "topic" + p))
              .toList();
      Files.write(
          logDir.resolve(file),
          Stream.concat(Stream.of("0", Integer.toString(lines.size())), lines.stream()).toList());
    }
  }
}
