package org.logdiff.analysis;

import static org.logdiff.analysis.WrittenHistoriesTest.finds;

import org.junit.jupiter.api.Test;

/**
 * Row "ended but open" of table 5.2: replica 1 has no data any more of a transaction that it takes
 * for open, since that lies below its log start.
 */
class InheritedLossesTest {
  private static final String OPEN = "replicas 3 | p3: begin | p3: k2=v0 | [k1=v1 k1=v2 k3=v3] | ";

  /** Takes the marker's place, too, after it has been forgotten. */
  private static final String ALL_GONE =
      """
       | roll | fullpass | fullpass | wait 1000 | filler=v2 | roll | fullpass | wait 86400000
      expire | filler=v3 | fullpass | wait 1000 | filler=v4 | roll | fullpass
      """;

  @Test
  void theMarkerIsLeftOnAnother() {
    finds(
        OPEN
            + """
            away 1 | start 3 | p3: abort | roll 3 | fullpass 3 | fullpass 3 | wait 1000
            filler=v2 | roll 3 | pass 3 | back 1 from 3
            """,
        "lost-abort-marker on kafka1 at 4");
  }

  @Test
  void aGravestoneIsLeft() {
    finds(
        OPEN
            + """
            away 1 | kill 2 | start 3 | p3: abort | roll 3 | fullpass 3 | fullpass 3 | wait 1000
            filler=v2 | roll 3 | pass 3 | back 1 from 3
            """,
        "lost-end-marker on kafka1 at 4",
        "marker-gone-before-catch-up on kafka2 at 4");
  }

  @Test
  void nothingIsLeft() {
    finds(
        OPEN + "away 1 | p3: abort" + ALL_GONE + "away 2 | start 3 | back 1 from 3",
        "lost-end-marker on kafka1 at 4-6");
  }

  /** What lies before the first batch that is left can have been the end as well. */
  @Test
  void theEndLayBelowTheFirstBatch() {
    finds(
        """
        replicas 3 | p3: begin | p3: k0=v0 | roll 1 | kill 1 | [k1=v2 =v3] | [k0=- k1=-]
        p3: k1=- | p2: begin | p3: commit | p2: abort | [k1=-]snappy | p3: abort | rollnext
        filler=v3 | pass 2 | fullpass 2 | wait 1000 | filler=v1 | roll 2 | pass 2 | p2: begin
        p2: [=v22 k0=- k0=v24] | p1: k1=- | back 1 from 2 | p2: abort | kill 1 | back 1 from 2
        start 16
        """,
        "lost-end-marker on kafka1 at 1-6,8,9");
  }

  @Test
  void nothingIsLeftPastTheLogEnd() {
    finds(
        OPEN + "start 3 | away 1 | p3: abort" + ALL_GONE,
        "marker-gone-before-catch-up on kafka1 at 4-6");
  }

  /**
   * Nobody's log reaches down to the data any more, but the others' snapshots know its producer.
   */
  @Test
  void onlySnapshotsKnowOfTheEnd() {
    finds(
        """
        replicas 3 | p1: protocol 1 | p1: begin | p1: k1=v0 | rollnext | k0=v4 | start 1 | cut 3
        p1: commit | roll 1 | fullpass 1 | roll 2 | fullpass 2 | wait 1000 | filler=v1 | roll 1
        pass 1 | roll 2 | pass 2
        """,
        "marker-gone-before-catch-up on kafka3 at 2");
  }

  @Test
  void theMarkerIsStillToCome() {
    finds(OPEN + "start 3 | away 1 | p3: abort | filler=v2");
  }

  @Test
  void aLaterMarkerIsStillToCome() {
    finds(
        OPEN
            + """
            start 3 | away 1 | p3: abort | roll | fullpass | wait 1000 | filler=v2 | roll
            fullpass | p3: begin | p3: k1=v9 | p3: commit
            """);
  }

  @Test
  void aLaterMarkerHasComeInItsPlace() {
    finds(
        OPEN
            + """
            away 1 | p3: abort | roll 3 | fullpass 3 | fullpass 3 | wait 1000 | filler=v2 | roll 3
            pass 3 | start 3 | back 1 from 3 | p3: begin | p3: k1=v9 | p3: commit
            """);
  }

  @Test
  void nobodyHasEndedTheTransaction() {
    finds(OPEN + "start 3 | filler=v2 | roll | fullpass | fullpass | wait 1000 | fullpass");
  }

  /** The transaction has gone on past the log end of 1, which will receive that and its end. */
  @Test
  void theTransactionHasGoneOn() {
    finds(
        """
        replicas 3 | p2: begin | p2: [k0=v0]gzip | [k1=v1 k5=- k3=v3] | rollnext 1
        p3: [k3=- k0=- k0=v7]zstd | p3: [k5=- k1=v10 k5=-]lz4 | p1: commit | start 4 | cut 1
        rollnext 3 | p2: k0=- | rebuild 2 from 3 | p2: commit | p3: commit | pass 3
        """);
  }

  /** Replica 2 was copied when the data was gone, and knows of no transaction. */
  @Test
  void aReplicaThatWasRebuiltIsNoWitness() {
    finds(OPEN + "start 3 | rebuild 2 from 3 | filler=v2");
  }
}
