package org.logdiff.brokers.campaign.markers;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.logdiff.brokers.campaign.Questions;

/**
 * What the JSON of the comparison, of {@code check} or of {@code txns} says about one partition.
 *
 * @param errors the ids of the findings that are errors
 * @param markers the planned ones, by the offset at which the transaction begins
 */
record Said(
    Set<Claim> claims, Set<String> errors, boolean isUndetermined, Map<Long, Ending> markers) {
  static final Map<String, Ending> MARKER_STEPS =
      Map.of("abort-transaction", Ending.ABORT, "commit-transaction", Ending.COMMIT);

  private static final String HARMLESS = "harmless-marker-loss";
  private static final Pattern TYPE = Pattern.compile("\\b(COMMIT or ABORT|COMMIT|ABORT) marker");

  private static final Pattern QUESTION =
      Pattern.compile("^whether .* of producer (\\d+)(?: for offsets? (\\d+)(?:-(\\d+))?)?");

  /** The reasons and findings which say that the data was never committed. */
  private static final Set<String> NEVER_COMMITTED =
      Set.of("late-data", "not-running", "late-transactional-data");

  static Said about(String partition, Questions.Answer answer) {
    List<JsonNode> reports = entries(answer.json().path("partitions"), partition);
    Said said =
        new Said(
            new LinkedHashSet<>(),
            new TreeSet<>(),
            reports.stream().anyMatch(each -> each.path("verdict").asText().equals("undetermined")),
            new TreeMap<>());
    for (JsonNode report : reports) {
      report.path("findings").forEach(said::addFinding);
      report.path("notExamined").forEach(said::addNote);
      report
          .path("transactions")
          .forEach(each ->
              said.add(
                  Claim.Kind.LISTED,
                  each,
                  Stream.of(each.path("data")),
                  ending(each.path("outcome").asText())));
    }
    answer
        .json()
        .path("notExamined")
        .valueStream()
        .filter(note -> note.path("what").asText().contains(" " + partition + " "))
        .forEach(said::addNote);
    entries(answer.json().path("blocked"), partition)
        .forEach(each -> each.path("open").forEach(said::addOpen));
    entries(answer.json().path("lostMarkers"), partition).forEach(said::addLostMarker);
    for (JsonNode action : answer.actions()) {
      Ending marker = MARKER_STEPS.get(action.path("type").asText());
      if (marker != null) {
        entries(action.path("targets"), partition)
            .forEach(target ->
                target
                    .path("offsets")
                    .forEach(offset -> said.markers.put(offset.asLong(), marker)));
      }
    }
    return said;
  }

  private void addFinding(JsonNode finding) {
    String id = finding.path("id").asText();
    if (finding.path("severity").asText().equals("error")) {
      errors.add(id);
    }
    Stream<JsonNode> records = finding.at("/fault/records").valueStream();
    boolean isProven = finding.path("certainty").asText().equals("proven");
    Matcher type = TYPE.matcher(finding.path("summary").asText());
    if (id.equals(HARMLESS)
        || id.equals("marker-lost-on-all-replicas")
        || id.matches("lost-\\w+-marker")) {
      add(
          id.equals(HARMLESS) ? Claim.Kind.HARMLESS : Claim.Kind.LOST,
          finding,
          records,
          isProven && type.find() ? ending(type.group(1)) : Ending.UNKNOWN);
    } else if (isProven && NEVER_COMMITTED.contains(id)) {
      add(Claim.Kind.OPEN, finding, records, Ending.ABORT);
    } else if (finding.hasNonNull("producerId")) {
      add(Claim.Kind.MENTIONED, finding, records, Ending.UNKNOWN);
    }
  }

  private void addNote(JsonNode note) {
    Matcher asked = QUESTION.matcher(note.path("what").asText());
    if (note.path("leavesVerdictOpen").asBoolean() && asked.find()) {
      String first = asked.group(2);
      String last = asked.group(3) == null ? first : asked.group(3);
      List<Claim.Range> offsets =
          first == null
              ? List.of()
              : List.of(new Claim.Range(Long.parseLong(first), Long.parseLong(last)));
      claims.add(
          new Claim(
              Claim.Kind.QUESTIONED, Long.parseLong(asked.group(1)), offsets, Ending.UNKNOWN));
    }
  }

  private void addOpen(JsonNode open) {
    add(
        Claim.Kind.OPEN,
        open,
        Stream.of(open.path("offsets")),
        NEVER_COMMITTED.contains(open.path("reason").asText())
            ? Ending.ABORT
            : ending(open.path("outcome").asText()));
  }

  private void addLostMarker(JsonNode lost) {
    String id = lost.path("finding").asText();
    if (!id.equals(HARMLESS)) {
      errors.add(id);
    }
    add(
        id.equals(HARMLESS) ? Claim.Kind.HARMLESS : Claim.Kind.LOST,
        lost,
        Stream.of(lost.path("data")),
        lost.at("/certainty/type").asText().equals("proven")
            ? ending(lost.path("type").asText())
            : Ending.UNKNOWN);
  }

  private void add(Claim.Kind kind, JsonNode source, Stream<JsonNode> ranges, Ending ending) {
    List<Claim.Range> offsets =
        ranges
            .filter(JsonNode::isArray)
            .map(each -> new Claim.Range(each.path(0).asLong(), each.path(1).asLong()))
            .toList();
    claims.add(new Claim(kind, source.path("producerId").asLong(), offsets, ending));
  }

  private static Ending ending(String word) {
    return switch (word.toLowerCase(Locale.ROOT)) {
      case "commit", "committed" -> Ending.COMMIT;
      case "abort", "aborted" -> Ending.ABORT;
      default -> Ending.UNKNOWN;
    };
  }

  private static List<JsonNode> entries(JsonNode list, String partition) {
    return list.valueStream()
        .filter(each -> each.path("partition").asText().equals(partition))
        .toList();
  }
}
