package org.logdiff.cli.clean;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeSet;
import org.logdiff.analysis.CleaningReplay;
import org.logdiff.analysis.CleaningRequest;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.command.compare.HeldReplicas;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.diagnosis.cleaner.CleanerProfile;
import org.logdiff.analysis.diagnosis.cleaner.CleaningReport;
import org.logdiff.analysis.diagnosis.cleaner.PassResult;
import org.logdiff.analysis.diagnosis.cleaner.table.TableRequest;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.option.CapacityOptions;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.DetailOptions;
import org.logdiff.cli.option.Moment;
import org.logdiff.cli.option.OnePartitionOptions;
import org.logdiff.cli.option.OutputOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.Bytes;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** Replays the log cleaner over one replica, or shows the cleaners of several side by side. */
@Command(
    name = "clean",
    sortOptions = false,
    description = {
      "Shows what the log cleaner has removed and will remove, and why.",
      "With several brokers, it shows their decisions on the records of a lost tombstone or marker side by side. With one, it simulates the next pass."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff clean DIR... [--partition T-P] [OPTION...]",
    parameterListHeading = "%nDirectories:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The pass was simulated, or none is due.",
      "1:Deleted keys will come back. Or, with several brokers, the comparison found an error.",
      "2:Something that was asked for could not be done, or part of the log was unreadable.",
      "3:Deleted keys may come back. Or, with several brokers, the verdict is undetermined."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff clean /mnt/kafka1 /mnt/kafka2 /mnt/kafka3 --partition foo-0",
      "  logdiff clean /mnt/kafka1 /mnt/kafka2 --partition foo-0 --key user-17",
      "  logdiff clean /mnt/kafka1 --partition foo-0 --suppose-pass --records",
      "  logdiff clean /mnt/kafka1 --partition foo-0 --explain 4711",
      "  logdiff clean /mnt/kafka1 --partition foo-0 --config delete.retention.ms=1000",
      "",
      "The log is only read. The high watermark is assumed to be the log end offset."
    })
public final class CleanCommand extends ConsoleCommand {
  /** Each listed record is kept on the heap, some fifty bytes. */
  private static final int MOST_LISTED = 100_000;

  private static final int MOST_PASSES = 100;

  @Parameters(
      paramLabel = "DIR",
      arity = "1..*",
      description = {
        "A broker's log dir, several of one broker joined by commas, or a partition directory."
      })
  private List<String> arguments;

  @Mixin private OnePartitionOptions partition;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = Moment.class,
      description = "When the cleaner runs, such as 2026-11-30T21:41:21Z. Default: now.")
  private Instant at;

  @Option(
      names = "--suppose-pass",
      description =
          "Suppose that the active segment has rolled and a pass is due. Open transactions and min.compaction.lag.ms still hold the cleaner back.")
  private boolean supposesPass;

  @Mixin private ConfigOption config;

  @Option(
      names = {"--release", "--profile"},
      paramLabel = "VERSION",
      description =
          "The Kafka version whose cleaner to simulate, such as 3.9 or 4.2. Default: the"
              + " broker's, if the cluster metadata has it, otherwise 4.4.")
  private String profile;

  @Option(
      names = "--passes",
      paramLabel = "N",
      defaultValue = "1",
      description = "Simulate N passes, each on the result of the one before. Default: 1.")
  private int passes;

  @Option(
      names = "--records",
      description =
          "List the decision on each batch and record of the first pass, with its reason. With several brokers: list every loss, not only examples.")
  private boolean records;

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "1000",
      description = "List at most N records. Default: 1000.")
  private int limit;

  @Option(
      names = "--explain",
      paramLabel = "N",
      description = "Explain why offset N is still in the log, or was removed.")
  private Long explained;

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "Show what becomes of this key's records. Give its text, 0x and hex digits, a report's sha256:..., or /REGEX/. With one broker, this explains the latest record.")
  private String key;

  @Option(
      names = {"--out", "--write"},
      paramLabel = "DIR",
      description =
          "Write the cleaned segments and their indexes to this new directory, which must be"
              + " outside the log dirs.")
  private String write;

  @Mixin private DetailOptions details;

  @Mixin private OutputOptions output;

  @Mixin private ReadingOptions reading;

  @Mixin private CapacityOptions capacity;

  public CleanCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    TextLength detail = details.given(spec.commandLine(), console);
    CleaningRequest request = request();
    KeyChoice keys = keys();
    List<List<Path>> brokers = brokers(arguments);
    if (Intake.of(console.view(), brokers).brokers().size() > 1) {
      return sideBySide(brokers, request, detail, keys);
    }
    if (keys.filter().isPresent()) {
      String name = request.partition().orElseGet(() -> onlyPartition(brokers));
      List<Path> directories =
          HeldReplicas.of(console.view(), brokers, console.brokerNames()).replicas().stream()
              .filter(replica -> replica.partition().toString().equals(name))
              .map(HeldReplica::directory)
              .toList();
      RecordKeys found = new RecordKeys(console, directories);
      explained = found.latest(keys.filter().get(), 1).keySet().stream().findFirst().orElse(null);
      // Without a directory, the replay says which partitions there are.
      if (explained == null && !directories.isEmpty()) {
        return refuse(KeyChoice.notFound(name, found));
      }
      request = request();
    }
    return replay(request, detail, keys);
  }

  private KeyChoice keys() {
    if (key != null && explained != null) {
      throw problem("--key and --explain both choose the records; give only one of them");
    }
    try {
      return KeyChoice.of(Optional.ofNullable(key), output.showsKeys());
    } catch (IllegalArgumentException e) {
      throw problem("--key: " + e.getMessage());
    }
  }

  private int sideBySide(
      List<List<Path>> brokers, CleaningRequest request, TextLength detail, KeyChoice keys) {
    for (String option : List.of("--out", "--passes", "--release")) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw problem(
            option + " is for a whole pass over one replica; give only one broker's log dir");
      }
    }
    String objection = output.objection(brokers);
    if (objection != null) {
      return refuse(objection);
    }
    ComparisonRequest comparison =
        ComparisonRequest.builder()
            .partition(request.partition().orElseGet(() -> onlyPartition(brokers)))
            .config(request.config())
            .threads(capacity.threads(spec.commandLine()))
            .memoryBytes(capacity.memoryBytes())
            .build()
            .withDirectories(brokers)
            .withItemized(false)
            .withBrokerNames(console.brokerNames());
    TableRequest rows =
        new TableRequest(request.atMs(), supposesPass, Optional.empty(), request.listed());
    return new SideBySide(console, output, tool(), detail, keys)
        .run(comparison, explained == null ? rows : rows.only(List.of(explained)))
        .code();
  }

  /** Internal topics count only if there is no other topic. */
  private String onlyPartition(List<List<Path>> brokers) {
    HeldReplicas held = HeldReplicas.of(console.view(), brokers, console.brokerNames());
    List<String> all =
        held.replicas().stream().map(replica -> replica.partition().toString()).distinct().toList();
    List<String> own = all.stream().filter(name -> !name.startsWith("__")).toList();
    List<String> candidates = own.isEmpty() ? all : own;
    if (candidates.size() != 1) {
      held.failures().forEach(console::complain);
      throw problem(
          candidates.isEmpty()
              ? "the directories contain no partition"
              : "choose a partition with --partition: " + Phrases.partitions(candidates));
    }
    return candidates.get(0);
  }

  private int replay(CleaningRequest request, TextLength detail, KeyChoice keys) {
    try (CleanedDirectories directories = new CleanedDirectories(Optional.ofNullable(write))) {
      EvidenceGuard guard = EvidenceGuard.of(List.of(request.directories()));
      String objection = directories.objection(guard);
      objection = objection == null ? output.objection(List.of(request.directories())) : objection;
      if (objection != null) {
        return refuse(objection);
      }
      CleaningReport report;
      try (ProgressLine progress = console.progress()) {
        report =
            CleaningReplay.run(
                console.view(), request, directories, console.brokerNames(), progress);
      }
      directories.finish((int) report.passes().stream().filter(PassResult::isPass).count());
      report.failures().forEach(console::complain);
      if (report.failures().isEmpty() && report.isIncomplete()) {
        console.complain("the simulation is incomplete; what is shown may be wrong");
      }
      return ExitStatus.of(report).and(write(report, detail, keys)).code();
    } catch (IOException e) {
      console.complain("cannot write cleaned segments: " + OutputFile.reason(e));
      return ExitStatus.NOT_DONE.code();
    }
  }

  private ExitStatus write(CleaningReport report, TextLength detail, KeyChoice keys) {
    boolean written =
        output.write(
            console,
            json ->
                JsonDocument.write(CleaningJson.of(report, tool()), console.brokerNames(), json),
            text ->
                new CleaningRenderer(output.paint(console), console.printable(), detail)
                    .render(report, keyNames(report, detail, keys), text));
    return written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE;
  }

  /** By offset: the explained key, the returning ones, and with --show-keys the listed ones. */
  private Map<Long, String> keyNames(CleaningReport report, TextLength detail, KeyChoice keys) {
    SortedSet<Long> offsets = new TreeSet<>();
    report.explanation().ifPresent(each -> offsets.add(each.offset()));
    report.returningKeys().stream()
        .flatMap(all -> ReturningKeysSection.shown(all, detail).stream())
        .forEach(each -> offsets.add(each.offset()));
    if (output.showsKeys()) {
      report.listed().forEach(batch -> batch.records().forEach(each -> offsets.add(each.offset())));
    }
    KeyLine line = keys.line(console.printable());
    Map<Long, String> names = new HashMap<>();
    Map<String, Bytes> named = new HashMap<>();
    new RecordKeys(console, report.replica().stream().map(each -> each.directory()).toList())
        .at(offsets)
        .forEach((offset, bytes) -> {
          if (line.hides(bytes)) {
            return;
          }
          String partition = report.partition().orElseThrow();
          String name = line.inShort(partition, new KeyEvidence(bytes), List.of());
          boolean isOfOtherKey = !named.computeIfAbsent(name, any -> bytes).equals(bytes);
          names.put(offset, isOfOtherKey ? line.of(partition, new KeyEvidence(bytes)) : name);
        });
    return names;
  }

  private CleaningRequest request() {
    if (explained != null && explained < 0) {
      throw problem("--explain: " + explained + " is not an offset; offsets begin at 0");
    }
    if (limit < 1 || limit > MOST_LISTED) {
      throw problem("--limit: " + limit + " is not between 1 and " + MOST_LISTED);
    }
    if (passes < 1 || passes > MOST_PASSES) {
      throw problem("--passes: " + passes + " is not between 1 and " + MOST_PASSES);
    }
    try {
      return new CleaningRequest(
          brokers(arguments).stream().flatMap(List::stream).toList(),
          partition.given(spec.commandLine()),
          (at == null ? Instant.now() : at).toEpochMilli(),
          passes,
          profile(),
          config.given(spec.commandLine(), console.view(), brokers(arguments)),
          records ? limit : 0,
          explained == null ? OptionalLong.empty() : OptionalLong.of(explained),
          supposesPass);
    } catch (TypeConversionException e) {
      throw problem(e.getMessage());
    }
  }

  private Optional<CleanerProfile> profile() {
    if (profile == null) {
      return Optional.empty();
    }
    Optional<CleanerProfile> named = CleanerProfile.of(profile);
    if (named.isEmpty()) {
      throw problem("--profile: '" + profile + "' is not a version such as 3.9 or 4.2");
    }
    return named;
  }
}
