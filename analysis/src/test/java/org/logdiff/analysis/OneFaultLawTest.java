package org.logdiff.analysis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.logdiff.analysis.OneFaultCampaign.Count;
import org.logdiff.analysis.OneFaultCampaign.Fault;
import org.logdiff.samples.Effort;

/**
 * After one fault of one replica, and any further traffic and compaction, the verdict is green only
 * if Kafka serves the same from every replica, and no sound replica is certainly wrong.
 */
class OneFaultLawTest {
  private static void holdsFor(Stream<Fault> drawn) {
    List<Fault> faults = drawn.toList();
    OneFaultCampaign campaign =
        new OneFaultCampaign(faults, LongStream.range(0, (long) faults.size() * Effort.of(8)));
    assertEquals(List.of(), campaign.violations());
    assertFalse(campaign.of(Count.DIFFERENT).isEmpty());
  }

  @Test
  void aFaultOfTheTransactionIndexOrTheSnapshots() {
    holdsFor(Fault.ofFiles(false));
  }

  /** Gaps divide the aborted transaction, and the replica has lost its ABORT without an outage. */
  @Test
  void aLostMarkerExplainsTheEarlierRecordsOfItsTransaction() {
    OneFaultCampaign campaign =
        new OneFaultCampaign(
            Fault.ofFiles(false)
                .filter(fault -> fault.name().equals("TXNINDEX_CUT_WITHIN_ENTRY"))
                .toList(),
            LongStream.of(204_528));

    assertEquals(List.of(), campaign.violations());
    assertFalse(campaign.of(Count.DIFFERENT).isEmpty());
  }

  /** The replica has lost two ABORT markers, and the files prove only one of these losses. */
  @Test
  void aReplicaWithALostMarkerDoesNotProveThatItsRecordWasCommitted() {
    OneFaultCampaign campaign =
        new OneFaultCampaign(
            Fault.ofFiles(false).filter(fault -> fault.name().equals("TXNINDEX_EMPTIED")).toList(),
            LongStream.of(403_216));

    assertEquals(List.of(), campaign.violations());
    assertFalse(campaign.of(Count.SOUND_IS_PROBABLY_WRONG).isEmpty());
  }

  @Test
  void aSegmentThatWasRemovedEmptiedOrCut() {
    holdsFor(Fault.ofFiles(true));
  }

  @Test
  void aMissedTombstoneOrMarkerOrNoFault() {
    holdsFor(Stream.concat(Fault.races(), Stream.of(Fault.NONE)));
  }
}
