package org.logdiff.cli.watch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.watch.Observer.Observed;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.FollowUps;
import org.logdiff.live.state.StateSummary;

/**
 * The loop of {@code watch}. Each round observes the cluster, reads the state file, starts the
 * comparisons that are due, and renews the pages. One thread does all of that.
 */
final class Watcher implements AutoCloseable {
  private final Timetable timetable;
  private final RunArguments arguments;
  private final StateView.Source stateFile;
  private final WatchDirectory directory;
  private final WatchLog log;
  private final Observer observer;
  private final Comparer scheduled;
  private final Comparer followUps;
  private final long startedAtMs = System.currentTimeMillis();
  private final Semaphore wakeUps = new Semaphore(0);

  /** The events for which a follow-up has run, whatever it could make of them. */
  private final Map<TopicPartition, Long> followedUp = new HashMap<>();

  /** The events before the running scheduled comparison, which begins with their partitions. */
  private Map<TopicPartition, Long> leftToScheduled = Map.of();

  /** The last scheduled comparison began during an outage, so it has left partitions out. */
  private boolean isScheduledOwed;

  private Optional<Observed> observed = Optional.empty();
  private Optional<Observed> lastWithResult = Optional.empty();
  private Optional<StateSummary> state = Optional.empty();
  private String stateProblem = "";
  private volatile WatchServer.Pages pages;
  private volatile long aliveNanos = System.nanoTime();
  private volatile boolean isStopping;

  Watcher(
      Timetable timetable,
      RunArguments arguments,
      StateView.Source stateFile,
      Runs runs,
      Path statePath,
      WatchLog log)
      throws IOException {
    this.timetable = timetable;
    this.arguments = arguments;
    this.stateFile = stateFile;
    this.log = log;
    // The first scrape after a restart has the findings already, even if no broker answers.
    state = stateFile.read(startedAtMs, startedAtMs, startedAtMs).map(StateView::summary);
    directory = WatchDirectory.beside(statePath);
    observer = new Observer(runs, arguments.observation(), directory.metricsOfObservation());
    scheduled = new Comparer(ComparisonKind.SCHEDULED, runs, directory, log, wakeUps::release);
    followUps = new Comparer(ComparisonKind.FOLLOW_UP, runs, directory, log, wakeUps::release);
    publish();
  }

  WatchServer.Pages pages() {
    return pages;
  }

  Path report(ComparisonKind kind) {
    return directory.report(kind);
  }

  boolean isHealthy() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - aliveNanos)
        < timetable.unhealthyAfterMs();
  }

  /** May be called by any thread. */
  void stop() {
    isStopping = true;
    wakeUps.release();
  }

  /** Returns after {@link #stop}. The end of a comparison begins the next round early. */
  void run() throws IOException, InterruptedException {
    while (!isStopping) {
      long nextNanos =
          System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timetable.observeEveryMs());
      round();
      aliveNanos = System.nanoTime();
      if (wakeUps.tryAcquire(nextNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        wakeUps.drainPermits();
      }
    }
  }

  /** Ends the comparisons that are running. */
  @Override
  public void close() throws IOException {
    try (directory) {
      scheduled.stop();
      followUps.stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // they end with this process
    }
  }

  void round() throws IOException, InterruptedException {
    scheduled.check(timetable.stallLimitMs());
    followUps.check(timetable.stallLimitMs());
    Observed now = observe();
    Optional<FollowUps> needed = readState(now.startedAtMs());
    if (needed.isPresent() && now.hasResult() && !isStopping) {
      startWhatIsDue(needed.get());
    }
    publish();
  }

  private Observed observe() {
    Observed now = observer.observe();
    if (!observed.map(Observed::news).equals(Optional.of(now.news()))) {
      if (now.hasResult()) {
        log.say("The observation says:", now.text());
      }
      now.complaints().forEach(log::complain);
    }
    observed = Optional.of(now);
    if (now.hasResult()) {
      lastWithResult = observed;
    }
    return now;
  }

  /** If the file cannot be read, the findings that it had stay in the metrics. */
  private Optional<FollowUps> readState(long seenSinceMs) {
    long nowMs = System.currentTimeMillis();
    try {
      Optional<StateView> view =
          stateFile.read(nowMs, seenSinceMs, timetable.repeatBeforeMs(followUps.record(), nowMs));
      state = view.map(StateView::summary).or(() -> state);
      stateProblem = "";
      return view.map(StateView::followUps);
    } catch (IOException e) {
      stateProblem = String.valueOf(e.getMessage()); // the observation logs the same
      return Optional.empty();
    }
  }

  private void startWhatIsDue(FollowUps needed) {
    long nowMs = System.currentTimeMillis();
    if (!scheduled.isRunning()
        && ((isScheduledOwed && needed.areAllInSync())
            || timetable.isScheduledDue(scheduled.record(), needed.areAllInSync(), nowMs))) {
      isScheduledOwed = !needed.areAllInSync();
      scheduled.start(arguments.comparison(), "", nowMs);
      leftToScheduled = needed.due();
    }
    followedUp.keySet().retainAll(needed.due().keySet());
    if (followUps.isRunning()) {
      return;
    }
    if (needed.due().isEmpty()) {
      followUps.forgetFailures();
    } else if (followUps.record().isUnfinished()) {
      followedUp.clear();
    }
    SortedMap<TopicPartition, Long> waiting = new TreeMap<>(needed.due());
    waiting.entrySet().removeAll(followedUp.entrySet());
    if (scheduled.isRunning()) {
      waiting.entrySet().removeAll(leftToScheduled.entrySet());
    }
    if (!waiting.isEmpty() && timetable.mayFollowUp(followUps.record(), nowMs)) {
      followedUp.putAll(waiting);
      followUps.start(
          arguments.comparisonOf(waiting.keySet()),
          ", for " + Phrases.partitions(waiting.keySet().stream().map(Object::toString).toList()),
          nowMs);
    }
  }

  private void publish() throws IOException {
    long nowMs = System.currentTimeMillis();
    WatchStatus status =
        new WatchStatus(
            arguments.runName(),
            startedAtMs,
            observed,
            lastWithResult,
            state,
            stateProblem,
            WatchStatus.Comparisons.of(scheduled),
            WatchStatus.Comparisons.of(followUps),
            timetable.nextScheduledMs(scheduled.record(), nowMs));
    pages =
        new WatchServer.Pages(
            WatchMetrics.of(status),
            StatusPage.of(status, arguments.ofCluster()),
            status.latest().map(WatchStatus.Comparisons::kind));
  }
}
