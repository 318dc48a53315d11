package org.logdiff.analysis.check.start;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.assess.Hazard;
import org.logdiff.format.KafkaUuid;
import org.logdiff.format.disk.ReadOnlyFile;

/**
 * {@code quorum-state}, with just the patience that a node has: one line of JSON. Source: {@code
 * FileQuorumStateStore}, {@code QuorumStateDataJsonConverter}, Kafka 4.4.0.
 */
final class QuorumStateFile {
  static final String NAME = "quorum-state";
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path file;

  private QuorumStateFile(Path file) {
    this.file = file;
  }

  /**
   * @param voters the node ids of a static quorum; none for a dynamic one
   */
  record State(int leaderEpoch, List<Integer> voters) {}

  /** Of epoch 0 if the file is not there. */
  static State read(Path file) throws IOException, LoadFailure {
    return ReadOnlyFile.describe(file) == null
        ? new State(0, List.of())
        : new QuorumStateFile(file).read();
  }

  private State read() throws IOException, LoadFailure {
    List<String> lines = BrokerTexts.lines(file, Hazard.Cause.QUORUM_STATE);
    require(!lines.isEmpty(), "it is empty");
    JsonNode state;
    try {
      state = JSON.readTree(lines.get(0));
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
