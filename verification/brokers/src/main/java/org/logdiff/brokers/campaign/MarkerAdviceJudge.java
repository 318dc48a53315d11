package org.logdiff.brokers.campaign;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Holds the steps that end a transaction by hand against what its producer was told. */
record MarkerAdviceJudge(Recording recording) {
  private static final Map<String, Recording.Fate> REFUTED_BY =
      Map.of(
          "abort-transaction",
          Recording.Fate.COMMITTED,
          "commit-transaction",
          Recording.Fate.ABORTED,
          "keep-committed-transaction",
          Recording.Fate.ABORTED);

  void judge(Questions.Answer answer, Tally tally) throws IOException {
    for (JsonNode action : answer.actions()) {
      String step = action.path("type").asText();
      for (JsonNode target :
          REFUTED_BY.containsKey(step) ? action.path("targets") : List.<JsonNode>of()) {
        String partition = target.path("partition").asText();
        for (Outcome outcome :
            target
                .path("offsets")
                .valueStream()
                .flatMap(offset -> outcome(step, partition, offset.asLong()).stream())
                .toList()) {
          tally.add(
              "advice on open transactions, in all answers", answer.file(), partition, outcome);
        }
      }
    }
  }

  /** Empty if the outcome is unknown, as when a truncation gave the offset to two transactions. */
  Optional<Outcome> outcome(String step, String partition, long offset) {
    Set<Recording.Fate> fates =
        recording.writes().getOrDefault(partition, List.of()).stream()
            .filter(write -> write.offset() == offset)
            .map(Recording.Write::fate)
            .collect(Collectors.toSet());
    return fates.size() != 1 || fates.contains(Recording.Fate.UNKNOWN)
        ? Optional.empty()
        : Optional.of(
            fates.contains(REFUTED_BY.get(step))
                ? Outcome.WRONG_MARKER_ADVISED
                : Outcome.RIGHT_MARKER_ADVISED);
  }
}
