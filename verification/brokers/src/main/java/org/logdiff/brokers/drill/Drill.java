package org.logdiff.brokers.drill;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.EvidenceCopy;
import org.logdiff.brokers.server.ClassArchives;
import org.logdiff.brokers.server.Server;

/**
 * One drill, named as in {@code 3.9-jbod/disk-dropped+corrupt-batch@7}.
 *
 * @param mishaps in the order in which the operator attends to them
 * @param seed chooses the topics, the places of damage, and how the operator types log dirs
 */
record Drill(Setup setup, List<Mishaps> mishaps, long seed) {
  private static final Pattern NAME = Pattern.compile("([^/]+)/([^@]+)(?:@(\\d+))?");

  Drill {
    for (Mishaps mishap : mishaps) {
      if (!mishap.fits(setup)) {
        throw new IllegalArgumentException(mishap + " cannot happen on " + setup + ".");
      }
    }
    if (mishaps.size() > 2 || (mishaps.size() == 2 && !mishaps.get(0).goesWith(mishaps.get(1)))) {
      throw new IllegalArgumentException(mishaps + " cannot happen in one drill.");
    }
  }

  static Drill named(String name, long seedIfNone) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          name + " is not of the form SETUP/MISHAP[+MISHAP][@SEED].");
    }
    return new Drill(
        Setup.named(parts.group(1)),
        Stream.of(parts.group(2).split("\\+", -1)).map(Mishaps::named).toList(),
        parts.group(3) == null ? seedIfNone : Long.parseLong(parts.group(3)));
  }

  /** Whatever goes wrong is a failure of the verdict. The servers are gone afterwards. */
  Verdict run(Path directory, Path launcher, PreparedClusters prepared, ClassArchives archives)
      throws InterruptedException {
    List<String> failures = new ArrayList<>();
    Verdict verdict = Verdict.NOTHING;
    boolean hasPeer = mishaps.stream().anyMatch(Mishaps::needsPeer);
    try (Site cluster = prepared.copyTo(directory, setup, hasPeer)) {
      Scene scene =
          new Scene(
              cluster,
              Ledger.read(directory.resolve(PreparedClusters.LEDGER)),
              new Terminal(cluster, archives).withLogdiff(launcher),
              new Random(new SplittableRandom(toString().hashCode()).nextLong()));
      try {
        verdict = play(scene);
      } finally {
        failures.addAll(scene.failures);
      }
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      failures.add(e instanceof IllegalStateException ? e.getMessage() : describe(e));
    }
    return verdict.and(new Verdict(0, 0, failures));
  }

  private static String describe(Exception e) {
    return Stream.of(e.getStackTrace())
        .filter(frame -> frame.getClassName().startsWith("org.logdiff"))
        .findFirst()
        .map(frame -> e + " at " + frame)
        .orElse(e.toString());
  }

  private Verdict play(Scene scene) throws Exception {
    Site cluster = scene.cluster;
    List<Mishaps> order = mishaps.stream().sorted().toList();
    List<Mishap> happening = order.stream().map(Mishaps::create).toList();
    happening.forEach(mishap -> mishap.reserve(scene));
    for (Mishap mishap : happening) {
      mishap.whileRunning(scene);
    }
    if (happening.stream().noneMatch(Mishap::leavesPeerStopped)) {
      cluster.start(cluster.peers());
    }
    if (setup.zooKeeper() && !cluster.running().isEmpty()) {
      scene.terminal.describeTopics();
    }
    if (mishaps.stream().noneMatch(Mishaps::keepsBrokerRunning)) {
      cluster.stop(List.of(cluster.broker));
    }
    for (Mishap mishap : happening) {
      mishap.whileStopped(scene);
    }
    for (Server broker : cluster.brokers) {
      if (!broker.isRunning()) {
        EvidenceCopy.copyTree(
            broker.home(), cluster.directory.resolve("before").resolve(broker.name()));
      }
    }

    List<String> steps = DrilledSteps.of(toString());
    if (!steps.isEmpty() && !cluster.broker.isRunning()) {
      cluster.broker.settings.put(BrokerSettings.DELETE_DELAY, "1000");
    }
    Operator operator = new Operator(scene);
    for (Mishaps mishap : mishaps) {
      happening.get(order.indexOf(mishap)).respond(scene, operator);
    }
    operator.startStoppedBrokers();
    operator.exportMovedSegments();

    scene.terminal.note("consumes every topic");
    Judge judge = new Judge(cluster, scene.ledger, scene.warnings);
    Verdict verdict = judge.judge();
    for (Mishap mishap : happening) {
      mishap.verify(scene);
    }
    if (!steps.isEmpty()) {
      verify(steps, scene, operator);
    }
    scene.terminal.note("lets the tombstones expire, and consumes every topic again");
    return verdict.and(judge.judgeAfterCleanerPasses());
  }

  /** Makes the drill's row of {@link DrilledSteps} true, or fails. */
  private static void verify(List<String> steps, Scene scene, Operator operator) throws Exception {
    scene.cluster.awaitDeletions();
    Set<String> advised = operator.stepsStillAdvised();
    for (String step : steps) {
      scene.expect(scene.carriedOut.contains(step), "the drill has not carried out " + step);
      scene.expect(!advised.contains(step), "logdiff still advises " + step);
    }
  }

  @Override
  public String toString() {
    return setup
        + mishaps.stream().map(Mishaps::toString).collect(Collectors.joining("+", "/", "@"))
        + seed;
  }
}
