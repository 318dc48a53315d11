package org.logdiff.cli.compare.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.Comparison;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.words.Advice;
import org.logdiff.analysis.advice.plan.words.PlanWords;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.PartitionReport;
import org.logdiff.cli.Golden;
import org.logdiff.cli.PageSource;
import org.logdiff.cli.Reports;
import org.logdiff.cli.output.text.EffectLines;
import org.logdiff.cli.output.text.PlacedFinding;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NamedNodeMap;
import org.w3c.dom.NodeList;

class HtmlReportTest {
  private static final Set<String> ELEMENTS =
      Set.of(
          ("html head meta title style body header main section article figure figcaption h1 h2 h3 h4"
                  + " h5 p a div span strong code pre ul ol li dl dt dd table caption thead tbody tr th td"
                  + " time details summary svg defs pattern path rect line circle text")
              .split(" "));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "healthy",
        "lost-tombstone",
        "lost-abort-marker-tv2-killed",
        "stuck-lso-gravestone-tv2-killed",
        "behind",
        "not-compacted",
        "unclean-election",
        "tombstone-gone-before-catch-up"
      })
  void everyPageIsWellFormedAndNeedsNothingElse(String sample) throws Exception {
    ComparisonReport report = Pages.ofSample(sample, true);
    Document page = Pages.parsed(Pages.of(report, true));
    assertSelfContained(page);
    assertEquals(
        report.partitions().get(0).findings().size(),
        page.getElementsByTagName("article").getLength());
    String text = page.getDocumentElement().getTextContent();
    for (Finding finding : report.partitions().get(0).findings()) {
      String title = new PlacedFinding("foo-0", finding, null).sentence();
      assertTrue(text.contains(title), title);
      assertTrue(text.contains(finding.fingerprint()));
      finding.reasoning().forEach(step -> assertTrue(text.contains(step.statement())));
      EffectLines.of(finding).forEach(effect -> assertTrue(text.contains(effect)));
      finding.exhibits().forEach(e -> assertTrue(text.contains(e.file().toString())));
      finding.exhibits().forEach(e -> assertTrue(text.contains(e.content().sha256())));
      finding
          .timeline()
          .forEach(entry -> assertTrue(text.contains(Times.readableIn(entry.statement()))));
    }
    for (Action action :
        Comparison.resultOf(EvidenceView.shared(), report).plan().actionsAndAlternatives()) {
      for (Advice.Instruction instruction : PlanWords.of(action).instructions()) {
        assertTrue(text.contains(instruction.text()), instruction.text());
        instruction.commands().forEach(command -> assertTrue(text.contains(command.text())));
      }
    }
    report.partitions().get(0).notExamined().forEach(gap -> assertTrue(text.contains(gap.why())));
  }

  /** The sample's coordinator has the transaction as Ongoing, and will abort it at its timeout. */
  @Test
  void aRunningTransactionIsNotCalledStuck() throws Exception {
    Document page = Pages.parsed(Pages.of(Pages.ofSample("hanging-on-all", true), true));
    String text = page.getElementsByTagName("body").item(0).getTextContent();
    assertTrue(text.contains("an open transaction holds the LSO at 6"), text);
    assertFalse(text.contains("stuck"), text);
  }

  private static void assertSelfContained(Document page) throws Exception {
    Set<String> ids = new HashSet<>();
    List<String> references = new ArrayList<>();
    NodeList all = page.getElementsByTagName("*");
    for (int i = 0; i < all.getLength(); i++) {
      Element element = (Element) all.item(i);
      assertTrue(ELEMENTS.contains(element.getTagName()), element.getTagName());
      NamedNodeMap attributes = element.getAttributes();
      for (int a = 0; a < attributes.getLength(); a++) {
        String name = attributes.item(a).getNodeName();
        String value = attributes.item(a).getNodeValue();
        assertFalse(name.startsWith("on") || name.equals("style") || name.equals("src"), name);
        if (name.equals("href")) {
          references.add(value);
        }
        if (name.equals("id")) {
          assertTrue(ids.add(value), "twice: " + value);
        }
      }
    }
    for (String reference : references) {
      assertTrue(reference.startsWith("#") && ids.contains(reference.substring(1)), reference);
    }
    String sheet = page.getElementsByTagName("style").item(0).getTextContent();
    Matcher urls = Pattern.compile("url\\(([^)]*)\\)|@import").matcher(sheet);
    while (urls.find()) {
      assertTrue(ids.contains(urls.group(1).substring(1)), urls.group());
    }
    byte[] digest =
        MessageDigest.getInstance("SHA-256").digest(sheet.getBytes(StandardCharsets.UTF_8));
    Element policy = (Element) page.getElementsByTagName("meta").item(1);
    assertEquals("Content-Security-Policy", policy.getAttribute("http-equiv"));
    assertEquals(
        "default-src 'none'; style-src 'sha256-"
            + Base64.getEncoder().encodeToString(digest)
            + "'; base-uri 'none'; form-action 'none'",
        policy.getAttribute("content"));
  }

  /** All classes that shapes and badges have are told what they look like. */
  @Test
  void everyClassHasItsStyle() throws Exception {
    Set<String> classes = new TreeSet<>();
    String sheet = "";
    for (ComparisonReport report :
        List.of(
            Pages.ofSample("healthy", false),
            Pages.ofSample("stuck-lso-tv2-killed", true),
            Pages.hostile(),
            Pages.findings(20))) {
      Document page = Pages.parsed(Pages.of(report, false));
      sheet = page.getElementsByTagName("style").item(0).getTextContent();
      NodeList all = page.getElementsByTagName("svg");
      for (int i = 0; i < all.getLength(); i++) {
        NodeList shapes = ((Element) all.item(i)).getElementsByTagName("*");
        for (int s = 0; s < shapes.getLength(); s++) {
          classes.addAll(List.of(((Element) shapes.item(s)).getAttribute("class").split(" ")));
        }
      }
    }
    classes.remove("");
    assertTrue(classes.size() > 12, classes.toString());
    for (String each : classes) {
      assertTrue(Pattern.compile("\\." + each + "[ .,]").matcher(sheet).find(), each);
    }
  }

  @Test
  void hostileTextStaysText() throws Exception {
    String written = Pages.of(Pages.hostile(), true);
    assertFalse(written.contains("<script"));
    assertFalse(written.contains("\u202e") || written.contains("\u0007"));
    Document page = Pages.parsed(written);
    assertSelfContained(page);
    String text = page.getDocumentElement().getTextContent();
    assertTrue(text.contains("</code><script>alert('x')</script>\"'&\\u{202e}\\x07\\u{2028}<!--"));
    assertTrue(text.contains("\\xff\\xfe<\\x00"));
  }

  @Test
  void keysAreShownOnlyIfAskedFor() throws Exception {
    ComparisonReport report = Pages.ofSample("lost-tombstone", false);
    assertTrue(Pages.of(report, true).contains("user-17"));
    assertFalse(Pages.of(report, false).contains("user-17"));
  }

  @Test
  void valuesAreShownOnlyIfAskedFor() throws Exception {
    String with = Pages.of(Pages.ofSample("lost-tombstone", true), false);
    String without = Pages.of(Pages.ofSample("lost-tombstone", false), false);
    assertFalse(with.contains("adds the records"));
    assertTrue(without.contains("adds the records"));
    assertTrue(with.length() > without.length());
  }

  /** A checkout or a copy gives the files times that say nothing of the cluster. */
  @Test
  void theTimelineHasNoTimeOfAFile() throws Exception {
    NodeList times =
        Pages.parsed(Pages.of(Pages.ofSample("lost-tombstone", false), false))
            .getElementsByTagName("time");
    assertTrue(times.getLength() > 1);
    for (int i = 0; i < times.getLength(); i++) {
      String time = times.item(i).getTextContent();
      assertTrue(time.matches("2026-11-30 21:4\\d:\\d\\d UTC"), time);
    }
  }

  @Test
  void sameInputSamePage() throws Exception {
    assertEquals(
        Pages.of(Pages.ofSample("stuck-lso-tv0-killed", true), true),
        Pages.of(Pages.ofSample("stuck-lso-tv0-killed", true), true));
  }

  @Test
  @Tag(Effort.SLOW)
  void manyPartitionsAreBoundedAndSaySo() throws Exception {
    String written = Pages.of(Pages.partitions(20_000), false);
    Document page = Pages.parsed(written);
    assertSelfContained(page);
    assertTrue(written.length() < 2_000_000, () -> written.length() + " characters");
    String text = page.getDocumentElement().getTextContent();
    assertTrue(
        text.contains("20,000 partitions: 19,800 consistent, 200 inconsistent; 200 errors."));
    assertTrue(text.contains("19,000 more partitions are not listed."));
    assertTrue(text.contains("2300 more topics are not listed."));
    assertTrue(text.contains("Offsets and files"));
    assertFalse(text.contains("Offsets, transactions, configuration and files"));
    assertTrue(text.contains("Those without a link have no section on this page."));
    assertEquals(1, page.getElementsByTagName("article").getLength());
    assertTrue(text.contains("lost-tombstone on kafka2: 200 errors in 200 partitions"));
  }

  @Test
  void manyFindingsAreBoundedAndSaySo() throws Exception {
    Document page = Pages.parsed(Pages.of(Pages.findings(500), false));
    assertSelfContained(page);
    assertEquals(2, page.getElementsByTagName("article").getLength());
    String text = page.getDocumentElement().getTextContent();
    assertTrue(text.contains("428 similar findings"));
    assertTrue(text.contains("229 more findings are not listed; --json lists them"));
  }

  /** Folding loses no finding: each has its fingerprint on the page, with or without its proof. */
  @ParameterizedTest
  @CsvSource({"10, false, 10", "50, false, 2", "50, true, 50"})
  void similarFindingsAreFoldedAway(int findings, boolean provesAll, int proofs) throws Exception {
    ComparisonReport report = Pages.findings(findings);
    Document page = Pages.parsed(Pages.of(report, true, provesAll));
    assertSelfContained(page);
    NodeList articles = page.getElementsByTagName("article");
    assertEquals(proofs, articles.getLength());
    assertEquals(
        2,
        IntStream.range(0, proofs)
            .filter(i -> !articles.item(i).getParentNode().getNodeName().equals("details"))
            .count());
    String text = page.getDocumentElement().getTextContent();
    for (int i = 0; i < findings; i++) {
      assertTrue(text.contains(report.partitions().get(0).findings().get(i).fingerprint()));
      assertTrue(text.contains("\"key-" + i + "\""));
    }
  }

  @Test
  void theExampleOfLostTombstonesIsOneThatAllConsumersSee() throws Exception {
    PartitionReport partition = Pages.findings(50).partitions().getFirst();
    List<Finding> findings = new ArrayList<>(partition.findings());
    for (int i = 0; i < findings.size(); i++) {
      String level = i == 2 ? null : "read_uncommitted";
      findings.set(
          i, findings.get(i).withEffects(List.of(new Effect("kafka2", level, "a value", null))));
    }
    Document page =
        Pages.parsed(
            Pages.of(Reports.of(partition.with(List.of(), findings, partition.outline())), true));
    String example = page.getElementsByTagName("article").item(0).getTextContent();
    assertTrue(example.contains("\"key-2\""), example);
  }

  /** The picture and the timeline of a sample, element by element. */
  @Test
  void goldenPieces() throws Exception {
    String page =
        PageSource.of(Pages.of(Pages.ofSample("lost-abort-marker-tv2-killed", false), false));
    String figure = page.substring(page.indexOf("<figure>"), page.indexOf("</figure>"));
    Golden.check("html/lost-abort-marker-figure.html", figure.replace("><", ">\n<") + "\n");
    String remedy = page.substring(page.indexOf("<h2>What to do"), page.indexOf("</section>"));
    Golden.check(
        "html/lost-abort-marker-remedy.html",
        remedy.replace(Samples.directory() + "/", "").replace("><", ">\n<"));
  }
}
