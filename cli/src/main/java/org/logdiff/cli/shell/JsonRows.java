package org.logdiff.cli.shell;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.cli.inspect.InspectionJson;
import org.logdiff.cli.output.json.BrokerName;
import org.logdiff.cli.output.json.FindingJson;
import org.logdiff.cli.output.json.JsonDocument;

/** Prints the rows of a list as the objects of {@code inspect --json} and of the evidence. */
record JsonRows(ShellSession session) {
  /**
   * @param control the type of a batch's transaction marker, where its record has that field
   */
  record OfReplica(
      @JsonUnwrapped Object item,
      @BrokerName String replica,
      @JsonInclude(JsonInclude.Include.NON_NULL) Map<String, String> control) {}

  record OfFinding(
      String type,
      @JsonInclude(JsonInclude.Include.NON_NULL) Integer number,
      String partition,
      @JsonUnwrapped FindingJson finding) {}

  void item(String replica, Item item) throws IOException {
    write(
        new OfReplica(
            InspectionJson.ofHidden(item, session.settings().atMs()),
            replica,
            item instanceof Item.Batch batch
                ? batch.marker().map(type -> Map.of("type", type.name())).orElse(null)
                : null),
        session.holdings().names());
  }

  void finding(Comparisons.Numbered each, List<String> remedy) throws IOException {
    write(
        new OfFinding(
            "finding",
            each.number() == 0 ? null : each.number(),
            each.partition(),
            FindingJson.of(each.finding(), remedy, session.settings().keys())),
        session.comparedNames(each.partition()));
  }

  private void write(Object line, BrokerNames names) throws IOException {
    JsonDocument.writeLine(line, names, session.console().out());
  }
}
