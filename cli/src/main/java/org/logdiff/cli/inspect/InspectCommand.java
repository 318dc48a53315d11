package org.logdiff.cli.inspect;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.logdiff.analysis.command.compare.HeldReplicas;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.inspect.Detail;
import org.logdiff.analysis.inspect.Inspection;
import org.logdiff.analysis.inspect.InspectionListener;
import org.logdiff.analysis.inspect.InspectionRequest;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.Selection;
import org.logdiff.analysis.inspect.ValueDecoder;
import org.logdiff.analysis.inspect.WholeBatch;
import org.logdiff.analysis.inspect.browse.LogSummaries;
import org.logdiff.analysis.inspect.browse.StoredLogStarts;
import org.logdiff.analysis.inspect.browse.TransactionOutcomes;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ItemRenderer;
import org.logdiff.cli.console.PauseProgress;
import org.logdiff.cli.console.Utf8Writer;
import org.logdiff.cli.input.cluster.FetchedEvidence;
import org.logdiff.cli.input.cluster.InspectedOffsets;
import org.logdiff.cli.option.BrokerOption;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.InternalTopicName;
import org.logdiff.cli.option.Moment;
import org.logdiff.cli.option.OutputOptions;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.SchemaOptions;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.record.RecordFormat;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.message.InternalTopic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** Shows what is in files and directories of a broker. */
@Command(
    name = "inspect",
    sortOptions = false,
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff inspect PATH... [--offsets A..B] [--time A..B] [--key KEY]",
      "               [--producer ID [--epoch N]] [--leader-epoch N]",
      "               [--kind KIND[,KIND]] [--grep REGEX] [--header NAME=VALUE]",
      "               [--limit N] [--tail N] [--reverse] [--scan]",
      "               [--summary | --long | --format FORMAT]",
      "               [--batches | --records] [--show-keys] [--show-values]",
      "               [--decode HOW] [--schemas PATH] [--hex] [--explain] ..."
    },
    description = {
      "Shows what is in a broker's files.",
      "Batches, records, indexes, snapshots, checkpoints, and the decoded records of"
          + " internal topics. To find faults, use logdiff check."
    },
    parameterListHeading = "%nPaths:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:Everything was shown, damage included.",
      "2:Something that was asked for could not be done."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  logdiff inspect /data/foo-0 --offsets 1000.. --limit 10 --show-keys",
      "  logdiff inspect '/data/__consumer_offsets-*' --grep my-group",
      "  logdiff inspect /data/foo-0 --key order-17 --explain --json -"
    })
public final class InspectCommand extends ConsoleCommand {
  @Parameters(
      paramLabel = "PATH",
      arity = "1..*",
      description =
          "A partition directory, a log dir, or any file in them; * and ? are wildcards. For a"
              + " log dir, partitions are only listed, unless you filter. With --bootstrap-server: a partition, as in foo-0.")
  private List<String> paths = new ArrayList<>();

  @Mixin private PartitionOptions partitions;

  @Mixin private SelectionOptions selection;

  @Mixin private OutputOptions output;

  @Mixin private ReadingOptions reading;

  @Mixin private ClusterOptions cluster;

  @Mixin private BrokerOption broker;

  @Option(
      names = "--show-values",
      description = "Show values and headers. Default: only their sizes.")
  private boolean showValues;

  @Option(
      names = "--decode",
      paramLabel = "HOW",
      defaultValue = "auto",
      description =
          "How to decode values. auto, the default, reads JSON, and Avro and Protobuf with a schema id;"
              + " schema does so for --format too. Or none, string, hex, json, int64, protobuf, or a command that reads"
              + " one line of base64 per value and prints one line for it. All but auto and none"
              + " imply --show-values.")
  private String decode;

  @Mixin private SchemaOptions schemas;

  @Option(
      names = "--cut",
      paramLabel = "N",
      defaultValue = "256",
      description =
          "Show at most N bytes of a key or value; 0 for all. Default: 256. JSON is never cut.")
  private int cut;

  @Option(names = "--hex", description = "Show the bytes, with the field that each belongs to.")
  private boolean hex;

  @Option(
      names = "--explain",
      description =
          "For each record, show how its transaction ended and which record superseded it."
              + " Reads the whole partition two more times.")
  private boolean explain;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = Moment.class,
      description = "The time against which delete horizons are shown. Default: now.")
  private Instant at;

  @Option(
      names = "--payload",
      paramLabel = "TOPIC",
      converter = InternalTopicName.class,
      description =
          "Decode records as those of this internal topic, if the directory has another name.")
  private InternalTopic payload;

  @Option(
      names = "--all-files",
      description = "Show all files of a directory, indexes and leftovers included.")
  private boolean allFiles;

  @Option(
      names = {"-s", "--summary"},
      description =
          "Sum up each segment, partition or topic: offsets, times, records, transactions, producers, codecs and sizes.")
  private boolean summary;

  @Option(
      names = {"-l", "--long"},
      description =
          "Show every field of each batch and record, not one line for each. --hex and --explain do so too.")
  private boolean isLong;

  @Option(
      names = {"-f", "--format"},
      paramLabel = "FORMAT",
      converter = RecordFormat.Converter.class,
      description = "Print only the records, aborted ones too. " + RecordFormat.HELP)
  private RecordFormat format;

  /** The paths before --partition and --topic narrow them. */
  private List<String> givenPaths = List.of();

  private boolean hasFailed;
  private RecordDecoder records = RecordDecoder.NONE;

  public InspectCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    if (cut < 0) {
      throw new ParameterException(spec.commandLine(), "--cut must be at least 0, not " + cut);
    }
    requireOneForm();
    if (Decoder.of(decode).filter(Decoder::isAutomatic).isPresent()) {
      records = schemas.decoder(console, this::evidence);
    }
    OptionalInt nodeId = broker.given(spec.commandLine(), cluster);
    if (!cluster.isGiven(spec.commandLine())) {
      return show();
    }
    if (paths.stream().anyMatch(name -> TopicPartition.parse(name).isEmpty())) {
      throw problem("with --bootstrap-server, name partitions in place of paths, as in foo-0");
    }
    try (FetchedEvidence fetched =
        FetchedEvidence.of(
            console,
            spec.commandLine(),
            cluster,
            FetchedEvidence.planOne(
                console.view(), new PartitionSelection(paths, List.of()), nodeId, false))) {
      if (cluster.wantsEstimate()) {
        return fetched.print(fetched.fetch().estimate());
      }
      // A summary has the sizes of the files, and an explanation needs all of the log.
      InspectedOffsets offsets =
          new InspectedOffsets(
              console.view(),
              explain || summary ? Selection.ALL : selection.selection(spec.commandLine(), records),
              selection.detail());
      fetched.showing(() -> offsets.fetch(fetched.fetch()));
      paths = fetched.oneReplicaOfEach().stream().map(Path::toString).toList();
      hasFailed = !fetched.hasAllPartitions();
      return show();
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  private int show() {
    String objection = output.objection(List.of(examined()));
    if (objection != null) {
      return refuse(objection);
    }
    givenPaths = paths;
    PartitionSelection wanted = partitions.given(spec.commandLine());
    if (!wanted.takesAll()) {
      paths = selected(wanted);
      if (paths.isEmpty()) {
        return refuse(wanted + ": not found in any of the directories");
      }
    }
    Optional<Decoder> builtIn = Decoder.of(decode);
    try (ProgramDecoder program = new ProgramDecoder(decode, console::complain);
        PauseProgress progress = new PauseProgress(console)) {
      ValueDecoder decoder =
          builtIn.isEmpty()
              ? program
              : builtIn.get().isAutomatic() ? Decoder.auto(records) : builtIn.get();
      boolean written =
          output.stream(console, (json, text) -> inspect(decoder, builtIn, json, text, progress));
      hasFailed |= !written || program.hasFailed();
    }
    return (hasFailed ? ExitStatus.NOT_DONE : ExitStatus.CLEAN).code();
  }

  /** The paths, with their wildcards expanded. */
  private List<List<Path>> evidence() {
    List<List<Path>> found = new ArrayList<>();
    for (String given : givenPaths) {
      try {
        found.add(Inspection.expand(console.view(), given));
      } catch (IOException e) {
        // The inspection reports it.
      }
    }
    return found;
  }

  private void requireOneForm() {
    boolean isDetailed = isLong || hex || explain;
    if (Stream.of(summary, format != null, isDetailed).filter(given -> given).count() > 1) {
      throw problem("--summary, --format and --long (or --hex, --explain): give one of them");
    }
    if ((summary || format != null) && "-".equals(spec.findOption("--json").getValue())) {
      throw problem(
          (summary ? "--summary" : "--format")
              + " and --json - both write to standard output; give --json a file");
    }
    if (summary && selection.detail() != Detail.BATCHES_AND_RECORDS) {
      throw problem("--summary counts both batches and records; leave out --batches and --records");
    }
    if (spec.findOption("--format").originalStringValues().contains("json")) {
      throw problem("--format takes a pattern such as '%o %k\\n'; --json - prints JSON");
    }
    if (format != null && selection.detail() == Detail.BATCHES) {
      throw problem("--format prints records; leave out --batches");
    }
  }

  /** The directories of the partitions that are selected, in what was given. */
  private List<String> selected(PartitionSelection wanted) {
    HeldReplicas held = HeldReplicas.of(console.view(), brokers(paths), console.brokerNames());
    held.failures().forEach(console::complain);
    hasFailed |= !held.failures().isEmpty();
    return held.replicas().stream()
        .filter(replica -> wanted.takes(replica.partition()))
        .map(replica -> replica.directory().toString())
        .toList();
  }

  private List<Path> examined() {
    try {
      return ExaminedPlaces.of(paths);
    } catch (InvalidPathException e) {
      throw new ParameterException(
          spec.commandLine(), "'" + e.getInput() + "' is not a valid path");
    }
  }

  private void inspect(
      ValueDecoder decoder,
      Optional<Decoder> builtIn,
      Utf8Writer json,
      Writer text,
      PauseProgress progress)
      throws IOException {
    // A format need not end its lines, and other threads write the JSON.
    LongConsumer onRead = text != null && format == null ? progress::read : bytes -> {};
    boolean showsValues = showValues || !isAutoOrNone(builtIn);
    long atMs = (at == null ? Instant.now() : at).toEpochMilli();
    List<ItemRenderer> renderers = new ArrayList<>();
    if (json != null) {
      InspectionJson lines =
          new InspectionJson(
              json, new ShownParts(output.showsKeys(), showsValues), form(builtIn), atMs, records);
      if (summary) {
        lines.endWith(new LogSummaries(new TransactionOutcomes(console.view(), () -> true)));
      }
      lines.start(tool());
      renderers.add(lines);
    }
    if (text != null) {
      renderers.add(forPeople(text, builtIn, showsValues, atMs, onRead));
    }
    boolean showsDecoded = showsValues && form(builtIn) != DecodedForm.PLAIN_TEXT;
    boolean isDecoded = showsDecoded || selection.searchesValues();
    InspectionRequest request =
        new InspectionRequest(
            paths,
            selection.selection(spec.commandLine(), records),
            selection.detail(),
            isDecoded ? Optional.of(decoder) : Optional.empty(),
            builtIn.filter(Decoder::isAutomatic).isPresent(),
            allFiles,
            hex,
            explain,
            Optional.ofNullable(payload),
            summary || format != null);
    Inspection.run(
        console.view(), request, new Showing(renderers, json != null && text != null, onRead));
    for (ItemRenderer renderer : renderers) {
      renderer.finished();
    }
  }

  private ItemRenderer forPeople(
      Writer text, Optional<Decoder> builtIn, boolean showsValues, long atMs, LongConsumer onRead) {
    if (format != null) {
      return new FormattedRecords(
          console,
          builtIn.equals(Optional.of(Decoder.SCHEMA)) ? format.decodedBy(records) : format);
    }
    TransactionOutcomes outcomes =
        new TransactionOutcomes(console.view(), console::wantsResults, onRead);
    if (summary) {
      return new InspectionSummary(text, output.paint(console), console.printable(), outcomes);
    }
    InspectionText lines =
        new InspectionText(
            text,
            output.paint(console),
            console.printable(),
            new InspectionStyle(
                output.showsKeys(),
                showsValues,
                form(builtIn) == DecodedForm.PLAIN_TEXT,
                cut,
                atMs,
                selection.selection(spec.commandLine(), records).isNarrowed(),
                records));
    return isLong || hex || explain
        ? lines
        : lines.asTable(outcomes, selection.detail() == Detail.BATCHES);
  }

  private static boolean isAutoOrNone(Optional<Decoder> builtIn) {
    return builtIn.isPresent() && (builtIn.get() == Decoder.AUTO || builtIn.get() == Decoder.NONE);
  }

  private static DecodedForm form(Optional<Decoder> builtIn) {
    return builtIn
        .map(decoder ->
            switch (decoder) {
              case AUTO, SCHEMA, NONE, STRING -> DecodedForm.PLAIN_TEXT;
              case JSON, PROTOBUF, INT64 -> DecodedForm.JSON;
              case HEX -> DecodedForm.OTHER_TEXT;
            })
        .orElse(DecodedForm.OTHER_TEXT);
  }

  /** Hands on what is found. */
  private final class Showing implements InspectionListener {
    private final List<ItemRenderer> renderers;
    private final boolean fillsFile;
    private final LongConsumer onRead;
    private final StoredLogStarts logStarts = new StoredLogStarts(console.view());
    private final Set<Path> notedDirectories = new HashSet<>();

    Showing(List<ItemRenderer> renderers, boolean fillsFile, LongConsumer onRead) {
      this.onRead = onRead;
      this.renderers = renderers;
      this.fillsFile = fillsFile;
    }

    @Override
    public void found(Item item) {
      noteLogStart(item);
      each(renderer -> renderer.render(item));
    }

    /** DeleteRecords moves the log start offset, and leaves the records in their segment. */
    private void noteLogStart(Item item) {
      long offset =
          item instanceof Item.Batch batch
              ? batch.header().baseOffset()
              : item instanceof Item.LogRecord found ? found.record().offset() : -1;
      long start = offset < 0 || summary ? -1 : logStarts.ofSegment(item.file()).orElse(-1);
      if (offset < start && notedDirectories.add(item.file().toAbsolutePath().getParent())) {
        Item note =
            new Item.Note(
                item.file(),
                "the log start offset is "
                    + start
                    + ", so consumers cannot read the records below it");
        each(renderer -> renderer.render(note));
      }
    }

    @Override
    public boolean takes(WholeBatch batch) {
      noteLogStart(batch.item());
      try {
        return renderers.size() == 1 && renderers.get(0).takes(batch);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void passed(long offset, long bytes) {
      onRead.accept(bytes);
    }

    @Override
    public boolean wantsMore() {
      return fillsFile || console.wantsResults();
    }

    @Override
    public void failed(String complaint) {
      hasFailed = true;
      console.complain(complaint);
      each(renderer -> renderer.failed(complaint));
    }

    private void each(Rendering rendering) {
      try {
        for (ItemRenderer renderer : renderers) {
          rendering.by(renderer);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private interface Rendering {
    void by(ItemRenderer renderer) throws IOException;
  }
}
