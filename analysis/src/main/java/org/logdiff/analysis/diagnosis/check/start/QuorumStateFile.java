package org.logdiff.analysis.diagnosis.check.start;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.disk.EvidenceView;

/**
 * Parses {@code quorum-state} exactly as a node does, as one line of JSON. Source: {@code
 * FileQuorumStateStore}, {@code QuorumStateDataJsonConverter}, Kafka 4.4.0.
 */
final class QuorumStateFile {
  static final String NAME = "quorum-state";

  private final EvidenceView view;
  private final Path file;

  private QuorumStateFile(EvidenceView view, Path file) {
    this.view = view;
    this.file = file;
  }

  /**
   * @param voters the node ids of a static quorum; none for a dynamic one
   */
  record State(int leaderEpoch, List<Integer> voters) {}

  /** Of epoch 0 if the file is not there. */
  static State read(EvidenceView view, Path file) throws IOException, LoadFailure {
    return view.describe(file) == null
        ? new State(0, List.of())
        : new QuorumStateFile(view, file).read();
  }

  private State read() throws IOException, LoadFailure {
    List<String> lines = BrokerTexts.lines(view, file, Hazard.Cause.QUORUM_STATE);
    require(!lines.isEmpty(), "it is empty");
    JsonNode state;
    try (JsonParser parser = new JsonFactory().createParser(lines.get(0))) {
      state = tree(parser, parser.nextToken());
    } catch (JacksonException e) {
      throw new LoadFailure(Hazard.Cause.QUORUM_STATE, file, "its first line is not JSON");
    }
    require(state.has("data_version"), "it has no data_version");
    short version = state.get("data_version").shortValue();
    require(version == 0 || version == 1, "its data_version is " + version);
    for (String name : List.of("leaderId", "leaderEpoch", "votedId")) {
      number(state, name);
    }
    int epoch = (int) number(state, "leaderEpoch");
    if (version == 1) {
      require(
          KafkaUuid.parse(state.path("votedDirectoryId").asText()).isPresent(),
          "it has no valid votedDirectoryId");
      return new State(epoch, List.of());
    }
    number(state, "appliedOffset");
    require(state.path("clusterId").isTextual(), "it has no clusterId");
    require(state.path("currentVoters").isArray(), "it has no currentVoters");
    List<Integer> voters = new ArrayList<>();
    for (JsonNode voter : state.get("currentVoters")) {
      voters.add((int) number(voter, "voterId"));
    }
    return new State(epoch, voters);
  }

  /** As {@code ObjectMapper.readTree}, whose setup is too slow for a comparison of small logs. */
  private static JsonNode tree(JsonParser parser, JsonToken first) throws IOException {
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    if (first == JsonToken.START_OBJECT) {
      ObjectNode object = nodes.objectNode();
      for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
        object.set(name, tree(parser, parser.nextToken()));
      }
      return object;
    }
    if (first == JsonToken.START_ARRAY) {
      ArrayNode array = nodes.arrayNode();
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        array.add(tree(parser, parser.currentToken()));
      }
      return array;
    }
    if (first == JsonToken.VALUE_NUMBER_INT) {
      return nodes.numberNode(parser.getBigIntegerValue());
    }
    return first == JsonToken.VALUE_STRING ? nodes.textNode(parser.getText()) : nodes.nullNode();
  }

  private long number(JsonNode object, String name) throws LoadFailure {
    JsonNode field = object.path(name);
    require(field.isIntegralNumber(), "it has no number for " + name);
    return field.asLong();
  }

  private void require(boolean holds, String seen) throws LoadFailure {
    if (!holds) {
      throw new LoadFailure(Hazard.Cause.QUORUM_STATE, file, seen);
    }
  }
}
