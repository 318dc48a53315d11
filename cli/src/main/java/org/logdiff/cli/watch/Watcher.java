package org.logdiff.cli.watch;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.logdiff.cli.risk.ForecastAnswer;
import org.logdiff.cli.watch.Observer.Observed;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.state.FollowUps;

/**
 * The loop of {@code watch}. Each round observes the cluster, reads the state file, starts the
 * comparisons that are due, and renews the status. One thread does all of that.
 */
final class Watcher implements AutoCloseable {
  private final WatchStatus.Setup setup;
  private final Timetable timetable;
  private final RunArguments arguments;
  private final StateView.Source stateFile;
  private final WatchDirectory directory;
  private final WatchLog log;
  private final Observer observer;
  private final Comparer scheduled;
  private final Comparer followUps;

  private final Semaphore wakeUps = new Semaphore(0);

  /** The events for which a follow-up has run, whatever it could make of them. */
  private final Map<TopicPartition, Long> followedUp = new HashMap<>();

  /** The events before the running scheduled comparison, which begins with their partitions. */
  private Map<TopicPartition, Long> leftToScheduled = Map.of();

  /** The last scheduled comparison began during an outage, so it has left partitions out. */
  private boolean isScheduledOwed;

  private Optional<Observed> observed = Optional.empty();
  private Optional<ForecastAnswer> answer = Optional.empty();
  private int awaitingFollowUp;
  private Optional<StateView> state = Optional.empty();
  private String stateProblem = "";
  private volatile WatchStatus status;
  private volatile long aliveNanos = System.nanoTime();
  private volatile boolean isStopping;

  Watcher(
      WatchStatus.Setup setup, StateView.Source stateFile, Runs runs, Path statePath, WatchLog log)
      throws IOException {
    this.setup = setup;
    timetable = setup.timetable();
    arguments = setup.arguments();
    this.stateFile = stateFile;
    this.log = log;
    // The first scrape after a restart has the findings already, even if no broker answers.
    long nowMs = setup.startedAtMs();
    state = stateFile.read(nowMs, new FollowUps.Times(nowMs, nowMs, nowMs));
    directory = WatchDirectory.beside(statePath);
    observer = new Observer(runs, arguments.observation());
    scheduled = new Comparer(ComparisonKind.SCHEDULED, runs, directory, log, wakeUps::release);
    followUps = new Comparer(ComparisonKind.FOLLOW_UP, runs, directory, log, wakeUps::release);
    publish();
  }

  WatchStatus status() {
    return status;
  }

  /** Made for each request, so that the countdowns go on while an observation hangs. */
  String page() throws IOException {
    return StatusPage.of(status, System.currentTimeMillis());
  }

  String metrics() throws IOException {
    return WatchMetrics.of(status, System.currentTimeMillis());
  }

  Path report(ComparisonKind kind) {
    return directory.report(kind);
  }

  boolean isHealthy() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - aliveNanos)
        < timetable.unhealthyAfterMs();
  }

  /**
   * Ends the comparisons that are running, without waiting for an observation that a silent broker
   * blocks. May be called by any thread.
   */
  void stop() throws InterruptedException {
    isStopping = true;
    wakeUps.release();
    scheduled.stop();
    followUps.stop();
  }

  /** Returns after {@link #stop}. The end of a comparison begins the next round early. */
  void run() throws InterruptedException {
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

  @Override
  public void close() throws IOException {
    try (directory) {
      stop();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // they end with this process
    }
  }

  void round() throws InterruptedException {
    scheduled.check(timetable.stallLimitMs());
    followUps.check(timetable.stallLimitMs());
    Observed now = observe();
    Optional<FollowUps> needed = readState(now.startedAtMs());
    if (needed.isPresent() && now.forecast().isPresent() && !isStopping) {
      startWhatIsDue(needed.get());
    }
    publish();
  }

  private Observed observe() {
    Observed now = observer.observe();
    if (!observed.map(Observed::news).equals(Optional.of(now.news()))) {
      if (now.forecast().isPresent()) {
        log.say("The observation says:", now.text());
      }
      now.complaints().forEach(log::complain);
    }
    observed = Optional.of(now);
    answer = now.answer().or(() -> answer);
    return now;
  }

  /** If the file cannot be read, the findings that it had stay in the metrics. */
  private Optional<FollowUps> readState(long seenSinceMs) {
    long nowMs = System.currentTimeMillis();
    try {
      Optional<StateView> view =
          stateFile.read(
              nowMs,
              new FollowUps.Times(
                  seenSinceMs,
                  timetable.repeatBeforeMs(followUps.record(), nowMs),
                  scheduled.record().startedAtMs()));
      state = view.or(() -> state);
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
      scheduled.start(arguments.comparison(), "", OptionalLong.empty(), nowMs);
      leftToScheduled = needed.all();
    }
    Set<TopicPartition> due = needed.all().keySet();
    followedUp.keySet().retainAll(due);
    if (!followUps.isRunning() && due.isEmpty()) {
      followUps.forgetFailures();
    } else if (!followUps.isRunning() && followUps.record().isUnfinished()) {
      followedUp.clear();
    }
    OptionalLong leftBytes = leftForMaintenance();
    SortedMap<TopicPartition, Long> urgent = waitingAmong(needed.urgent());
    SortedMap<TopicPartition, Long> changed =
        leftBytes.orElse(1) > 0 ? waitingAmong(needed.changed()) : new TreeMap<>();
    awaitingFollowUp = urgent.size() + changed.size();
    if (awaitingFollowUp == 0
        || followUps.isRunning()
        || !timetable.mayFollowUp(followUps.record(), nowMs)) {
      return;
    }
    if (urgent.isEmpty()) {
      while (changed.size() > RunArguments.MOST_NAMED_PARTITIONS) {
        changed.remove(changed.lastKey());
      }
      followUp(
          changed,
          arguments.comparisonOf(changed.keySet(), leftBytes),
          OptionalLong.of(scheduled.record().startedAtMs()),
          nowMs);
    } else {
      followUp(urgent, arguments.comparisonOf(urgent.keySet()), OptionalLong.empty(), nowMs);
    }
  }

  /** Between two scheduled comparisons, maintenance may cost one more budget. Empty without one. */
  private OptionalLong leftForMaintenance() {
    long spentBytes = followUps.record().spentBytesSince(scheduled.record().startedAtMs());
    return stateFile.limits().budgetBytes().stream().map(bytes -> bytes - spentBytes).findFirst();
  }

  private SortedMap<TopicPartition, Long> waitingAmong(SortedMap<TopicPartition, Long> due) {
    SortedMap<TopicPartition, Long> waiting = new TreeMap<>(due);
    waiting.entrySet().removeAll(followedUp.entrySet());
    if (scheduled.isRunning()) {
      waiting.entrySet().removeAll(leftToScheduled.entrySet());
    }
    return waiting;
  }

  private void followUp(
      Map<TopicPartition, Long> events, List<String> words, OptionalLong account, long nowMs) {
    followedUp.putAll(events);
    awaitingFollowUp -= events.size();
    followUps.start(words, ", for " + Concerns.names(events.keySet()), account, nowMs);
  }

  private void publish() {
    status =
        new WatchStatus(
            setup,
            observed,
            answer,
            state,
            stateProblem,
            WatchStatus.Comparisons.of(scheduled),
            WatchStatus.Comparisons.of(followUps),
            awaitingFollowUp,
            timetable.nextScheduledMs(scheduled.record(), System.currentTimeMillis()));
  }
}
