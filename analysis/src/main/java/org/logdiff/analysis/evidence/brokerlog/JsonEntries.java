package org.logdiff.analysis.evidence.brokerlog;

import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * Streams the log entries out of JSON documents. A document is an entry, and so is each object or
 * array in an array: a hit of Elasticsearch, or Loki's pair of a time and a line.
 */
final class JsonEntries {
  private static final JsonFactory JSON = new JsonFactory();
  private static final Pattern TIME_FIELD =
      Pattern.compile(
          "(?i)[@_]*(time|timestamp|ts|date|datetime|timeMillis|REALTIME_TIMESTAMP|t|epochSecond)");
  private static final int MOST_TIME_CHARS = 40;

  /** An entry with more is a list of lines. */
  private static final int MOST_TEXTS = 100;

  /** Takes a text in which a message may be, with the times that its entry has beside it. */
  interface Texts {
    void take(long number, String text, List<LogTime> times) throws IOException;
  }

  private record Text(long number, String text) {}

  private static final class Entry {
    final List<Text> texts = new ArrayList<>();
    final List<LogTime> times = new ArrayList<>();
    String component;

    /** Of lines that matter even in unknown words; null for other loggers. */
    String logger;

    /** The message, if nothing in its own text shows that it matters. */
    Text otherMessage;
  }

  private final JsonParser parser;
  private final LongSupplier number;
  private final Texts sink;

  private JsonEntries(JsonParser parser, LongSupplier number, Texts sink) {
    this.parser = parser;
    this.number = number;
    this.sink = sink;
  }

  /**
   * @param number gives the line that was read last
   * @throws JacksonException after the entries before the error
   */
  static void read(Reader document, LongSupplier number, Texts sink) throws IOException {
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), document)) {
      JsonEntries entries = new JsonEntries(parser, number, sink);
      while (entries.beginsDocument()) {
        entries.readEntry();
      }
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  /** The pages of an answer can follow each other without a line break. */
  private boolean beginsDocument() {
    try {
      return parser.nextToken() != null && parser.currentToken().isStructStart();
    } catch (StreamReadException | StreamConstraintsException e) {
      return false; // plain text follows
    }
  }

  private void readEntry() throws IOException {
    Entry entry = new Entry();
    readValue("", entry);
    passOn(entry);
  }

  private void readValue(String field, Entry entry) throws IOException {
    switch (parser.currentToken()) {
      case START_OBJECT -> {
        for (String name = parser.nextName(); name != null; name = parser.nextName()) {
          parser.nextToken();
          readValue(name, entry);
        }
      }
      case START_ARRAY -> {
        while (parser.nextToken() != JsonToken.END_ARRAY) {
          if (parser.currentToken().isStructStart()) {
            readEntry();
          } else {
            readValue(field, entry);
          }
        }
      }
      default -> take(field, parser.getString(), entry);
    }
  }

  private void take(String field, String value, Entry entry) throws IOException {
    if (UnknownWording.isLogger(value)) {
      entry.logger = value;
    } else if (LogMessage.mayBeIn(value)) {
      entry.texts.add(new Text(number.getAsLong(), value));
      if (entry.texts.size() == MOST_TEXTS) {
        passOn(entry);
      }
    } else if (field.equals("message") || field.equals("msg")) {
      entry.otherMessage = new Text(number.getAsLong(), value);
    } else if (field.equals("component") || field.equals("kafka.log.component")) {
      // Filebeat's Kafka module moves the message's prefix there. A pod's label has no node id.
      entry.component = value.matches(".* .*\\d") ? value : entry.component;
    } else if (field.equals("nanoOfSecond") && !entry.times.isEmpty()) { // log4j2's JsonLayout
      LogTime second = entry.times.remove(entry.times.size() - 1);
      entry.times.add(new LogTime(second.ms() + parser.getValueAsLong() / 1_000_000, true));
    } else if (value.length() <= MOST_TIME_CHARS
        && entry.times.size() < MOST_TEXTS
        && (field.isEmpty() || TIME_FIELD.matcher(field).matches())) {
      entry.times.addAll(
          LogTime.allIn(
              parser.currentToken() == JsonToken.VALUE_NUMBER_FLOAT
                  ? "" + Math.round(parser.getDoubleValue() * 1000)
                  : value));
    }
  }

  /** An entry can have a message twice: alone, and within the original line. */
  private void passOn(Entry entry) throws IOException {
    if (entry.texts.isEmpty()
        && entry.otherMessage != null
        && (entry.logger != null || entry.component != null)) {
      entry.texts.add(entry.otherMessage);
    }
    List<String> passed = new ArrayList<>();
    entry.texts.sort(Comparator.comparingInt(each -> -each.text.length()));
    for (Text each : entry.texts) {
      if (passed.stream().noneMatch(longer -> longer.contains(each.text))) {
        passed.add(each.text);
        sink.take(
            each.number,
            (entry.component == null ? "" : "[" + entry.component + "] ")
                + each.text
                + (entry.logger == null ? "" : " (" + entry.logger + ")"),
            entry.times);
      }
    }
    entry.texts.clear();
  }
}
