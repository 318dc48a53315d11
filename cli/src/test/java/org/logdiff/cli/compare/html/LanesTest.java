package org.logdiff.cli.compare.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.html.HtmlWriter;

class LanesTest {
  private final Scale scale = new Scale(new OffsetRange(0, 49_999));

  @Test
  void manyRangesAreDrawnUpToTheLast() throws IOException {
    List<OffsetRange> ranges =
        IntStream.range(0, 800).mapToObj(i -> new OffsetRange(i * 50L + 40, i * 50L + 49)).toList();
    Finding finding =
        new FindingBuilder(FindingKind.LOST_TOMBSTONE, "ff", "kafka2", "a loss")
            .confidence(Confidence.INFERRED)
            .among(null, ranges)
            .build();
    StringBuilder page = new StringBuilder();
    new FindingLanes(new HtmlWriter(page, new Printable(true).brokerNames()), scale, new Legend())
        .draw(List.of(finding), List.of(1), 1);

    assertTrue(page.toString().contains("x=\"0.080%\" width=\"79.920%\""), page::toString);
  }

  @Test
  void onlyTheAffectedTransactionHasALaneAndItsProducerNamesIt() throws IOException {
    String page = Pages.of(Pages.ofSample("lost-abort-marker-tv2-killed", true), true);

    assertEquals(1, Pattern.compile(">producer \\d+</text>").matcher(page).results().count());
    assertFalse(page.contains(">T1<"));
  }
}
