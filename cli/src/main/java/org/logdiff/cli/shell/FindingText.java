package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.diagnosis.assess.FurtherKeys;
import org.logdiff.analysis.report.Finding;
import org.logdiff.cli.compare.summary.LossSheet;
import org.logdiff.cli.console.Paint;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.output.text.FindingSection;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Loss;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.PlacedFinding;

/** One finding by itself, for people, at 80 columns. */
public final class FindingText {
  private final FindingSection section;
  private final KeyLine keys;

  public FindingText(Appendable out, Paint paint, Printable printable, KeyDisclosure keys) {
    this.keys = new KeyLine(printable, keys);
    section = new FindingSection(new Page(out, paint, printable), this.keys);
  }

  /** A loss is described in full before its proof, so that the first page has all of it. */
  public void render(PlacedFinding placed) throws IOException {
    Map<String, String> lines = new LinkedHashMap<>();
    Stream.concat(
            Loss.ofOnly(placed).stream().flatMap(loss -> LossSheet.of(loss, keys).stream()),
            whole(placed).map(LossSheet::ofWhole).stream())
        .forEach(fact -> lines.put(fact.label(), fact.text()));
    section.render(placed.finding(), lines);
  }

  /** Empty unless other findings have the same cause. */
  private static Optional<Loss> whole(PlacedFinding placed) {
    String cause = FindingGroup.cause(placed.finding());
    List<Finding> alike =
        placed.assessment().allFindings().stream()
            .filter(each -> FindingGroup.cause(each).equals(cause))
            .toList();
    return placed.isLoss() && FurtherKeys.count(alike) > 1
        ? Loss.of(PlacedFinding.of(placed.partition(), alike, placed.assessment()))
        : Optional.empty();
  }

  /** What it is, on which replica and where. */
  public static String title(Finding finding) {
    return FindingSection.title(finding);
  }
}
