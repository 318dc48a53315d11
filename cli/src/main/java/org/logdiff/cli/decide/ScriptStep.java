package org.logdiff.cli.decide;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.format.message.InternalTopic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The work on files that a plan's script hands to logdiff. It is not a command for users, and its
 * arguments are no promise to them. Status 1 means that the input was refused, and 3 that a list
 * can be checked only with {@code --copies}.
 */
@Command(name = "logdiff")
public final class ScriptStep extends ConsoleCommand {
  public static final String OPTION = "--script-step";
  private static final int REFUSED = 1;
  private static final int NEEDS_COPIES = 3;

  @Option(names = OPTION, description = "runtime, check, decide or verify.")
  private String task;

  @Option(names = "--saved", description = "The file of --disputed-keys.")
  private Path savedPath;

  @Option(names = "--work", description = "Has the file scope, and gets the results.")
  private Path work;

  @Option(names = "--store", description = "Has the owners' earlier answers.")
  private Path store;

  @Option(names = "--copies", description = "What collect --whole has fetched.")
  private Path copiesPath;

  @Option(names = "--keys", description = "The list of --keys for those copies.")
  private Path keyList;

  @Option(names = "--answer", description = "A table, a list, or a directory of lists.")
  private List<String> answers = new ArrayList<>();

  @Option(names = "--put-back", description = "The only key to decide or verify.")
  private String putBack;

  @Mixin private SchemaOptions schemas;

  public ScriptStep(Console console) {
    super(console);
  }

  /** The Java program and the class path of this process, for a script on this host. */
  public static List<String> runtime() {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .map(entry -> new File(entry).getAbsolutePath())
            .collect(Collectors.joining(File.pathSeparator)));
  }

  @Override
  public Integer call() {
    try {
      switch (task) {
        case "runtime" -> runtime().forEach(console.out()::println);
        case "check" -> check();
        case "verify" -> verify();
        case "decide" -> {
          return decide();
        }
        default -> throw problem("this script is of another release of logdiff");
      }
      return 0;
    } catch (BadInput e) {
      say(e.getMessage());
      return REFUSED;
    } catch (IOException | UncheckedIOException e) {
      return refuse(e.toString());
    }
  }

  private void say(String sentence) {
    console.out().println(console.printable().text(sentence));
  }

  private Copies copies() {
    return new Copies(console.view(), copiesPath);
  }

  private Decisions decisions() throws IOException {
    return new Decisions(
        new SavedFile(savedPath), ScopedPartition.read(work.resolve("scope")), store);
  }

  /** Leaves {@code TOPIC PARTITION END_OFFSET TOPIC_ID} of the applications' topics in a file. */
  private void check() throws IOException {
    SavedFile saved = new SavedFile(savedPath);
    SavedIndex.byBytes(saved).close(); // refuses a key that has two lines
    Map<String, String> rows = new LinkedHashMap<>();
    saved.forEach(
        key -> {
          if (InternalTopic.of(key.topic()).isEmpty()) {
            rows.computeIfAbsent(
                key.partitionName(),
                any ->
                    "%s %s %s %s"
                        .formatted(
                            key.topic(),
                            key.partition(),
                            key.endOffset(),
                            Objects.requireNonNullElse(key.topicId(), "-")));
          }
        });
    Files.write(work.resolve("saved-partitions"), rows.values());
    if (copiesPath != null) {
      BackupCheck.check(saved, copies(), keyList);
    }
  }

  private int decide() throws IOException {
    Decisions decisions = decisions();
    Answers given = new Answers(decisions, answers);
    if (given.hasList() && copiesPath == null) {
      return NEEDS_COPIES;
    }
    String stem = savedPath.toString().replaceFirst("(\\.disputed-values)?\\.jsonl$", "");
    given
        .apply(copies(), schemas.decoder(console, List.of()), Path.of(stem + ".missing-keys.txt"))
        .forEach(this::say);
    DecidedRows rows = new DecidedRows(decisions);
    rows.write(wanted(decisions), work);
    decisions.store();
    rows.report(stem, this::say);
    return 0;
  }

  /** All keys, or the one that is put back, which this decides. */
  private Predicate<SavedKey> wanted(Decisions decisions) throws IOException {
    if (putBack == null) {
      return key -> true;
    }
    PutBack one = PutBack.of(putBack, decisions);
    decisions.answer(one.key(), one.decision());
    return key -> key.number() == one.key().number();
  }

  private void verify() throws IOException {
    Decisions decisions = decisions();
    Map<String, Long> expiredOffsets =
        Files.readAllLines(work.resolve("decided.expired")).stream()
            .map(line -> line.split(" ", -1))
            .collect(Collectors.toMap(fields -> fields[0], fields -> Long.valueOf(fields[1])));
    new Verification(decisions, copies(), this::say).check(wanted(decisions), expiredOffsets);
  }
}
