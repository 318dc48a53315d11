package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.compare.evidence.ExhibitReader;
import org.logdiff.analysis.plan.Result;
import org.logdiff.analysis.replica.request.BrokerNames;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.compare.json.JsonRenderer;
import org.logdiff.cli.compare.json.SessionJson;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.redact.Redaction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Writes what was found, seen and noted. */
@Command(
    name = "export",
    description = {
      "Writes the findings and your notes to a file.",
      "Writes the JSON report of the last diff, plus the batches that you have looked at,"
          + " your marks and your notes. verify-evidence can check it."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "export FILE")
final class ExportCommand extends SessionCommand {
  @Parameters(paramLabel = "FILE", description = "Must be outside the log dirs.")
  private String file;

  private final LineRunner runner;

  ExportCommand(Session session, LineRunner runner) {
    super(session);
    this.runner = runner;
  }

  @Override
  int run() throws NotHere {
    OutputFile output = OutputFile.at(file);
    String objection = output.objection(EvidenceGuard.of(session().examined()));
    if (objection != null) {
      return complain(objection);
    }
    Result<ComparisonReport> result = new Comparisons(session()).result();
    SessionRecord record = session().record();
    List<String> unread = new ArrayList<>();
    SessionJson seen =
        SessionJson.of(
            new ExhibitReader(Map.of(), session().settings().showsValues(), unread)
                .readAll(record.seen()),
            record.notKept(),
            record.marks(),
            record.notes().stream()
                .map(note -> SessionJson.Note.of(note.at(), note.place(), note.text()))
                .toList());
    unread.forEach(session().console()::complain);
    try {
      output.write(
          out ->
              new JsonRenderer(
                      runner.tool(),
                      RunJson.since(session().start(), session().console().hostName()),
                      session()
                          .recipe()
                          .orElseThrow()
                          .withOption("--finding", List.of())
                          .withOption("--reveal", List.of())
                          .withOption(
                              "--show-keys",
                              session().settings().showsKeys() ? List.of("--show-keys") : List.of())
                          .json(result.report(), Redaction.NONE),
                      KeyDisclosure.of(session().settings().showsKeys()),
                      BrokerNames.STORED)
                  .render(result, seen, out));
    } catch (IOException e) {
      return complain("cannot write " + file + ": " + OutputFile.reason(e));
    }
    return unread.isEmpty() ? DONE : NOT_DONE;
  }
}
