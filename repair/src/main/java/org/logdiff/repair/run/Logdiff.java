package org.logdiff.repair.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.console.Console;

/** Runs logdiff's own commands, which only read the cluster. */
public record Logdiff(Run run) {
  /** logdiff takes no lower limit. */
  private static final long LEAST_BYTES_PER_SECOND = 1 << 20;

  /** What a command has printed on both streams. */
  public record Said(int status, List<String> lines) {}

  public static List<String> selection(Collection<TopicPartition> partitions) {
    return partitions.stream().map(partition -> "--partition=" + partition).toList();
  }

  /** The words of a command that reads the cluster. */
  public List<String> onCluster(List<String> command) {
    List<String> words = new ArrayList<>(command);
    words.addAll(run.address().options());
    run.arguments
        .throttleBytesPerSecond()
        .ifPresent(rate ->
            words.addAll(
                List.of("--io-nice", Long.toString(Math.max(rate, LEAST_BYTES_PER_SECOND)))));
    return words;
  }

  /** The words of a command that fetches whole copies of all replicas. */
  public List<String> fetching(
      Collection<TopicPartition> partitions, Path directory, List<String> options) {
    List<String> words = new ArrayList<>(List.of("collect", "--whole"));
    words.addAll(selection(partitions));
    words.addAll(options);
    words.addAll(List.of("--to", directory.toString()));
    return onCluster(words);
  }

  /**
   * The options with which a backup gets the metadata log, which shows the outage and the leaders.
   * The fetch also succeeds if no controller answers.
   */
  public List<String> withMetadataLog() {
    String controllers = run.variables.get("CONTROLLERS").orElse(run.plan.origin().controllers());
    String config = run.plan.origin().controllerConfig();
    if (controllers.isEmpty()
        || controllers.equals("none")
        || !(config.isEmpty() || Files.isReadable(Path.of(config)))) {
      return List.of();
    }
    return Stream.of("--bootstrap-controller=" + controllers, "--controller-config=" + config)
        .filter(word -> !word.endsWith("="))
        .toList();
  }

  /** The first words of a comparison of these partitions. */
  public List<String> comparing(Collection<TopicPartition> partitions) {
    List<String> words = new ArrayList<>(List.of("compare"));
    words.addAll(selection(partitions));
    run.arguments.memory().ifPresent(size -> words.add("--memory=" + size));
    return words;
  }

  /** Shows the command's output and its progress, and returns its exit status. */
  public int show(List<String> words) {
    run.operator.announce();
    int status =
        run.outside.logdiff(run.console.within(Quoted::new, run.console.interruption()), words);
    run.log.add("logdiff", words.getFirst() + " has ended with status " + status);
    return status;
  }

  /** Shows only the command's progress and complaints. */
  public Said showProgress(List<String> words) {
    run.operator.announce();
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    Console inner =
        run.console
            .into(said, "its output")
            .within(UnaryOperator.identity(), run.console.interruption());
    return said(run.outside.logdiff(inner, words), said);
  }

  public Said capture(List<String> words) {
    ByteArrayOutputStream said = new ByteArrayOutputStream();
    Console console = new Console(said, said, false, false, true, run.variables.environment());
    console.use(run.console.view());
    return said(run.outside.logdiff(console, words), said);
  }

  private static Said said(int status, ByteArrayOutputStream said) {
    return new Said(status, said.toString(UTF_8).lines().map(line -> "  | " + line).toList());
  }

  /** Sets the lines of a command apart from those of the repair. */
  private static final class Quoted extends FilterOutputStream {
    private boolean isAtLineStart = true;

    Quoted(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int next) throws IOException {
      write(new byte[] {(byte) next}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
      ByteArrayOutputStream quoted = new ByteArrayOutputStream();
      for (int i = from; i < from + length; i++) {
        if (isAtLineStart) {
          quoted.writeBytes("  | ".getBytes(UTF_8));
        }
        quoted.write(bytes[i]);
        isAtLineStart = bytes[i] == '\n';
      }
      quoted.writeTo(out);
    }
  }
}
