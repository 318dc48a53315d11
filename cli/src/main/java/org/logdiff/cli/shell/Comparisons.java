package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.compare.Excerpt;
import org.logdiff.cli.compare.ReportRecipe;
import org.logdiff.cli.compare.summary.ComparisonSummary;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.output.text.OutcomeWords;
import org.logdiff.format.TopicPartition;

/**
 * What comparing the session's replicas has given, compared when it is first needed. One comparison
 * numbers the findings. A command that browses a partition outside of it compares that partition
 * aside, which is quick, and gives no numbers.
 */
final class Comparisons {
  private static final long MEMORY_BYTES = 512L << 20;
  private static final int LISTED_FINDINGS = ComparisonRequest.DEFAULT_LISTED_FINDINGS;

  private final ShellSession session;

  Comparisons(ShellSession session) {
    this.session = session;
  }

  /** A result, and how it was made. */
  record Compared(ReportRecipe recipe, Result<ComparisonReport> result) {
    Optional<PartitionReport> reportOf(String partition) {
      return result.report().partitions().stream()
          .filter(compared -> compared.partition().equals(partition))
          .findFirst();
    }
  }

  /** A finding, by the number under which the shell lists it; 0 if it has none. */
  record Numbered(int number, String partition, Finding finding) {
    /** Begins a sentence about the finding. */
    String label() {
      return number == 0 ? "Finding: " : "Finding " + number + ": ";
    }

    /** The label and the summary. */
    String sentence() {
      return label() + FindingCertainty.summaryOf(finding) + OutcomeWords.decision(finding) + ".";
    }

    /** Another finding of the same loss, which shares the number. */
    Numbered with(Finding other) {
      return new Numbered(number, partition, other);
    }

    List<Long> citedOffsets() {
      return citedBatches().stream().map(Exhibit::offset).toList();
    }

    /** The batches in its own partition that the finding cites, in its order. */
    List<Exhibit> citedBatches() {
      return finding.exhibits().stream()
          .filter(exhibit -> exhibit.offset() != null && exhibit.file().toString().endsWith(".log"))
          .filter(exhibit -> exhibit.file().getParent().endsWith(partition))
          .toList();
    }
  }

  /**
   * Makes the comparison that numbers the findings, unless there is one for the current place. If
   * that is a {@code diff} of only some partitions, it says so.
   *
   * @throws NotHere if there are not two brokers to compare
   */
  Comparisons numbering() throws NotHere {
    Optional<String> only =
        session
            .openedOn()
            .filter(opened -> session.position().partition().equals(Optional.of(opened)))
            .map(TopicPartition::toString);
    if (session.result().isEmpty()) {
      session.rememberImplied(compare(only.stream().toList()));
    } else if (!session.isComparisonImplied() && leavesOutPartitions()) {
      List<PartitionReport> compared = result().report().partitions();
      advise(
          "The findings and their numbers are those of the last diff, which compared only %s. 'cd /; diff' compares all partitions."
              .formatted(
                  compared.size() == 1
                      ? compared.get(0).partition()
                      : compared.size() + " partitions"));
    } else if (only.isEmpty() && leavesOutPartitions()) {
      session.rememberImplied(compare(List.of()));
      advise(
          "You have left %s, so all partitions are compared now, and the findings have new numbers."
              .formatted(session.openedOn().orElseThrow()));
    }
    return this;
  }

  private void advise(String sentence) {
    session.console().out().flush();
    session.console().advise(sentence);
  }

  private boolean leavesOutPartitions() {
    ComparisonRequest request = session.recipe().orElseThrow().request();
    if (request.partitions().isEmpty()
        && request.topicGlobs().isEmpty()
        && request.excludedTopicGlobs().isEmpty()
        && request.directories().equals(session.holdings().paths())) {
      return false;
    }
    Set<String> compared =
        result().report().partitions().stream()
            .map(PartitionReport::partition)
            .collect(Collectors.toSet());
    return !session.holdings().partitions().stream()
        .map(TopicPartition::toString)
        .allMatch(compared::contains);
  }

  /** That of {@link #numbering}. */
  Result<ComparisonReport> result() {
    return session.result().orElseThrow();
  }

  /** The comparison for browsing the current partition. It is made first if there is none. */
  Compared of(String partition) throws NotHere {
    Optional<Compared> known = session.comparisonOf(partition);
    if (known.isPresent()) {
      return known.get();
    }
    Compared made = compare(List.of(partition));
    if (session.result().isEmpty()
        && session.openedOn().map(TopicPartition::toString).equals(Optional.of(partition))) {
      session.rememberImplied(made);
    } else {
      session.keepAside(made);
    }
    return made;
  }

  /** The findings of a partition in {@link #of}. */
  List<Numbered> findingsOf(String partition) throws NotHere {
    Result<ComparisonReport> compared = of(partition).result();
    Stream<Numbered> all =
        session.numbers(partition)
            ? session.numbered().stream()
            : new ComparisonSummary(compared)
                .numbered()
                .map(placed -> new Numbered(0, placed.partition(), placed.finding()));
    return all.filter(each -> each.partition().equals(partition)).toList();
  }

  /**
   * The findings that a word means.
   *
   * @param word a number of 'findings', an id or a fingerprint
   * @throws NotHere if it means none
   */
  List<Numbered> meantBy(String word) throws NotHere {
    Set<String> chosen = Set.copyOf(Excerpt.chosenBy(word, result().report()));
    List<Numbered> meant =
        session.numbered().stream()
            .filter(each ->
                Integer.toString(each.number()).equals(word)
                    || chosen.contains(each.finding().fingerprint()))
            .toList();
    if (meant.isEmpty()) {
      throw new NotHere(
          "there is no finding " + word + "; findings lists " + session.numbered().size());
    }
    return meant;
  }

  /** The last comparison with its recipe. It is repeated if a file needs other details of it. */
  Map.Entry<ReportRecipe, Result<ComparisonReport>> detailed(
      boolean hasValues, boolean isDrawn, boolean listsEachKey, Set<String> chosen) {
    Result<ComparisonReport> last = result();
    ReportRecipe recipe = session.recipe().orElseThrow();
    ComparisonRequest old = recipe.request();
    if (((chosen.isEmpty() && (!listsEachKey || old.losses().storesFindings()))
            || last.report().partitions().stream()
                .allMatch(each -> FurtherKeys.count(each.findings()) == each.findings().size()))
        && old.exhibitBytes() == hasValues
        && (old.outline() || !isDrawn)) {
      return Map.entry(recipe, last);
    }
    ReportRecipe other =
        recipe
            .withOption("--show-values", hasValues ? List.of("--show-values") : List.of())
            .withRequest(
                old.toBuilder()
                    .exhibitBytes(hasValues)
                    .outline(isDrawn)
                    .build()
                    .withLosses(
                        old.losses()
                            .storingFindings(listsEachKey)
                            .settingApart(chosen, same -> same)));
    return Map.entry(other, run(other));
  }

  private Compared compare(List<String> partitions) throws NotHere {
    if (session.holdings().brokers().size() < 2) {
      throw new NotHere(
          "only one broker's directories were given; a comparison needs at least two");
    }
    ComparisonRequest request =
        ComparisonRequest.builder()
            .brokers(session.holdings().paths())
            .partitions(partitions)
            .memoryBytes(MEMORY_BYTES)
            .listedFindings(LISTED_FINDINGS)
            .exhibitBytes(session.settings().showsValues())
            .build()
            .withBrokerNames(session.holdings().names())
            .withLosses(ScratchFile.forLosses(false));
    List<String> options = new ArrayList<>();
    partitions.forEach(partition -> options.add("--partition=" + partition));
    if (request.exhibitBytes()) {
      options.add("--show-values");
    }
    ReportRecipe recipe = new ReportRecipe(request, false, Set.of(), options);
    return new Compared(recipe, run(recipe));
  }

  private Result<ComparisonReport> run(ReportRecipe recipe) {
    try (ProgressLine progress = session.console().progress()) {
      Result<ComparisonReport> compared =
          Comparison.result(session.view(), recipe.request(), progress);
      compared.report().failures().forEach(session.console()::complain);
      return recipe.finished(session.view(), compared, session.start());
    }
  }

  /** The findings of a result, numbered from 1 in the order of their causes. */
  static List<Numbered> numbered(Result<ComparisonReport> result) {
    List<Numbered> findings = new ArrayList<>();
    new ComparisonSummary(result)
        .numbered()
        .forEachOrdered(placed ->
            findings.add(new Numbered(findings.size() + 1, placed.partition(), placed.finding())));
    return findings;
  }

  /** Says which markers are lost, since the listing of one replica cannot show that. */
  void warnOfLostMarkers() throws NotHere {
    TopicPartition partition = session.position().partition().orElseThrow();
    if (session.holdings().ofPartition(partition).size() > 1) {
      findingsOf(partition.toString()).stream()
          .filter(each -> AffectedTransaction.of(each.finding()).isPresent())
          .limit(FindingGroup.FEW)
          .forEach(
              each -> session.say(each.label() + FindingCertainty.summaryOf(each.finding()) + "."));
    }
  }

  /** The findings that say something about an offset. */
  List<Numbered> about(String partition, long offset) throws NotHere {
    return findingsOf(partition).stream()
        .filter(numbered -> concerns(numbered.finding(), offset))
        .toList();
  }

  /** Whether the offset is that of a finding's lost record, or of a record that it cites. */
  static boolean names(Finding finding, long offset) {
    return finding.offset() != null && finding.offset() == offset
        || finding.exhibits().stream().anyMatch(e -> e.offset() != null && e.offset() == offset)
        || FurtherKeys.of(finding).stream().anyMatch(member -> member.valueOffset() == offset);
  }

  private static boolean concerns(Finding finding, long offset) {
    return names(finding, offset)
        || finding.candidateOffsets().stream().anyMatch(range -> range.contains(offset))
        || finding.picture() != null
            && finding.picture().rows().stream()
                .anyMatch(row -> row.isSubject() && row.offsets().contains(offset));
  }
}
