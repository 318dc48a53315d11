package org.logdiff.repair.step;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.cli.compare.script.Step;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Notes;
import org.logdiff.repair.run.Outside;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The annotation that keeps Strimzi's Topic Operator from reverting the pause and the throttle.
 * kubectl is run only if the operator has named the namespace.
 */
record Strimzi(Run run) {
  private static final String PAUSE = "strimzi.io/pause-reconciliation";
  private static final String KIND = "kafkatopics.kafka.strimzi.io";

  /** Stands for the namespace and the name of a resource that was annotated by hand. */
  private static final String BY_HAND = "-";

  void pauseStep(Step step) throws IOException {
    if (run.acts()) {
      run.rememberRepair();
    }
    Optional<String> namespace = run.variables.get("TOPIC_NAMESPACE");
    if (namespace.isPresent() && run.acts()) {
      annotate(step.topics());
    } else if (namespace.isPresent()) {
      run.operator.say(
          "It would annotate the KafkaTopic resources of %s in the namespace %s."
              .formatted(String.join(", ", step.topics()), namespace.get()));
    } else if (!run.state().resources.topics().containsAll(step.topics())) {
      run.operator.say("  With TOPIC_NAMESPACE set, the script does this itself with kubectl.");
      ByHand.confirmDone(run, step);
      run.state()
          .resources
          .remember(
              1,
              step.topics().stream().map(topic -> Notes.Line.of(topic, BY_HAND, BY_HAND)).toList());
    }
  }

  boolean hasAnnotationsByHand() {
    return run.state().resources.lines().stream().anyMatch(line -> line.field(2).equals(BY_HAND));
  }

  /** Pauses the KafkaTopic of each topic. One with another topic id belongs to another cluster. */
  void annotate(List<String> topics) throws IOException {
    String namespace = run.variables.get("TOPIC_NAMESPACE").orElse(null);
    if (namespace == null) {
      return;
    }
    JsonNode items = resourcesIn(namespace);
    for (String topic : topics) {
      String id = run.picture.topics().get(topic).id();
      List<JsonNode> resources =
          items
              .valueStream()
              .filter(each -> each.at("/spec/topicName").asString(nameOf(each)).equals(topic))
              .filter(each -> each.at("/status/topicId").asString(id).equals(id))
              .toList();
      if (resources.isEmpty()) {
        run.operator.say(
            "  %s: no KafkaTopic in the namespace %s manages this topic"
                .formatted(topic, namespace));
      }
      for (JsonNode resource : resources) {
        annotate(topic, namespace, resource);
      }
    }
  }

  /**
   * One that somebody else has paused is left alone. The operator changes nothing for a resource
   * with strimzi.io/managed=false, or for the younger of two resources of one topic, whose status
   * has the reason ResourceConflict. Neither gets the condition ReconciliationPaused
   * (BatchingTopicController.updateStatusForSuccess, since Strimzi's pull request 10481 of August
   * 2024, and validateSingleManagingResource).
   */
  private void annotate(String topic, String namespace, JsonNode resource) throws IOException {
    String name = nameOf(resource);
    JsonNode annotations = resource.at("/metadata/annotations");
    String earlier = annotations.path(PAUSE).asString("");
    if (annotations.path("strimzi.io/managed").asString("").equals("false")) {
      run.operator.say(
          "  %s: KafkaTopic %s has strimzi.io/managed=false, so the operator reverts nothing for it"
              .formatted(topic, name));
    } else if (!earlier.equals("true")) {
      run.operator.say("  %s: KafkaTopic %s gets %s=true".formatted(topic, name, PAUSE));
      run.state().resources.remember(3, List.of(Notes.Line.of(topic, namespace, name, earlier)));
      change(namespace, name, PAUSE + "=true");
      if (!resource.at("/status/conditions").findValues("reason").stream()
          .map(each -> each.asString(""))
          .toList()
          .equals(List.of("ResourceConflict"))) {
        kubectl(
            namespace,
            "wait",
            "--for=condition=ReconciliationPaused",
            "--timeout=5m",
            KIND + "/" + name);
      }
    }
  }

  private static String nameOf(JsonNode resource) {
    return resource.at("/metadata/name").asString("");
  }

  void resume(Collection<String> topics, Attempts attempts) {
    for (Notes.Line line :
        Lists.those(run.state().resources.lines(), each -> topics.contains(each.topic()))) {
      attempts.make(() -> {
        resume(line);
        run.state().resources.forget(line::equals);
      });
    }
  }

  /** A resource that is gone, or whose annotation somebody else has changed, is left alone. */
  private void resume(Notes.Line line) throws IOException {
    String namespace = line.field(1);
    String name = line.field(2);
    String earlier = line.from(3).text();
    if (name.equals(BY_HAND)) {
      run.operator.say(
          "  %s: now remove the annotation %s that you gave its KafkaTopic."
              .formatted(line.topic(), PAUSE));
    } else if (resourcesIn(namespace)
        .valueStream()
        .filter(each -> nameOf(each).equals(name))
        .anyMatch(
            each -> each.at("/metadata/annotations").path(PAUSE).asString("").equals("true"))) {
      run.operator.say("  %s: KafkaTopic %s is reconciled again".formatted(line.topic(), name));
      change(namespace, name, PAUSE + (earlier.isEmpty() ? "-" : "=" + earlier));
    }
  }

  private JsonNode resourcesIn(String namespace) {
    try {
      return JsonMapper.shared()
          .readTree(kubectl(namespace, "get", KIND, "--output", "json"))
          .path("items");
    } catch (JacksonException e) {
      throw new Stop(
          "kubectl get has not printed JSON. Check that kubectl on the PATH works, and run this again.");
    }
  }

  private void change(String namespace, String name, String annotation) {
    run.log.add("change", "KafkaTopic %s/%s: annotates %s".formatted(namespace, name, annotation));
    kubectl(namespace, "annotate", "--overwrite", KIND + "/" + name, annotation);
  }

  private String kubectl(String namespace, String... words) {
    Outside.Output output;
    try {
      output =
          run.outside.kubectl(
              Stream.concat(Stream.of("--namespace", namespace), Stream.of(words)).toList());
    } catch (IOException e) {
      throw new Stop("kubectl cannot be run. Put it on the PATH, and run this again.");
    }
    if (output.status() == 0) {
      return output.out();
    }
    String said = output.err().toLowerCase(Locale.ROOT);
    String message = "kubectl " + words[0] + " failed.";
    if (said.contains("forbidden")) {
      message =
          "kubectl %s was denied access. It needs the rights get, list, watch and patch on kafkatopics in the namespace %s."
              .formatted(words[0], namespace);
    } else if (said.contains("timed out waiting for the condition")) {
      message =
          "Strimzi's Topic Operator has not confirmed the pause of %s. Check that the operator is running, and that the resource's label strimzi.io/cluster names this cluster. Then run this again."
              .formatted(words[words.length - 1]);
    }
    throw new Stop(message, output.err().lines().map(line -> "  " + line).toList());
  }
}
