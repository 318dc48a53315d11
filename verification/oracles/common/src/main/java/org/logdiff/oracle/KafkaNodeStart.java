package org.logdiff.oracle;

import java.io.IOException;
import java.io.StringReader;
import java.lang.reflect.InvocationTargetException;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.feature.Features;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.raft.QuorumConfig;
import org.slf4j.helpers.NOPLogger;

/** What a KRaft node does with its properties file before it loads a log or opens a socket. */
public final class KafkaNodeStart {
  private KafkaNodeStart() {}

  /**
   * May write to the directories that the file names.
   *
   * @return "ends" and the exception, or "goes on"
   */
  public static String run(String propertiesFile) throws IOException {
    Properties settings = new Properties();
    settings.load(new StringReader(propertiesFile));
    try {
      KafkaConfig config = KafkaConfig.fromProps(settings, false);
      KafkaRaftServer.initializeLogDirs(config, NOPLogger.NOP_LOGGER, "");
      QuorumConfig.parseVoterConnections(config.getList(QuorumConfig.QUORUM_VOTERS_CONFIG));
      return "goes on";
    } catch (RuntimeException e) {
      return "ends: " + e;
    }
  }

  /** The highest level of each feature with which a broker registers. */
  public static Map<String, Integer> features()
      throws ClassNotFoundException,
          NoSuchMethodException,
          IllegalAccessException,
          InvocationTargetException {
    Class<?> type;
    try {
      type = Class.forName("org.apache.kafka.server.BrokerFeatures");
    } catch (ClassNotFoundException e) {
      type = Class.forName("kafka.server.BrokerFeatures"); // Kafka 3.9
    }
    Map<String, Integer> highest = new TreeMap<>();
    Map<String, ?> ranges =
        ((Features<?>)
                type.getMethod("defaultSupportedFeatures", boolean.class).invoke(null, false))
            .features();
    for (String name : ranges.keySet()) {
      highest.put(name, (int) ((SupportedVersionRange) ranges.get(name)).max());
    }
    return highest;
  }
}
