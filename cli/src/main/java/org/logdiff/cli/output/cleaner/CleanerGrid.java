package org.logdiff.cli.output.cleaner;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.cleaner.Fate;
import org.logdiff.analysis.diagnosis.cleaner.OffsetRuling;
import org.logdiff.analysis.diagnosis.cleaner.RecordType;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.LogDamage;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Column;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Row;
import org.logdiff.analysis.diagnosis.cleaner.table.CleanerTable.Section;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.OutcomeWords;
import org.logdiff.format.Bytes;

/**
 * The cleaners' table in words. The text and the HTML page lay out these same cells.
 *
 * @param notes the sentences below the table
 */
public record CleanerGrid(
    String title, List<String> headings, List<Block> blocks, List<String> notes) {
  /** Why a partition has no table. */
  public static final String NEEDS_OWN_FILES =
      "the cleaners' decisions need the brokers' own log dirs, not slim copies or fetched replicas";

  /** Rows below one sentence, which may be empty. Each row begins with its label. */
  public record Block(String caption, List<List<String>> rows) {}

  public static CleanerGrid of(CleanerTable table, KeyLine keys) {
    return of(table, keys, Map.of());
  }

  /**
   * @param keysByOffset of the records that belong to no loss
   */
  public static CleanerGrid of(CleanerTable table, KeyLine keys, Map<Long, Bytes> keysByOffset) {
    List<Block> blocks = new ArrayList<>();
    Optional<Long> candidate = candidate(table);
    String previous = "";
    for (Section section :
        table.sections().subList(candidate.isPresent() ? 1 : 0, table.sections().size())) {
      String caption =
          Stream.of(
                  caption(section),
                  lostOnAll(section)
                      .map(each -> OutcomeWords.of("This transaction", each))
                      .orElse(""),
                  keysOf(section, table.partition(), keys, keysByOffset),
                  candidate
                      .filter(offset -> mayBeLostAt(section, offset))
                      .map(offset ->
                          "No replica has a record at offset "
                              + offset
                              + ", so the lost record may have been there.")
                      .orElse(""))
              .filter(sentence -> !sentence.isEmpty())
              .collect(Collectors.joining(" "));
      blocks.add(
          new Block(
              caption.equals(previous) ? "" : caption,
              section.rows().stream().map(row -> cells(row, section, table)).toList()));
      previous = caption;
    }
    blocks.add(
        new Block(
            "", List.of(labelled("next pass", table.columns().stream().map(CellWords::nextPass)))));
    return new CleanerGrid(
        table.partition() + ": what each broker's cleaner has removed, and will remove",
        labelled("record", table.columns().stream().map(Column::replica)),
        blocks,
        notes(table));
  }

  /** An asked offset that the row of a lost record covers needs no second, vaguer row. */
  private static Optional<Long> candidate(CleanerTable table) {
    return table.sections().stream()
        .limit(1)
        .filter(section -> section.loss().isEmpty())
        .map(section -> section.rows().get(0))
        .filter(row ->
            row.type() == RecordType.UNKNOWN
                && row.cells().stream().noneMatch(cell -> cell.fate() == Fate.UNKNOWN))
        .map(row -> row.offsets().first())
        .filter(offset -> table.sections().stream().anyMatch(each -> mayBeLostAt(each, offset)))
        .findFirst();
  }

  private static boolean mayBeLostAt(Section section, long offset) {
    return section.rows().stream()
        .anyMatch(
            row -> row.isLostRecord() && row.offsets() != null && row.offsets().contains(offset));
  }

  private static String keysOf(
      Section section, String partition, KeyLine keys, Map<Long, Bytes> keysByOffset) {
    Finding loss = section.loss().orElse(null);
    LossDetail.Keys ofTransaction =
        loss == null || loss.key() != null ? null : loss.detail().loss().keys();
    List<KeyEvidence> examples =
        ofTransaction != null
            ? ofTransaction.examples()
            : loss != null
                ? Stream.ofNullable(loss.key()).toList()
                : Stream.ofNullable(keysByOffset.get(section.rows().get(0).offsets().first()))
                    .map(KeyEvidence::new)
                    .toList();
    if (examples.isEmpty()) {
      return "";
    }
    KeyLine line = keys.among(partition, examples, List.of());
    List<String> names = new ArrayList<>(line.inShort(partition, examples, List.of()));
    long count = ofTransaction == null ? 1 : ofTransaction.count();
    String label = count == 1 ? "Key: " : "Keys: ";
    if (names.isEmpty()) {
      return label + "hidden" + keys.howToShow("keys") + ".";
    } else if (count > names.size()) {
      names.add("others");
    }
    return label + Words.and(names) + ".";
  }

  private static List<String> labelled(String label, Stream<String> cells) {
    return Stream.concat(Stream.of(label), cells).toList();
  }

  private static String caption(Section section) {
    return section
        .loss()
        .map(loss ->
            section.hasOtherCauses()
                ? "Finding: "
                    + FindingCertainty.summaryOf(loss)
                    + ". Other causes fit the files too, and these rows follow the most likely one."
                : "Finding: " + FindingCertainty.summaryOf(loss) + ".")
        .orElse("");
  }

  private static Optional<AffectedTransaction> lostOnAll(Section section) {
    return section
        .loss()
        .flatMap(AffectedTransaction::of)
        .filter(AffectedTransaction::isLostOnAllReplicas);
  }

  private static List<String> cells(Row row, Section section, CleanerTable table) {
    return labelled(
        label(row, section),
        IntStream.range(0, row.cells().size())
            .mapToObj(i -> CellWords.of(row.cells().get(i), table.columns().get(i), table)));
  }

  private static String label(Row row, Section section) {
    OffsetRange offsets = row.offsets();
    boolean isRange = offsets != null && offsets.count() > 1;
    String plural = isRange && !row.isLostRecord() ? "s" : "";
    String type =
        switch (row.type()) {
          case VALUE -> "value" + plural;
          case TOMBSTONE -> "tombstone" + plural;
          case COMMIT, ABORT -> row.type() + " marker";
          case MARKER -> "marker";
          case OTHER_CONTROL -> "control record";
          case UNKNOWN -> "record" + plural;
        };
    if (offsets == null) {
      return lostOnAll(section).isPresent() ? type : type + " at an unknown offset";
    }
    return type
        + (isRange && row.isLostRecord() ? " within " : " at ")
        + offsets.first()
        + (isRange ? "-" + offsets.last() : "")
        + (row.isOffsetInferred() ? CellWords.INFERRED : "");
  }

  /** Retention can come before the passes that the cells forecast. */
  private static List<String> nextDeletions(CleanerTable table) {
    Map<String, List<String>> replicas = new LinkedHashMap<>();
    for (Column column : table.columns()) {
      column
          .nextDeletion()
          .map(next -> next.why() + " " + next.outlook())
          .ifPresent(words ->
              replicas.computeIfAbsent(words, any -> new ArrayList<>()).add(column.replica()));
    }
    return replicas.entrySet().stream()
        .map(each -> "On " + Words.and(each.getValue()) + ": " + each.getKey())
        .toList();
  }

  private static List<String> notes(CleanerTable table) {
    List<Row> rows = table.sections().stream().flatMap(section -> section.rows().stream()).toList();
    List<Fate> fates =
        rows.stream().flatMap(row -> row.cells().stream()).map(OffsetRuling::fate).toList();
    List<String> notes = new ArrayList<>(nextDeletions(table));
    if (fates.stream().anyMatch(Fate::isInferred)
        || rows.stream().anyMatch(Row::isOffsetInferred)) {
      notes.add(
          CellWords.INFERRED
              + " Inferred: the files show only that the record is absent. A follower can also have fetched a log that its leader had already compacted.");
    }
    if (fates.contains(Fate.UNKNOWN)) {
      notes.add("A log has a batch that cannot be read. " + LogDamage.OUTLOOK);
    }
    if (fates.contains(Fate.KEPT_AS_LATEST)) {
      notes.add("The forecasts assume that these keys are not written again.");
    }
    if (table.isPassSupposed()) {
      notes.add(
          "Supposed: the active segments have rolled, and a pass is due at "
              + Times.readable(table.atMs())
              + ".");
    }
    if (table.hasMoreLosses() || table.sections().stream().anyMatch(Section::hasMoreRecords)) {
      notes.add(
          "These rows are examples. logdiff clean lists more with --records and --limit, and shows any one with --key KEY or --explain OFFSET.");
    }
    List<String> assumed =
        table.columns().stream()
            .flatMap(column -> column.assumedSettings().stream())
            .distinct()
            .toList();
    if (!assumed.isEmpty()) {
      notes.add(
          "The files do not confirm "
              + Words.and(assumed)
              + "; logdiff clean --config FILE takes settings.");
    }
    List<String> incomplete =
        table.columns().stream()
            .filter(column -> !column.missingEvidence().isEmpty())
            .map(Column::replica)
            .toList();
    if (!incomplete.isEmpty()) {
      notes.add(
          "The forecasts for "
              + Words.and(incomplete)
              + " may be wrong, because these files may not have been copied: "
              + Words.and(
                  table.columns().stream()
                      .flatMap(column -> column.missingEvidence().stream())
                      .distinct()
                      .map(kind -> kind.name().toLowerCase(Locale.ROOT).replace('_', ' '))
                      .toList())
              + ".");
    }
    return notes;
  }
}
