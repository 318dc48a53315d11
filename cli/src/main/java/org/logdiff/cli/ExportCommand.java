package org.logdiff.cli;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.logdiff.analysis.inspect.KeyFilter;
import org.logdiff.analysis.plan.words.Advice;
import org.logdiff.analysis.plan.words.RescueWords;
import org.logdiff.analysis.replica.Unreadable;
import org.logdiff.analysis.rescue.Export;
import org.logdiff.analysis.rescue.ExportReport;
import org.logdiff.analysis.rescue.ExportRequest;
import org.logdiff.analysis.transaction.IsolationLevel;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.json.JsonDocument;
import org.logdiff.cli.json.RescueJson;
import org.logdiff.cli.key.KeyArgument;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.cli.option.OnePartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.ThreadsOption;
import org.logdiff.cli.option.TimeSpan;
import org.logdiff.cli.record.ConsoleProducerForm;
import org.logdiff.cli.record.JsonForm;
import org.logdiff.cli.record.KcatForm;
import org.logdiff.cli.record.RecordForm;
import org.logdiff.cli.record.RecordFormat;
import org.logdiff.cli.record.RecordWriter;
import org.logdiff.cli.text.RescueRenderer;
import org.logdiff.format.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the records of one replica. */
@Command(
    name = "export",
    sortOptions = false,
    description = {
      "Writes a partition's records as a consumer would get them, with no broker.",
      "It goes on behind damage, and says what it has skipped."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "logdiff export DIR [--partition T-P] [OPTION]...",
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:All records that were asked for are written.",
      "1:Records were skipped: damaged, missing, or refused by the form.",
      "2:The export could not be made.",
      "3:An open transaction holds records back, or files were not read."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff export /mnt/kafka1 -p foo-0 --out foo-0.jsonl",
      "  logdiff export /mnt/kafka1 -p foo-0 --not-on /mnt/kafka2 --as kcat --out lost"
    })
final class ExportCommand extends ConsoleCommand {
  private static final String JSON = "json";
  private static final String CONSOLE_PRODUCER = "console-producer";
  private static final String KCAT = "kcat";

  @Parameters(
      paramLabel = "DIR",
      description = "A broker's log dir, a partition directory of any name, or one segment.")
  private String directory;

  @Mixin private OnePartitionOptions partition;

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
      names = "--out",
      paramLabel = "FILE",
      defaultValue = "-",
      description = "Where the records go. Default: standard output.")
  private String out;

  @Mixin private FormOptions report;
  @Mixin private ThreadsOption threads;
  @Mixin private ReadingOptions reading;

  private RecordWriter writer;
  private boolean isRead = true;
  private ExportReport exported;

  ExportCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    ExportRequest request = request();
    List<List<Path>> all = new ArrayList<>(request.notOn());
    all.add(request.directories());
    String objection = hasFile() ? OutputFile.at(out).objection(EvidenceGuard.of(all)) : null;
    objection = objection == null ? report.objection(all) : objection;
    if (objection != null) {
      return refuse(objection);
    }
    List<String> failures = new ArrayList<>();
    int mostThreads = threads.threads(spec.commandLine());
    try (ProgressLine progress = console.progress();
        Export export = Export.open(request, progress, failures).orElse(null)) {
      if (export != null) {
        write(export, mostThreads);
      }
    } catch (IOException e) {
      failures.add(Unreadable.why(e));
    } catch (UncheckedIOException e) {
      failures.add("cannot write " + out + ": " + OutputFile.reason(e.getCause()));
    }
    failures.forEach(console::complain);
    return failures.isEmpty() ? tell().code() : ExitStatus.NOT_DONE.code();
  }

  private boolean hasFile() {
    return !out.equals("-");
  }

  private void write(Export export, int mostThreads) throws IOException {
    if (hasFile()) {
      OutputFile.at(out).write(file -> write(export, mostThreads, file.bytes(), () -> true));
    } else {
      write(export, mostThreads, console.lines().bytes(), console::wantsResults);
      isRead = console.wantsResults();
    }
  }

  private void write(Export export, int mostThreads, OutputStream to, BooleanSupplier isWanted)
      throws IOException {
    writer = new RecordWriter(() -> form(export.partition()), to, isWanted);
    exported = export.run(writer, mostThreads);
  }

  private ExitStatus tell() {
    RescueWords.ExportedFile file =
        new RescueWords.ExportedFile(
            hasFile() ? Path.of(out) : null,
            exported.partition(),
            writer.readerSettings(),
            exported.records(),
            writer.largestRecordBytes());
    List<Advice> steps =
        exported.records() == 0 || form == null || form.equals(JSON)
            ? List.of()
            : List.of(
                form.equals(KCAT) ? RescueWords.kcat(file) : RescueWords.consoleProducer(file));
    Paint paint = hasFile() ? report.paint(console) : new Paint(false);
    boolean isTold =
        !isRead
            || report.write(
                console,
                json -> JsonDocument.write(RescueJson.of(exported, steps, tool()), json),
                text -> {
                  // The records alone go to standard output.
                  Writer to = hasFile() ? text : console.err();
                  text.flush();
                  new RescueRenderer(to, paint, console.printable()).render(exported, steps);
                  to.flush();
                });
    return (exported.hasLoss() ? ExitStatus.ERROR_FOUND : ExitStatus.CLEAN)
        .and(exported.isOpen() ? ExitStatus.UNDETERMINED : ExitStatus.CLEAN)
        .and(isTold ? ExitStatus.CLEAN : ExitStatus.NOT_DONE);
  }

  private RecordForm form(Optional<TopicPartition> named) {
    if (format == null) {
      return switch (Objects.requireNonNullElse(form, JSON)) {
        case CONSOLE_PRODUCER -> new ConsoleProducerForm();
        case KCAT -> new KcatForm();
        default -> new JsonForm(named);
      };
    }
    RecordFormat safe =
        !hasFile() && console.outIsTerminal() ? format.escapedBy(console.printable()) : format;
    String topic = named.map(TopicPartition::topic).orElse("");
    int number = named.map(TopicPartition::partition).orElse(-1);
    return (batch, record, line) -> {
      safe.append(topic, number, record, line);
      return null;
    };
  }

  private ExportRequest request() {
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
        paths(directory),
        partition.given(spec.commandLine()),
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
        brokers(notOn));
  }

  private KeyFilter keyFilter(String key) {
    try {
      return KeyArgument.parse(key, Optional.empty());
    } catch (IllegalArgumentException e) {
      throw problem("--key: " + e.getMessage());
    }
  }
}
