package org.logdiff.cli.shell;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.plan.Result;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.console.ProgressLine;

/** What comparing the session's replicas has given, compared when it is first needed. */
final class Comparisons {
  private static final long MEMORY_BYTES = 512L << 20;
  private static final int LISTED_FINDINGS = ComparisonRequest.DEFAULT_LISTED_FINDINGS;

  private final Session session;

  Comparisons(Session session) {
    this.session = session;
  }

  /** A finding, by the number under which the shell lists it. */
  record Numbered(int number, String partition, Finding finding) {}

  /**
   * The last comparison; if there was none, one of the partition chosen, or of all.
   *
   * @throws NotHere if there are not two brokers to compare
   */
  Result<ComparisonReport> result() throws NotHere {
    if (session.result().isEmpty()) {
      compare(session.position().partition().map(p -> List.of(p.toString())).orElse(List.of()));
    }
    return session.result().orElseThrow();
  }

  /** The last comparison if it was of this partition, else one of it. */
  ComparisonReport reportOf(String partition) throws NotHere {
    boolean isKnown =
        session.report().stream()
            .flatMap(report -> report.partitions().stream())
            .anyMatch(compared -> compared.partition().equals(partition));
    if (!isKnown) {
      compare(List.of(partition));
    }
    return session.report().orElseThrow();
  }

  private void compare(List<String> partitions) throws NotHere {
    if (session.holdings().brokers().size() < 2) {
      throw new NotHere(
          "only one broker's directories were given; a comparison needs at least two");
    }
    ComparisonRequest request =
        new ComparisonRequest(
            session.holdings().paths(),
            partitions,
            List.of(),
            Runtime.getRuntime().availableProcessors(),
            MEMORY_BYTES,
            LISTED_FINDINGS,
            session.settings().showsValues(),
            false,
            false,
            false);
    List<String> options = new ArrayList<>();
    partitions.forEach(partition -> options.add("--partition=" + partition));
    if (request.exhibitBytes()) {
      options.add("--show-values");
    }
    compare(new ReportRecipe(request, false, Set.of(), options));
  }

  private void compare(ReportRecipe recipe) {
    try (ProgressLine progress = session.console().progress()) {
      Result<ComparisonReport> compared = Comparison.result(recipe.request(), progress);
      compared.report().failures().forEach(session.console()::complain);
      session.remember(recipe, recipe.finished(compared, Instant.now()));
    }
  }

  /** The findings of a report, numbered from 1. */
  static List<Numbered> numbered(ComparisonReport report) {
    List<Numbered> findings = new ArrayList<>();
    for (PartitionReport partition : report.partitions()) {
      for (Finding finding : partition.findings()) {
        findings.add(new Numbered(findings.size() + 1, partition.partition(), finding));
      }
    }
    return findings;
  }

  /** Those that say something about an offset. */
  static List<Numbered> about(ComparisonReport report, String partition, long offset) {
    return numbered(report).stream()
        .filter(numbered -> numbered.partition().equals(partition))
        .filter(numbered -> concerns(numbered.finding(), offset))
        .toList();
  }

  private static boolean concerns(Finding finding, long offset) {
    return finding.offset() != null && finding.offset() == offset
        || finding.candidateOffsets().stream().anyMatch(range -> range.contains(offset))
        || finding.exhibits().stream().anyMatch(e -> e.offset() != null && e.offset() == offset)
        || finding.picture() != null
            && finding.picture().rows().stream()
                .anyMatch(row -> row.isSubject() && row.offsets().contains(offset));
  }
}
