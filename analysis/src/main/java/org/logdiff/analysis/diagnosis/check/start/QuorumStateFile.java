package org.logdiff.analysis.diagnosis.check.start;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.disk.EvidenceView;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NumericNode;
import tools.jackson.databind.node.ObjectNode;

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
    try (JsonParser parser =
        new JsonFactory().createParser(ObjectReadContext.empty(), lines.get(0))) {
      state = tree(parser, parser.nextToken());
    } catch (JacksonException e) {
      throw new LoadFailure(Hazard.Cause.QUORUM_STATE, file, "its first line is not JSON");
    }
    require(state.has("data_version"), "it has no data_version");
    // Kafka reads it as a short, and takes anything but a number for 0.
    short version =
        state.get("data_version") instanceof NumericNode number
            ? number.numberValue().shortValue()
            : 0;
    require(version == 0 || version == 1, "its data_version is " + version);
    for (String name : List.of("leaderId", "leaderEpoch", "votedId")) {
      number(state, name);
    }
    int epoch = (int) number(state, "leaderEpoch");
    if (version == 1) {
      require(
          KafkaUuid.parse(state.path("votedDirectoryId").asString("")).isPresent(),
          "it has no valid votedDirectoryId");
      return new State(epoch, List.of());
    }
    number(state, "appliedOffset");
    require(state.path("clusterId").isString(), "it has no clusterId");
    require(state.path("currentVoters").isArray(), "it has no currentVoters");
    List<Integer> voters = new ArrayList<>();
    for (JsonNode voter : state.get("currentVoters")) {
      voters.add((int) number(voter, "voterId"));
    }
    return new State(epoch, voters);
  }

  /** As {@code ObjectMapper.readTree}, whose setup is too slow for a comparison of small logs. */
  private static JsonNode tree(JsonParser parser, JsonToken first) {
    JsonNodeFactory nodes = JsonNodeFactory.instance;
    if (first == JsonToken.START_OBJECT) {
      ObjectNode object = nodes.objectNode();
      for (String name = parser.nextName(); name != null; name = parser.nextName()) {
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
    return first == JsonToken.VALUE_STRING
        ? nodes.stringNode(parser.getString())
        : nodes.nullNode();
  }

  private long number(JsonNode object, String name) throws LoadFailure {
    JsonNode field = object.path(name);
    require(field.isIntegralNumber(), "it has no number for " + name);
    return field.numberValue().longValue();
  }

  private void require(boolean holds, String seen) throws LoadFailure {
    if (!holds) {
      throw new LoadFailure(Hazard.Cause.QUORUM_STATE, file, seen);
    }
  }
}
