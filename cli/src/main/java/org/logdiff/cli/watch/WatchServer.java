package org.logdiff.cli.watch;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Serves what the last runs have left. No request starts a run or reads the state file. */
final class WatchServer implements AutoCloseable {
  static final String METRICS = "/metrics";
  static final String HEALTH = "/healthz";
  static final String REPORT = "/report";

  /** The page has no script, so the browser loads it again. */
  private static final String REFRESH_SECONDS = "15";

  private static final int THREADS = 8;
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String HTML = "text/html; charset=utf-8";
  private static final String EXPOSITION = "text/plain; version=0.0.4; charset=utf-8";

  static {
    // By default, the JDK's server lets a client that stalls hold a thread for ever.
    System.getProperties().putIfAbsent("sun.net.httpserver.maxReqTime", "10");
    System.getProperties().putIfAbsent("sun.net.httpserver.maxRspTime", "60");
    System.getProperties().putIfAbsent("jdk.httpserver.maxConnections", "100");
  }

  private final String host;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final Watcher watcher;

  WatchServer(InetSocketAddress address, Watcher watcher) throws IOException {
    host = address.getHostString();
    this.watcher = watcher;
    try {
      server = HttpServer.create(address, 0);
    } catch (IOException e) {
      throw new IOException(
          "cannot listen on %s:%d: %s. Name another address with --listen"
              .formatted(address.getHostString(), address.getPort(), e.getMessage()),
          e);
    }
    server.setExecutor(threads);
    server.createContext("/", this::answer);
    server.start();
  }

  /** With the port that the system has chosen, if 0 was given. */
  String url() {
    return "http://%s:%d/"
        .formatted(host.contains(":") ? "[" + host + "]" : host, server.getAddress().getPort());
  }

  static String addressOfReport(ComparisonKind kind) {
    return REPORT + "-" + kind.id();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
      if (!exchange.getRequestMethod().equals("GET")) {
        exchange.getResponseHeaders().set("Allow", "GET");
        exchange.sendResponseHeaders(HttpURLConnection.HTTP_BAD_METHOD, -1);
        return;
      }
      String path = Objects.toString(exchange.getRequestURI().getPath());
      switch (path) {
        case "/" -> {
          exchange.getResponseHeaders().set("Refresh", REFRESH_SECONDS);
          send(exchange, HttpURLConnection.HTTP_OK, HTML, watcher.page());
        }
        case METRICS -> send(exchange, HttpURLConnection.HTTP_OK, EXPOSITION, watcher.metrics());
        case HEALTH -> health(exchange);
        case REPORT -> report(exchange, watcher.status().latest());
        default -> other(exchange, path);
      }
    }
  }

  private void other(HttpExchange exchange, String path) throws IOException {
    for (ComparisonKind kind : ComparisonKind.values()) {
      if (path.equals(addressOfReport(kind))) {
        report(exchange, Optional.of(kind));
        return;
      }
    }
    send(
        exchange,
        HttpURLConnection.HTTP_NOT_FOUND,
        TEXT,
        "The pages are /, %s, %s and %s.\n".formatted(METRICS, HEALTH, REPORT));
  }

  /** A restart mends neither a finding nor a cluster that is down, so they do not count. */
  private void health(HttpExchange exchange) throws IOException {
    if (watcher.isHealthy()) {
      send(exchange, HttpURLConnection.HTTP_OK, TEXT, "ok\n");
    } else {
      send(
          exchange,
          HttpURLConnection.HTTP_UNAVAILABLE,
          TEXT,
          "An observation hangs. Restart logdiff watch.\n");
    }
  }

  private void report(HttpExchange exchange, Optional<ComparisonKind> kind) throws IOException {
    if (kind.isEmpty()) {
      noReport(exchange);
      return;
    }
    try (InputStream report = Files.newInputStream(watcher.report(kind.get()))) {
      exchange.getResponseHeaders().set("Content-Type", HTML);
      exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
      report.transferTo(exchange.getResponseBody());
    } catch (NoSuchFileException e) {
      noReport(exchange);
    }
  }

  private static void noReport(HttpExchange exchange) throws IOException {
    send(
        exchange,
        HttpURLConnection.HTTP_NOT_FOUND,
        TEXT,
        "There is no such report yet. The page / says which comparisons have run.\n");
  }

  private static void send(HttpExchange exchange, int status, String type, String body)
      throws IOException {
    byte[] bytes = body.getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
