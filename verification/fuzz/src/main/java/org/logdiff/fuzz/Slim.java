package org.logdiff.fuzz;

import com.dynatrace.hash4j.hashing.Hashing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.check.CheckRequest;
import org.logdiff.analysis.check.Checkup;
import org.logdiff.analysis.command.collect.CollectRequest;
import org.logdiff.analysis.command.collect.SlimCollector;
import org.logdiff.analysis.command.start.MetadataVersions;
import org.logdiff.analysis.command.start.StartRequest;
import org.logdiff.analysis.command.start.Starts;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.replica.slim.SpanMap;
import org.logdiff.format.disk.EvidenceView;

/**
 * The first byte of the input chooses one of a slim copy's own files, and the rest takes its place,
 * with the hashes set right. Commands on that copy end with a report.
 */
public final class Slim {
  /** One more choice stands for a map of spans. */
  static final List<String> FILES = List.of(SlimCopy.MANIFEST, SlimCopy.CHECK, SlimCopy.START);

  private static final String FOLDER = "slim/";
  private static Map<String, byte[]> collected;

  private Slim() {}

  /**
   * @param arguments the directory of the captured samples
   */
  public static void fuzzerInitialize(String[] arguments) throws IOException {
    collected = collect(Path.of(arguments[0]));
    for (Map.Entry<String, byte[]> file : collected.entrySet()) {
      Scratch.write(FOLDER + file.getKey(), file.getValue());
    }
  }

  /** The files of a slim copy of a broker on which {@code check} has something to say. */
  static Map<String, byte[]> collect(Path samples) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    SlimCollector.run(
        new EvidenceView(),
        new CollectRequest(
            List.of(samples.resolve("stuck-lso-tv2-stopped/kafka2")),
            new PartitionSelection(List.of("foo-0"), List.of()),
            Optional.empty(),
            false,
            false,
            GivenConfig.NONE,
            1,
            1 << 20),
        (path, sizeBytes, lastModifiedMs, content) -> {
          ByteArrayOutputStream bytes = new ByteArrayOutputStream();
          content.to(bytes);
          files.put(path.substring(path.indexOf('/') + 1), bytes.toByteArray());
        },
        Progress.NONE);
    return files;
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    if (input.length == 0) {
      return;
    }
    int choice = Math.floorMod(input[0], FILES.size() + 1);
    byte[] content = Arrays.copyOfRange(input, 1, input.length);
    if (choice == FILES.size()) {
      SpanMap spans = new SpanMap(content);
      spans.toOriginal(spans.toSlim(content.length));
      return;
    }
    String name = FILES.get(choice);
    replace(name, content);
    Path copy = Scratch.DIRECTORY.resolve(FOLDER);
    if (!name.equals(SlimCopy.START)) {
      Checkup.run(CheckRequest.builder().broker(copy).threads(1).build(), Progress.NONE);
    }
    if (!name.equals(SlimCopy.CHECK)) {
      new Starts(
              new EvidenceView(),
              new StartRequest(
                  List.of(List.of(copy)),
                  List.of(),
                  GivenConfig.NONE,
                  0,
                  MetadataVersions.any(),
                  false,
                  BrokerNames.STORED))
          .replay();
    }
  }

  private static void replace(String name, byte[] content) throws IOException {
    byte[] manifest = content;
    if (!name.equals(SlimCopy.MANIFEST)) {
      manifest =
          new String(collected.get(SlimCopy.MANIFEST), StandardCharsets.UTF_8)
              .replace(hashOf(collected.get(name)), hashOf(content))
              .getBytes(StandardCharsets.UTF_8);
    }
    for (String file : List.of(SlimCopy.CHECK, SlimCopy.START)) {
      Scratch.write(FOLDER + file, file.equals(name) ? content : collected.get(file));
    }
    Scratch.write(FOLDER + SlimCopy.MANIFEST, manifest);
    Scratch.write(
        FOLDER + SlimCopy.MANIFEST_HASH, hashOf(manifest).getBytes(StandardCharsets.US_ASCII));
  }

  private static String hashOf(byte[] bytes) {
    return HexFormat.of().toHexDigits(Hashing.xxh3_64().hashBytesToLong(bytes));
  }
}
