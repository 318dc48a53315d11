package org.logdiff.cli.verify;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.cli.closing.IncidentFolder;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.cli.output.json.ToolJson;
import tools.jackson.databind.JsonNode;

/**
 * Checks that the closing document and page of a repair follow from the other files of its folder.
 */
final class ClosingCheck {
  private ClosingCheck() {}

  /**
   * @param backups the verification of the incident documents
   */
  static Verification addedTo(
      Verification backups, IncidentFolder folder, JsonNode stated, ToolJson today)
      throws IOException {
    ToolJson writer = ToolJson.of(today.version(), today.build(), List.of());
    List<Problem> problems =
        folder.differences(stated, writer, JsonTree.of(writer).equals(stated.path("tool"))).stream()
            .map(field ->
                new Problem(
                    field.equals(IncidentFolder.PAGE)
                        ? field
                        : IncidentFolder.CLOSING + " /" + field,
                    "it does not follow from %s and the incident documents"
                        .formatted(IncidentFolder.LOG)))
            .toList();
    List<String> notes = new ArrayList<>();
    if (problems.isEmpty()) {
      notes.add(
          "The closing document follows from the incident documents and %s. Only that log shows the changes and the proof."
              .formatted(IncidentFolder.LOG));
    }
    if (folder.linesAfter(stated) > 0) {
      notes.add(
          "A later run is not in the closing document. Run the script again to bring it up to date.");
    }
    return backups.and(
        new Verification(problems, List.of(), List.of(), notes, true, 0, 0, 0, 0, 0, 0, 0));
  }
}
