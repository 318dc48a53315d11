package org.logdiff.cli.decide;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.advice.repair.BadInput;
import org.logdiff.analysis.advice.repair.SavedKey;
import org.logdiff.analysis.advice.repair.SavedKey.Version;
import org.logdiff.analysis.advice.repair.SavedKeys;
import org.logdiff.analysis.advice.repair.ScratchKeys;
import org.logdiff.cli.file.ScratchFile;
import org.logdiff.cli.output.decode.ConnectJson;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordHeader;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** Reads the file of {@code --disputed-keys}, of this release or an earlier one, line by line. */
public final class SavedFile implements SavedKeys {
  private static final ObjectMapper JSON =
      new JsonMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
              .build());

  private final TextFile file;
  private final int size;
  private final ScratchKeys keys = new ScratchKeys(ScratchFile.next());

  public SavedFile(Path path) throws IOException {
    file = TextFile.of(path);
    if (file.strayLine().isPresent()) {
      throw new BadInput(
          path,
          file.strayLine().getAsLong(),
          "the file is not in UTF-8 any more. Give it as logdiff wrote it.");
    }
    try (BufferedReader lines = file.open()) {
      int number = 0;
      long lineNumber = 0;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        lineNumber++;
        if (!line.isBlank()) {
          keys.add(parse(line, lineNumber, number++));
        }
      }
      size = number;
    }
  }

  @Override
  public Path path() {
    return file.path();
  }

  @Override
  public int size() {
    return size;
  }

  @Override
  public void forEach(Listener listener) throws IOException {
    keys.forEach(any -> true, listener);
  }

  @Override
  public void forEachOf(String topic, Listener listener) throws IOException {
    keys.forEach(topic::equals, listener);
  }

  private SavedKey parse(String line, long lineNumber, int number) throws BadInput {
    try {
      SavedKey key = key(JSON.readTree(line), number);
      // Earlier releases had no end offset, and also saved keys on which the logs agree.
      if (key.endOffset() != Long.MAX_VALUE
          && key.versions().stream().allMatch(each -> each.value().isEmpty())) {
        throw new BadInput(
            path(), lineNumber, "no replica has a value of this key, so the value was not saved.");
      }
      return key;
    } catch (JacksonException | IllegalArgumentException e) {
      throw new BadInput(
          path(),
          lineNumber,
          "this is not a whole line of --disputed-keys. Give the file as logdiff wrote it.");
    }
  }

  private static SavedKey key(JsonNode line, int number) {
    List<Version> versions = new ArrayList<>();
    for (JsonNode replica : line.required("replicas")) {
      versions.add(version(replica, replica, false));
      replica.path("open").forEach(open -> versions.add(version(replica, open, true)));
    }
    String topic = line.required("topic").asString("");
    if (!TopicPartition.isLegalTopic(topic) || !line.path("partition").isInt()) {
      throw new IllegalArgumentException("no partition");
    }
    Bytes key = bytes(line.required("key"));
    JsonNode proposal = line.path("proposal");
    return new SavedKey(
        number,
        topic,
        line.get("partition").asInt(0),
        line.path("topicId").stringValue(null),
        key,
        readable(line.path("decodedKey"), line.get("key")),
        line.path("endOffset").asLong(Long.MAX_VALUE),
        versions,
        proposal.isObject()
            ? OptionalLong.of(proposal.required("offset").asLong(SavedKey.NONE))
            : OptionalLong.empty(),
        proposal.path("proven").asBoolean(false),
        proposal.path("stated").asBoolean(false));
  }

  private static Version version(JsonNode replica, JsonNode record, boolean isOpen) {
    List<RecordHeader> headers = new ArrayList<>();
    for (JsonNode header : record.path("headers")) {
      headers.add(new RecordHeader(bytes(header.required("key")), valueOf(header)));
    }
    Optional<Bytes> value = valueOf(record);
    return new Version(
        replica.required("replica").asString(""),
        replica.path("nodeId").asInt(SavedKey.NONE),
        isOpen,
        record.required("offset").asLong(SavedKey.NONE),
        record.path("timestampMs").asLong(Message.NOW),
        value,
        value.isEmpty() ? "" : readable(record.path("decodedValue"), record.get("value")),
        record.has("headers") ? Optional.of(headers) : Optional.empty(),
        Optional.ofNullable(record.get("outdated")).map(each -> each.asBoolean(false)));
  }

  private static Optional<Bytes> valueOf(JsonNode owner) {
    return Optional.of(owner.required("value"))
        .filter(value -> !value.isNull())
        .map(SavedFile::bytes);
  }

  private static Bytes bytes(JsonNode node) {
    return node.path("text").isString()
        ? Bytes.ofUtf8(node.get("text").stringValue(null))
        : Bytes.copyOf(Base64.getDecoder().decode(node.required("base64").asString("")));
  }

  private static String readable(JsonNode decoded, JsonNode stored) {
    if (decoded.isString()) {
      return decoded.stringValue(null);
    }
    return stored.has("text")
        ? ConnectJson.withoutSchema(stored.get("text").asString(""))
        : Escaped.of(bytes(stored).toArray());
  }
}
