package org.logdiff.cli.collect;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.logdiff.analysis.command.collect.CollectReport;
import org.logdiff.analysis.command.collect.CollectRequest;
import org.logdiff.analysis.command.collect.SlimCollector;
import org.logdiff.analysis.evidence.replica.Unreadable;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.console.Utf8Writer;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.option.BrokerLogsOption;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.PartitionOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.option.ThreadsOption;
import org.logdiff.cli.output.key.Salt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Makes a slim copy where the data is. */
@Command(
    name = "collect",
    sortOptions = false,
    description = {
      "Makes a slim copy of one broker, to compare elsewhere.",
      "The archive has hashes instead of values, and the other commands take it instead of"
          + " the log dir. It is not a backup. Without --redact, it has the real keys."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff collect DIR [--partition T-P]... [--topic GLOB]... [--out FILE]",
      "                       [--redact FILE] [--no-siblings] [--sha256]",
      "                       [--config K=V]... [--threads N] [--io-nice RATE]"
    },
    parameterListHeading = "%nDirectory:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:The archive was written.",
      "2:Something that was asked for could not be done, or a backup is incomplete."
    },
    footerHeading = "%nExample:%n",
    footer = "  ssh kafka1 logdiff collect /var/lib/kafka -p foo-0 >kafka1.tar.zst")
public final class CollectCommand extends ConsoleCommand {
  static final String NOT_REDACTED =
      "The copy has the real keys, and hashes by which a short value can be guessed."
          + " --redact FILE hides both.";

  private static final long LARGEST_BUFFER_BYTES = 256L << 20;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description =
          "A broker's log dir, all of its log dirs joined by commas, or a partition directory.")
  private String directory;

  @Mixin private PartitionOptions partitions;

  @Mixin private ClusterOptions cluster;

  @Option(
      names = {"--out", "--to"},
      paramLabel = "FILE",
      description =
          "Write the archive to FILE. Default: to standard output. With --bootstrap-server: a new directory.")
  private String to = "-";

  @Option(
      names = "--whole",
      description = "With --bootstrap-server: keep the values too, as a backup.")
  private boolean isWhole;

  @Option(
      names = "--redact",
      paramLabel = "FILE",
      description =
          "Also hash keys, with the secret in FILE (use the same one on all brokers), and"
              + " leave out damaged bytes.")
  private String secret;

  @Option(
      names = "--no-siblings",
      description =
          "Do not read other partitions that have transactions. Faster, but a transaction's"
              + " outcome may remain unknown.")
  private boolean noSiblings;

  @Option(
      names = "--sha256",
      description = "Record the SHA-256 of the original files. Reads them once more.")
  private boolean withSha256;

  @Mixin private ForRepair forRepair;
  @Mixin private ConfigOption config;
  @Mixin private BrokerLogsOption brokerLogs;
  @Mixin private ThreadsOption capacity;
  @Mixin private ReadingOptions reading;
  private CollectReport report;
  private long archiveBytes;

  public CollectCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    boolean isLive = cluster.isGiven(spec.commandLine());
    if (isLive == (directory != null)) {
      throw problem("name either a broker's log dir or --bootstrap-server HOST:PORT");
    }
    if (isLive && spec.commandLine().getParseResult().hasMatchedOption(BrokerLogsOption.NAME)) {
      throw problem(
          "--broker-logs goes with a log dir here; with --bootstrap-server, give it to the comparison");
    }
    if (isWhole && !isLive) {
      throw problem("--whole goes with --bootstrap-server; on a broker, copy the directory itself");
    }
    CollectRequest request =
        new CollectRequest(
            isLive ? List.of() : paths(directory),
            partitions.given(spec.commandLine()),
            secret(),
            !noSiblings,
            withSha256,
            brokerLogs.addedTo(
                config.given(
                    spec.commandLine(),
                    console.view(),
                    isLive ? List.of() : List.of(paths(directory))),
                spec.commandLine(),
                false,
                console::complain),
            capacity.threads(spec.commandLine()),
            Math.min(LARGEST_BUFFER_BYTES, Runtime.getRuntime().maxMemory() / 4));
    if (isLive) {
      return fetch(request);
    }
    boolean isToFile = !to.equals("-");
    if (!isToFile && console.outIsTerminal()) {
      return refuse(
          "will not write an archive to a terminal; add >FILE.tar.zst or --to FILE, and run ssh or kubectl exec without -t");
    }
    String objection =
        isToFile
            ? OutputFile.at(to).objection(EvidenceGuard.of(List.of(request.directories())))
            : null;
    if (objection != null) {
      return refuse(objection);
    }
    try {
      if (isToFile) {
        OutputFile.at(to).write(out -> collect(request, out));
      } else {
        collect(request, console.lines());
      }
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
    tell();
    return (report.failures().isEmpty() ? ExitStatus.CLEAN : ExitStatus.NOT_DONE).code();
  }

  private int fetch(CollectRequest request) {
    if (to.equals("-")) {
      throw problem("--bootstrap-server needs --to DIR, a new directory for the evidence");
    }
    if (isWhole && secret != null) {
      throw problem(
          "--whole keeps the real keys and values, so it cannot be combined with --redact");
    }
    try {
      return new ClusterCollection(console, request, Path.of(to), forRepair)
          .run(spec.commandLine(), cluster, isWhole);

    } catch (InvalidPathException e) {
      throw problem("--to: '" + to + "' is no path");
    } catch (IOException e) {
      return refuse(Unreadable.why(e));
    }
  }

  private void collect(CollectRequest request, Utf8Writer out) throws IOException {
    TarZst archive = new TarZst(out.bytes(), console::wantsResults);
    try (ProgressLine progress = console.progress()) {
      report = SlimCollector.run(console.view(), request, archive, progress);
    }
    archiveBytes = archive.finish();
  }

  private void tell() {
    report
        .notes()
        .forEach(note ->
            console.advise(
                (note.isRemark() ? "read: " : "not collected: ")
                    + note.what()
                    + ": "
                    + note.why()));
    brokerLogs.given(spec.commandLine(), false, console::complain).stream()
        .flatMap(logs -> logs.notes().stream())
        .forEach(note -> console.advise("not collected: " + note.what() + ": " + note.why()));
    report.failures().forEach(console::complain);
    console.advise(
        "Slim copy of "
            + Figures.count(report.partitions(), "partition")
            + " and the internal topics: "
            + Figures.count(archiveBytes, "byte")
            + ", for "
            + Figures.count(report.originalBytes(), "byte")
            + " of logs. It is not a backup.");
    if (secret == null) {
      console.advise(NOT_REDACTED);
    }
    if (report.verbatimBytes() > 0) {
      console.advise(
          report.verbatimBytes()
              + " damaged or unreadable bytes were copied as they are, and may contain plain values."
              + " --redact leaves them out.");
    }
    if (report.errors() > 0) {
      console.advise(
          "The files have "
              + Figures.count(report.errors(), "error")
              + ": run logdiff check on the archive.");
    }
  }

  private Optional<UnaryOperator<byte[]>> secret() {
    try {
      return secret == null
          ? Optional.empty()
          : Optional.of(Salt.read(Path.of(secret), console::complain).hash());
    } catch (IOException e) {
      throw problem("--redact " + secret + ": " + OutputFile.reason(e));
    }
  }
}
