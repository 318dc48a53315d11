package org.logdiff.brokers.scenario;

import java.util.ArrayList;
import java.util.List;

/** All scenarios, in the order in which they are captured. */
public final class Scenarios {
  private Scenarios() {}

  public static List<Scenario> all() {
    List<Scenario> all = new ArrayList<>();
    all.add(new Healthy());
    all.add(new LostTombstone());
    all.add(new LastSurvivingTombstone());
    all.add(new LastSurvivingStampedTombstone());
    all.add(new TombstoneGoneBeforeCatchUp());
    all.add(new Behind());
    all.add(new NotCompacted());
    all.add(new UncleanElection());
    all.add(new UncleanTail(true));
    all.add(new UncleanTail(false));
    all.add(new DivergedTail());
    all.add(new HealthyAfterOutage());
    all.add(new RebuiltReplica());
    all.add(new HealedByDeletions());
    all.add(new HealedByRebuild());
    all.add(new HealedByAbort());
    all.add(new HalfCleanedAbort());
    all.add(new HangingOnAll());
    all.add(new SkippedMarkers());
    all.add(new LastSurvivingMarker());
    all.add(new MarkerGoneBeforeCatchUp());
    all.add(new LostGroupOffsets());
    all.add(new TwoLateReplicas());
    all.add(new ReadWhileWrong());
    all.add(new TimedOutProducer());
    all.add(new LostAbortOfOlderClient());
    all.add(new LostAbortOfLibrdkafka());
    all.add(new LostInStreams());
    all.add(new LostUnderFlink());
    all.add(new LostWithZooKeeper());
    for (int transactionVersion : new int[] {2, 0}) {
      all.add(new HealthyTransactions(transactionVersion));
      all.add(new CleanedBetweenCaptures(transactionVersion));
      all.add(new StuckLsoAborted(new Variant(transactionVersion, true, false, false)));
      all.add(new VanishedAbort(new Variant(transactionVersion, true, true, false)));
      for (boolean killed : new boolean[] {true, false}) {
        for (boolean cleaned : new boolean[] {false, true}) {
          Variant plain = new Variant(transactionVersion, killed, cleaned, false);
          all.add(new LostTombstoneOfTransaction(plain));
          all.add(new LostAbortMarker(plain));
          all.add(new LostCommitMarker(plain));
          all.add(new StuckLso(plain));
        }
      }
    }
    // Under protocol 0 no gravestone comes about: the last data batch, emptied, holds the marker.
    for (boolean killed : new boolean[] {true, false}) {
      for (boolean cleaned : new boolean[] {false, true}) {
        Variant gravestone = new Variant(2, killed, cleaned, true);
        all.add(new LostAbortMarker(gravestone));
        all.add(new LostCommitMarker(gravestone));
        all.add(new StuckLso(gravestone));
      }
    }
    all.add(new StuckLsoAborted(new Variant(2, true, false, true)));
    all.add(new MessageFormats());
    all.add(MessageFormatsBefore011.of010());
    all.add(MessageFormatsBefore011.of09());
    all.add(new RewrittenAsMagic2());
    all.add(new LostTombstoneBefore3(MessageFormat.MAGIC_0, "uncompressed"));
    all.add(new LostTombstoneBefore3(MessageFormat.MAGIC_1, "gzip"));
    return all;
  }

  public static Scenario named(String name) {
    return all().stream()
        .filter(scenario -> scenario.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no scenario " + name));
  }
}
