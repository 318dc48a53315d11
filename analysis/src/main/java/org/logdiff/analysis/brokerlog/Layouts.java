package org.logdiff.analysis.brokerlog;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the message and its time in a line of any layout, also in JSON from a log store. */
final class Layouts {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Pattern TIME_FIELD =
      Pattern.compile("(?i)[@_]*(time|timestamp|ts|date|datetime|timeMillis|REALTIME_TIMESTAMP|t)");

  /** Docker wraps a line in JSON, and that line may be JSON itself. */
  private static final int MOST_NESTING = 3;

  /**
   * @param time null if the line has none
   */
  record Found(LogMessage message, LogTime time) {}

  private Layouts() {}

  static Optional<Found> read(String line) {
    return LogMessage.mayBeIn(line) ? read(line, 0) : Optional.empty();
  }

  private static Optional<Found> read(String line, int nesting) {
    int brace = line.indexOf("{\"");
    brace = brace < 0 ? line.indexOf("{ \"") : brace;
    if (brace >= 0 && nesting < MOST_NESTING) {
      try {
        JsonNode object = JSON.readTree(line.substring(brace));
        Optional<Found> found =
            texts(object)
                .filter(LogMessage::mayBeIn)
                .flatMap(text -> read(text, nesting + 1).stream())
                .findFirst();
        if (found.isPresent()) {
          List<LogTime> times = new ArrayList<>();
          Optional.ofNullable(found.get().time()).ifPresent(times::add);
          addTimes(object, times);
          LogTime.in(line.substring(0, brace)).ifPresent(times::add);
          return Optional.of(new Found(found.get().message(), LogTime.best(times).orElse(null)));
        }
      } catch (JsonProcessingException e) {
        // It is read as plain text.
      }
    }
    return LogMessage.in(line)
        .map(
            message ->
                new Found(
                    message,
                    LogTime.in(line.substring(0, message.start()))
                        .or(
                            () ->
                                message.pattern().hasNumbersLikeTimes()
                                    ? Optional.empty()
                                    : LogTime.in(line.substring(message.start())))
                        .orElse(null)));
  }

  private static Stream<String> texts(JsonNode node) {
    return node.isTextual()
        ? Stream.of(node.textValue())
        : node.valueStream().flatMap(Layouts::texts);
  }

  private static void addTimes(JsonNode node, List<LogTime> times) {
    if (node.path("epochSecond").isNumber()) { // log4j2's JsonLayout
      times.add(
          new LogTime(
              node.path("epochSecond").longValue() * 1000
                  + node.path("nanoOfSecond").longValue() / 1_000_000,
              true));
    }
    for (Map.Entry<String, JsonNode> field : node.properties()) {
      JsonNode value = field.getValue();
      if (value.isValueNode() && TIME_FIELD.matcher(field.getKey()).matches()) {
        LogTime.in(
                value.isFloatingPointNumber()
                    ? "" + Math.round(value.doubleValue() * 1000)
                    : value.asText())
            .ifPresent(times::add);
      }
    }
    node.forEach(child -> addTimes(child, times));
  }
}
