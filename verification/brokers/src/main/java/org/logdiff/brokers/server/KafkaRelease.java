package org.logdiff.brokers.server;

import java.io.File;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.internals.AppInfoParser;

/**
 * A release of Kafka that brokers of a capture run, each in a process with that release's jars.
 *
 * @param classPath the jars
 * @param needsZooKeeper whether its brokers keep the cluster's state there
 */
public record KafkaRelease(String version, String classPath, boolean needsZooKeeper) {

  /** That of this program. */
  public static KafkaRelease current() {
    return new KafkaRelease(
        AppInfoParser.getVersion(), System.getProperty("java.class.path"), false);
  }

  /** An earlier one. Before 4.0, its brokers run with ZooKeeper. */
  public static KafkaRelease old(String version) {
    String property = "logdiff.kafka-" + version;
    String classPath = System.getProperty(property);
    if (classPath == null) {
      throw new IllegalStateException(
          "no -D" + property + "; run tools/capture-samples or tools/drill");
    }
    return new KafkaRelease(version, classPath, version.compareTo("4") < 0);
  }

  /** The class path without this project, whose directories would prevent a class archive. */
  public String jars() {
    return Stream.of(classPath.split(File.pathSeparator, -1))
        .filter(entry -> entry.endsWith(".jar"))
        .filter(jar -> !new File(jar).getName().startsWith("logdiff-"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Whether it can be told to write message formats before magic 2. */
  public boolean writesOldMessageFormats() {
    return Integer.parseInt(version.substring(0, version.indexOf('.'))) < 3;
  }

  /** The class path's dump tool. */
  public String dumpLogSegments() {
    return needsZooKeeper
        ? "kafka.tools.DumpLogSegments"
        : "org.apache.kafka.tools.DumpLogSegments";
  }
}
