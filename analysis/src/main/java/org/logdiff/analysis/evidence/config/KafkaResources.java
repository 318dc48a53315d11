package org.logdiff.analysis.evidence.config;

import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/**
 * Kubernetes resources in YAML or JSON: single ones, several documents, or a {@code List}.
 * Strimzi's {@code KafkaTopic} describes the topic {@code spec.topicName}, or else {@code
 * metadata.name}; its {@code Kafka} holds the brokers' file in {@code spec.kafka.config}.
 *
 * <p>Only the tree of nodes is built, so no tag in a file makes an object.
 */
final class KafkaResources {

  private final Map<ConfigScope, Map<String, String>> settings = new LinkedHashMap<>();
  private final Map<String, String> topicIds = new LinkedHashMap<>();
  private String clusterId;

  private KafkaResources() {}

  static KafkaResources read(String text) throws InvalidConfigException {
    LoaderOptions options = new LoaderOptions();
    options.setCodePointLimit(text.length() + 1);
    KafkaResources resources = new KafkaResources();
    try {
      // JSON may be indented with tabs, and YAML may not.
      for (Node document :
          new Yaml(options).composeAll(new StringReader(text.replace('\t', ' ')))) {
        List<Node> items =
            at(document, "items") instanceof SequenceNode list
                ? list.getValue()
                : List.of(document);
        for (Node item : items) {
          resources.resource(item);
        }
      }
    } catch (YAMLException e) {
      // Its message quotes the file, which may hold passwords.
      throw new InvalidConfigException(
          "names a KafkaTopic, but is neither YAML nor JSON"
              + (e instanceof MarkedYAMLException marked && marked.getProblemMark() != null
                  ? " at line " + (marked.getProblemMark().getLine() + 1)
                  : "")
              + "; give what kubectl get kafkatopics -o yaml prints");
    }
    return resources;
  }

  /** All settings by name, for each topic and for the brokers. */
  Map<ConfigScope, Map<String, String>> settings() {
    return settings;
  }

  /** By topic, from {@code status.topicId}. */
  Map<String, String> topicIds() {
    return topicIds;
  }

  /** From {@code status.clusterId}; null if no resource has it. */
  String clusterId() {
    return clusterId;
  }

  private void resource(Node resource) throws InvalidConfigException {
    String kind = text(resource, "kind").orElse("");
    if (kind.equals("KafkaTopic")) {
      String name =
          text(resource, "spec", "topicName")
              .or(() -> text(resource, "metadata", "name"))
              .orElseThrow(() -> new InvalidConfigException("holds a KafkaTopic without a name"));
      config(ConfigScope.topic(name), at(resource, "spec", "config"));
      text(resource, "status", "topicId").ifPresent(id -> topicIds.put(name, id));
    } else if (kind.equals("Kafka")) {
      clusterId = text(resource, "status", "clusterId").orElse(clusterId);
      config(
          ConfigScope.all(ConfigScope.Level.BROKER_FILE), at(resource, "spec", "kafka", "config"));
    }
  }

  private void config(ConfigScope scope, Node config) {
    Map<String, String> values = settings.computeIfAbsent(scope, s -> new LinkedHashMap<>());
    if (config instanceof MappingNode mapping) {
      for (NodeTuple entry : mapping.getValue()) {
        List<Node> parts =
            entry.getValueNode() instanceof SequenceNode list
                ? list.getValue()
                : List.of(entry.getValueNode());
        values.put(
            text(entry.getKeyNode()).orElse(""),
            parts.stream().flatMap(part -> text(part).stream()).collect(Collectors.joining(",")));
      }
    }
  }

  private static Optional<String> text(Node node, String... path) {
    return at(node, path) instanceof ScalarNode scalar
        ? Optional.of(scalar.getValue())
        : Optional.empty();
  }

  /** Null if there is nothing. */
  private static Node at(Node node, String... path) {
    Node found = node;
    for (String name : path) {
      found =
          found instanceof MappingNode mapping
              ? mapping.getValue().stream()
                  .filter(entry -> text(entry.getKeyNode()).equals(Optional.of(name)))
                  .map(NodeTuple::getValueNode)
                  .findFirst()
                  .orElse(null)
              : null;
    }
    return found;
  }
}
