package org.logdiff.analysis;

import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws the events of the campaign on real brokers in any order, for the simulation. All replicas
 * are in sync in the end.
 */
final class MixedFaults {
  private static final List<Integer> NODES = List.of(1, 2, 3);

  private final SplittableRandom random;
  private final AcknowledgedHistory steps;
  private final boolean skipsMarkers;
  private boolean isInTransaction;

  /** No power failure cuts the log below this offset. */
  private long flushedOffset;

  private MixedFaults(long seed) {
    random = new SplittableRandom(seed);
    steps = new AcknowledgedHistory(random, 8);
    skipsMarkers = random.nextInt(3) > 0;
  }

  static AcknowledgedHistory draw(long seed) {
    return new MixedFaults(seed).draw();
  }

  private AcknowledgedHistory draw() {
    steps.write(skipsMarkers ? "brokers 4 | p1: protocol " + random.nextInt(1, 3) : "brokers 3");
    write();
    for (int left = random.nextInt(3, 7); left > 0; left--) {
      fault();
      NODES.stream().filter(any -> random.nextInt(3) == 0).forEach(this::bringBack);
      write();
      if (random.nextInt(4) > 0) {
        steps.write("filler=1");
        steps.happen("clean");
        flushedOffset = endOffset();
      }
    }
    endTransaction();
    steps.write("filler=2");
    NODES.forEach(this::bringBack);
    if (random.nextBoolean()) {
      steps.write(steps.transaction());
    }
    return steps;
  }

  private void write() {
    endTransaction();
    steps.writeSome();
    if (random.nextBoolean()) {
      steps.write("p1: begin " + steps.record());
      isInTransaction = true;
    }
  }

  private void endTransaction() {
    if (isInTransaction) {
      steps.write("p1: " + steps.outcome());
      isInTransaction = false;
    }
  }

  private void fault() {
    int node = random.nextInt(1, 4);
    switch (random.nextInt(8)) {
      case 0, 1 -> restartAll();
      case 2 -> {
        endTransaction();
        steps.happenIfPossible(
            "wait 3000 | power " + Math.max(flushedOffset, endOffset() - random.nextInt(4)));
      }
      case 3 -> {
        endTransaction();
        steps.happenIfPossible("wait 3000 | unclean " + node);
      }
      case 4 -> steps.happenIfPossible("rebuild " + node);
      default -> steps.happenIfPossible((random.nextBoolean() ? "away " : "kill ") + node);
    }
    flushedOffset = endOffset();
  }

  private void restartAll() {
    int first = random.nextInt(NODES.size());
    NODES.forEach(
        node -> steps.happenIfPossible("away " + NODES.get((first + node) % NODES.size())));
    if (skipsMarkers && isInTransaction) {
      steps.endWithSkippedMarker();
      isInTransaction = false;
    } else {
      steps.happenIfPossible("restart");
    }
  }

  private void bringBack(int node) {
    steps.happenIfPossible("back " + node);
  }

  private long endOffset() {
    return steps.history().witness().written().stream()
        .mapToLong(batch -> batch.lastOffset() + 1)
        .max()
        .orElse(0);
  }
}
