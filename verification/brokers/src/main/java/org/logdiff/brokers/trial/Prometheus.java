package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.brokers.cluster.Waiting;
import org.logdiff.brokers.server.Server;

/** The {@code prometheus} on the PATH, on loopback, with one target and one file of rules. */
final class Prometheus implements AutoCloseable {
  private static final HttpClient CLIENT =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();

  private final String address = Server.freeAddress();
  private final Process process;

  Prometheus(Path directory, String target, String rules, Duration interval) throws Exception {
    Files.createDirectories(directory);
    Files.writeString(directory.resolve("rules.yaml"), rules);
    Files.writeString(
        directory.resolve("prometheus.yaml"),
        """
        global: {scrape_interval: %1$ds, scrape_timeout: %1$ds, evaluation_interval: %1$ds}
        rule_files: [rules.yaml]
        scrape_configs:
          - job_name: logdiff
            static_configs: [{targets: ['%2$s']}]
        """
            .formatted(interval.toSeconds(), target));
    process =
        new ProcessBuilder(
                "prometheus",
                "--config.file=prometheus.yaml",
                "--storage.tsdb.path=data",
                "--web.listen-address=" + address)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("prometheus.out").toFile())
            .start();
    Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    Waiting.until("Prometheus is ready", Server.WAIT_MS, () -> answers(address + "/-/ready"));
  }

  static boolean answers(String page) throws InterruptedException {
    try {
      return !get(page).isEmpty();
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * @param page {@code HOST:PORT/PATH}
   * @throws IOException unless the status is 200
   */
  static String get(String page) throws IOException, InterruptedException {
    HttpResponse<String> response =
        CLIENT.send(
            HttpRequest.newBuilder(URI.create("http://" + page))
                .timeout(Duration.ofMinutes(2))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(page + " has answered " + response.statusCode());
    }
    return response.body();
  }

  /** The series of a query at this moment. */
  JsonNode query(String expression) throws IOException, InterruptedException {
    String query = URLEncoder.encode(expression, StandardCharsets.UTF_8);
    return new ObjectMapper()
        .readTree(get(address + "/api/v1/query?query=" + query))
        .at("/data/result");
  }

  /** The value of a query's first series; NaN if it has none. */
  double value(String expression) throws IOException, InterruptedException {
    return query(expression).at("/0/value/1").asDouble(Double.NaN);
  }

  Set<String> firing() throws IOException, InterruptedException {
    return alerts("ALERTS{alertstate=\"firing\"}");
  }

  /** The alerts that have fired at any evaluation since a time. */
  Set<String> firedSince(long sinceMs) throws IOException, InterruptedException {
    long seconds = Math.max(1, (System.currentTimeMillis() - sinceMs) / 1000);
    return alerts("max_over_time(ALERTS{alertstate=\"firing\"}[" + seconds + "s])");
  }

  private Set<String> alerts(String expression) throws IOException, InterruptedException {
    Set<String> names = new TreeSet<>();
    query(expression).forEach(series -> names.add(series.at("/metric/alertname").asText()));
    return names;
  }

  /** Whether Prometheus could evaluate each rule. */
  boolean areRulesHealthy() throws IOException, InterruptedException {
    return Set.copyOf(
            new ObjectMapper().readTree(get(address + "/api/v1/rules")).findValuesAsText("health"))
        .equals(Set.of("ok"));
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
