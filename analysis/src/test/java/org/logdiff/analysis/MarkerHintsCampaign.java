package org.logdiff.analysis;

import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import org.logdiff.analysis.model.History;

/**
 * Counts how often the likely offset of a lost marker is right, in short histories that all lose
 * markers.
 *
 * <pre>MarkerHintsCampaign FIRST_SEED COUNT</pre>
 *
 * <p>Exit status 1 if a kind of hint is right less than 19 times in 20.
 */
final class MarkerHintsCampaign {
  private final SplittableRandom random;
  private final StringJoiner steps = new StringJoiner(" | ");
  private int keys;

  private MarkerHintsCampaign(long seed) {
    random = new SplittableRandom(seed);
  }

  public static void main(String[] arguments) {
    HintCount hints = count(Long.parseLong(arguments[0]), Integer.parseInt(arguments[1]));
    System.out.println(hints);
    System.exit(hints.wrongTooOften().isEmpty() ? 0 : 1);
  }

  /** Every second history has the whole metadata log, and the others a trimmed one or none. */
  static HintCount count(long firstSeed, int count) {
    HintCount hints = new HintCount();
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      RealLife life = new RealLife(history(seed), seed);
      Knowledge knowledge = seed % 2 == 0 ? Knowledge.METADATA : Knowledge.NO_METADATA;
      hints.add(life.witnessed(), life.compare(knowledge).partitions().get(0));
    }
    return hints;
  }

  static History history(long seed) {
    return History.history(new MarkerHintsCampaign(seed).text());
  }

  /** Broker 2 leaves within up to three transactions, and may be restarted after its return. */
  private String text() {
    steps.add("brokers " + pick("3", "4", "4"));
    steps.add("clocks " + pick("0", "0", "0", "0", "60000", "-60000"));
    List<String> producers = List.of("p1", "p2", "p3").subList(0, random.nextInt(1, 4));
    producers.forEach(producer -> steps.add(producer + ": begin " + newKey()));
    writeOthers();
    steps.add(pick("kill 2", "kill 2", "away 2", "cut 2"));
    for (String producer : producers) {
      writeOthers();
      steps.add(producer + ": " + pick("", "", newKey()) + " " + pick("abort", "abort", "fence"));
      writeOthers();
    }
    steps.add("hot hot | wait 90000000 | expire | clean | back 2 | " + newKey());
    steps.add(pick("", "", "away 2 | back 2"));
    steps.add("hot hot");
    producers.forEach(
        producer -> steps.add(pick("", producer + ": begin " + newKey() + " commit")));
    return steps.add("clean").toString();
  }

  /** Records that stay, and records that leave a gap. */
  private void writeOthers() {
    for (int count = random.nextInt(3); count > 0; count--) {
      steps.add(pick("hot", newKey()));
    }
  }

  private String newKey() {
    return "k" + keys++;
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
