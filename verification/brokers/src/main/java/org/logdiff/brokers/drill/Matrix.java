package org.logdiff.brokers.drill;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Chooses the drills of a run. */
final class Matrix {
  private Matrix() {}

  /** Every mishap that can happen on a setup, and then as many pairs as the seed picks. */
  static List<Drill> of(Setup setup, int pairs, long seed) {
    return Stream.concat(
            fitting(setup).stream().map(mishap -> new Drill(setup, List.of(mishap), seed)),
            pairs(setup, pairs, seed).stream())
        .toList();
  }

  static List<Drill> pairs(Setup setup, int count, long seed) {
    List<Drill> all = new ArrayList<>();
    for (Mishaps first : fitting(setup)) {
      for (Mishaps second : fitting(setup)) {
        if (first.goesWith(second)) {
          all.add(new Drill(setup, List.of(first, second), seed));
        }
      }
    }
    Collections.shuffle(
        all, new Random(new SplittableRandom((setup + "@" + seed).hashCode()).nextLong()));
    return all.subList(0, Math.min(count, all.size()));
  }

  private static List<Mishaps> fitting(Setup setup) {
    return Stream.of(Mishaps.values()).filter(mishap -> mishap.fits(setup)).toList();
  }
}
