package org.logdiff.brokers.campaign.healthy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.brokers.cluster.Cluster;
import org.logdiff.brokers.server.Server;
import org.logdiff.brokers.trial.LoadedLogdiff;

/** Copies all nodes of a cluster, each time into a new numbered folder. */
final class Copies {
  /**
   * On all other occasions, the operator is in a hurry, and does not wait to copy the controller.
   */
  static final String STEADY = "steady";

  /** The occasions that begin with this word have a broker's start in the middle of its copy. */
  static final String STARTING = "starting-";

  private static final int CONTROLLER_LATER_MS = 30_000;
  private static final int ATTEMPTS = 3;

  enum Pace {
    QUICK_IN_TURN(0, false),
    QUICK_AT_ONCE(0, true),
    SLOW_IN_TURN(8, false),
    SLOW_AT_ONCE(8, true);

    private final int secondsPerLogDir;
    private final boolean isAtOnce;

    Pace(int secondsPerLogDir, boolean isAtOnce) {
      this.secondsPerLogDir = secondsPerLogDir;
      this.isAtOnce = isAtOnce;
    }
  }

  /** Something that happens in the middle of a copy. */
  interface Event {
    void happen() throws Exception;
  }

  private final Cluster cluster;
  private final Path folder;
  private final LoadedLogdiff logdiff;
  private final AtomicInteger count = new AtomicInteger();

  Copies(Cluster cluster, Path folder, LoadedLogdiff logdiff) {
    this.cluster = cluster;
    this.folder = folder;
    this.logdiff = logdiff;
  }

  Evidence byTar(String occasion, Tar tar, Pace pace, int stopped) throws Exception {
    Path to = next(occasion, tar, pace);
    List<Callable<Boolean>> jobs = new ArrayList<>();
    cluster.brokers().forEach(node -> jobs.add(() -> copy(node, tar, pace, to)));
    boolean isWhole = !run(jobs, pace.isAtOnce).contains(false);
    if (occasion.equals(STEADY)
        && (tar == Tar.MANUAL || tar == Tar.KUBERNETES || tar == Tar.BUSYBOX)) {
      Thread.sleep(CONTROLLER_LATER_MS);
    }
    isWhole &= copy(cluster.node(Cluster.CONTROLLER), tar, pace, to);
    Evidence.Truth truth =
        occasion.startsWith(STARTING) ? Evidence.Truth.STARTING : Evidence.Truth.HEALTHY;
    return keep(to, Evidence.TAR + tar, isWhole ? truth : Evidence.Truth.INCOMPLETE, stopped);
  }

  /** Copies one broker before the event, and all other nodes after it. */
  void across(String occasion, int first, Event event, Evidence.Truth truth) throws Exception {
    Path to = next(occasion);
    boolean isWhole = copy(cluster.node(first), Tar.MANUAL, Pace.QUICK_IN_TURN, to);
    event.happen();
    for (Server node : cluster.allNodes()) {
      if (node.id != first) {
        isWhole &= copy(node, Tar.MANUAL, Pace.QUICK_IN_TURN, to);
      }
    }
    keep(
        to,
        Evidence.TAR + "across a restart or a move",
        isWhole ? truth : Evidence.Truth.INCOMPLETE,
        Evidence.NONE);
  }

  void afterPowerFailure(Tar tar) throws Exception {
    Path to = next("power-failure", tar);
    for (Server node : cluster.allNodes()) {
      copy(node, tar, Pace.QUICK_IN_TURN, to);
    }
    keep(to, "after a power failure", Evidence.Truth.LOSS, Evidence.NONE);
  }

  void slim(String occasion, boolean isAtOnce, int stopped) throws Exception {
    Path to = next(occasion, "collect", isAtOnce ? "at-once" : "in-turn");
    List<Callable<LoadedLogdiff.Answer>> jobs = new ArrayList<>();
    for (Server broker : cluster.brokers()) {
      jobs.add(() ->
          logdiff.run(
              "collect",
              broker.home(),
              "--topic=*",
              "--to",
              to.resolve(broker.name() + ".tar.zst")));
    }
    for (LoadedLogdiff.Answer answer : run(jobs, isAtOnce)) {
      if (answer.status() != 0) {
        Files.writeString(
            folder.resolve(HealthyCluster.FAILED_COLLECTS),
            answer.text(),
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
      }
    }
    keep(to, "collect", Evidence.Truth.HEALTHY, stopped);
  }

  static <T> List<T> run(List<Callable<T>> jobs, boolean isAtOnce) throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(isAtOnce ? jobs.size() : 1);
    try {
      List<T> results = new ArrayList<>();
      for (Future<T> job : threads.invokeAll(jobs)) {
        results.add(job.get());
      }
      return results;
    } finally {
      threads.shutdownNow();
    }
  }

  /** As the manual says, a log dir is copied again if tar has missed a segment. */
  private static boolean copy(Server node, Tar tar, Pace pace, Path to)
      throws IOException, InterruptedException {
    boolean isWhole = true;
    for (Path logDir : node.logDirs()) {
      Path own = to.resolve(node.home().getParent().relativize(logDir));
      boolean isCopied = false;
      for (int attempt = 0; attempt < ATTEMPTS && !isCopied; attempt++) {
        isCopied =
            node.id == Cluster.CONTROLLER
                ? Tar.MANUAL.copy(logDir, own, 0)
                : tar.copy(logDir, own, pace.secondsPerLogDir);
      }
      isWhole &= isCopied;
    }
    return isWhole;
  }

  private Path next(Object... words) throws IOException {
    String name =
        Stream.of(words)
            .map(Object::toString)
            .collect(Collectors.joining("-"))
            .toLowerCase(Locale.ROOT)
            .replace('_', '-');
    return Files.createDirectories(
        folder.resolve("%02d-%s".formatted(count.incrementAndGet(), name)));
  }

  private Evidence keep(Path copy, String way, Evidence.Truth truth, int stopped)
      throws IOException {
    Evidence evidence = new Evidence(copy.getFileName().toString(), way, truth, stopped);
    evidence.keepIn(folder);
    return evidence;
  }
}
