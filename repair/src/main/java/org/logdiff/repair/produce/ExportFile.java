package org.logdiff.repair.produce;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.logdiff.cli.file.Unicode;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.NewerRecords;
import org.logdiff.repair.writer.TopicRules;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/** A file of {@code logdiff export} in JSON, which people may have edited or joined. */
record ExportFile(Path path) {
  private static final ObjectMapper JSON =
      JsonMapper.builder(
              JsonFactory.builder()
                  .streamReadConstraints(
                      StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build())
                  .build())
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  interface Listener {
    void accept(Exported record) throws IOException;
  }

  String place(long line) {
    return "line " + line + " of " + path;
  }

  /** Each line is decoded by itself, so that a refusal can name the line. */
  void forEach(Listener listener) throws IOException {
    require(Files.isRegularFile(path) && Files.isReadable(path), path + " is not a readable file");
    try (BufferedReader lines = Files.newBufferedReader(path, ISO_8859_1)) {
      long number = 1;
      for (String bytes = lines.readLine(); bytes != null; bytes = lines.readLine(), number++) {
        String place = place(number);
        String line = decode(bytes, place);
        if (!line.isBlank()) {
          listener.accept(parse(tree(line, place), number, place));
        }
      }
    }
  }

  /** In joined files, any line can begin with a byte-order mark. */
  private static String decode(String bytes, String place) {
    require(
        bytes.indexOf(0) < 0, place + " has zero bytes, as UTF-16 does. Save the file as UTF-8");
    try {
      return Unicode.strictUtf8(bytes.getBytes(ISO_8859_1));
    } catch (CharacterCodingException e) {
      throw new Stop(place + " is not UTF-8. Save the file as UTF-8.");
    }
  }

  private static JsonNode tree(String line, String place) {
    require(
        !line.stripLeading().startsWith("["),
        place
            + " begins a JSON array. Each record needs a line of its own, as jq -c '.[]' writes them");
    String problem =
        " is not a whole JSON object. Each record must be on one line, as jq -c writes it";
    try (JsonParser parser = JSON.createParser(line)) {
      JsonNode json = JSON.readTree(parser);
      require(json.isObject(), place + problem);
      problem =
          " goes on after its first record. If files were joined, put a line break between their records";
      require(parser.nextToken() == null, place + problem);
      return json;
    } catch (JacksonException e) {
      throw new Stop(place + problem + ".");
    }
  }

  private static Exported parse(JsonNode json, long line, String place) {
    String topic = field(json, "topic", JsonNode::isString, "a string", place).asString("");
    require(
        !TopicRules.isInternal(topic), topic + " is an internal topic, which only Kafka may write");
    int partition =
        field(
                json,
                "partition",
                each -> each.isInt() && each.asInt(0) >= 0,
                "a partition's number",
                place)
            .asInt(0);
    return new Exported(
        line,
        new TopicPartition(topic, partition),
        number(json, "offset", place),
        json.hasNonNull("leaderEpoch")
            ? field(json, "leaderEpoch", JsonNode::isInt, "a whole number", place).asInt(0)
            : NewerRecords.NO_EPOCH,
        json.hasNonNull("topicId")
            ? field(json, "topicId", JsonNode::isString, "a string", place).asString("")
            : null,
        Exported.unmarked(message(json, place)));
  }

  private static Message message(JsonNode json, String place) {
    long timestampMs = number(json, "timestamp", place);
    byte[] key = bytes(json, "key", place);
    byte[] value = bytes(json, "value", place);
    List<Header> headers = new ArrayList<>();
    for (JsonNode header : field(json, "headers", JsonNode::isArray, "an array", place)) {
      String inHeader = "a header in " + place;
      headers.add(
          new RecordHeader(
              field(header, "key", JsonNode::isString, "a string in UTF-8", inHeader).asString(""),
              bytes(header, "value", inHeader)));
    }
    return new Message(key == null ? null : Escaped.of(key), value, headers, timestampMs);
  }

  private static JsonNode field(
      JsonNode json, String name, Predicate<JsonNode> fits, String expected, String place) {
    if (!json.has(name)) {
      throw new Stop("%s lacks the field \"%s\".".formatted(place, name));
    } else if (!fits.test(json.get(name))) {
      throw new Stop("the field \"%s\" of %s is not %s.".formatted(name, place, expected));
    }
    return json.get(name);
  }

  private static long number(JsonNode json, String name, String place) {
    return field(json, name, each -> each.isInt() || each.isLong(), "a whole number", place)
        .asLong(0);
  }

  private static byte[] bytes(JsonNode json, String name, String place) {
    JsonNode field =
        field(
            json,
            name,
            each -> each.isNull() || each.isString() || each.path("base64").isString(),
            "a string, null or {\"base64\":\"...\"}",
            place);
    if (!field.isObject()) {
      return field.isNull() ? null : field.asString("").getBytes(UTF_8);
    }
    try {
      return Base64.getDecoder().decode(field.get("base64").asString(""));
    } catch (IllegalArgumentException e) {
      throw new Stop("the field \"%s\" of %s is not valid base64.".formatted(name, place));
    }
  }

  private static void require(boolean isMet, String problem) {
    if (!isMet) {
      throw new Stop(problem + ".");
    }
  }
}
