package org.logdiff.cli.key;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.inspect.Explained;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.inspect.RecordCells;
import org.logdiff.cli.key.cause.Answer;
import org.logdiff.cli.key.cause.AnswerRenderer;
import org.logdiff.cli.key.history.KeyHistory;
import org.logdiff.cli.key.history.KeyHistory.Version;
import org.logdiff.cli.key.history.KeySearch;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.ShownBytes;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;

/** The answers, and then the history of each key with a column for each replica. */
public final class KeyHistoryRenderer {
  private static final int VALUE_BYTES_SHOWN = 256;

  private final Paint paint;
  private final Printable printable;
  private final KeyDisclosure keys;
  private final boolean showsValues;
  private final TextLength detail;

  public KeyHistoryRenderer(
      Paint paint,
      Printable printable,
      KeyDisclosure keys,
      boolean showsValues,
      TextLength detail) {
    this.detail = detail;
    this.paint = paint;
    this.printable = printable;
    this.keys = keys;
    this.showsValues = showsValues;
  }

  /**
   * @param limit how many offsets of a key are shown
   */
  public void render(List<Answer> answers, KeySearch search, int limit, Appendable out)
      throws IOException {
    Page page = new Page(out, paint, printable);
    if (detail == TextLength.QUIET) {
      summaries(answers, search, page);
      return;
    }
    new AnswerRenderer(page, new KeyLine(printable, keys), keys)
        .render(answers, detail != TextLength.SUMMARY);
    for (KeyHistory history : search.histories()) {
      page.blank();
      history(
          history,
          answers.stream().flatMap(each -> each.affectedIn(history.partition()).stream()).toList(),
          limit,
          page);
    }
    gaps(search, page);
  }

  /**
   * The answer for whole topics.
   *
   * @param limit how many values are listed
   */
  public void render(
      Answer total, KeyDiagnosis diagnosis, KeySearch search, int limit, Appendable out)
      throws IOException {
    Page page = new Page(out, paint, printable);
    if (detail == TextLength.QUIET) {
      summaries(List.of(total), search, page);
      return;
    }
    new AnswerRenderer(page, new KeyLine(printable, keys), keys)
        .render(total, diagnosis.answers(), limit);
    gaps(search, page);
  }

  private static void summaries(List<Answer> answers, KeySearch search, Page page)
      throws IOException {
    for (Answer answer : answers) {
      page.heading(0, Paint.Style.STRONG, answer.summary());
    }
    gaps(search, page);
  }

  private static void gaps(KeySearch search, Page page) throws IOException {
    page.blank();
    for (String gap : search.gaps()) {
      page.item(0, "Incomplete: ", gap);
    }
  }

  private void history(KeyHistory history, List<AffectedTransaction> affected, int limit, Page page)
      throws IOException {
    page.heading(
        0,
        Paint.Style.STRONG,
        history.partition()
            + ", key "
            + new KeyLine(printable, keys)
                .of(history.partition(), new KeyEvidence(history.key()), history.headers()));
    List<KeyHistory.OnReplica> replicas = history.replicas();
    List<Long> offsets = history.offsets(limit);
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("offset", replicas, KeyHistory.OnReplica::name));
    offsets.forEach(offset ->
        rows.add(
            row(offset.toString(), replicas, replica -> cell(history, affected, replica, offset))));
    rows.add(row("latest", replicas, replica -> latest(history, replica)));
    for (int i = 0; i < rows.size(); i++) {
      boolean isRecord = i > 0 && i <= offsets.size();
      List<Version> versions = isRecord ? at(history, offsets.get(i - 1)) : List.of();
      String time = i == 0 ? "timestamp" : isRecord ? Times.of(versions.get(0).timestampMs()) : "";
      page.row(List.of(Page.Piece.plain(aligned(rows, i, page) + time)));
      if (showsValues) {
        Set<Bytes> shown = new HashSet<>();
        for (Version version : versions) {
          if (version.value().filter(shown::add).isPresent()) {
            page.spaced(10, "", value(history, version));
          }
        }
      }
    }
    if (replicas.stream()
        .anyMatch(replica ->
            replica.records()
                > offsets.stream().flatMap(offset -> replica.at(offset).stream()).count())) {
      page.paragraph(
          2,
          "Only the last "
              + Figures.count(offsets.size(), "offset is", "offsets are")
              + " shown: see --limit.");
    }
    if (rows.stream().skip(1).flatMap(List::stream).anyMatch(cell -> cell.endsWith("*"))) {
      page.paragraph(2, "* As this replica serves it. It lacks the marker with the true outcome.");
    }
    if (replicas.size() > 1) {
      page.paragraph(2, agreement(history));
    }
  }

  /** A follower that lags, or that was copied earlier, does not contradict the longer logs. */
  private static String agreement(KeyHistory history) {
    if (history.endsAlike()) {
      return "The replicas agree on the key's latest committed state.";
    }
    List<String> shorter = history.onlyShorter();
    return shorter.isEmpty()
        ? "The replicas differ on the key's latest committed state."
        : "The key's latest record is beyond the log end of " + Words.and(shorter) + ".";
  }

  private String value(KeyHistory history, Version version) {
    String topic = TopicPartition.parse(history.partition()).map(TopicPartition::topic).orElse("");
    Bytes value = version.value().orElseThrow();
    ShownBytes bytes = new ShownBytes(printable, VALUE_BYTES_SHOWN);
    return history
        .message(version)
        .map(message -> bytes.message(RecordCells.textOf(message, true, true)))
        .orElseGet(() ->
            bytes.shown(
                value,
                keys.decoder().decode(RecordDecoder.Part.VALUE, topic, value, version.headers())));
  }

  private static List<String> row(
      String first,
      List<KeyHistory.OnReplica> replicas,
      Function<KeyHistory.OnReplica, String> cell) {
    return Stream.concat(Stream.of(first), replicas.stream().map(cell)).toList();
  }

  private static String aligned(List<List<String>> rows, int row, Page page) {
    StringBuilder line = new StringBuilder("  ");
    for (int column = 0; column < rows.get(row).size(); column++) {
      int width = 0;
      for (List<String> each : rows) {
        width = Math.max(width, Printable.columns(page.shown(each.get(column))));
      }
      String cell = rows.get(row).get(column);
      line.append(cell).append(" ".repeat(width + 2 - Printable.columns(page.shown(cell))));
    }
    return line.toString();
  }

  private static List<Version> at(KeyHistory history, long offset) {
    return history.replicas().stream().flatMap(replica -> replica.at(offset).stream()).toList();
  }

  private static String cell(
      KeyHistory history,
      List<AffectedTransaction> affected,
      KeyHistory.OnReplica replica,
      long offset) {
    Version version = replica.at(offset).orElse(null);
    if (version == null) {
      return replica.extent().covers(offset)
          ? "-"
          : offset < replica.extent().startOffset() ? "before log start" : "after log end";
    }
    String kind = version.value().isEmpty() ? "tombstone" : valueName(history, version);
    boolean lacksMarker =
        affected.stream()
            .anyMatch(each ->
                each.servedBy(replica.name()).isPresent()
                    && each.hasRecordIn(version.producerId(), new OffsetRange(offset, offset)));
    return version.outcome() == Explained.Outcome.NONE
        ? kind
        : kind
            + ", "
            + Phrases.name(version.outcome())
            + (version.contradictsMarker() ? " by its .txnindex" : lacksMarker ? "*" : "");
  }

  private static String valueName(KeyHistory history, Version version) {
    Optional<Bytes> first =
        at(history, version.offset()).stream().flatMap(each -> each.value().stream()).findFirst();
    return first.isEmpty() || first.equals(version.value()) ? "value" : "other value";
  }

  private static String latest(KeyHistory history, KeyHistory.OnReplica replica) {
    return replica
        .latest()
        .map(version ->
            (version.value().isEmpty() ? "deleted" : valueName(history, version))
                + " at "
                + version.offset())
        .orElse("none");
  }
}
