package org.logdiff.repair;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.cli.Program;
import org.logdiff.cli.console.Console;
import org.logdiff.live.ClientSettings;
import org.logdiff.repair.cluster.Clients;
import org.logdiff.repair.cluster.Cluster;
import org.logdiff.repair.cluster.KafkaCluster;
import org.logdiff.repair.run.Outside;
import org.logdiff.repair.run.Stop;

/** The running cluster, this installation's logdiff, and the kubectl on the PATH. */
final class RealOutside implements Outside {
  private static final long WATCH_SECONDS = 2;

  @Override
  public Cluster connect(ClientSettings settings, Duration patience) {
    return new KafkaCluster(new Clients(settings), patience);
  }

  @Override
  public int logdiff(Console console, List<String> arguments) {
    return Program.run(console, arguments.toArray(String[]::new));
  }

  @Override
  public Output kubectl(List<String> arguments) throws IOException {
    Process process =
        new ProcessBuilder(Stream.concat(Stream.of("kubectl"), arguments.stream()).toList())
            .start();
    process.getOutputStream().close();
    CompletableFuture<String> err =
        CompletableFuture.supplyAsync(
            () -> process.errorReader(UTF_8).lines().collect(Collectors.joining("\n")));
    String out = process.inputReader(UTF_8).readAllAsString();
    return new Output(process.onExit().join().exitValue(), out, err.join());
  }

  @Override
  public Closeable watch(Runnable look) {
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(Thread.ofPlatform().daemon().factory());
    var _ = timer.scheduleWithFixedDelay(look, WATCH_SECONDS, WATCH_SECONDS, TimeUnit.SECONDS);
    return timer::shutdownNow;
  }

  @Override
  public long elapsedMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  @Override
  public void sleep(long ms) {
    try {
      Thread.sleep(ms);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new Stop("the program was interrupted.");
    }
  }
}
