package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.PartitionOutline.ReplicaOutline;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.cli.output.html.HtmlWriter;

/** The replicas of a partition side by side, by offset: a track for each, one scale for all. */
final class OutlineFigure {
  private static final int MOST_GUIDES = 30;
  private static final int AXIS_HEIGHT = 22;

  private final HtmlWriter html;
  private final PartitionReport partition;
  private final NumberedFindings shown;
  private final PartitionOutline outline;
  private final Scale scale;
  private final Accused accused;

  OutlineFigure(HtmlWriter html, PartitionReport partition, NumberedFindings shown) {
    this.html = html;
    this.partition = partition;
    this.shown = shown;
    this.outline = partition.outline();
    this.scale = new Scale(outline.offsets());
    this.accused = new Accused(outline, partition.findings());
  }

  void draw() throws IOException {
    html.begin("figure");
    List<Long> marked =
        shown.findings().stream()
            .map(OutlineFigure::place)
            .filter(place -> place != null && place.count() == 1)
            .map(OffsetRange::first)
            .distinct()
            .limit(MOST_GUIDES)
            .toList();
    Legend legend = new Legend();
    ReplicaTrack track = new ReplicaTrack(html, outline, scale, marked, legend);
    Map<String, ReplicaSummary> summaries =
        partition.replicas().stream()
            .collect(Collectors.toMap(ReplicaSummary::name, Function.identity(), (a, b) -> a));
    for (ReplicaOutline replica : outline.replicas()) {
      ReplicaSummary summary = summaries.get(replica.name());
      label(replica, summary);
      track.draw(replica, summary, accused.of(replica.name()));
    }
    axis();
    new TransactionLanes(html, scale, legend).draw(partition.transactions(), partition.findings());
    new FindingLanes(html, scale, legend)
        .draw(shown.findings(), shown.numbers(), FurtherKeys.count(partition.findings()));
    caption(legend);
    html.endLine();
  }

  /** The one range of offsets that a finding is about; null if there are several or none. */
  static OffsetRange place(Finding finding) {
    if (finding.offset() != null) {
      return new OffsetRange(finding.offset(), finding.offset());
    }
    List<OffsetRange> candidates = finding.candidateOffsets();
    return candidates.isEmpty()
        ? null
        : new OffsetRange(candidates.get(0).first(), candidates.get(candidates.size() - 1).last());
  }

  private void label(ReplicaOutline replica, ReplicaSummary summary) throws IOException {
    List<String> facts = new ArrayList<>();
    facts.add("offsets " + summary.logStartOffset() + " to " + (summary.logEndOffset() - 1));
    if (summary.logEndOffset() <= summary.logStartOffset()) {
      facts.set(0, "empty, at offset " + summary.logStartOffset());
    }
    facts.add(
        summary.cleanedTo() == null
            ? "no cleaner checkpoint"
            : "compacted up to " + summary.cleanedTo());
    if (ReplicaTrack.isHeldUp(summary)) {
      facts.add("an open transaction holds the LSO at " + summary.lastStableOffset());
    }
    if (summary.damagedBytes() > 0) {
      facts.add(Figures.count(summary.damagedBytes(), "byte") + " damaged");
    }
    if (replica.segmentsNotListed() > 0) {
      facts.add("the first " + replica.segmentsNotListed() + " segments not drawn");
    }
    html.begin("div", "class", "track-label");
    html.element("strong", replica.name()).text(" " + String.join(", ", facts));
    html.endLine();
  }

  private void axis() throws IOException {
    html.begin(
        "svg",
        "class",
        "axis",
        "width",
        "100%",
        "height",
        AXIS_HEIGHT,
        "role",
        "img",
        "aria-label",
        "offsets");
    html.empty("line", "class", "baseline", "x1", "0%", "x2", "100%", "y1", 1, "y2", 1);
    List<Long> ticks = scale.ticks();
    for (int i = 0; i < ticks.size(); i++) {
      double middle = scale.middle(ticks.get(i));
      String x = Scale.percent(middle);
      html.empty("line", "class", "baseline", "x1", x, "x2", x, "y1", 1, "y2", 6);
      boolean isFirst = i == 0 && middle < 8;
      boolean isLast = i == ticks.size() - 1 && middle > 92;
      html.element(
          "text",
          Long.toString(ticks.get(i)),
          "class",
          isFirst ? "tick first" : isLast ? "tick last" : "tick",
          "x",
          isFirst ? "0%" : isLast ? "100%" : x,
          "y",
          18);
    }
    html.endLine();
  }

  private void caption(Legend legend) throws IOException {
    html.begin("figcaption");
    html.text(
        outline.offsetsPerCell() == 1
            ? "Each column is one offset."
            : "Each column stands for "
                + outline.offsetsPerCell()
                + " offsets. Its height is the share of them that still have a record.");
    legend.write(html, outline);
    html.endLine();
  }
}
