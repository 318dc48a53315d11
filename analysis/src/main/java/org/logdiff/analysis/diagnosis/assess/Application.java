package org.logdiff.analysis.diagnosis.assess;

/**
 * An application whose framework keeps its state in a topic. No person can look up such keys, and a
 * running instance does not expect records of another producer.
 *
 * @param name as it may be shown: the application.id, or else a pattern of the topics' names
 */
public record Application(Framework framework, String name) {
  /** The frameworks whose topics are recognised. */
  public enum Framework {
    STREAMS,
    CONNECT,
    MIRROR_MAKER,
    SCHEMA_REGISTRY
  }

  public String inWords() {
    return switch (framework) {
      case STREAMS -> "the Streams application " + name;
      case CONNECT -> "the Connect cluster of " + name;
      case MIRROR_MAKER -> "MirrorMaker 2";
      case SCHEMA_REGISTRY -> "the Schema Registry of " + name;
    };
  }
}
