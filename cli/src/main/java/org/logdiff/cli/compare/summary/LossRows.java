package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.MissedKinds;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.output.text.Causes;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Loss;
import org.logdiff.cli.output.text.LossWords;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.cli.output.text.Room;
import org.logdiff.cli.output.text.Symptom;

/**
 * The rows with which a report leads: one for each loss, as far as a screen goes.
 *
 * @param lists one for each replica of each partition
 * @param others the number of missing records without a row
 * @param hidesKeys whether {@code --show-keys} would show more
 */
public record LossRows(List<OfReplica> lists, long others, boolean hidesKeys) {
  /** With more findings, those of one kind share a row. */
  private static final int MOST_SINGLE_ROWS = 3;

  private static final int MOST_ROWS = 5;

  /**
   * The losses of one replica.
   *
   * @param heading names the partition too, unless the verdict does
   */
  public record OfReplica(String heading, List<Row> rows) {}

  /** The missing records as a phrase, and their effect and whether it holds now as sentences. */
  public record Row(String missing, String effect, String present, long count) {}

  /**
   * @param findings about tombstones and markers, the gravest first
   */
  static LossRows of(List<PlacedFinding> findings, boolean namesPartitions, KeyLine keys) {
    List<Loss> losses = byKind(findings);
    if (findings.size() <= MOST_SINGLE_ROWS
        && losses.stream()
            .allMatch(loss -> loss.isCountExact() && loss.count() == loss.findings().size())) {
      losses = losses.stream().flatMap(Loss::oneByOne).toList();
    }
    List<Loss> shown = losses.stream().limit(MOST_ROWS).toList();
    Map<String, OfReplica> lists = new LinkedHashMap<>();
    boolean hidesKeys = false;
    KeyLine amongAll = keys;
    for (Loss loss : shown) {
      amongAll = new LossWords(loss, amongAll).amongExamples();
    }
    for (Loss loss : shown) {
      LossWords words = new LossWords(loss, amongAll);
      hidesKeys |= words.hidesKeys();
      lists
          .computeIfAbsent(
              words.heading() + (namesPartitions ? " in " + loss.partition() : ""),
              heading -> new OfReplica(heading, new ArrayList<>()))
          .rows()
          .add(new Row(words.missing(), words.effectWithTip(), words.present(), loss.count()));
    }
    long others = losses.stream().skip(MOST_ROWS).mapToLong(Loss::count).sum();
    return new LossRows(List.copyOf(lists.values()), others, hidesKeys);
  }

  /** A sentence that counts the losses without a row. */
  public Optional<String> rest() {
    return Optional.of(
            "--verbose has "
                + Figures.count(
                    others,
                    "more missing tombstone or marker.",
                    "more missing tombstones or markers."))
        .filter(any -> others > 0);
  }

  /** As many as there is room for. The losses of a single partition are left out last. */
  public LossRows beside(Causes causes) {
    if (causes.sumsUpPartitions()) {
      return new LossRows(List.of(), 0, false);
    }
    if (causes.room() == Room.AMPLE
        || (causes.room() != Room.LEAST
            && PlacedFinding.partitions(
                        Stream.concat(causes.lostOnAll().stream(), causes.losses().stream())
                            .toList())
                    .size()
                <= 1)) {
      return this;
    }
    int left = causes.room() == Room.SHORT ? 2 : 1;
    long hidden = others;
    List<OfReplica> shown = new ArrayList<>();
    for (OfReplica list : lists) {
      int count = Math.min(left, list.rows.size());
      left -= count;
      hidden += list.rows.stream().skip(count).mapToLong(Row::count).sum();
      if (count > 0) {
        shown.add(new OfReplica(list.heading, list.rows.subList(0, count)));
      }
    }
    return new LossRows(shown, hidden, hidesKeys);
  }

  private static List<Loss> byKind(List<PlacedFinding> findings) {
    Map<List<?>, List<PlacedFinding>> alike = new LinkedHashMap<>();
    for (PlacedFinding placed : findings) {
      Finding finding = placed.finding();
      alike
          .computeIfAbsent(
              List.of(
                  placed.partition(),
                  // Each marker that all replicas lack has a row of its own.
                  Objects.requireNonNullElse(finding.replica(), finding.fingerprint()),
                  finding.kind(),
                  finding.certainty(),
                  Symptom.stuckAt(finding).isPresent(),
                  finding.certainty() == FindingCertainty.PROVEN
                      && MissedKinds.choice(finding).isPresent()),
              any -> new ArrayList<>())
          .add(placed);
    }
    return alike.values().stream().map(Loss::new).toList();
  }
}
