package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Remedies;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.diagnosis.assess.ListedFindings;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.compare.impact.Impacts;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.summary.ComparisonSummary;
import org.logdiff.cli.compare.summary.CoverageLines;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.Summary;
import org.logdiff.format.TopicPartition;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the findings of the last comparison. */
@Command(
    name = "findings",
    description = {
      "Lists what is wrong. Begin here.",
      "Gives the verdict of the last diff, and numbers its findings by cause. If no diff has run,"
          + " it compares all partitions, or the one in which the shell was started. The current partition comes first."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "findings [WORD...] [--all] [--json]")
final class FindingsCommand extends ShowingCommand {
  /** So many lines are shared among the causes, so that each cause is on the first screens. */
  private static final int LINES = 12;

  private static final int FEWEST_LINES_OF_A_CAUSE = 3;

  /** Of one cause's further keys. A table is laid out on the heap. */
  private static final int MOST_ROWS = 50_000;

  @Parameters(
      paramLabel = "WORD",
      arity = "0..*",
      description =
          "Only findings that have all these words: a severity, an id, a broker, a topic, a key.")
  private List<String> words = new ArrayList<>();

  @Option(
      names = {"-a", "--all"},
      description = "List every finding. Default: the first ones of each cause.")
  private boolean listsAll;

  @Mixin private JsonOption json;

  private final Map<String, KeyWord> keyWords = new HashMap<>();

  FindingsCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    Comparisons comparisons = new Comparisons(session()).numbering();
    Optional<String> current = session().position().partition().map(TopicPartition::toString);
    if (json.isGiven()) {
      return printJson(comparisons);
    }
    Summary summary = new ComparisonSummary(comparisons.result()).screen(null);
    session().showFindings();
    Page page =
        new Page(session().console().out(), session().paint(), session().printableForFindings());
    if (current.isPresent()) {
      ofCurrent(page, current.get());
    }
    page.heading(0, summary.style(), summary.verdict());
    if (!summary.coverage().isEmpty()) {
      page.paragraph(0, String.join(" ", summary.coverage()));
    }
    for (String gap :
        summary.notExamined().open().stream().limit(FEWEST_LINES_OF_A_CAUSE).toList()) {
      page.item(0, "Not examined: ", gap);
    }
    List<Causes.Group> causes = summary.causes().groups();
    int most =
        listsAll || session().isRedirected() || !words.isEmpty()
            ? Integer.MAX_VALUE
            : Math.max(FEWEST_LINES_OF_A_CAUSE, LINES / Math.max(1, causes.size()));
    int first = 0;
    Comparator<Comparisons.Numbered> currentFirst =
        Comparator.comparing(each -> !current.equals(Optional.of(each.partition())));
    List<Map.Entry<Causes.Group, List<Comparisons.Numbered>>> ordered = new ArrayList<>();
    for (Causes.Group cause : causes) {
      int end = first + PlacedFinding.withEachMarker(cause.findings()).size();
      ordered.add(
          Map.entry(
              cause,
              session().numbered().subList(first, end).stream().sorted(currentFirst).toList()));
      first = end;
    }
    ordered.sort(Comparator.comparing(each -> each.getValue().get(0), currentFirst));
    int listed = 0;
    for (Map.Entry<Causes.Group, List<Comparisons.Numbered>> each : ordered) {
      listed += list(page, each.getKey(), each.getValue(), most);
    }
    page.blank();
    page.paragraph(
        0,
        listed > 0
            ? "'finding N' shows a finding and goes there. 'diff' prints the plan."
            : causes.isEmpty()
                ? "There are no findings. 'diff' says what was compared."
                : "No finding has these words. 'findings --all' lists all findings."
                    + (namesOnlySomeKeys()
                        ? " A lost marker names only some of its keys, so also try 'key KEY'."
                        : ""));
    return DONE;
  }

  /** An empty list does not mean that all is well, so standard error then has the verdict. */
  private int printJson(Comparisons comparisons) throws IOException {
    Result<ComparisonReport> result =
        comparisons.detailed(session().settings().showsValues(), false, true, Set.of()).getValue();
    JsonRows lines = new JsonRows(session());
    Remedies remedies = new Remedies(result);
    boolean isAnyListed = false;
    for (Comparisons.Numbered example : Comparisons.numbered(result)) {
      for (Finding finding : ListedFindings.allOf(List.of(example.finding()))) {
        if (!session().console().wantsResults()) {
          return DONE;
        }
        Comparisons.Numbered each = example.with(finding);
        if (hasAllWords(each, subject(each), finding)) {
          lines.finding(each, remedies.of(example.finding()));
          isAnyListed = true;
        }
      }
    }
    if (!isAnyListed) {
      session()
          .console()
          .advise(
              (words.isEmpty() ? "There are no findings. " : "No finding has these words. ")
                  + new ComparisonSummary(result).screen(null).verdict());
    }
    return DONE;
  }

  private boolean namesOnlySomeKeys() {
    return session().numbered().stream()
        .anyMatch(each -> each.finding().key() == null && each.finding().producerId() != null);
  }

  /** Says nothing if the verdict is about this partition alone. */
  private void ofCurrent(Page page, String partition) throws IOException {
    List<PartitionReport> all = session().report().orElseThrow().partitions();
    Optional<PartitionReport> own =
        all.stream().filter(each -> each.partition().equals(partition)).findFirst();
    if (own.isPresent() && all.size() == 1) {
      return;
    }
    page.heading(
        0,
        Style.STRONG,
        partition
            + own.map(report ->
                    ": "
                        + CoverageLines.verdict(report)
                        + (report.findings().isEmpty()
                            ? ", with no findings."
                            : ". Its findings are listed first."))
                .orElse(" is not in the last comparison; 'diff' compares it."));
  }

  /** Returns how many of the findings have the user's words. */
  private int list(Page page, Causes.Group cause, List<Comparisons.Numbered> findings, int most)
      throws IOException {
    boolean hasSeveralPartitions = session().report().orElseThrow().partitions().size() > 1;
    boolean hasSeveralReplicas = PlacedFinding.replicas(cause.findings()).size() > 1;
    List<FindingRows.Row> rows = new ArrayList<>();
    int printed = 0;
    Set<List<String>> lines = new HashSet<>();
    for (Comparisons.Numbered each : findings.subList(0, shown(findings.size(), most))) {
      Finding finding = each.finding();
      String kind =
          finding.kind().id()
              + (hasSeveralReplicas && finding.replica() != null ? " on " + finding.replica() : "");
      String subject = subject(each);
      if (!lines.add(List.of(each.partition(), kind, subject))) {
        subject += ", fingerprint " + finding.fingerprint();
      }
      if (hasAllWords(each, subject, finding)) {
        rows.add(
            new FindingRows.Row(
                Integer.toString(each.number()),
                hasSeveralPartitions ? each.partition() : "",
                kind,
                subject));
      }
      for (FurtherKeys.Member member :
          most == Integer.MAX_VALUE ? FurtherKeys.of(finding) : List.<FurtherKeys.Member>of()) {
        if (rows.size() >= MOST_ROWS && !session().isRedirected()) {
          break;
        }
        if (rows.size() >= MOST_ROWS) {
          printed += print(page, cause, rows, printed);
        }
        Finding ofKey =
            finding
                .withKey(
                    Impacts.decoded(
                        TopicPartition.parse(each.partition()).orElseThrow().topic(),
                        new KeyEvidence(member.key())))
                .with(List.of(), List.of());
        String other =
            "offset " + member.valueOffset() + shownKey(ofKey).map(", "::concat).orElse("");
        if (hasAllWords(each, other, ofKey)) {
          rows.add(
              new FindingRows.Row(
                  "",
                  hasSeveralPartitions ? each.partition() : "",
                  kind + " like " + each.number(),
                  other));
        }
      }
    }
    if (rows.isEmpty() && printed == 0) {
      return 0;
    }
    printed += print(page, cause, rows, printed);
    int rest = findings.size() - shown(findings.size(), most);
    if (rest > 0) {
      page.paragraph(
          7,
          "and %d more, up to number %d: 'findings --all' or 'findings WORD'"
              .formatted(
                  rest,
                  findings.stream().mapToInt(Comparisons.Numbered::number).max().orElseThrow()));
    }
    long further = PlacedFinding.count(cause.findings()) - findings.size();
    if (further > 0) {
      page.paragraph(
          7,
          Figures.count(further, "more key has", "more keys have")
              + " the same cause. "
              + (most < Integer.MAX_VALUE
                  ? "'findings KEY' searches them too."
                  : printed >= MOST_ROWS && !session().isRedirected()
                      ? "'findings > FILE' lists all of them."
                      : "Such keys have no number; 'key KEY' or 'goto OFFSET' shows each."));
    }
    return printed;
  }

  /** Empties the rows, and returns how many they were. */
  private int print(Page page, Causes.Group cause, List<FindingRows.Row> rows, int printed)
      throws IOException {
    if (printed == 0) {
      page.blank();
      page.paragraph(0, cause.paragraph().text());
    }
    new FindingRows(page, session().columns()).render(rows);
    int count = rows.size();
    rows.clear();
    return count;
  }

  private boolean hasKey(Finding finding, String word) {
    KeyWord sought = keyWords.computeIfAbsent(word, KeyWord::new);
    if (finding.key() == null) {
      LossDetail.Keys keys = finding.detail().loss().keys();
      return keys != null
          && keys.examples().stream().map(KeyEvidence::bytes).anyMatch(sought::matches);
    }
    return sought.matches(finding.key().bytes())
        || decoded(finding, session().settings().showing(true, false).keys()).contains(word);
  }

  /** A broker is given by its directory, or by two words such as "broker 2". */
  private boolean hasAllWords(Comparisons.Numbered numbered, String subject, Finding ofKey) {
    if (words.isEmpty()) {
      return true;
    }
    Finding finding = numbered.finding();
    String directory = Objects.toString(session().comparedNames().stored(finding.replica()), "");
    String text =
        String.join(" ", numbered.partition(), FindingText.title(finding), directory, subject);
    int next = 0;
    while (next < words.size()) {
      String pair = String.join(" ", words.subList(next, Math.min(next + 2, words.size())));
      boolean isNodeId = session().comparedNames().isByNodeId(pair);
      if (isNodeId
          ? !pair.equals(finding.replica())
          : !text.contains(words.get(next)) && !hasKey(ofKey, words.get(next))) {
        return false;
      }
      next += isNodeId ? 2 : 1;
    }
    return true;
  }

  /** A line that counts one further finding would take as much room as that finding. */
  private static int shown(int findings, int most) {
    return findings - 1 <= most ? findings : most;
  }

  /** Distinguishes a finding from the others of its cause. */
  private String subject(Comparisons.Numbered numbered) {
    Finding finding = numbered.finding();
    List<String> parts = new ArrayList<>();
    if (finding.offset() != null && !finding.hasAssumedPlace()) {
      parts.add("offset " + finding.offset());
    } else if (!numbered.citedOffsets().isEmpty()) {
      parts.add((finding.key() != null ? "offset " : "data at ") + numbered.citedOffsets().get(0));
    } else if (!finding.candidateOffsets().isEmpty()) {
      parts.add("at " + finding.candidateOffsets().get(0).first() + " or later");
    }
    if (finding.key() != null) {
      shownKey(finding).ifPresent(parts::add);
    } else if (finding.producerId() != null) {
      parts.add("producer " + finding.producerId());
    }
    return parts.isEmpty()
        ? Objects.requireNonNullElse(finding.replica(), "all replicas")
        : String.join(", ", parts);
  }

  private Optional<String> shownKey(Finding finding) {
    KeyDisclosure keys = session().settings().keys();
    return keys.showsAll() ? Optional.of(decoded(finding, keys)) : Optional.empty();
  }

  private String decoded(Finding finding, KeyDisclosure keys) {
    return new KeyLine(session().console().printable(), keys)
        .of(finding)
        .replaceFirst(" \\(\\d+ bytes?\\)$", "");
  }
}
