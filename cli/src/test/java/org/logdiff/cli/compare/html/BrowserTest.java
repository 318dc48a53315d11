package org.logdiff.cli.compare.html;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.report.ComparisonReport;
import org.logdiff.samples.Effort;

/**
 * Pages in a real browser, where there is one: at the widths of a desktop and a phone, and on
 * paper. With -Dlogdiff.screenshots=DIRECTORY what it shows is kept there, to be looked at.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Effort.EXTERNAL)
class BrowserTest {
  private static final String SCREENSHOTS = System.getProperty("logdiff.screenshots");

  /** Texts of the pictures that lie upon each other, each pair once. */
  private static final String OVERLAPS =
      """
      (() => {
        const found = [];
        for (const svg of document.querySelectorAll('svg')) {
          const texts = [...svg.querySelectorAll('text')].map(t => [t, t.getBoundingClientRect()]);
          for (let i = 0; i < texts.length; i++)
            for (let j = i + 1; j < texts.length; j++) {
              const a = texts[i][1], b = texts[j][1];
              if (a.left < b.right - 0.5 && b.left < a.right - 0.5
                  && a.top < b.bottom - 4 && b.top < a.bottom - 4)
                found.push(texts[i][0].textContent + ' on ' + texts[j][0].textContent);
            }
        }
        return found.join('; ');
      })()
      """;

  /** Elements that reach beyond the window, or whose content reaches beyond them. */
  private static final String OVERFLOWS =
      """
      (() => {
        const width = document.documentElement.clientWidth, found = [];
        for (const e of document.body.querySelectorAll('*')) {
          if (e.closest('details:not([open])') && e.tagName != 'SUMMARY') continue;
          const r = e.getBoundingClientRect();
          if (r.width > 0 && (r.right > width + 1 || r.left < -1))
            found.push(e.tagName + '.' + e.getAttribute('class') + ' ' + r.left + '-' + r.right);
          if (!(e instanceof SVGElement) && getComputedStyle(e).display != 'inline'
              && e.scrollWidth > e.clientWidth + 2)
            found.push('in ' + e.tagName + '.' + e.getAttribute('class') + ' ' + e.scrollWidth
                + ' of ' + e.clientWidth);
        }
        return found.slice(0, 10).join('; ');
      })()
      """;

  /** Blocks that follow each other and lie upon each other. */
  private static final String UPON_EACH_OTHER =
      """
      (() => {
        const found = [];
        for (const e of document.querySelectorAll('body, main, section, article, figure, li, dl, ul')) {
          const children = [...e.children].filter(c => getComputedStyle(c).display != 'inline'
              && getComputedStyle(c).position == 'static' && c.getBoundingClientRect().height > 0);
          for (let i = 1; i < children.length; i++) {
            const a = children[i - 1].getBoundingClientRect(), b = children[i].getBoundingClientRect();
            if (b.top < a.bottom - 1 && b.left < a.right - 1 && a.left < b.right - 1)
              found.push(children[i - 1].tagName + ' under ' + children[i].tagName);
          }
        }
        return found.slice(0, 10).join('; ');
      })()
      """;

  /** Words that lie on two lines, although they are short enough for a phone's line. */
  private static final String BROKEN_WORDS =
      """
      (() => {
        const found = [], range = document.createRange();
        const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
        for (let count = 0; texts.nextNode() && count < 3000; count++) {
          for (const word of texts.currentNode.data.matchAll(/(?<!\\S)[!-~]{2,24}(?!\\S)/g)) {
            range.setStart(texts.currentNode, word.index);
            range.setEnd(texts.currentNode, word.index + word[0].length);
            if (new Set([...range.getClientRects()].filter(r => r.width > 0).map(r => r.top)).size > 1)
              found.push(word[0] + ' in ' + texts.currentNode.parentNode.tagName);
          }
        }
        return found.slice(0, 10).join('; ');
      })()
      """;

  /** The classes of shapes that a figure has and its legend lacks. */
  private static final String UNEXPLAINED_MARKS =
      """
      [...document.querySelectorAll('figure')].flatMap(figure => {
        const marks = where => [...figure.querySelectorAll(where + ' :is(rect, line)')]
            .map(shape => shape.getAttribute('class'));
        return marks('svg.track').filter(m => m != 'baseline' && !marks('.legend').includes(m));
      }).join('; ')
      """;

  @TempDir static Path temporary;
  private Chromium browser;
  private final Map<String, Path> pages = new LinkedHashMap<>();

  @BeforeAll
  void start() throws Exception {
    Optional<Path> program = Chromium.installed();
    Assumptions.assumeTrue(program.isPresent(), "no Chromium on the path");
    browser = new Chromium(program.get());
    for (String sample :
        new String[] {
          "healthy", "lost-tombstone", "lost-abort-marker-tv2-killed", "stuck-lso-tv0-killed"
        }) {
      write(sample, Pages.ofSample(sample, true));
    }
    write("hostile", Pages.hostile());
    write("findings", Pages.findings(50));
    write("partitions", Pages.partitions(2000));
  }

  private void write(String name, ComparisonReport report) throws Exception {
    Path directory = SCREENSHOTS == null ? temporary : Path.of(SCREENSHOTS).toAbsolutePath();
    Files.createDirectories(directory);
    pages.put(name, Files.writeString(directory.resolve(name + ".html"), Pages.of(report, true)));
  }

  @AfterAll
  void stop() throws Exception {
    if (browser != null) {
      browser.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "healthy, 1280",
    "healthy, 390",
    "lost-tombstone, 1280",
    "lost-tombstone, 768",
    "lost-tombstone, 390",
    "lost-abort-marker-tv2-killed, 1280",
    "lost-abort-marker-tv2-killed, 390",
    "stuck-lso-tv0-killed, 1280",
    "stuck-lso-tv0-killed, 390",
    "stuck-lso-tv0-killed, 320",
    "hostile, 1280",
    "hostile, 390",
    "findings, 1280",
    "findings, 390",
    "partitions, 1280",
    "partitions, 390"
  })
  void nothingReachesBeyondOrLiesUponAnother(String name, int width) throws Exception {
    browser.open(pages.get(name), width);
    if (SCREENSHOTS != null) {
      Files.write(
          pages.get(name).resolveSibling(name + "-" + width + ".png"), browser.screenshot());
    }
    browser.evaluate("[...document.querySelectorAll('details')].map(d => d.open = true).length");
    assertEquals(width, browser.evaluate("document.documentElement.scrollWidth").intValue());
    assertEquals("", browser.evaluate(OVERFLOWS).stringValue(null));
    assertEquals("", browser.evaluate(OVERLAPS).stringValue(null));
    assertEquals("", browser.evaluate(UPON_EACH_OTHER).stringValue(null));
    assertEquals("", browser.evaluate(BROKEN_WORDS).stringValue(null));
    assertEquals("", browser.evaluate(UNEXPLAINED_MARKS).stringValue(null));
  }

  @ParameterizedTest
  @CsvSource({"lost-tombstone", "lost-abort-marker-tv2-killed", "stuck-lso-tv0-killed"})
  void theFirstScreenHasThePresentThePictureAndACommand(String name) throws Exception {
    browser.open(pages.get(name), 1280);
    for (String part : List.of("h1", ".present p", "svg.axis", ".plan pre.command")) {
      double bottom =
          browser
              .evaluate("document.querySelector('" + part + "').getBoundingClientRect().bottom")
              .doubleValue();
      assertTrue(bottom > 0 && bottom <= 720, part + " ends at " + bottom);
    }
  }

  /** The policy lets the page's own style through, and nothing else. */
  @Test
  void thePolicyHolds() throws Exception {
    browser.open(pages.get("lost-tombstone"), 1280);
    assertEquals(
        "rgb(164, 14, 38)",
        browser
            .evaluate("getComputedStyle(document.querySelector('header')).borderTopColor")
            .stringValue(null));
    assertEquals(0, browser.evaluate("document.scripts.length").intValue());
    assertEquals(0, browser.evaluate("performance.getEntriesByType('resource').length").intValue());
  }

  @ParameterizedTest
  @CsvSource({"lost-tombstone, 4", "findings, 5"})
  void onPaper(String name, int mostPages) throws Exception {
    browser.open(pages.get(name), 1280);
    byte[] pdf = browser.pdf();
    if (SCREENSHOTS != null) {
      Files.write(pages.get(name).resolveSibling(name + ".pdf"), pdf);
    }
    String text = new String(pdf, StandardCharsets.ISO_8859_1);
    assertTrue(text.startsWith("%PDF-"));
    int sheets = text.split("/Type\\s*/Page\\b", -1).length - 1;
    assertTrue(sheets >= 1 && sheets <= mostPages, sheets + " pages");
  }
}
