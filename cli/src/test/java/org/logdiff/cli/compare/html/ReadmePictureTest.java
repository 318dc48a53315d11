package org.logdiff.cli.compare.html;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.logdiff.cli.Program;
import org.logdiff.cli.TestConsole;
import org.w3c.dom.NodeList;

class ReadmePictureTest {
  /** These are not in a transcript, because updating the transcripts does not take a picture. */
  private static final List<String> STEPS_IN_PICTURE =
      List.of(
          "Start brokers 1 and 3, so that a correct replica leads foo-0",
          "Pause compaction, back up the replicas, and save the 3 keys",
          "Rebuild foo-0 on broker 2: move directory foo-0 away, then start broker 2",
          "Compare again, then resume compaction",
          "Tell the owners of the aborted records in foo-0",
          "If consumers have stored wrong data, produce the right records");

  @Test
  void thePictureShowsTodaysSteps(@TempDir Path folder) throws Exception {
    Path report = folder.resolve("report.html");
    String sample = "samples/captured/lost-abort-marker-tv2-killed";
    TestConsole test = new TestConsole();
    assertEquals(
        1, Program.run(test.console, sample, "-p", "foo-0", "-k", "--report=" + report), test::err);
    NodeList steps =
        (NodeList)
            XPathFactory.newInstance()
                .newXPath()
                .evaluate(
                    "//div[@class='plan']/ol/li/details/summary",
                    Pages.parsed(Files.readString(report)),
                    XPathConstants.NODESET);
    assertEquals(
        STEPS_IN_PICTURE,
        IntStream.range(0, steps.getLength())
            .mapToObj(i -> steps.item(i).getTextContent())
            .toList(),
        "Take docs/report.png again as CONTRIBUTING.md says, and then copy its steps here.");
  }
}
