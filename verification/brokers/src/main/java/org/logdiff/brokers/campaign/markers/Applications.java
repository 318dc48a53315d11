package org.logdiff.brokers.campaign.markers;

import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/** The producers of one history, and what they were told. */
final class Applications implements AutoCloseable {
  enum Phase {
    /** No transaction begins, which leaves the processors to a broker that starts. */
    PAUSED,
    WORKING,
    /** The controller has not yet noticed the failure. */
    FAILING,
    LEADERLESS,
    FINISHED
  }

  private final Nodes nodes;
  private final OldClientLoader oldClients = new OldClientLoader();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<Application, Future<Void>> started = new LinkedHashMap<>();
  private final Map<String, Ending> told = new ConcurrentHashMap<>();
  private volatile Phase phase = Phase.PAUSED;

  Applications(Nodes nodes) throws IOException {
    this.nodes = nodes;
  }

  void start(Variety.Habits habits) {
    Application application = new Application(habits, this);
    started.put(application, threads.submit(application));
  }

  Phase phase() {
    return phase;
  }

  boolean isOutage() {
    return phase == Phase.FAILING || phase == Phase.LEADERLESS;
  }

  void enter(Phase next) {
    phase = next;
  }

  void awaitIdle() throws Exception {
    Waiting.until(
        "the producers are ready",
        Server.WAIT_MS,
        () -> started.keySet().stream().allMatch(Application::isIdle));
  }

  /** Returns after so many transactions for each producer on average, while they go on. */
  void work(int transactions) throws Exception {
    awaitIdle();
    long aim =
        told.size()
            + transactions * started.values().stream().filter(each -> !each.isDone()).count();
    enter(Phase.WORKING);
    Waiting.until("the producers have worked", Server.WAIT_MS, () -> told.size() >= aim);
  }

  /** The outcome of each transaction, by its name. */
  Map<String, Ending> finish() throws Exception {
    enter(Phase.FINISHED);
    for (Future<Void> each : started.values()) {
      each.get(Server.WAIT_MS, TimeUnit.MILLISECONDS);
    }
    return new TreeMap<>(told);
  }

  void tell(String transaction, Ending ending) {
    told.put(transaction, ending);
  }

  void note(String event) {
    nodes.note(event);
  }

  Client connect(Variety.Habits habits, String transactionalId)
      throws ReflectiveOperationException {
    ClassLoader loader = habits.isOldClient() ? oldClients : Client.class.getClassLoader();
    Thread.currentThread().setContextClassLoader(loader);
    Map<String, Object> settings = new HashMap<>();
    settings.put("bootstrap.servers", nodes.bootstrapServers());
    settings.put("transactional.id", transactionalId);
    // The history ends only when the coordinator has aborted what a dead producer left open.
    settings.put(
        "transaction.timeout.ms",
        habits.reaction() == Variety.Reaction.NEVER_RETURNS
            ? Math.min(habits.timeoutMs(), 45_000)
            : habits.timeoutMs());
    settings.put("max.block.ms", Server.WAIT_MS);
    settings.put("delivery.timeout.ms", (int) Server.WAIT_MS);
    settings.put("retry.backoff.max.ms", 3000);
    settings.put("reconnect.backoff.max.ms", 3000);
    settings.put("enable.metrics.push", false);
    settings.put("metric.reporters", "");
    settings.put("auto.include.jmx.reporter", false);
    return loader
        .loadClass(JavaClient.class.getName())
        .asSubclass(Client.class)
        .getConstructor(Map.class)
        .newInstance(settings);
  }

  @Override
  public void close() throws IOException {
    enter(Phase.FINISHED);
    threads.shutdownNow();
    oldClients.close();
  }
}
