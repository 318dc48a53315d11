package org.logdiff.analysis.evidence.brokerlog;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;

/**
 * The recognised lines that a slim copy takes along. Whoever compares the copy needs no option for
 * them.
 */
public final class CollectedLines {
  /** Below the copied log dir. */
  public static final String FILE = SlimCopy.DIRECTORY + "/broker-logs.txt";

  /** The many lines of the cleaners and of retention are left out beyond this size. */
  private static final int MOST_WITH_PASSES_CHARS = 16 << 20;

  private static final int MOST_BYTES = 256 << 20;

  private CollectedLines() {}

  /** The file's content: the time and the recognised part of each line about some partitions. */
  public static byte[] of(BrokerLogs logs, Predicate<TopicPartition> isWanted) throws IOException {
    StringBuilder text = new StringBuilder();
    logs.forEach(
        isWanted,
        line -> {
          if (text.length()
              < (line.is(LinePattern.CLEANER_PASS) || line.is(LinePattern.SEGMENT_EXPIRED)
                  ? MOST_WITH_PASSES_CHARS
                  : MOST_BYTES)) {
            text.append(line.text()).append('\n');
          }
        });
    if (text.length() >= MOST_BYTES) {
      throw new IOException(
          "--broker-logs has more than 256 MiB of lines about these partitions; choose fewer with --topic");
    }
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Adds the lines of the given slim copies to the logs that were given.
   *
   * @param logDirs the brokers' names by log dir
   * @return empty if there are none of either
   */
  public static Optional<BrokerLogs> addedTo(
      Optional<BrokerLogs> given, EvidenceView view, Map<Path, String> logDirs) {
    Optional<BrokerLogs> logs = given;
    for (Map.Entry<Path, String> logDir : logDirs.entrySet()) {
      Path file = logDir.getKey().resolve(FILE);
      String name = logDir.getValue().replace(' ', '-') + "/broker-logs.txt";
      try {
        if (SlimCopies.of(view).holding(logDir.getKey()).isPresent()
            && view.describe(file) != null) {
          logs = logs.or(() -> Optional.of(new BrokerLogs(new LinesInMemory())));
          if (!logs.get().hasRead(name)) {
            logs.get()
                .read(
                    name,
                    name,
                    new StringReader(
                        new String(view.readAll(file, MOST_BYTES), StandardCharsets.UTF_8)));
          }
        }
      } catch (IOException e) {
        logs = logs.or(() -> Optional.of(new BrokerLogs(new LinesInMemory())));
        logs.get().note(name, Unreadable.why(e));
      }
    }
    return logs;
  }
}
