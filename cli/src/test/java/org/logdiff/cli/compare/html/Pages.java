package org.logdiff.cli.compare.html;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.ComparisonRequest;
import org.logdiff.analysis.Progress;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.KeyEvidence;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.PartitionOutline;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.analysis.report.Step;
import org.logdiff.analysis.report.TimelineEntry;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.cli.Reports;
import org.logdiff.cli.output.json.RunJson;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.format.Bytes;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Sample;
import org.logdiff.samples.Samples;
import org.w3c.dom.Document;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;

/** Pages to be tested, and their reading as XML. */
final class Pages {
  static final String HOSTILE = "</code><script>alert('x')</script>\"'&\u202e\u0007\u2028<!--";

  private Pages() {}

  static String of(ComparisonReport report, boolean showsKeys) throws IOException {
    return of(report, showsKeys, false);
  }

  static String of(ComparisonReport report, boolean showsKeys, boolean provesAll)
      throws IOException {
    StringWriter page = new StringWriter();
    new HtmlReport(
            ToolJson.of("1.0", null, List.of("a", "b c")),
            new RunJson(
                "2026-11-30T21:00:00Z", "2026-11-30T21:00:01Z", "support", null, "17", "Linux"),
            KeyDisclosure.of(showsKeys),
            BrokerNames.STORED)
        .provingAll(provesAll)
        .render(Comparison.resultOf(EvidenceView.shared(), report), page);
    return page.toString();
  }

  static ComparisonReport ofSample(String name, boolean withBytes) {
    Sample sample = Samples.named(name);
    return Comparison.run(
        ComparisonRequest.builder()
            .brokers(
                List.of(
                    List.of(sample.broker("kafka1")),
                    List.of(sample.broker("kafka2")),
                    List.of(sample.broker("kafka3"))))
            .partition("foo-0")
            .threads(1)
            .memoryBytes(1 << 20)
            .listedFindings(100)
            .exhibitBytes(withBytes)
            .outline(true)
            .build(),
        Progress.NONE);
  }

  /** Every text that can come from outside tries to be something else. */
  static ComparisonReport hostile() {
    Bytes key = Bytes.ofUtf8(HOSTILE);
    Finding finding =
        new FindingBuilder(FindingKind.LOST_TOMBSTONE, HOSTILE, HOSTILE, HOSTILE)
            .confidence(Confidence.INFERRED)
            .among(3L, List.of(new OffsetRange(3, 3)))
            .key(new KeyEvidence(key))
            .producerId(1L)
            .reasoning(List.of(new Step(Confidence.OBSERVED, HOSTILE, HOSTILE)))
            .assumptions(List.of(HOSTILE))
            .effects(List.of(new Effect(HOSTILE, HOSTILE, HOSTILE, List.of(HOSTILE), null)))
            .exhibits(
                List.of(
                    new Exhibit(HOSTILE, Path.of("/mnt/" + "<b>'\"&\u202e"), 0, 1, 1L, HOSTILE)))
            .picture(Reports.picture())
            .timeline(
                List.of(
                    new TimelineEntry(Confidence.OBSERVED, HOSTILE, HOSTILE, 1_700_000_000_000L)))
            .build();
    Finding binary =
        Reports.finding(
            FindingKind.LOST_TOMBSTONE,
            Bytes.copyOf(new byte[] {(byte) 0xff, (byte) 0xfe, '<', 0}));
    PartitionReport partition = Reports.partition("foo-0", Verdict.INCONSISTENT, finding, binary);
    return new ComparisonReport(
        Verdict.INCONSISTENT,
        List.of(partition),
        List.of(HOSTILE),
        List.of(new NotExamined(HOSTILE, HOSTILE, HOSTILE, true)),
        0,
        List.of(),
        List.of());
  }

  /** One partition with many findings, and a log that is drawn. */
  static ComparisonReport findings(int number) {
    List<Finding> findings = new ArrayList<>();
    for (int i = 0; i < number; i++) {
      Finding like = Reports.finding(FindingKind.LOST_TOMBSTONE, Bytes.ofUtf8("key-" + i));
      long offset = 3 + 7L * i;
      findings.add(
          new FindingBuilder(
                  i % 7 == 6 ? FindingKind.TOMBSTONE_AT_RISK : like.kind(),
                  "%024x".formatted(i),
                  like.replica(),
                  like.summary())
              .confidence(like.confidence())
              .among(offset, List.of(new OffsetRange(offset, offset + i % 5)))
              .key(like.key())
              .producerId(like.producerId())
              .reasoning(like.reasoning())
              .assumptions(like.assumptions())
              .effects(like.effects())
              .exhibits(like.exhibits())
              .causes(like.causes())
              .picture(like.picture())
              .timeline(
                  List.of(
                      new TimelineEntry(
                          Confidence.OBSERVED,
                          "the tombstone at " + offset + " was written",
                          null,
                          1_790_000_000_000L + 1000L * i)))
              .build());
    }
    PartitionReport partition =
        Reports.partition("foo-0", Verdict.INCONSISTENT, findings.toArray(Finding[]::new));
    return Reports.of(
        partition.with(
            List.of(), partition.findings(), outline(List.of("kafka1", "kafka2", "kafka3"))));
  }

  /** As many partitions as a broker may have, one in a hundred of them with a finding. */
  static ComparisonReport partitions(int number) {
    PartitionReport[] partitions = new PartitionReport[number];
    Arrays.setAll(
        partitions,
        i ->
            i % 100 == 7
                ? Reports.partition(
                    "topic-" + i / 8 + "-" + i % 8, Verdict.INCONSISTENT, Reports.lostTombstone())
                : Reports.partition("topic-" + i / 8 + "-" + i % 8, Verdict.CONSISTENT));
    return Reports.of(partitions);
  }

  private static PartitionOutline outline(List<String> replicas) {
    List<PartitionOutline.ReplicaOutline> outlines = new ArrayList<>();
    for (String replica : replicas) {
      List<PartitionOutline.Cell> cells = new ArrayList<>();
      for (int i = 0; i < 120; i++) {
        long present = (i * 7 + replica.hashCode()) % 4 == 0 ? 0 : i % 3;
        cells.add(new PartitionOutline.Cell(present, 0, 0, 0, 0, 0, i == 60 ? 1 : 0));
      }
      outlines.add(
          new PartitionOutline.ReplicaOutline(
              replica,
              List.of(
                  new PartitionOutline.SegmentOutline(0, 200, 1000, false),
                  new PartitionOutline.SegmentOutline(200, 360, 1000, true)),
              0,
              cells));
    }
    return new PartitionOutline(new OffsetRange(0, 359), 3, false, outlines);
  }

  /** Fails if it is not well-formed. */
  static Document parsed(String page)
      throws ParserConfigurationException, SAXException, IOException {
    DocumentBuilder builder = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    builder.setErrorHandler(null);
    builder.setEntityResolver((publicId, systemId) -> {
      throw new IOException("asks for " + systemId);
    });
    return builder.parse(
        new InputSource(
            new StringReader(
                new String(page.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8))));
  }
}
