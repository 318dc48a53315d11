package org.logdiff.fuzz;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.logdiff.analysis.command.start.MetadataVersions;
import org.logdiff.analysis.command.start.StartRequest;
import org.logdiff.analysis.command.start.Starts;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.format.disk.EvidenceView;

/**
 * The input replaces one file of a KRaft broker, such as {@code quorum-state} or a snapshot of the
 * metadata log. The replay of its start, which has parsers of its own, ends with a report.
 */
public final class Nodes {
  private static Replacements broker;

  private Nodes() {}

  /**
   * @param arguments the directory of the captured samples
   */
  public static void fuzzerInitialize(String[] arguments) throws IOException {
    broker = of(Path.of(arguments[0]));
  }

  static Replacements of(Path samples) throws IOException {
    Path logDir = samples.resolveSibling("quorums/3.9/sound-dynamic/kafka1");
    Map<String, byte[]> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(logDir)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        files.put("node/" + logDir.relativize(file), Files.readAllBytes(file));
      }
    }
    return new Replacements(files, List.copyOf(files.keySet()));
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    broker.write(input);
    List<List<Path>> brokers = List.of(List.of(Scratch.DIRECTORY.resolve("node")));
    new Starts(
            new EvidenceView(),
            new StartRequest(
                brokers,
                List.of(),
                GivenConfig.NONE,
                0,
                MetadataVersions.any(),
                false,
                BrokerNames.STORED))
        .replay();
  }
}
