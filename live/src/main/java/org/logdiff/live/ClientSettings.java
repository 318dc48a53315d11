package org.logdiff.live;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How to connect to a cluster.
 *
 * @param addresses {@code HOST:PORT} each
 * @param properties as Kafka's tools take them with {@code --command-config}
 * @param classPath jars and directories with login plug-ins; {@code DIR/*} is all jars in DIR
 */
public record ClientSettings(
    List<String> addresses, Map<String, String> properties, List<Path> classPath) {

  /**
   * A plug-in's threads and security providers keep its class loader alive, so a loader for each
   * connection would fill the memory of {@code watch}, which logs in every minute.
   */
  private static final Map<String, ClassLoader> LOADERS = new ConcurrentHashMap<>();

  /** Finds the plug-ins, and gives them our kafka-clients. */
  ClassLoader plugins() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (Path entry : classPath) {
      boolean isWildcard = entry.endsWith("*");
      Path path = isWildcard ? entry.resolveSibling(".") : entry;
      if (!Files.exists(path)) {
        throw new IOException("--class-path: " + entry + " does not exist");
      }
      try (Stream<Path> files = isWildcard ? Files.list(path) : Stream.of(path)) {
        for (Path file : files.sorted().toList()) {
          if (!isWildcard || file.toString().endsWith(".jar")) {
            urls.add(file.toUri().toURL());
          }
        }
      }
    }
    return LOADERS.computeIfAbsent(
        urls.toString(),
        any -> new URLClassLoader(urls.toArray(URL[]::new), ClientSettings.class.getClassLoader()));
  }

  /**
   * Creates one of Kafka's clients, which finds the plug-ins and trusts the files that these
   * settings name.
   *
   * @param client may change the properties that it gets
   * @throws IOException if the settings cannot be used; the message has no credentials
   */
  public <T> T create(Function<Map<String, Object>, T> client) throws IOException {
    Map<String, Object> all = new HashMap<>(properties);
    Certificates.trustFiles(all);
    all.put("bootstrap.servers", toString());
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(plugins());
    try {
      return client.apply(all);
    } catch (RuntimeException | LinkageError e) {
      throw new IOException(KafkaWire.UNUSABLE + explain(e));
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }

  /** What a client with these settings has thrown, for people and without the credentials. */
  public String explain(Throwable problem) {
    return KafkaWire.explain(problem, new Secrets(properties));
  }

  /** Without the properties, which hold secrets. */
  @Override
  public String toString() {
    return String.join(",", addresses);
  }
}
