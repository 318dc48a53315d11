package org.logdiff.cli.verify;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.config.GivenConfig;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.intake.Intake;
import org.logdiff.cli.closing.IncidentFolder;
import org.logdiff.cli.command.ConsoleCommand;
import org.logdiff.cli.command.ExitStatus;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.InputFile;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.option.BrokerLogsOption;
import org.logdiff.cli.option.ConfigOption;
import org.logdiff.cli.option.FormOptions;
import org.logdiff.cli.option.ReadingOptions;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.cli.output.key.Salt;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.databind.JsonNode;

/** Checks evidence that somebody else has gathered. */
@Command(
    name = "verify-evidence",
    sortOptions = false,
    description = {
      "Verifies a report that --json or --incident has written, or the folder of a repair.",
      "Compares the replicas again, and checks every field that follows from the files."
          + " Without directories, checks only the report's own consistency."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = {
      "logdiff verify-evidence FILE [DIR...] [--redact FILE] [--json FILE]",
      "                               [--config K=V]... [--io-nice RATE]",
      "       logdiff verify-evidence FOLDER"
    },
    parameterListHeading = "%nArguments:%n",
    optionListHeading = "%nOptions:%n",
    exitCodeListHeading = "%nExit status:%n",
    exitCodeList = {
      "0:All checks passed.",
      "1:A check failed.",
      "2:Something could not be checked.",
      "3:Another build wrote the report, and this build judges differently."
    })
public final class VerifyEvidenceCommand extends ConsoleCommand {
  private static final int LONGEST_DOCUMENT_BYTES = 1 << 29;

  @Parameters(
      index = "0",
      paramLabel = "FILE",
      description = "The JSON report, or the folder of a repair.")
  private String document;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "DIR",
      description = "The directories that were compared, wherever they are now.")
  private List<String> directories = new ArrayList<>();

  @Option(
      names = "--redact",
      paramLabel = "FILE",
      description = "The secret that a redacted report was made with.")
  private String salt;

  @Mixin private ConfigOption config;
  @Mixin private BrokerLogsOption brokerLogs;
  @Mixin private FormOptions form;

  @Mixin private ReadingOptions reading;

  public VerifyEvidenceCommand(Console console) {
    super(console);
  }

  @Override
  public Integer call() {
    List<List<Path>> brokers = brokers(directories);
    String objection = form.objection(brokers);
    if (objection != null) {
      return refuse(objection);
    }
    if (Files.isDirectory(Path.of(document))) {
      return brokers.isEmpty()
          ? verifyFolder(new IncidentFolder(Path.of(document)))
          : refuse(
              document + " is a folder; give the report first, or the folder of a repair alone");
    }
    JsonNode read = read(document);
    if (read == null) {
      return ExitStatus.NOT_DONE.code();
    }
    Optional<Salt> secret = Optional.empty();
    if (salt != null) {
      try {
        secret = Optional.of(Salt.read(Path.of(salt), console::complain));
      } catch (IOException e) {
        console.complain("--redact " + salt + ": " + OutputFile.reason(e));
        return ExitStatus.NOT_DONE.code();
      }
    }
    UnreadFiles unread = UnreadFiles.fromNowOn(console.view());
    Intake intake = Intake.of(console.view(), brokers);
    for (Path path : brokers.stream().flatMap(List::stream).toList()) {
      if (Files.notExists(path)) {
        return refuse(path + " does not exist");
      }
    }
    intake.failures().forEach(console::complain);
    Optional<GivenConfig> settings =
        spec.commandLine().getParseResult().hasMatchedOption("--config")
            ? Optional.of(config.given(spec.commandLine()))
            : Optional.empty();
    if (intake.brokers().isEmpty() && !brokers.isEmpty()) {
      return ExitStatus.NOT_DONE.code();
    }
    Verification verification =
        new Verifier(console.view(), read, secret, tool())
            .verify(
                intake.brokers(),
                new NewComparison(
                    console,
                    tool(),
                    secret,
                    settings,
                    brokerLogs.given(
                        spec.commandLine(),
                        read.path("isRedacted").booleanValue(false),
                        console::complain)));
    if (!unread.isEmpty()) {
      unread.failures().forEach(console::complain);
      return refuse("the report cannot be verified without these files");
    }
    return tell(verification, intake.failures().isEmpty());
  }

  private int verifyFolder(IncidentFolder folder) {
    try {
      Verification all = null;
      for (Path backup : folder.backups()) {
        Path incident = IncidentFolder.incidentOf(backup);
        if (Files.notExists(incident)) {
          continue; // the fetch of this backup was not completed
        }
        JsonNode read = read(incident.toString());
        if (read == null) {
          return ExitStatus.NOT_DONE.code();
        }
        UnreadFiles unread = UnreadFiles.fromNowOn(console.view());
        Intake intake = Intake.of(console.view(), List.of(List.of(backup)));
        Verification own =
            new Verifier(console.view(), read, Optional.empty(), tool())
                .verify(
                    intake.brokers(),
                    new NewComparison(
                        console, tool(), Optional.empty(), Optional.empty(), Optional.empty()))
                .in(incident.getFileName().toString());
        if (!unread.isEmpty() || intake.brokers().isEmpty()) {
          intake.failures().forEach(console::complain);
          unread.failures().forEach(console::complain);
          return refuse("the report cannot be verified without the files of " + backup);
        }
        all = all == null ? own : all.and(own);
      }
      if (all == null) {
        return refuse(
            document
                + " has no backup with an incident document. Give the folder of a repair that has made its backup, or a JSON report");
      }
      Path closing = folder.path().resolve(IncidentFolder.CLOSING);
      JsonNode stated = read(closing.toString());
      return stated == null
          ? ExitStatus.NOT_DONE.code()
          : tell(ClosingCheck.addedTo(all, folder, stated, tool()), true);
    } catch (IOException e) {
      return refuse("cannot read " + document + ": " + OutputFile.reason(e));
    }
  }

  private int tell(Verification verification, boolean hasReadAll) {
    boolean written =
        form.write(
            console,
            json ->
                JsonDocument.write(
                    VerificationJson.of(verification, tool()), console.brokerNames(), json),
            text ->
                new VerificationRenderer(form.paint(console), console.printable())
                    .render(verification, text));
    return verification
        .outcome()
        .status()
        .and(hasReadAll ? ExitStatus.CLEAN : ExitStatus.NOT_DONE)
        .and(written ? ExitStatus.CLEAN : ExitStatus.NOT_DONE)
        .code();
  }

  private JsonNode read(String file) {
    try {
      JsonNode read = JsonTree.read(InputFile.readAll(Path.of(file), LONGEST_DOCUMENT_BYTES));
      if (read.isObject()) {
        return read;
      }
      console.complain(file + " is not a logdiff report: expected a JSON object");
    } catch (JacksonException e) {
      console.complain(
          file + " is not valid JSON: " + place(e.getLocation()) + e.getOriginalMessage());
    } catch (IOException e) {
      console.complain("cannot read " + file + ": " + OutputFile.reason(e));
    }
    return null;
  }

  /** Where the parser stopped; nothing if it does not say, as when values nest too deeply. */
  private static String place(TokenStreamLocation location) {
    return location == null
        ? ""
        : "line %d, column %d: ".formatted(location.getLineNr(), location.getColumnNr());
  }
}
