package org.logdiff.live;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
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

  /** Without the properties, which hold secrets. */
  @Override
  public String toString() {
    return String.join(",", addresses);
  }
}
