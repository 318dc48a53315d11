package org.logdiff.cli.closing;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.cli.output.json.JsonDocument;
import org.logdiff.cli.output.json.JsonTree;
import org.logdiff.cli.output.json.ToolJson;
import org.logdiff.live.file.DurableFiles;
import tools.jackson.databind.JsonNode;

/** The files in the folder of a repair that make it the evidence of the incident. */
public record IncidentFolder(Path path) {
  public static final String LOG = "repair.log";
  public static final String BACKUP = "backup";
  public static final String CLOSING = "closing.json";
  public static final String PAGE = "closing.html";
  static final String INCIDENT_ENDING = ".incident.json";

  /** The directories of the backups, the oldest first. */
  public List<Path> backups() throws IOException {
    try (Stream<Path> entries = Files.list(path)) {
      return entries
          .filter(each -> each.getFileName().toString().matches(BACKUP + "(-\\d+)?"))
          .sorted(
              Comparator.comparing((Path each) -> each.toString().length())
                  .thenComparing(Comparator.naturalOrder()))
          .toList();
    }
  }

  /** The incident document of a backup's comparison, which may not exist. */
  public static Path incidentOf(Path backup) {
    return backup.resolveSibling(backup.getFileName() + INCIDENT_ENDING);
  }

  /** Writes the closing document and page anew. Returns false if no run has worked on a plan. */
  public boolean close(ToolJson tool) throws IOException {
    Optional<ClosingJson> closing = ClosingJson.of(tool, log(), incidents(backups()));
    if (closing.isPresent()) {
      StringWriter json = new StringWriter();
      JsonDocument.write(closing.get(), BrokerNames.STORED, json);
      replace(CLOSING, json.toString());
      replace(PAGE, ClosingPage.of(closing.get()));
    }
    return closing.isPresent();
  }

  /**
   * The fields of a closing document that do not follow from the files that it was made from, and
   * the name of the page if that differs.
   *
   * @param isOfThisBuild whether the words count too
   */
  public List<String> differences(JsonNode stated, ToolJson tool, boolean isOfThisBuild)
      throws IOException {
    List<Path> backups =
        backups().stream()
            .filter(each ->
                stated.findValuesAsString("directory").contains(each.getFileName().toString()))
            .toList();
    List<String> log =
        log().stream().limit(Math.max(0, stated.at("/log/lines").intValue(0))).toList();
    Optional<ClosingJson> closing = ClosingJson.of(tool, log, incidents(backups));
    if (closing.isEmpty()) {
      return List.of("log");
    }
    JsonNode today = JsonTree.of(closing.get());
    List<String> differing = new ArrayList<>();
    for (String field :
        isOfThisBuild ? today.propertyNames() : List.of("status", "backups", "log")) {
      if (!today.path(field).equals(stated.path(field))) {
        differing.add(field);
      }
    }
    String page = ClosingPage.of(closing.get());
    if (isOfThisBuild
        && Files.exists(path.resolve(PAGE))
        && !Arrays.equals(
            page.getBytes(StandardCharsets.UTF_8), Files.readAllBytes(path.resolve(PAGE)))) {
      differing.add(PAGE);
    }
    return differing;
  }

  /** How many lines the log has that a closing document does not know. */
  public int linesAfter(JsonNode stated) throws IOException {
    return log().size() - stated.at("/log/lines").intValue(0);
  }

  /** A run that a signal ends writes these files too, and {@code OutputFile} then begins none. */
  private void replace(String name, String content) throws IOException {
    Path fresh = path.resolve(name + ".new");
    Files.deleteIfExists(fresh);
    DurableFiles.create(fresh, true);
    Files.writeString(fresh, content);
    DurableFiles.publish(fresh, path.resolve(name), true);
  }

  private List<String> log() throws IOException {
    return new String(Files.readAllBytes(path.resolve(LOG)), StandardCharsets.UTF_8)
        .lines()
        .toList();
  }

  private static Map<String, byte[]> incidents(List<Path> backups) throws IOException {
    Map<String, byte[]> incidents = new LinkedHashMap<>();
    for (Path backup : backups) {
      if (Files.exists(incidentOf(backup))) {
        incidents.put(backup.getFileName().toString(), Files.readAllBytes(incidentOf(backup)));
      }
    }
    return incidents;
  }
}
