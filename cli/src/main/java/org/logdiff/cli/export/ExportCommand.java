package org.logdiff.cli.export;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.advice.plan.ExportedFile;
import org.logdiff.analysis.advice.plan.RescuePlan;
import org.logdiff.analysis.advice.plan.RescuePlanner;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.command.export.Export;
import org.logdiff.analysis.command.export.ExportReport;
import org.logdiff.analysis.command.export.ExportRequest;
import org.logdiff.analysis.command.export.SaveReport;
import org.logdiff.analysis.command.export.TailSave;
import org.logdiff.analysis.command.export.TopicExport;
import org.logdiff.analysis.command.export.TopicExportReport;
import org.logdiff.analysis.command.export.TransactionSave;
import org.logdiff.analysis.command.export.WantedTransactions;
import org.logdiff.analysis.diagnosis.transaction.IsolationLevel;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.cli.option.PartitionNames;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.option.ThreadsOption;
import org.logdiff.cli.option.TimeSpan;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.RescueJson;
import org.logdiff.cli.output.key.KeyArgument;
import org.logdiff.cli.output.record.RecordFormat;
import org.logdiff.cli.output.text.Page;
import org.logdiff.format.TopicPartition;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the records of one replica, or of whole topics. */
@Command(
    name = "export",
    sortOptions = false,
    description = {
      "Writes the records of a partition or of whole topics, with no broker.",
      "It reads as a consumer would, continues after damage, and says what it left out."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff export DIR [--partition T-P] [OPTION]...",
      "       logdiff export DIR... --topic GLOB [OPTION]...",
      "       logdiff export [DIR]... --transaction TXN --out FOLDER/ [OPTION]...",
      "       logdiff export DIR... --tails [--tail T-P:OFFSET]... --out FOLDER/"
    },
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:All records that were asked for are written.",
      "1:Records were skipped: damaged, missing, or refused by the form.",
      "2:The export could not be made.",
      "3:Records may be missing: they are in tiered storage, in deleted segments, on another broker, or behind an open transaction."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff export /mnt/kafka1 -p foo-0 --out foo-0.jsonl",
      "  logdiff export /mnt/kafka1 /mnt/kafka2 --topic foo --as kcat --out foo/",
      "  logdiff export /mnt/kafka1 -p foo-0 --not-on /mnt/kafka2 --as kcat --out lost"
    })
public final class ExportCommand extends ConsoleCommand {
  private static final String JSON = "json";
  private static final String CONSOLE_PRODUCER = "console-producer";
  private static final String KCAT = "kcat";

  @Parameters(
      paramLabel = "DIR",
      arity = "0..*",
      description =
          "A broker's log dir, a partition directory of any name, or one segment. With several brokers, each partition is read from its best replica.")
  private List<String> directories = new ArrayList<>();

  @Option(
      names = {"-p", "--partition"},
      preprocessor = PartitionNames.LeadingHyphen.class,
      paramLabel = "T-P",
      description =
          "The partition: foo-0, foo:0, or 0 with --topic foo. May be repeated. Needed unless DIR holds only one or --topic is given.")
  private List<String> partitions = new ArrayList<>();

  @Option(
      names = {"-t", "--topic"},
      preprocessor = PartitionNames.LeadingHyphen.class,
      paramLabel = "GLOB",
      description = "All partitions of this topic; * and ? are wildcards. May be repeated.")
  private List<String> topics = new ArrayList<>();

  @Option(
      names = "--with-deleted",
      description =
          "Also records that the broker has deleted but not yet erased: those in .log.deleted files, and those below the log start offset.")
  private boolean withDeleted;

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      defaultValue = "read_committed",
      description = "read_committed, the default, or read_uncommitted.")
  private String isolation;

  @Option(
      names = "--skip-open",
      description = "Do not stop at an open transaction; leave out only its own records.")
  private boolean skipsOpen;

  @Option(
      names = "--offsets",
      paramLabel = "A..B",
      converter = OffsetSpan.Converter.class,
      description = "Only these offsets, both inclusive; A.., ..B and A are ranges too.")
  private OffsetSpan offsets = new OffsetSpan(Long.MIN_VALUE, Long.MAX_VALUE);

  @Option(
      names = "--time",
      paramLabel = "A..B",
      converter = TimeSpan.Converter.class,
      description = "Only timestamps from A to B: dates, times in UTC, or milliseconds.")
  private TimeSpan time = new TimeSpan(Long.MIN_VALUE, Long.MAX_VALUE);

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "Only this key: text, 0x and hex digits, a report's sha256:..., or /REGEX/. May be repeated.")
  private List<String> keys = new ArrayList<>();

  @Option(
      names = "--producer",
      paramLabel = "ID",
      description = "Only records of this producer id.")
  private Long producerId;

  @Option(names = "--latest", description = "Only the latest value of each key.")
  private boolean isLatestOnly;

  @Option(
      names = "--not-on",
      arity = "1..*",
      paramLabel = "DIR",
      description = "Only records that none of these other replicas has.")
  private List<String> notOn = new ArrayList<>();

  @Option(
      names = "--as",
      paramLabel = "FORM",
      description = "json, the default; or console-producer or kcat, to produce them again.")
  private String form;

  @Option(
      names = {"-f", "--format"},
      paramLabel = "FORMAT",
      converter = RecordFormat.Converter.class,
      description = RecordFormat.HELP)
  private RecordFormat format;

  @Option(
      names = "--decode",
      description =
          "Decode keys and values that have a schema. JSON gets decodedKey and decodedValue beside the bytes; --format prints the decoded text, and --key matches it too. --schemas implies it.")
  private boolean decodes;

  @Mixin private SchemaOptions schemas;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      defaultValue = "-",
      description =
          "Where the records go: a file, or with a trailing / a directory that gets a file for each partition. Default: standard output.")
  private String out;

  @Mixin private SaveOptions saves;

  @Mixin private ClusterOptions cluster;

  @Mixin private ConfigOption config;
  @Mixin private FormOptions report;
  @Mixin private ThreadsOption threads;
  @Mixin private ReadingOptions reading;

  private final List<String> failures = new ArrayList<>();
  private ExportTarget target;
  private RecordDecoder decoder = RecordDecoder.NONE;

  public ExportCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    boolean hasCluster = cluster.isGiven(spec.commandLine());
    if (directories.isEmpty() && !hasCluster) {
      throw new CommandLine.MissingParameterException(
          spec.commandLine(),
          spec.positionalParameters().get(0),
          "Missing required parameter: 'DIR'");
    }
    return saves.isGiven(spec.commandLine(), hasCluster) ? save() : export();
  }

  private int save() {
    if (!hasFile()) {
      throw problem(saves.name() + " writes several files; add --out FOLDER/");
    }
    String objection = ExportTarget.objectionToFolder(out, EvidenceGuard.of(brokers(directories)));
    if (objection != null) {
      return refuse(objection);
    }
    try {
      SaveReport saved = runSave(spec.commandLine());
      report.writeText(
          console,
          text ->
              SaveRenderer.render(
                  saved, out, new Page(text, report.paint(console), console.printable())));
      return (saved.omissions().isEmpty() ? ExitStatus.CLEAN : ExitStatus.UNDETERMINED).code();
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    } catch (UncheckedIOException e) {
      return refuse("cannot write " + out + ": " + OutputFile.reason(e.getCause()));
    }
  }

  private SaveReport runSave(CommandLine command) throws IOException {
    List<List<Path>> given = brokers(directories);
    WantedTransactions named = saves.transactions(command);
    if (saves.wantsTails()) {
      return TailSave.run(console.view(), given, saves.tails(command), new SaveFiles(Path.of(out)));
    }
    try (ProgressLine progress = console.progress();
        ClusterSave live = new ClusterSave(console, command, cluster)) {
      TransactionSave save =
          new TransactionSave(
              console.view(),
              given,
              config.given(command, console.view(), given),
              new SaveFiles(Path.of(out)).asJson(),
              progress);
      return cluster.isGiven(command)
          ? live.run(save, named)
          : save.run(named, TransactionSave.Fetcher.NONE);
    }
  }

  private int export() {
    PartitionSelection selection = PartitionNames.read(partitions, topics, spec.commandLine());
    boolean isOne =
        directories.size() == 1
            && selection.topicGlobs().isEmpty()
            && selection.partitions().size() <= 1;
    decodes |= schemas.isGiven();
    if (decodes) {
      decoder = schemas.decoder(console, brokers(directories));
    }
    ExportRequest request = request(selection, isOne);
    List<List<Path>> all = new ArrayList<>(request.notOn());
    all.addAll(brokers(directories));
    // kcat and the console producer read one partition's records from a file.
    boolean isDirectory =
        hasFile()
            && (out.endsWith("/") || (!isOne && (isForProducer() || new File(out).isDirectory())));
    target =
        new ExportTarget(
            console,
            out,
            isDirectory ? extension() : null,
            this::form,
            threads.threads(spec.commandLine()));
    String objection = target.objection(EvidenceGuard.of(all));
    objection = objection == null ? report.objection(all) : objection;
    if (objection != null) {
      return refuse(objection);
    }
    Optional<TopicExport> topicExport = Optional.empty();
    try (ProgressLine progress = console.progress()) {
      if (isOne) {
        exportOne(request, progress);
      } else {
        topicExport = Optional.of(exportAll(selection, request, progress));
      }
    } catch (IOException e) {
      failures.add(Unreadable.why(e));
    } catch (UncheckedIOException e) {
      failures.add("cannot write " + out + ": " + OutputFile.reason(e.getCause()));
    }
    failures.forEach(console::complain);
    boolean hasReport =
        isOne ? failures.isEmpty() : topicExport.isPresent() && !target.results().isEmpty();
    return (hasReport ? tell(topicExport) : ExitStatus.CLEAN)
        .and(failures.isEmpty() ? ExitStatus.CLEAN : ExitStatus.NOT_DONE)
        .code();
  }

  private void exportOne(ExportRequest request, Progress progress) throws IOException {
    try (Export export = Export.open(console.view(), request, progress, failures).orElse(null)) {
      if (export != null) {
        target.write(writer -> writer.write(export));
      }
    }
  }

  /** A partition that cannot be opened does not keep the others from being exported. */
  private TopicExport exportAll(
      PartitionSelection selection, ExportRequest request, Progress progress) throws IOException {
    TopicExport all =
        TopicExport.of(
            console.view(), brokers(directories), selection, request, progress, failures);
    if (failures.isEmpty()) {
      target.write(writer -> {
        for (TopicPartition partition : all.partitions()) {
          List<String> own = new ArrayList<>();
          try (Export export = target.isRead() ? all.open(partition, own).orElse(null) : null) {
            if (export != null) {
              writer.write(export);
            }
          }
          own.forEach(why -> failures.add(partition + " is NOT exported: " + why));
        }
      });
    }
    return all;
  }

  private boolean hasFile() {
    return !out.equals("-");
  }

  private boolean isForProducer() {
    return form != null && !form.equals(JSON);
  }

  private String extension() {
    return KCAT.equals(form) ? ".kcat" : isForProducer() || format != null ? ".txt" : ".jsonl";
  }

  private ExitStatus tell(Optional<TopicExport> topicExport) {
    List<ExportTarget.Result> results = target.results();
    List<ExportReport> reports = results.stream().map(ExportTarget.Result::report).toList();
    RescuePlan plan =
        RescuePlanner.ofExport(
            results.stream().map(ExportTarget.Result::file).toList(),
            !isForProducer()
                ? ExportedFile.Producer.NONE
                : form.equals(KCAT)
                    ? ExportedFile.Producer.KCAT
                    : ExportedFile.Producer.CONSOLE_PRODUCER,
            withDeleted);
    Optional<TopicExportReport> whole =
        topicExport.map(
            all -> new TopicExportReport(reports, all.absentPartitions(), all.notes(), failures));
    Paint paint = hasFile() ? report.paint(console) : new Paint(false);
    boolean isTold =
        !target.isRead()
            || report.write(
                console,
                json ->
                    JsonDocument.write(
                        whole.isPresent()
                            ? RescueJson.of(whole.get(), plan, tool())
                            : RescueJson.of(reports.get(0), plan, tool()),
                        console.brokerNames(),
                        json),
                text -> {
                  // The records alone go to standard output.
                  Writer to = hasFile() ? text : console.err();
                  text.flush();
                  ExportRenderer renderer =
                      new ExportRenderer(to, paint, console.printable(), isForProducer());
                  if (whole.isPresent()) {
                    renderer.render(whole.get(), PlanWords.of(plan));
                  } else {
                    renderer.render(reports.get(0), PlanWords.of(plan));
                  }
                  to.flush();
                });
    boolean isOpen = whole.map(TopicExportReport::isOpen).orElseGet(() -> reports.get(0).isOpen());
    return (reports.stream().anyMatch(each -> each.conclusion().hasError())
            ? ExitStatus.ERROR_FOUND
            : ExitStatus.CLEAN)
        .and(isOpen ? ExitStatus.UNDETERMINED : ExitStatus.CLEAN)
        .and(isTold ? ExitStatus.CLEAN : ExitStatus.NOT_DONE);
  }

  private RecordForm form(Optional<TopicPartition> named) {
    if (format == null) {
      return switch (Objects.requireNonNullElse(form, JSON)) {
        case CONSOLE_PRODUCER -> new ConsoleProducerForm();
        case KCAT -> new KcatForm();
        default -> new JsonForm(named, decoder);
      };
    }
    RecordFormat safe =
        (!hasFile() && console.outIsTerminal() ? format.escapedBy(console.printable()) : format)
            .decodedBy(decoder);
    String topic = named.map(TopicPartition::topic).orElse("");
    int number = named.map(TopicPartition::partition).orElse(-1);
    return (batch, record, line) -> {
      safe.append(topic, number, record, line);
      return null;
    };
  }

  private ExportRequest request(PartitionSelection selection, boolean isOne) {
    if (!isOne && selection.takesAll()) {
      throw problem("with several directories, name what to export with --topic or --partition");
    }
    if (!isOne && isForProducer() && !hasFile()) {
      throw problem("--as " + form + " writes a file for each partition; add --out DIR/");
    }
    if (decodes && isForProducer()) {
      throw problem(
          "--as "
              + form
              + " writes the exact bytes, to produce them again; leave out --decode and --schemas");
    }
    if (form != null && format != null) {
      throw problem("--as and --format exclude each other");
    }
    if (form != null && !List.of(JSON, CONSOLE_PRODUCER, KCAT).contains(form)) {
      throw problem("--as: '" + form + "' is none of json, console-producer and kcat");
    }
    if (form != null && !form.equals(JSON) && !hasFile() && console.outIsTerminal()) {
      throw problem("--as " + form + " writes raw bytes; add --out FILE");
    }
    if (FormOptions.outputs(spec).containsValue(out)) {
      throw problem("the records and --json cannot both go to " + out + "; give another --out");
    }
    return new ExportRequest(
        paths(directories.get(0)),
        selection.partitions().stream().findFirst(),
        Stream.of(IsolationLevel.values())
            .filter(level -> level.id().equals(isolation))
            .findFirst()
            .orElseThrow(() -> problem("--isolation takes read_committed or read_uncommitted")),
        skipsOpen,
        offsets.first(),
        offsets.last(),
        time.fromMs(),
        time.toMs(),
        keys.stream().map(this::keyFilter).toList(),
        isLatestOnly,
        brokers(notOn),
        producerId == null ? OptionalLong.empty() : OptionalLong.of(producerId),
        withDeleted,
        config.given(spec.commandLine(), console.view(), brokers(directories)),
        console.brokerNames());
  }

  private KeyFilter keyFilter(String key) {
    try {
      return KeyArgument.parse(key, Optional.empty(), decoder);
    } catch (IllegalArgumentException e) {
      throw problem("--key: " + e.getMessage());
    }
  }
}
