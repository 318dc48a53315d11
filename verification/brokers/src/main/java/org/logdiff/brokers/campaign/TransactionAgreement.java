package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds what {@code txns} says about a partition against the comparison of the same files. */
record TransactionAgreement(String partition, Questions.Answer comparison, Questions.Answer txns) {
  private static final String ABORT = "abort-transaction";
  private static final String COMMIT = "commit-transaction";

  /** Waiting does not help with these either, but nothing is wrong with the logs. */
  private static final Set<String> SOUND_REASONS = Set.of("below-min-isr", "no-timeout");

  private static final Set<String> ERRORS_THAT_TXNS_SEES =
      Set.of("hanging-transaction", "marker-lost-on-all-replicas");

  Outcome outcome() {
    if (!Collections.disjoint(planned(comparison, ABORT), planned(txns, COMMIT))
        || !Collections.disjoint(planned(comparison, COMMIT), planned(txns, ABORT))) {
      return Outcome.OPPOSITE_MARKERS_ADVISED;
    }
    JsonNode compared = own(comparison.json().path("partitions")).findAny().orElseThrow();
    List<JsonNode> open =
        own(txns.json().path("blocked")).flatMap(each -> each.path("open").valueStream()).toList();
    boolean lacksMarker =
        own(txns.json().path("lostMarkers"))
            .anyMatch(each -> !each.path("finding").asText().equals("harmless-marker-loss"));
    if (compared.path("verdict").asText().equals("consistent")
        && (lacksMarker || open.stream().anyMatch(TransactionAgreement::isStuck))) {
      return Outcome.GREENER_THAN_ANOTHER_COMMAND;
    }
    boolean isCalm =
        !lacksMarker
            && open.stream().allMatch(each -> each.path("waiting").asText().equals("helps"));
    return isCalm
            && AgreementJudge.errors(compared)
                .anyMatch(each -> ERRORS_THAT_TXNS_SEES.contains(each.path("id").asText()))
        ? Outcome.TXNS_GREENER_THAN_THE_COMPARISON
        : Outcome.NO_GREENER;
  }

  private static boolean isStuck(JsonNode open) {
    return open.path("waiting").asText().equals("does-not-help")
        && !SOUND_REASONS.contains(open.path("reason").asText());
  }

  /** The first offsets of the transactions that a plan ends by this type of step. */
  private Set<Long> planned(Questions.Answer answer, String type) {
    return answer.actions().stream()
        .filter(action -> action.path("type").asText().equals(type))
        .flatMap(action -> own(action.path("targets")))
        .flatMap(target -> target.path("offsets").valueStream())
        .map(JsonNode::asLong)
        .collect(Collectors.toSet());
  }

  private Stream<JsonNode> own(JsonNode list) {
    return list.valueStream().filter(each -> each.path("partition").asText().equals(partition));
  }
}
