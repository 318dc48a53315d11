package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.compare.evidence.ExhibitReader;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.cli.compare.Excerpt;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.compare.html.HtmlReport;
import org.logdiff.cli.compare.json.JsonRenderer;
import org.logdiff.cli.compare.json.SessionJson;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.file.EvidenceGuard;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.monitoring.MarkdownSummary;
import org.logdiff.cli.output.redact.Redaction;
import org.logdiff.cli.output.text.KeyLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes what was found, seen and noted. */
@Command(
    name = "export",
    description = {
      "Writes the findings and your notes to a file.",
      "FILE.html is a page for a browser, and FILE.md a summary for a ticket. Any other name gets"
          + " the JSON evidence, with the batches that you have looked at, which verify-evidence"
          + " can check. Keys and values are written as far as 'set' shows them."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "export [--incident] FILE [FINDING...]")
final class SessionExportCommand extends SessionCommand {
  /** The evidence of so many findings takes about a megabyte. */
  private static final int MANY_FINDINGS = 100;

  @Parameters(index = "0", paramLabel = "FILE", description = "Must be outside the log dirs.")
  private String file;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      split = ",",
      paramLabel = "FINDING",
      description = "Only these findings, by number or id. Default: all of the last diff.")
  private List<String> chosen = new ArrayList<>();

  @Option(
      names = "--incident",
      description = "Write the short incident document in JSON, with one entry for each loss.")
  private boolean isIncident;

  private final LineRunner runner;
  private final List<String> unread = new ArrayList<>();

  SessionExportCommand(ShellSession session, LineRunner runner) {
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
    SessionRecord record = session().record();
    List<SessionJson.Note> notes =
        record.notes().stream()
            .map(note -> SessionJson.Note.of(note.at(), note.place(), note.text()))
            .toList();
    String name = file.toLowerCase(Locale.ROOT);
    boolean isPage = name.endsWith(".html") || name.endsWith(".htm");
    boolean isSummary = name.endsWith(".md") || name.endsWith(".markdown");
    if (isIncident && (isPage || isSummary)) {
      return complain("the incident document is JSON; give a name such as incident.json");
    }
    boolean isEvidence = !isPage && !isSummary && !isIncident;
    Comparisons comparisons = new Comparisons(session()).numbering();
    Set<String> fingerprints = new LinkedHashSet<>();
    for (String word : chosen) {
      comparisons.meantBy(word).forEach(each -> fingerprints.add(each.finding().fingerprint()));
    }
    boolean hasValues =
        (isEvidence || isPage)
            && (session().settings().showsValues() || session().wereValuesAskedFor());
    Map.Entry<ReportRecipe, Result<ComparisonReport>> whole =
        comparisons.detailed(hasValues, isPage, isEvidence, fingerprints);
    Result<ComparisonReport> result = Excerpt.of(whole.getValue(), List.copyOf(fingerprints));
    KeyDisclosure keys = KeyDisclosure.of(session().settings().showsKeys()).showingBytes(hasValues);
    RunJson run = RunJson.since(session().start(), session().console().hostName());
    try {
      output.write(out -> {
        if (isPage) {
          new HtmlReport(
                  runner.tool(),
                  run,
                  keys.decodedBy(session().settings().decoder()),
                  session().comparedNames())
              .provingAll(!chosen.isEmpty())
              .numberedAsIn(whole.getValue())
              .with(session().printableForFindings().inputs())
              .render(result, notes, out);
        } else if (isSummary) {
          summary(result, notes, out);
        } else {
          JsonRenderer json =
              new JsonRenderer(
                      runner.tool(),
                      run,
                      recipe(whole.getKey(), fingerprints)
                          .json(session().view(), whole.getValue().report(), Redaction.NONE),
                      keys,
                      session().comparedNames())
                  .with(session().printableForFindings().inputs())
                  .listing(whole.getKey().request().listedFindings());
          if (isIncident) {
            json.renderIncident(
                result,
                SessionJson.of(
                    List.of(),
                    keys,
                    record.seen().size() + record.notKept(),
                    record.marks(),
                    notes),
                out);
          } else {
            json.render(result, seen(notes, keys), out);
          }
        }
      });
    } catch (IOException e) {
      return complain("cannot write " + file + ": " + OutputFile.reason(e));
    }
    record.saved();
    unread.forEach(session().console()::complain);
    if (!output.isStandardOutput()) {
      confirm(result.report(), notes.size(), isEvidence, hasValues);
    }
    return unread.isEmpty() ? DONE : NOT_DONE;
  }

  /** The file shows keys as the session does now, whatever the comparison was told. */
  private ReportRecipe recipe(ReportRecipe compared, Set<String> fingerprints) {
    return compared
        .withOption("--finding", fingerprints.stream().map("--finding="::concat).toList())
        .withOption("--reveal", List.of())
        .withOption(
            "--show-keys", session().settings().showsKeys() ? List.of("--show-keys") : List.of());
  }

  private SessionJson seen(List<SessionJson.Note> notes, KeyDisclosure keys) {
    SessionRecord record = session().record();
    return SessionJson.of(
        new ExhibitReader(session().view(), Map.of(), keys.showsBytes(), unread)
            .readAll(record.seen()),
        keys,
        record.notKept(),
        record.marks(),
        notes);
  }

  private void summary(
      Result<ComparisonReport> result, List<SessionJson.Note> notes, Appendable out)
      throws IOException {
    MarkdownSummary.write(
        result,
        session().settings().showsKeys()
            ? new KeyLine(new Printable(true), session().settings().keys())
            : null,
        session().comparedNames(),
        out);
    out.append(notes.isEmpty() ? "" : "\n**Notes of the author**\n\n");
    for (SessionJson.Note note : notes) {
      out.append("- " + code(note.origin()) + ": " + code(note.text()) + "\n");
    }
  }

  /** In a code span, Markdown leaves a text as it was typed. */
  private static String code(String text) {
    String fence = "`";
    while (text.contains(fence)) {
      fence += "`";
    }
    String padding = fence.length() > 1 ? " " : "";
    return fence + padding + new Printable(true).text(text) + padding + fence;
  }

  /** Says whether the file holds the users' data, because it is meant to be passed on. */
  private void confirm(ComparisonReport report, int notes, boolean isEvidence, boolean hasValues) {
    long findings =
        report.partitions().stream().mapToLong(each -> FurtherKeys.count(each.findings())).sum();
    String data =
        hasValues
            ? " It has keys and values."
            : session().settings().showsKeys() ? " It has keys." : "";
    session()
        .say(
            "Wrote %s with %s and %s.%s"
                .formatted(
                    file, Figures.count(findings, "finding"), Figures.count(notes, "note"), data));
    if (isEvidence && !file.toLowerCase(Locale.ROOT).endsWith(".json")) {
      session().say("The file is the JSON evidence. FILE.html gets a page, and FILE.md a summary.");
    }
    if (isEvidence && findings > MANY_FINDINGS) {
      session().say("For a ticket, 'export --incident FILE' writes a much smaller document.");
    }
  }
}
