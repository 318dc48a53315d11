package org.logdiff.cli.step;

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
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.repair.AnswerStore;
import org.logdiff.analysis.advice.repair.BackupCheck;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.Copies;
import org.logdiff.analysis.advice.repair.Decisions;
import org.logdiff.analysis.advice.repair.Gate;
import org.logdiff.analysis.advice.repair.PresentLogs;
import org.logdiff.analysis.advice.repair.RebuildClearance;
import org.logdiff.analysis.advice.repair.RepairVerification;
import org.logdiff.analysis.advice.repair.SavedIndex;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.Undo;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.decide.Answers;
import org.logdiff.cli.decide.FreshCopies;
import org.logdiff.cli.decide.SavedFile;
import org.logdiff.cli.key.history.DisputedKeysFile;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.live.file.DurableFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The work on files that a plan's script hands to logdiff. It is not a command for users, and its
 * arguments are no promise to them. Status 1 means that the input was refused, and 3 that the step
 * needs fresh copies.
 */
@Command(name = "logdiff")
public final class ScriptStep extends ConsoleCommand {
  public static final String OPTION = "--script-step";
  private static final String OTHER_RELEASE =
      "this script was made by another release of logdiff. Compare again to make a new script, and run that with the same STATE_DIR. It takes over the unfinished work";
  private static final int REFUSED = 1;
  private static final int NEEDS_COPIES = 3;

  @Option(
      names = OPTION,
      description = "runtime, check, select, decide, rebuild, verify or tombstones.")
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

  @Option(names = "--put-back-all", description = "Only the keys that are put back count.")
  private boolean putsBackAll;

  @Option(names = "--undo", description = "First decides to put back all that a repair changed.")
  private boolean undoes;

  @Option(names = "--writes", description = "needed, all, or offered, which only shows all.")
  private String writes;

  @Option(names = "--approve", description = "The code of the change that a person has approved.")
  private String approvedCode;

  @Option(names = "--journal", description = "Where the writer's journal belongs.")
  private Path journal;

  @Option(names = "--attended", description = "A person is at the terminal.")
  private boolean isAttended;

  @Option(names = "--no-copies", description = "The script cannot fetch the replicas.")
  private boolean cannotFetch;

  @Option(names = "--decided-by", description = "Who has chosen the script's own tombstones.")
  private String decidedBy;

  @Option(names = "--only", description = "A topic or a partition to which the work is limited.")
  private List<String> onlyNames = new ArrayList<>();

  @Option(names = "--way", description = "How the replicas are dropped.")
  private RebuildStep.Way way;

  @Option(names = "--broker", description = "Whose replicas are dropped.")
  private int broker;

  @Option(names = "--to", description = "Gets the keys that a rebuild changes.")
  private Path backupDirectory;

  @Option(names = "--fetched", description = "The script has just tried to make a backup.")
  private boolean hasFetched;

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
        case "select" -> {
          check();
          ScopeFile.selectSaved(work, savedPath);
        }
        case "verify" -> verify();
        case "decide" -> decide();
        case "rebuild" -> {
          return rebuild();
        }
        case "tombstones" ->
            new TombstoneStep(work, decidedBy, this::say).run(copies(), copiesPath, hasJournal());
        default -> throw problem(OTHER_RELEASE);
      }
      return 0;
    } catch (FreshCopies.Needed e) {
      return NEEDS_COPIES;
    } catch (Gate.MissingJournal e) {
      return refuseInput(
          List.of(
              e.getMessage(),
              "Copy the journal from the host of that run to %s. Only if no run has ever written these keys, create that directory empty."
                  .formatted(journal)));
    } catch (Answers.Refused e) {
      return refuseInput(e.reasons());
    } catch (BadInput e) {
      return refuseInput(List.of(e.getMessage()));
    } catch (IOException | UncheckedIOException e) {
      return refuse(e.toString());
    }
  }

  /** Also leaves the reasons in a file, from which a dry run repeats them at its end. */
  private int refuseInput(List<String> reasons) {
    reasons.forEach(this::say);
    try {
      Files.write(
          work.resolve("refused"), reasons.stream().map(console.printable()::text).toList());
      return REFUSED;
    } catch (IOException e) {
      return refuse(e.toString());
    }
  }

  private void say(String sentence) {
    console.out().println(console.printable().text(sentence));
  }

  private Copies copies() throws IOException {
    return FreshCopies.in(console.view(), copiesPath);
  }

  private Decisions decisions() throws IOException {
    SavedFile saved = new SavedFile(savedPath);
    byte[] stored = Files.exists(store) ? Files.readAllBytes(store) : new byte[saved.size()];
    if (!AnswerStore.fits(saved.size(), stored)) {
      throw new BadInput(
          "%s does not belong to %s. Remove it, and give the answers again."
              .formatted(store, savedPath));
    }
    return new Decisions(saved, ScopeFile.read(work), new AnswerStore(saved.size(), stored));
  }

  /** Leaves {@code TOPIC PARTITION END_OFFSET TOPIC_ID} of the applications' topics in a file. */
  private void check() throws IOException {
    SavedFile saved = new SavedFile(savedPath);
    SavedIndex.byBytes(saved).close(); // refuses a key that has two lines
    Map<String, String> rows = new LinkedHashMap<>();
    saved.forEach(key -> {
      if (InternalTopic.of(key.topic()).isEmpty()
          && (onlyNames.isEmpty()
              || onlyNames.contains(key.topic())
              || onlyNames.contains(key.partitionName()))) {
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
    List<String> planned =
        ScopeFile.rows(work.resolve("expected")).stream().map(row -> row[0]).toList();
    for (String name : onlyNames) {
      if (!rows.containsKey(name)
          && rows.values().stream().noneMatch(row -> row.startsWith(name + " "))) {
        // Producers may have written all keys of a partition that the plan names.
        if (!planned.contains(name) && !planned.contains(name.replaceFirst("-\\d+$", ""))) {
          throw new BadInput(
              "--only names %s, which is neither in the plan nor in %s."
                  .formatted(name, savedPath));
        }
        say(savedPath + " has no key of " + name + ".");
      }
    }
    Files.write(work.resolve("saved-partitions"), rows.values());
    if (copiesPath != null) {
      try (Stream<String> lines = Files.lines(keyList)) {
        BackupCheck.check(saved, copies(), lines, ScopeFile.lineCount(keyList), KeyArgument::of);
      }
    }
  }

  /** Nothing is stored before the end, so a refused answer changes nothing. */
  private void decide() throws IOException {
    if (writes == null) {
      throw problem(OTHER_RELEASE); // the scripts of release 0.6.0 do not pass this option
    }
    boolean isOffer = "offered".equals(writes);
    FreshCopies fresh = new FreshCopies(console.view(), copiesPath, !cannotFetch);
    if (!answers.isEmpty()
        || isOffer
        || "all".equals(writes)
        || (approvedCode != null && !approvedCode.isEmpty())) {
      fresh.require(); // the gate would ask for them, after several passes over the keys
    }
    Decisions decisions = decisions();
    String stem = savedPath.toString().replaceFirst("(\\.disputed-values)?\\.jsonl$", "");
    ScopeFile.checkPartitionCounts(
        decisions, Path.of(stem + ".partitions"), store.getFileName().toString());

    RecordDecoder decoder = schemas.decoder(console, List.of());
    Optional<PresentLogs> logs =
        copiesPath == null ? Optional.empty() : Optional.of(new PresentLogs(decisions, copies()));
    if (undoes) {
      Undo.decide(decisions, logs);
    }
    Answers.Read read =
        new Answers(decisions, answers, work)
            .read(fresh, decoder, key -> logs.isPresent() && logs.get().hasNewerRecord(key));
    Gate.Request request =
        new Gate.Request(!"needed".equals(writes), hasJournal(), isAttended, wanted(decisions));
    Gate gate = new Gate(decisions, logs, request);

    if (gate.restsOnLogs()) {
      fresh.require();
    }
    GateResult result = new GateResult(gate, decisions, decoder, stem, request.writesAll());
    result.writeTable(fresh);
    new AnswerText(this::say).show(read);
    Path shown = work.resolve("shown");
    boolean isRepeated =
        answers.isEmpty() && Files.exists(shown) && Files.readString(shown).equals(gate.code());
    result.show(
        putBack == null && !putsBackAll,
        !answers.isEmpty(),
        ScopeFile.rebuiltBrokers(work),
        isRepeated ? sentence -> {} : this::say);
    Files.writeString(shown, gate.code());
    if (isOffer) {
      return; // a later run would write whatever the gate has released
    }
    result.handOn(work, approvedCode);
    save(decisions);
  }

  private void save(Decisions decisions) throws IOException {
    DurableFiles.publish(
        Files.write(Path.of(store + ".new"), decisions.store().bytes()),
        store.toAbsolutePath(),
        true);
  }

  private int rebuild() throws IOException {
    DisputedKeysFile keysFile =
        new DisputedKeysFile(
            console.view(), console.brokerNames(), schemas.decoder(console, List.of()));
    RebuildStep step = new RebuildStep(work, keysFile, way, broker);
    if (!step.unsavedRows().isEmpty() && !cannotFetch && !hasFetched) {
      Files.write(work.resolve("unsaved"), step.unsavedRows());
      return NEEDS_COPIES;
    }
    RebuildResult result = step.run();
    if (way == RebuildStep.Way.ASK) {
      result.showFile(backupDirectory, this::say);
      return 0;
    }
    Set<RebuildClearance> clearances = result.showClearances(!cannotFetch, this::say);
    if (clearances.stream().anyMatch(RebuildClearance::isRefused)) {
      return REFUSED;
    }
    result.showKeys(backupDirectory, this::say);
    Files.writeString(
        work.resolve("doubted"),
        clearances.stream().anyMatch(RebuildClearance::needsApproval) ? "true" : "");
    return 0;
  }

  private boolean hasJournal() {
    return journal == null || Files.isDirectory(journal);
  }

  /** All keys, or those that are put back. For a single key, this decides it too. */
  private Predicate<SavedKey> wanted(Decisions decisions) throws IOException {
    if (putBack == null) {
      return key -> !putsBackAll || decisions.isPutBack(key);
    }
    PutBack one = PutBack.of(putBack, decisions);
    decisions.putBack(one.key(), one.decision());
    return key -> key.number() == one.key().number();
  }

  private void verify() throws IOException {
    Decisions decisions = decisions();
    Map<String, Long> expiredOffsets =
        Files.readAllLines(work.resolve("decided.expired")).stream()
            .map(line -> line.split(" ", -1))
            .collect(Collectors.toMap(fields -> fields[0], fields -> Long.valueOf(fields[1])));
    new RepairVerification(decisions, copies(), this::say).check(wanted(decisions), expiredOffsets);
    save(decisions);
  }
}
