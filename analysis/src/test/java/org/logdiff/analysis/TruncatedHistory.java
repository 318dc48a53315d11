package org.logdiff.analysis;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.model.ConsumerView;
import org.logdiff.analysis.model.History;
import org.logdiff.analysis.model.IsolationLevel;
import org.logdiff.analysis.model.ReplicaState;

/**
 * A random history in which a new leader lacks committed records, after an unclean election or a
 * power failure. The other replicas' cleaners have acted on those records before they are
 * truncated. The truncation can also separate a transaction from its marker, as it did on Kafka
 * 3.9.1.
 *
 * @param acknowledged the same writes without any fault, which is what the producers were told
 * @param cutsTransaction whether every replica lacks a marker in the end
 */
record TruncatedHistory(History history, History acknowledged, boolean cutsTransaction) {
  static TruncatedHistory of(long seed) {
    Steps steps = new Steps(new SplittableRandom(seed));
    boolean cutsTransaction = seed % 2 == 1;
    steps.draw(cutsTransaction, seed % 4 >= 2);
    return new TruncatedHistory(parse(steps.all), parse(steps.writes), cutsTransaction);
  }

  private static History parse(List<String> steps) {
    return History.history(String.join(" | ", steps));
  }

  /** The keys for which a replica serves something else than the producers were told. */
  Set<String> wrongKeys(ReplicaState replica) {
    Map<String, String> truth = values(acknowledged.replay().replica(1));
    Map<String, String> served = values(replica);
    return Stream.concat(truth.keySet().stream(), served.keySet().stream())
        .filter(key -> !Objects.equals(truth.get(key), served.get(key)))
        .collect(Collectors.toSet());
  }

  private static Map<String, String> values(ReplicaState replica) {
    Map<String, String> values = new HashMap<>();
    ConsumerView.of(replica, IsolationLevel.READ_COMMITTED)
        .forEach(record -> values.put(record.key(), record.value()));
    return values;
  }

  private static final class Steps {
    private final List<String> all = new ArrayList<>();
    private final List<String> writes = new ArrayList<>();
    private final SplittableRandom random;

    Steps(SplittableRandom random) {
      this.random = random;
    }

    void draw(boolean cutsTransaction, boolean losesPowerWithoutElr) {
      boolean hasElr = random.nextBoolean();
      boolean losesPower = hasElr ? random.nextBoolean() : losesPowerWithoutElr;

      write(hasElr ? "brokers 4" : "brokers 3");
      if (!hasElr) {
        write("p1: protocol 1");
      }
      writeSome();
      if (cutsTransaction) {
        write("p1: begin " + record() + " " + record());
      }
      long endOffset = parse(all).replay().replica(1).logEndOffset();
      if (!losesPower) {
        all.add("kill 1");
      }
      if (cutsTransaction) {
        write("p1: " + outcome());
      }
      writeSome();
      write("filler=1");
      all.add(random.nextBoolean() ? "clean 2 3" : "clean 2");
      all.add(losesPower ? "power " + endOffset : "unclean 1");
      write("filler=2");
      all.add("back 2 3");
      write("p1: begin own=1 " + outcome());
      if (random.nextBoolean()) {
        missRecords(random.nextInt(1, 4));
      }
      if (random.nextBoolean()) {
        write("filler=4");
        all.add("clean");
      }
    }

    private void missRecords(int nodeId) {
      write("late=1");
      all.add("away " + nodeId);
      write("late=- | filler=3");
      all.add("clean | back " + nodeId);
    }

    private void writeSome() {
      for (int left = random.nextInt(1, 4); left > 0; left--) {
        write(random.nextInt(3) == 0 ? "p1: begin " + record() + " " + outcome() : record());
      }
    }

    private String record() {
      return "k" + random.nextInt(4) + "=" + (random.nextInt(3) == 0 ? "-" : "v" + writes.size());
    }

    private String outcome() {
      return random.nextBoolean() ? "commit" : "abort";
    }

    private void write(String step) {
      all.add(step);
      writes.add(step);
    }
  }
}
