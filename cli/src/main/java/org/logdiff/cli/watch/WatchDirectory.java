package org.logdiff.cli.watch;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.monitoring.ComparisonOutcome;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The directory {@code STATE_FILE.watch}, with the last reports and the times of the comparisons.
 * Findings and verdicts are in the state file, so nothing but time is lost with this directory.
 */
final class WatchDirectory implements AutoCloseable {
  private static final ObjectMapper JSON =
      JsonMapper.builderWithJackson2Defaults()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .build();

  private final Path path;
  private final FileChannel lock;

  private WatchDirectory(Path path, FileChannel lock) {
    this.path = path;
    this.lock = lock;
  }

  /**
   * @throws IOException if it cannot be written, or another process watches with this state file
   */
  static WatchDirectory beside(Path stateFile) throws IOException {
    Path path = pathBeside(stateFile);
    FileChannel lock;
    boolean isLocked;
    try {
      Files.createDirectories(path);
      lock =
          FileChannel.open(
              path.resolve("lock"),
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE,
              LinkOption.NOFOLLOW_LINKS);
    } catch (IOException e) {
      throw new IOException("cannot keep the reports in " + path + ": " + OutputFile.reason(e), e);
    }
    try {
      isLocked = lock.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      isLocked = false;
    } catch (IOException e) {
      lock.close();
      throw new IOException(
          "cannot lock " + path + "; put the state file on a file system that has POSIX locks", e);
    }
    if (!isLocked) {
      lock.close();
      throw new IOException(
          "another logdiff watch uses " + stateFile + ". One is enough for a cluster");
    }
    return new WatchDirectory(path, lock);
  }

  static Path pathBeside(Path stateFile) {
    return Path.of(stateFile + ".watch").toAbsolutePath();
  }

  Path file(ComparisonKind kind, String extension) {
    return path.resolve(kind.id() + "." + extension);
  }

  Path report(ComparisonKind kind) {
    return file(kind, "html");
  }

  ComparisonRecord read(ComparisonKind kind, Consumer<String> complaints) {
    Path file = file(kind, "json");
    if (Files.exists(file)) {
      try {
        JsonNode stored = JSON.readTree(file.toFile());
        if (stored.path("result") instanceof ObjectNode result && !result.has("outcome")) {
          result.set("outcome", JSON.valueToTree(outcomeIn(result.path("metrics").asString(""))));
        }
        if (stored.isObject()) {
          return JSON.treeToValue(stored, ComparisonRecord.class);
        }
      } catch (JacksonException e) {
        complaints.accept(
            file + " cannot be read, so the time of the last " + kind.id() + " comparison is lost");
      }
    }
    return ComparisonRecord.NONE;
  }

  /** Release 0.2.0 has stored the text of a comparison's metrics in place of its outcome. */
  private static ComparisonOutcome outcomeIn(String metrics) {
    return new ComparisonOutcome(
        gauge(metrics, "logdiff_failures"), gauge(metrics, "logdiff_replicas_not_compared"), 0);
  }

  private static long gauge(String metrics, String name) {
    Matcher series = Pattern.compile("(?m)^" + name + "\\{.* (\\d{1,18})$").matcher(metrics);
    return series.find() ? Long.parseLong(series.group(1)) : 0;
  }

  void write(ComparisonKind kind, ComparisonRecord record, Consumer<String> complaints) {
    String file = file(kind, "json").toString();
    try {
      OutputFile.at(file).write(out -> out.write(JSON.writeValueAsString(record)), false);
    } catch (IOException e) {
      complaints.accept("cannot write " + file + ": " + OutputFile.reason(e));
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
