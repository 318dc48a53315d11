package org.logdiff.brokers.application;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/** One distributed worker of Kafka Connect, in a process of its own on loopback. */
public final class ConnectWorker implements AutoCloseable {
  public static final String OFFSETS = "connect-offsets";

  private final HttpClient http = HttpClient.newHttpClient();
  private final String address = Server.freeAddress();
  private final List<String> command;
  private final Path output;
  private Process process;

  /**
   * @param java the command that starts a JVM with the worker's jars, without a main class
   */
  public ConnectWorker(List<String> java, String bootstrapServers, Path directory)
      throws IOException {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("bootstrap.servers", bootstrapServers);
    settings.put("group.id", "connect");
    settings.put("listeners", "http://" + address);
    settings.put("plugin.discovery", "service_load");
    settings.put("key.converter", "org.apache.kafka.connect.storage.StringConverter");
    settings.put("value.converter", "org.apache.kafka.connect.storage.StringConverter");
    settings.put("offset.storage.topic", OFFSETS);
    settings.put("config.storage.topic", "connect-configs");
    settings.put("status.storage.topic", "connect-status");
    settings.put("status.storage.partitions", "1");
    settings.put("offset.flush.interval.ms", "500");
    settings.put("scheduled.rebalance.max.delay.ms", "0");
    output = Files.createDirectories(directory).resolve("worker.out");
    command = new ArrayList<>(java);
    command.add("org.apache.kafka.connect.cli.ConnectDistributed");
    command.add(Server.writeSettings(directory.resolve("worker.properties"), settings).toString());
  }

  public void start() throws Exception {
    process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()))
            .start();
    await("GET", "health", "", any -> true);
  }

  /** A clean shutdown. */
  public void stop() {
    process.destroy();
    process.onExit().join();
  }

  /** Repeats a request of the REST API until the worker accepts it, and returns the answer. */
  public String ask(String method, String path, String body) throws Exception {
    return await(method, path, body, any -> true);
  }

  /** Repeats a request until its answer is the wanted one. */
  public String await(String method, String path, String body, Predicate<String> isWanted)
      throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/" + path))
            .header("Content-Type", "application/json")
            .timeout(Duration.ofMinutes(2))
            .method(method, HttpRequest.BodyPublishers.ofString(body))
            .build();
    String[] answer = new String[1];
    Waiting.until(
        "the worker answers " + method + " " + path + "; see " + output,
        Server.WAIT_MS,
        () -> {
          if (!process.isAlive()) {
            throw new IllegalStateException("the worker has ended; see " + output);
          }
          try {
            HttpResponse<String> response =
                http.send(request, HttpResponse.BodyHandlers.ofString());
            answer[0] = response.body();
            return response.statusCode() / 100 == 2 && isWanted.test(answer[0]);
          } catch (IOException e) {
            return false; // it does not listen yet
          }
        });
    return answer[0];
  }

  @Override
  public void close() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }
}
