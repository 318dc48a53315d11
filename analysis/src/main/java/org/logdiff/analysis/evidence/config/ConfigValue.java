package org.logdiff.analysis.evidence.config;

import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.evidence.witness.ConfigSetting;
import org.logdiff.analysis.evidence.words.Figures;

/**
 * A configuration's value and where it is from.
 *
 * @param text in the key's own unit
 * @param setAs the name under which it was set; the key's own if nothing was set
 * @param setting the record of the cluster's metadata, if it is from there
 * @param certainty whether something that was not given may set another value
 */
public record ConfigValue(
    ConfigKey key,
    String text,
    ConfigOrigin origin,
    String setAs,
    Optional<ConfigSetting> setting,
    Certainty certainty) {

  /** What is stronger than the origin of a value, and was not there to be read. */
  public enum Certainty {
    /** Nothing: the broker goes by this value. */
    KNOWN,
    /** The topic does not set it, but the broker's properties file may. */
    UNLESS_BROKER_FILE_SETS_IT,
    /** The topic's own settings are unknown. */
    UNLESS_TOPIC_SETS_IT
  }

  /** A value that is known. */
  public ConfigValue(
      ConfigKey key,
      String text,
      ConfigOrigin origin,
      String setAs,
      Optional<ConfigSetting> setting) {
    this(key, text, origin, setAs, setting, Certainty.KNOWN);
  }

  ConfigValue with(Certainty other) {
    return new ConfigValue(key, text, origin, setAs, setting, other);
  }

  /** Whether the broker certainly goes by it. */
  public boolean isKnown() {
    return certainty == Certainty.KNOWN;
  }

  /** Of {@code true} and {@code false}. */
  public boolean asBoolean() {
    return Boolean.parseBoolean(text);
  }

  /** Name, value and origin, for a sentence that rests on it. */
  public String inWords() {
    return key.kafkaName() + "=" + text + " (" + from() + ")";
  }

  static ConfigValue given(ConfigKey key, String text, String setAs) {
    return new ConfigValue(key, text, ConfigOrigin.GIVEN, setAs, Optional.empty());
  }

  static ConfigValue of(ConfigKey key, String text, ConfigOrigin origin) {
    return new ConfigValue(key, text, origin, key.kafkaName(), Optional.empty());
  }

  static ConfigValue of(ConfigKey key, String text, ConfigSetting setting) {
    ConfigOrigin origin =
        switch (setting.source()) {
          case TOPIC -> ConfigOrigin.TOPIC;
          case BROKER -> ConfigOrigin.BROKER;
          case CLUSTER -> ConfigOrigin.CLUSTER;
        };
    return new ConfigValue(key, text, origin, setting.name(), Optional.of(setting));
  }

  /**
   * Of whole numbers.
   *
   * @throws NumberFormatException if the key is of another kind
   */
  public long asLong() {
    return Long.parseLong(text);
  }

  /**
   * Of numbers.
   *
   * @throws NumberFormatException if the key is of another kind
   */
  public double asDouble() {
    return Double.parseDouble(text);
  }

  /** Of {@code cleanup.policy}: {@code compact}, {@code delete}, both or none. */
  public Set<String> asPolicies() {
    return Set.copyOf(ConfigDomain.policies(text));
  }

  /** Where it is from, in words that follow the value: "set for the topic". */
  public String from() {
    String as = setAs.equals(key.kafkaName()) ? "" : " as " + setAs;
    String unless =
        switch (certainty) {
          case KNOWN -> "";
          case UNLESS_BROKER_FILE_SETS_IT -> ", unless server.properties sets it";
          case UNLESS_TOPIC_SETS_IT -> ", unless the topic sets it";
        };
    return switch (origin) {
      case GIVEN -> "given" + as + unless;
      case TOPIC -> "set for the topic" + as;
      case BROKER -> "set for broker " + setting.orElseThrow().resource() + as + unless;
      case CLUSTER -> "set for all brokers" + as + unless;
      case DEFAULT -> "Kafka's default" + unless;
      case INTERNAL_TOPIC -> "as Kafka creates this topic";
      case REPORTED -> "as the broker reported it" + unless;
      case CLEANER_CHECKPOINT -> "inferred from cleaner-offset-checkpoint";
    };
  }

  /** As in {@code segment.ms (7 d, assumed)}: a default is never stated as a fact. */
  public String readable() {
    String name = key.kafkaName();
    String shown = text();
    if (name.endsWith(".ms") && asLong() >= 0) {
      shown = Figures.duration(asLong());
    } else if ((name.endsWith(".bytes") || name.endsWith(".size")) && asLong() >= 0) {
      shown = Figures.bytes(asLong());
    }
    return name + " (" + shown + (isKnown() ? ")" : ", assumed)");
  }
}
