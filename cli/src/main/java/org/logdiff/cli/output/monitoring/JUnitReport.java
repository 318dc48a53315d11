package org.logdiff.cli.output.monitoring;

import java.io.IOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;
import org.logdiff.analysis.diagnosis.assess.Aliases;
import org.logdiff.analysis.diagnosis.assess.FindingGroup;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.cli.console.Printable;

/**
 * A run as JUnit XML: a test for each partition, broker or cluster, and one for the run. An error
 * found is a failure; an open verdict is an error.
 */
public final class JUnitReport {
  /** The name of the test case that stands for the run as a whole. */
  public static final String ALL_EXAMINED = "all that was given was examined";

  private JUnitReport() {}

  /**
   * @param result the element that says what went wrong; empty if nothing did
   */
  public record Case(String topic, String name, String result, List<String> lines) {}

  public static void write(RunSummary summary, BrokerNames names, Writer out) throws IOException {
    List<Case> cases = new ArrayList<>();
    for (RunSummary.Subject subject : summary.subjects()) {
      String result =
          switch (subject.result()) {
            case OK -> "";
            case FAILED -> "failure";
            case UNDETERMINED -> "error";
          };
      cases.add(new Case(names.stored(subject.group()), subject.name(), result, subject.lines()));
    }
    cases.add(
        new Case(
            "logdiff", ALL_EXAMINED, summary.undone().isEmpty() ? "" : "error", summary.undone()));
    boolean isComparison = summary.command().equals(RunSummary.COMPARISON);
    write(isComparison ? "logdiff" : "logdiff " + summary.command(), cases, Map.of(), out);
  }

  /** Writes a test suite of these cases. */
  public static void write(String suite, List<Case> cases, Map<String, Long> properties, Writer out)
      throws IOException {
    try {
      XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(out);
      xml.writeStartDocument("UTF-8", "1.0");
      xml.writeStartElement("testsuite");
      xml.writeAttribute("name", suite);
      xml.writeAttribute("tests", Integer.toString(cases.size()));

      for (String result : List.of("skipped", "failure", "error")) {
        xml.writeAttribute(
            result.equals("skipped") ? result : result + "s",
            Long.toString(cases.stream().filter(each -> each.result.equals(result)).count()));
      }
      xml.writeStartElement("properties");
      for (Map.Entry<String, Long> property : properties.entrySet()) {
        xml.writeEmptyElement("property");
        xml.writeAttribute("name", property.getKey());
        xml.writeAttribute("value", property.getValue().toString());
      }
      xml.writeEndElement();
      for (Case each : cases) {
        write(each, xml);
      }
      xml.writeEndDocument();
      xml.flush();
    } catch (XMLStreamException e) {
      throw e.getCause() instanceof IOException ofFile
          ? ofFile
          : new IOException(e.getMessage(), e);
    }
    out.write('\n');
  }

  /** Names a group of findings, with the fingerprint that {@code --known} takes. */
  public static String line(FindingGroup group) {
    return "%s: %s (fingerprint %s)"
        .formatted(group.first().kind().id(), group.summary(), Aliases.lasting(group));
  }

  /** Names what was not examined and leaves the verdict open. */
  public static Stream<String> open(List<NotExamined> gaps) {
    return gaps.stream()
        .filter(NotExamined::leavesVerdictOpen)
        .map(gap -> "not examined: " + gap.what() + ": " + gap.why());
  }

  private static void write(Case test, XMLStreamWriter xml) throws XMLStreamException {
    Printable printable = new Printable(true);
    List<String> lines = test.lines.stream().map(printable::text).toList();
    xml.writeCharacters("\n");
    xml.writeStartElement("testcase");
    xml.writeAttribute("classname", printable.text(test.topic));
    xml.writeAttribute("name", printable.text(test.name));
    if (!test.result.isEmpty() || !lines.isEmpty()) {
      xml.writeStartElement(test.result.isEmpty() ? "system-out" : test.result);
      if (!test.result.isEmpty()) {
        xml.writeAttribute("message", lines.isEmpty() ? "undetermined" : lines.get(0));
      }
      xml.writeCharacters(String.join("\n", lines));
      xml.writeEndElement();
    }
    xml.writeEndElement();
  }
}
