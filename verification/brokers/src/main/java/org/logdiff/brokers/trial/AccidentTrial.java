package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.cluster.DataFiles;
import org.logdiff.brokers.stage.KeyValue;
import org.logdiff.brokers.trial.LoadedLogdiff.Answer;

/**
 * Lets one or two {@link Accident}s happen to a partition of broker 1, and holds the exit statuses
 * of start, salvage and export against what Kafka then serves. It only counts: some accidents leave
 * files that a healthy broker could have written too. Each wrong answer is kept in {@code wrong},
 * with its files.
 */
public final class AccidentTrial {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path work;
  private final AccidentCluster cluster;
  private final LoadedLogdiff logdiff;
  private final Map<Path, LoadedReplica> intactReplicas = new HashMap<>();
  private final Map<String, Integer> counts = new TreeMap<>();
  private int loads;

  private AccidentTrial(Path work, AccidentCluster cluster) throws IOException {
    this.work = work;
    this.cluster = cluster;
    logdiff = new LoadedLogdiff(Path.of(System.getProperty("logdiff.launcher")));
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[0]).toAbsolutePath();
    int count = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 160;
    int first = arguments.length > 2 ? Integer.parseInt(arguments[2]) : 0;
    DataFiles.delete(work.resolve("wrong"));
    try (AccidentCluster cluster = new AccidentCluster(work)) {
      cluster.prepare();
      AccidentTrial trial = new AccidentTrial(work, cluster);
      for (int seed = first; seed < first + count; seed++) {
        trial.new Case(seed).judge();
      }
      trial.counts.forEach((what, times) -> System.out.printf("%4d %s%n", times, what));
    }
  }

  private final class Case {
    private final int seed;
    private final Random random;
    private final String scene;
    private final TopicPartition partition;
    private final Path folder = work.resolve("case");
    private final Path logDir = folder.resolve("nodes/kafka1");
    private final List<Accident> accidents = new ArrayList<>();

    Case(int seed) {
      this.seed = seed;
      // The first numbers of Random are alike for neighbouring seeds.
      random = new Random(new SplittableRandom(seed).nextLong());
      scene = any(AccidentCluster.SCENES);
      partition = new TopicPartition(any(AccidentCluster.TOPICS), random.nextInt(2));
      do {
        accidents.add(any(List.of(Accident.values())));
      } while (accidents.size() < 2 && random.nextInt(3) == 0);
    }

    private <T> T any(List<T> choices) {
      return choices.get(random.nextInt(choices.size()));
    }

    void judge() throws Exception {
      DataFiles.delete(folder);
      Files.createDirectories(folder);
      AccidentCluster.copy(cluster.scene(scene), folder.resolve("nodes"));
      Path directory = logDir.resolve(partition.toString());
      for (Accident accident : accidents) {
        accident.happen(
            new Accident.Site(
                directory,
                cluster.backup().resolve("kafka1/" + partition),
                logDir.resolveSibling("kafka2/" + partition),
                logDir.resolve(partition.topic() + "-" + (1 - partition.partition())),
                random));
      }
      judgeStart();
      judgeExport();
      judgeSalvage();
    }

    private void judgeStart() throws Exception {
      LoadedReplica loaded = load(logDir);
      boolean isRight =
          isIntact(loaded)
              || (isReplicated() && loaded.isBeginningOf(intact()) && isFetchedAgain(loaded));
      count("start", logdiff.run("start", logDir), isRight);
      count(
          "start --beside",
          logdiff.run(
              "start",
              logDir,
              "--beside",
              logDir.resolveSibling("kafka2"),
              logDir.resolveSibling("kafka3"),
              logDir.resolveSibling("kafka100")),
          isRight);
    }

    /** The election depends only on what names the file, so real brokers hold each one once. */
    private boolean isFetchedAgain(LoadedReplica loaded) throws Exception {
      Path result =
          work.resolve("elections")
              .resolve(
                  scene
                      + (Files.exists(logDir.resolve(".kafka_cleanshutdown"))
                          ? "-clean"
                          : "-unclean")
                      + (loaded.records().isEmpty() ? "-empty" : "-shorter"));
      if (!Files.exists(result)) {
        List<Long> served = cluster.servedAfterStart(logDir.getParent(), partition);
        Files.createDirectories(result.getParent());
        Files.writeString(result, served.contains(intact().records().lastKey()) ? "kept" : "lost");
      }
      return Files.readString(result).equals("kept");
    }

    private void judgeExport() throws Exception {
      Path out = folder.resolve("records.jsonl");
      Answer answer = logdiff.run("export", logDir, "-p", partition, "--out", out);
      SortedMap<Long, KeyValue> records = new TreeMap<>();
      for (String line : Files.exists(out) ? Files.readAllLines(out) : List.<String>of()) {
        JsonNode record = JSON.readTree(line);
        records.put(
            record.path("offset").asLong(),
            new KeyValue(record.path("key").asText(), record.path("value").asText(), Map.of()));
      }
      count("export", answer, isIntact(new LoadedReplica(null, records)));
    }

    /** The new directory is loaded in the log dir as it was before the accidents. */
    private void judgeSalvage() throws Exception {
      Path out = folder.resolve("salvaged/" + partition);
      Answer answer = logdiff.run("salvage", logDir, "-p", partition, "--out", out);
      Path installed = folder.resolve("installed");
      if (Files.exists(out)) {
        AccidentCluster.copy(original(), installed);
        DataFiles.delete(installed.resolve(partition.toString()));
        AccidentCluster.copy(out, installed.resolve(partition.toString()));
      }
      count("salvage", answer, Files.exists(out) && isIntact(load(installed)));
    }

    private void count(String command, Answer answer, boolean isRight) throws Exception {
      String outcome =
          answer.status() == 0
              ? (isRight ? "green, and all records are right" : "WRONG GREEN")
              : (isRight ? "FALSE ALARM" : "not green, and records are lost or wrong");
      counts.merge(command + ": " + outcome, 1, Integer::sum);
      if (isRight != (answer.status() == 0)) {
        String line =
            "%d %s %s %s: %s %s, status %d"
                .formatted(seed, scene, partition, accidents, command, outcome, answer.status());
        System.out.println(line);
        Path kept = work.resolve("wrong/" + seed);
        if (!Files.exists(kept)) {
          Files.createDirectories(kept.getParent());
          AccidentCluster.copy(logDir.getParent(), kept);
        }
        Files.writeString(
            Path.of(kept + ".txt"),
            line + "\n" + answer.text() + "\n",
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
      }
    }

    private boolean isReplicated() {
      return !partition.topic().endsWith("single");
    }

    private boolean isIntact(LoadedReplica replica) throws Exception {
      return replica.servesSameAs(intact(), partition.topic().startsWith("table"));
    }

    private Path original() {
      return cluster.scene(scene).resolve("kafka1");
    }

    private LoadedReplica intact() throws Exception {
      Path key = original().resolve(partition.toString());
      if (!intactReplicas.containsKey(key)) {
        LoadedReplica intact = load(original());
        if (intact.records().isEmpty()) {
          throw new IllegalStateException(key + " has no records: " + intact.failure());
        }
        intactReplicas.put(key, intact);
      }
      return intactReplicas.get(key);
    }

    private LoadedReplica load(Path from) throws Exception {
      String topicId = Files.readString(original().resolve(partition + "/partition.metadata"));
      return LoadedReplica.of(
          from, partition.toString(), topicId, folder.resolve("load-" + loads++));
    }
  }
}
