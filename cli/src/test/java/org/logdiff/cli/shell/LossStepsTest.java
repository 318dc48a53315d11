package org.logdiff.cli.shell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.samples.Effort;
import org.logdiff.samples.Samples;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class LossStepsTest {
  private static final Pattern STOP = Pattern.compile("(?m)^\\S+, offset \\d+");
  private static final String TWO_KINDS = "lost-tombstone-and-abort-zookeeper";

  private static List<String> stops(Sessions.Result result) {
    return STOP.matcher(result.out()).results().map(MatchResult::group).toList();
  }

  /** Repeats a step more often than any of these samples has losses. */
  private static List<String> walk(String sample, String step) {
    return stops(Sessions.run(sample, Collections.nCopies(20, step).toArray(String[]::new)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"last-surviving-marker", "last-surviving-tombstone"})
  void goesToTheRecordThatTheBrokerHasMissed(String sample) throws IOException {
    JsonNode lost =
        new ObjectMapper().readTree(Samples.named(sample).truthJson().toFile()).at("/findings/0");
    String place = lost.path("partition").asString() + ", offset " + lost.path("offset");
    assertEquals(List.of(place), walk(sample, "next loss"));
    assertEquals(List.of(place), stops(Sessions.run(sample, "cd kafka1/foo-0; next loss")));
  }

  @ParameterizedTest
  @ValueSource(strings = {TWO_KINDS, "skipped-markers", "lost-in-streams-changelog"})
  @Tag(Effort.SLOW)
  void bothDirectionsVisitTheSameLosses(String sample) {
    List<String> forward = walk(sample, "next loss");
    assertTrue(forward.size() > 1, forward::toString);
    assertEquals(forward.reversed(), walk(sample, "prev loss"));
    assertEquals(List.of(forward.get(1)), stops(Sessions.run(sample, "next 2 losses")));
    assertEquals(List.of(forward.getLast()), stops(Sessions.run(sample, "next 999 losses")));
  }

  @Test
  void leavesAPartitionWithoutALossAndChoosesTheFinding() {
    Sessions.Result result =
        Sessions.run("stuck-lso-aborted-tv2-killed", "cd __transaction_state-1; next loss; txn");
    assertEquals(List.of("foo-0, offset 5"), stops(result));
    String said = result.out().replaceAll("\\s+", " ");
    assertTrue(said.contains("The marker was somewhere in offsets 5-19."), said);
    assertTrue(said.contains("Transaction of producer 1, epoch 0, in foo-0"), said);
  }

  @Test
  void comparesNoOtherPartitionWhileThisOneHasALoss() {
    String said = Sessions.run("last-surviving-marker", "cd foo-0; next loss").out();
    assertTrue(said.contains("Finding: broker 2"), said);
  }

  @Test
  void staysWhereItIsIfNothingIsMissing() {
    Sessions.Result result = Sessions.run("healthy-after-outage", "next loss");
    assertEquals(2, result.status());
    assertEquals("", result.out());
    assertTrue(result.err().contains("found no missing marker or tombstone"), result.err());
  }

  @Test
  void oneBrokerCannotShowALoss() {
    Path sample = Sessions.CAPTURED.resolve("last-surviving-marker");
    assertTrue(Sessions.run(sample, 1, "next loss").err().contains("only one broker's"));
  }
}
