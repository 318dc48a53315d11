package org.logdiff.brokers.drill;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.logdiff.brokers.server.KafkaRelease;

/**
 * The kind of cluster that a drill runs on. Its name is the release, followed by any of {@code
 * -zk}, {@code -jbod} and {@code -tiered}.
 *
 * @param release {@code 3.3}, {@code 3.9} or {@code 4.4}
 * @param jbod whether the broker that suffers the mishaps has three log dirs
 */
record Setup(String release, boolean zooKeeper, boolean jbod, boolean tiered) {
  private static final Pattern NAME =
      Pattern.compile("(3\\.3|3\\.9|4\\.4)(-zk)?(-jbod)?(-tiered)?");

  /** The setups of a whole run. */
  static final List<String> USUAL =
      List.of("4.4", "4.4-jbod-tiered", "3.9-jbod", "3.9-tiered", "3.9-zk", "3.9-zk-jbod", "3.3");

  static Setup named(String name) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          name + " is not a setup. Give 3.3, 3.9 or 4.4, then any of -zk, -jbod and -tiered.");
    }
    Setup setup =
        new Setup(
            parts.group(1), parts.group(2) != null, parts.group(3) != null, parts.group(4) != null);
    if (setup.zooKeeper && setup.release.equals("4.4")) {
      throw new IllegalArgumentException("Kafka 4.4 does not run with ZooKeeper.");
    }
    if (setup.tiered && setup.release.equals("3.3")) {
      throw new IllegalArgumentException("Kafka 3.3 has no tiered storage.");
    }
    return setup;
  }

  KafkaRelease kafka() {
    return release.equals("4.4") ? KafkaRelease.current() : KafkaRelease.old(release + ".1");
  }

  @Override
  public String toString() {
    return release + (zooKeeper ? "-zk" : "") + (jbod ? "-jbod" : "") + (tiered ? "-tiered" : "");
  }
}
