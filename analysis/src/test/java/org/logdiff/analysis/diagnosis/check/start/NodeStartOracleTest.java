package org.logdiff.analysis.diagnosis.check.start;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.logdiff.analysis.command.start.MetadataVersions;
import org.logdiff.analysis.command.start.StartReport;
import org.logdiff.analysis.command.start.StartRequest;
import org.logdiff.analysis.command.start.Starts;
import org.logdiff.analysis.diagnosis.cleaner.BrokerVersion;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.model.RamDirectory;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;

/**
 * Properties files and directories with up to two mistakes, against the start-up code of each
 * version. More of them: {@code -Dlogdiff.starts=N}, from {@code -Dlogdiff.seed=N} on.
 */
class NodeStartOracleTest {
  private static final int COUNT = Integer.getInteger("logdiff.starts", Effort.whole(25, 300));
  private static final long SEED = Long.getLong("logdiff.seed", 0);

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  void saysThatTheNodeExitsExactlyIfKafkaDoes(BrokerVersion version) throws Exception {
    List<String> wrong = new ArrayList<>();
    Set<StartReport.Answer> answers = new HashSet<>();
    long first = SEED + (long) version.ordinal() * COUNT;
    for (long seed = first; seed < first + COUNT; seed++) {
      try (RamDirectory work = new RamDirectory()) {
        Node node = new Node(seed, work.path());
        StartReport report =
            new Starts(
                    EvidenceView.shared(),
                    new StartRequest(
                        node.directories.stream().map(List::of).toList(),
                        List.of(),
                        GivenConfig.of(List.of(), List.of(node.file())),
                        0,
                        release(version),
                        false,
                        BrokerNames.STORED))
                .replay();
        answers.add(report.answer());
        String truth = (String) call(version, "run", node.file());
        boolean exits = report.brokers().stream().anyMatch(broker -> !broker.processStarts());
        if (exits != truth.startsWith("ends")
            || (node.mistakes.isEmpty() && report.answer() != StartReport.Answer.SAFE)) {
          wrong.add(
              "\nseed %d %s: %s, but %s".formatted(seed, node.mistakes, report.answer(), truth));
        }
      }
    }
    assertEquals(List.of(), wrong);
    assertTrue(answers.containsAll(Set.of(StartReport.Answer.SAFE, StartReport.Answer.NOT_SAFE)));
  }

  @ParameterizedTest
  @MethodSource(BrokerVersion.TRIED)
  void knowsTheFeatureLevelsOfTheRelease(BrokerVersion version) throws Exception {
    MetadataVersions release = release(version);
    Map<?, ?> supported = (Map<?, ?>) call(version, "features");
    assertEquals(supported.get("metadata.version"), release.highest());
    for (Object feature : ((Map<?, ?>) call(BrokerVersion.KAFKA_4_4, "features")).keySet()) {
      if (!feature.equals("metadata.version")) {
        int highest = supported.containsKey(feature) ? (Integer) supported.get(feature) : 0;
        assertEquals(
            List.of(true, false),
            List.of(
                release.supports((String) feature, highest),
                release.supports((String) feature, highest + 1)),
            (String) feature);
      }
    }
  }

  private static MetadataVersions release(BrokerVersion version) {
    return MetadataVersions.of(version.name().substring("KAFKA_".length()).replace('_', '.'))
        .orElseThrow();
  }

  private static Object call(BrokerVersion version, String method, String... arguments)
      throws ReflectiveOperationException {
    Class<?> oracle = version.oracle("KafkaNodeStart");
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(oracle.getClassLoader());
    try {
      return arguments.length == 0
          ? oracle.getMethod(method).invoke(null)
          : oracle.getMethod(method, String.class).invoke(null, arguments[0]);
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }

  /** A captured broker with up to three further disks, and its properties file. */
  private static final class Node {
    final List<Path> directories = new ArrayList<>();
    final List<String> mistakes = new ArrayList<>();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Random random;
    private final String meta;

    Node(long seed, Path work) throws IOException {
      random = new Random(new Random(seed).nextLong());
      Path source = Path.of("..", "samples", "quorums", "3.9", "sound-static", "kafka1");
      directories.add(work.resolve("data"));
      try (var files = Files.walk(source)) {
        for (Path file : files.toList()) {
          Files.copy(file, directories.get(0).resolve(source.relativize(file).toString()));
        }
      }
      meta = Files.readString(source.resolve("meta.properties"));
      for (int i = random.nextInt(4); i > 0; i--) {
        Path disk = Files.createDirectory(work.resolve("disk" + i));
        directories.add(disk);
        Files.writeString(disk.resolve("meta.properties"), ownMeta(disk));
      }
      settings.put(random.nextInt(4) == 0 ? "broker.id" : "node.id", "1");
      settings.put("process.roles", "broker");
      settings.put("controller.quorum.voters", "100@127.0.0.1:1");
      settings.put("controller.listener.names", "CONTROLLER");
      settings.put("listeners", "PLAINTEXT://127.0.0.1:2");
      settings.put("log.dirs", joined(directories));
      for (int i = random.nextInt(3); i > 0; i--) {
        mistakes.add(mistake());
      }
    }

    String file() {
      return settings.entrySet().stream()
          .map(setting -> setting.getKey() + "=" + setting.getValue())
          .collect(Collectors.joining("\n"));
    }

    private String mistake() throws IOException {
      Path disk = directories.get(random.nextInt(directories.size()));
      Path last = directories.get(directories.size() - 1);
      return switch (random.nextInt(14)) {
        case 0 -> set("node.id", any("2", "100", "-1", "one", "1"));
        case 1 -> set("broker.id", any("1", "2"));
        case 2 -> unset(any("node.id", "process.roles", "controller.quorum.voters"));
        case 3 -> set("process.roles", any("brokers", "broker,controller", "Broker"));
        case 4 ->
            set(
                "controller.quorum.voters",
                any("1@127.0.0.1:1", "127.0.0.1:1", "100@127.0.0.1", "101@127.0.0.1:1", ""));
        case 5 -> set("controller.quorum.bootstrap.servers", "127.0.0.1:1");
        case 6 -> set("metadata.log.dir", disk + any("", "", "/"));
        case 7 -> {
          List<Path> order = new ArrayList<>(directories);
          Collections.shuffle(order, random);
          yield set("log.dirs", joined(order));
        }
        case 8 -> set("cordoned.log.dirs", any(last.toString(), last + "-gone", "*"));
        case 9 -> write(last, meta);
        case 10 -> write(disk, ownMeta(disk).replace("node.id=1", "node.id=2"));
        case 11 -> write(last, ownMeta(last).replaceFirst("cluster.id=.", "cluster.id=x"));
        case 12 -> write(last, meta.replaceFirst("directory.id=.*", ""));
        default -> {
          boolean isEmptied =
              directories.size() > 1 && Files.deleteIfExists(last.resolve("meta.properties"));
          yield isEmptied ? "not formatted" : "nothing";
        }
      };
    }

    private String ownMeta(Path disk) {
      int number = directories.indexOf(disk);
      return number == 0
          ? meta
          : meta.replaceFirst(
              "directory.id=.*", "directory.id=disk" + number + "AAAAAAAAAAAAAAAAA");
    }

    private String any(String... values) {
      return values[random.nextInt(values.length)];
    }

    private String set(String name, String value) {
      settings.put(name, value);
      return name + "=" + value;
    }

    private String unset(String name) {
      settings.remove(name);
      return "no " + name;
    }

    private static String write(Path disk, String text) throws IOException {
      Files.writeString(disk.resolve("meta.properties"), text);
      return disk.getFileName()
          + ": "
          + text.lines().filter(line -> line.contains(".id=")).toList();
    }

    private static String joined(List<Path> paths) {
      return paths.stream().map(Path::toString).collect(Collectors.joining(","));
    }
  }
}
