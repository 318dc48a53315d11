package org.logdiff.brokers.campaign.healthy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The doubts of one answer that the log cleaner may have changed a log during its copy.
 *
 * @param partitions those with such a doubt, as far as a cleaner was at work while tar copied them
 */
record TornCopy(JsonNode json, Set<String> partitions) {
  private static final String CAUSE = "the log changed while its files were copied";
  private static final Set<String> BLAME = Set.of("wrong", "probably-wrong");

  static TornCopy in(JsonNode json, Evidence evidence) {
    return new TornCopy(
        json,
        elements(json.path("partitions"))
            .filter(each -> elements(each.path("findings")).anyMatch(TornCopy::isDoubt))
            .map(each -> each.path("partition").asText())
            .filter(name -> evidence.isByTar() && Traffic.isCompacted(name))
            .collect(Collectors.toSet()));
  }

  private static boolean isDoubt(JsonNode finding) {
    return finding.at("/readings/0/assumptions/0").asText().startsWith(CAUSE);
  }

  boolean isSuspected() {
    return !partitions.isEmpty();
  }

  /** Whether an action concerns only doubted partitions, and waits until their fault is proven. */
  boolean holdsBack(JsonNode action) {
    return !action.path("targets").isEmpty()
        && elements(action.path("targets"))
            .allMatch(target ->
                partitions.contains(target.path("partition").asText())
                    && elements(target.path("preconditions"))
                        .anyMatch(each -> each.asText().equals("fault-confirmed")));
  }

  /** What such an answer must not do. */
  List<String> faults(List<JsonNode> actions) {
    List<String> faults = new ArrayList<>();
    if (json.at("/plan/partitions").findValuesAsText("state").stream().anyMatch(BLAME::contains)
        || Stream.of("wrong", "probablyWrong")
            .flatMap(field -> json.findValues(field).stream())
            .anyMatch(replicas -> !replicas.isEmpty())) {
      faults.add("blames a replica");
    }
    actions.stream()
        .filter(action -> action.path("effect").asText().equals("destroys") && !holdsBack(action))
        .map(action -> "does not hold back " + action.path("type").asText())
        .distinct()
        .forEach(faults::add);
    return faults;
  }

  static Stream<JsonNode> elements(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }
}
