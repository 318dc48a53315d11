package org.logdiff.brokers.trial;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.brokers.application.Entities;
import org.logdiff.brokers.application.Shop;
import org.logdiff.brokers.cluster.Running;

/** Answers the script's questions from the application's model, and never from a proposal. */
final class Owner {
  private static final Pattern UNDECIDED_ROW =
      Pattern.compile("(?m)^\"?(k\\p{XDigit}{20})\"?,(\"\")?,");

  private final Shop shop;
  private final Path directory;
  private final boolean givesLists;
  private final StringBuilder heard = new StringBuilder();
  private Path answer;
  private boolean hasSentAgain;

  Owner(Shop shop, Path directory, boolean givesLists) {
    this.shop = shop;
    this.directory = directory;
    this.givesLists = givesLists;
  }

  /**
   * @param said what the script has printed since the last answer, up to its question
   * @throws IllegalStateException for any question that an owner should not get
   */
  String answer(String said) throws Exception {
    heard.append(said);
    String step = heard.substring(heard.lastIndexOf("\nStep "));
    if (step.contains("still in use")) {
      return Stream.of("service-", "sink-", "-app").anyMatch(step::contains) ? "some" : "none";
    }
    if (said.contains(Running.OFFER) || said.contains("Type yes to approve")) {
      return "yes";
    }
    if (answer != null && !hasSentAgain && said.contains(".resend.txt")) {
      hasSentAgain = true;
      sendAgain(named("\\.resend\\.txt"));
      return answer.toString();
    }
    if (answer != null || !said.contains("the filled table")) {
      throw new IllegalStateException("the owner does not expect this question");
    }

    Map<String, JsonNode> saved = new LinkedHashMap<>();
    for (String line : Files.readAllLines(named("\\.jsonl"))) {
      JsonNode key = new ObjectMapper().readTree(line);
      saved.put(key.path("id").asText(), key);
    }
    answer = givesLists ? exportKeys() : fill(named("\\.table-\\w+\\.csv"), saved);
    writeSomeAgain(saved.values());
    return answer.toString();
  }

  private Path named(String ending) {
    return Path.of(
        Pattern.compile("/\\S+" + ending)
            .matcher(heard)
            .results()
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("the script has named no file " + ending))
            .group());
  }

  /** As a database would export them: one file for each topic, in no order. */
  private Path exportKeys() throws IOException {
    Map<String, Set<String>> byTopic = new HashMap<>();
    shop.truth()
        .forEach((partition, values) ->
            byTopic
                .computeIfAbsent(partition.topic(), any -> new HashSet<>())
                .addAll(values.keySet()));
    Path lists = Files.createDirectory(directory.resolve("lists"));
    for (Map.Entry<String, Set<String>> topic : byTopic.entrySet()) {
      Files.writeString(
          lists.resolve(topic.getKey() + ".txt"), String.join("\n", topic.getValue()) + "\nEND\n");
    }
    return lists;
  }

  private Path fill(Path table, Map<String, JsonNode> saved) throws IOException {
    Map<TopicPartition, Map<String, String>> truth = shop.truth();
    return Files.writeString(
        directory.resolve("decisions.csv"),
        UNDECIDED_ROW
            .matcher(Files.readString(table))
            .replaceAll(row ->
                saved.containsKey(row.group(1))
                    ? "$1," + decision(saved.get(row.group(1)), truth) + ","
                    : "$0"));
  }

  private static String decision(JsonNode key, Map<TopicPartition, Map<String, String>> truth) {
    String value = truth.get(partitionOf(key)).get(bytesOf(key));
    if (value == null) {
      return "delete";
    }
    return key.path("replicas")
        .valueStream()
        .flatMap(replica -> Stream.concat(Stream.of(replica), replica.path("open").valueStream()))
        .filter(record -> record.at("/value/text").asText().equals(value))
        .map(record -> "keep " + record.path("offset").asLong())
        .findFirst()
        .orElse("keep");
  }

  /** The application outdates the decision on one key of each topic, while the script waits. */
  private void writeSomeAgain(Collection<JsonNode> saved) throws Exception {
    Map<String, String> lastOfTopic = new HashMap<>();
    saved.forEach(key -> lastOfTopic.put(key.path("topic").asText(), bytesOf(key)));
    shop.write(entities ->
        IntStream.rangeClosed(1, entities.values().lastKey())
            .filter(entity -> entities.key(entity).equals(lastOfTopic.get(entities.topic())))
            .mapToObj(entities::put)
            .toList());
  }

  /** Sends the current value of each listed key, in which a byte may be written in hex. */
  private void sendAgain(Path list) throws Exception {
    List<String> lines =
        Files.readAllLines(list).stream()
            .map(line ->
                Pattern.compile("\\\\x(\\p{XDigit}{2})")
                    .matcher(line)
                    .replaceAll(hex ->
                        Matcher.quoteReplacement(
                            Character.toString(Integer.parseInt(hex.group(1), 16)))))
            .toList();
    System.out.println("The application sends " + lines.size() + " keys again.");
    shop.write(entities ->
        entities.values().entrySet().stream()
            .filter(each ->
                lines.stream()
                    .anyMatch(line ->
                        line.startsWith(entities.topic())
                            && line.endsWith(entities.key(each.getKey()))))
            .map(each -> new Entities.Change(entities, each.getKey(), each.getValue()))
            .toList());
  }

  private static TopicPartition partitionOf(JsonNode key) {
    return new TopicPartition(key.path("topic").asText(), key.path("partition").asInt());
  }

  private static String bytesOf(JsonNode key) {
    return key.path("key").has("text")
        ? key.at("/key/text").asText()
        : new String(
            Base64.getDecoder().decode(key.at("/key/base64").asText()),
            StandardCharsets.ISO_8859_1);
  }
}
