package org.logdiff.analysis.evidence.config;

import java.io.Serializable;

/**
 * Whom a given setting is for.
 *
 * @param resource the topic's name or the broker's id; empty where none is named
 */
record ConfigScope(Level level, String resource) implements Serializable {

  /** The strongest first. */
  enum Level {
    /** {@code TOPIC:K=V}. */
    TOPIC_OVERRIDE,
    /** {@code K=V} under the key's own name. */
    OVERRIDE,
    TOPIC,
    /**
     * What a topic inherits beyond its description. The scope is empty, and exists only if that is
     * known.
     */
    INHERITED,
    /** A broker's dynamic settings; without a resource those for all brokers. */
    DYNAMIC_BROKER,
    /** {@code K=V} under a broker's name for it, which stands for a line of every broker's file. */
    BROKER_PAIR,
    BROKER_FILE
  }

  static ConfigScope all(Level level) {
    return new ConfigScope(level, "");
  }

  static ConfigScope topic(String name) {
    return new ConfigScope(Level.TOPIC, name);
  }
}
