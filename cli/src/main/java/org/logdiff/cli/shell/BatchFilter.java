package org.logdiff.cli.shell;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.cli.option.OffsetSpan;
import org.logdiff.cli.option.ProducerArgument;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.batch.RecordBatchHeader;

/**
 * The rows that {@code batches} and {@code markers} list.
 *
 * @param offsets empty if the list begins at the current offset
 * @param kinds some of {@link #KINDS}; empty for all
 * @param isOnlyDiffering whether the rows on which all replicas agree are left out
 */
record BatchFilter(
    boolean isOfMarkers,
    Optional<OffsetSpan> offsets,
    Optional<ProducerArgument> producer,
    List<String> kinds,
    boolean isOnlyDiffering) {
  static final List<String> KINDS = List.of("data", "marker", "commit", "abort", "empty");
  static final List<String> KINDS_OF_MARKERS = List.of("marker", "commit", "abort");

  /** The offsets that the pages of the list can reach. */
  OffsetSpan span() {
    return offsets.orElse(new OffsetSpan(Long.MIN_VALUE, Long.MAX_VALUE));
  }

  boolean takesEveryBatch() {
    return producer.isEmpty() && kinds.isEmpty() && !isOnlyDiffering;
  }

  boolean takes(Item.Batch batch) {
    RecordBatchHeader header = batch.header();
    return (!isOfMarkers || (header.isControl() && !header.isEmpty()))
        && producer.map(each -> each.wrote(header)).orElse(true)
        && (kinds.isEmpty()
            || kinds.contains(header.isEmpty() ? "empty" : header.isControl() ? "marker" : "data")
            || batch.marker().map(Phrases::name).filter(kinds::contains).isPresent());
  }

  /** A lost marker of unknown type can be either, and its epoch is never known. */
  boolean takes(Finding lost) {
    return producer.map(each -> Objects.equals(lost.producerId(), each.id())).orElse(true)
        && (kinds.isEmpty()
            || kinds.contains("marker")
            || (kinds.contains("abort") && lost.kind() != FindingKind.LOST_COMMIT_MARKER)
            || (kinds.contains("commit") && lost.kind() != FindingKind.LOST_ABORT_MARKER));
  }
}
