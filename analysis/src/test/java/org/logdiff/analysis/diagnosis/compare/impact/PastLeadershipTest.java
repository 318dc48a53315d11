package org.logdiff.analysis.diagnosis.compare.impact;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.witness.PartitionEvent;
import org.logdiff.analysis.evidence.witness.RecordPoint;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.Impact.Leadership;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.TimelineEntry;

class PastLeadershipTest {
  /**
   * Broker 2 has the loss.
   *
   * @param leaders one digit for the leader at each millisecond; a snapshot begins the log if the
   *     first character is an s
   * @param outages the milliseconds at which broker 2 left the ISR and may have missed the record
   */
  @ParameterizedTest
  @CsvSource({
    "LOST_TOMBSTONE, AWAY, 1111, 1, HAS_NOT_LED",
    "LOST_TOMBSTONE, AWAY, 2111, 1, HAS_NOT_LED",
    "LOST_TOMBSTONE, AWAY, 1112, 1, HAS_LED",
    "LOST_TOMBSTONE, AWAY, 1121, 1, HAS_LED",
    "LOST_TOMBSTONE, AWAY, 11211, 1 3, MAY_HAVE_LED",
    "LOST_TOMBSTONE, AWAY, 2111, '', MAY_HAVE_LED",
    "LOST_TOMBSTONE, AWAY, 1111, '', HAS_NOT_LED",
    "LOST_TOMBSTONE, AWAY, s111, '', MAY_HAVE_LED",
    "LOST_TOMBSTONE, AWAY, s111, 2, HAS_NOT_LED",
    "LOST_TOMBSTONE, AWAY, '', '', MAY_HAVE_LED",
    "LOST_TOMBSTONE, MADE_ANEW, 1111, 1, MAY_HAVE_LED",
    "TOMBSTONE_GONE_BEFORE_CATCH_UP, AWAY, '', '', HAS_NOT_LED"
  })
  void onlyALeadershipAfterTheLossCounts(
      FindingKind kind, LifeEvent cause, String leaders, String outages, Leadership expected) {
    Finding finding =
        new FindingBuilder(kind, "fingerprint", "kafka2", "summary")
            .confidence(Confidence.DERIVED)
            .event(cause)
            .timeline(
                Stream.of(outages.split(" "))
                    .filter(word -> !word.isEmpty())
                    .map(Long::parseLong)
                    .map(ms -> new TimelineEntry(Confidence.OBSERVED, "", null, ms, ms + 1, true))
                    .toList())
            .build();
    List<PartitionEvent> events = new ArrayList<>();
    for (int ms = leaders.startsWith("s") ? 1 : 0; ms < leaders.length(); ms++) {
      boolean isSnapshot = leaders.startsWith("s") && ms == 1;
      events.add(
          new PartitionEvent(
              isSnapshot ? PartitionEvent.Kind.SNAPSHOT : PartitionEvent.Kind.CHANGED,
              new RecordPoint(ms, ms, isSnapshot, null),
              leaders.charAt(ms) - '0',
              ms,
              List.of(1, 2),
              List.of(1, 2),
              false,
              List.of(),
              List.of(),
              -1,
              List.of()));
    }
    assertEquals(expected, PastLeadership.of(Optional.of(2), List.of(finding), events));
  }
}
