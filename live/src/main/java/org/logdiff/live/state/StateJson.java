package org.logdiff.live.state;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.fetched.ObservedHistory;
import org.logdiff.analysis.evidence.fetched.ObservedPeriod;
import org.logdiff.analysis.report.Severity;
import org.logdiff.analysis.report.Verdict;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.ReportedTransactions;
import org.logdiff.live.state.PartitionState.Blockage;
import org.logdiff.live.state.PartitionState.CompactionDelay;
import org.logdiff.live.state.PartitionState.FetchedSize;
import org.logdiff.live.state.PartitionState.Presence;
import org.logdiff.live.state.StoredVerdict.Doubt;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * Version 1 of the state file, which docs/internals/state-file.md describes. Every later release
 * must read it, so the layout is written out here, and does not follow the names of any class. The
 * entries are arrays, since a file may have 100,000 partitions and is rewritten every minute.
 */
final class StateJson {
  static final String FORMAT = "logdiff-state";
  static final int VERSION = 1;

  private static final JsonFactory JSON =
      JsonFactory.builderWithJackson2Defaults()
          .disable(StreamWriteFeature.AUTO_CLOSE_CONTENT, StreamWriteFeature.AUTO_CLOSE_TARGET)
          .build();

  private final JsonParser in;

  /** Most partitions have the same few lists of nodes, and many have the same topic. */
  private final Map<List<Integer>, List<Integer>> nodeLists = new HashMap<>();

  private final Map<String, String> sharedTexts = new HashMap<>();

  private StateJson(JsonParser in) {
    this.in = in;
  }

  /** Writes all of the document but its end, which has the checksum. */
  static void writeUpToChecksum(ClusterState state, OutputStream stream) throws IOException {
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), stream)) {
      out.writeStartObject();
      out.writeStringProperty("format", FORMAT);
      out.writeNumberProperty("version", VERSION);
      out.writeStringProperty("clusterId", state.clusterId());
      out.writeObjectPropertyStart("unfinishedRuns");
      for (Map.Entry<String, Long> run : state.unfinishedRuns.entrySet()) {
        out.writeNumberProperty(run.getKey(), run.getValue());
      }
      out.writeEndObject();
      out.writeArrayPropertyStart("partitions");
      for (Map.Entry<TopicPartition, PartitionState> each : state.partitions.entrySet()) {
        out.writeRaw('\n');
        write(each.getKey(), each.getValue(), out);
      }
      out.writeEndArray();
      writeAdditions(state, out);
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  /** The first release stops reading before these fields, so it can still use the file. */
  private static void writeAdditions(ClusterState state, JsonGenerator out) {
    if (!state.watchTimesMs.isEmpty()) {
      out.writeRaw('\n');
      out.writeName("watchTimes");
      long[] timesMs = state.watchTimesMs.stream().mapToLong(Long::longValue).toArray();
      out.writeArray(timesMs, 0, timesMs.length);
    }
    writeEntries(
        "details",
        state.partitions.entrySet().stream().filter(each -> hasDetails(each.getValue())).toList(),
        each -> writeDetails(each.getKey(), each.getValue(), out),
        out);
    writeEntries(
        "times",
        state.partitions.entrySet().stream().filter(each -> hasTimes(each.getValue())).toList(),
        each -> writeTimes(each.getKey(), each.getValue(), out),
        out);
    writeEntries(
        "markers",
        state.partitions.entrySet().stream().filter(each -> hasMarkers(each.getValue())).toList(),
        each -> writeMarkers(each.getKey(), each.getValue(), out),
        out);
    writeEntries(
        "probable",
        state.partitions.entrySet().stream()
            .filter(each -> probable(each.getValue()).length > 0)
            .toList(),
        each -> writeProbable(each.getKey(), probable(each.getValue()), out),
        out);
    writeEntries(
        "lastSettings",
        state.partitions.entrySet().stream()
            .filter(each -> !each.getValue().lastSettings().equals(LastSettings.NONE))
            .toList(),
        each -> write(each.getKey(), each.getValue().lastSettings(), out),
        out);
    writeEntries(
        "uncompactedTopics",
        List.copyOf(state.uncompactedTopics.idsByName.entrySet()),
        each -> {
          out.writeString(each.getKey());
          out.writeString(each.getValue());
        },
        out);
    writeEntries("endedErrors", state.errorHistory.ended, each -> write(each, out), out);
    if (state.shownTopics.atMs != StoredVerdict.NEVER) {
      out.writeRaw('\n');
      out.writeArrayPropertyStart("shownTopics");
      out.writeNumber(state.shownTopics.atMs);
      out.writeArray(state.shownTopics.hashes, 0, state.shownTopics.hashes.length);
      out.writeEndArray();
    }
  }

  private interface Content<T> {
    void write(T entry);
  }

  /** A field with an array for each entry; nothing if there is no entry. */
  private static <T> void writeEntries(
      String field, List<T> entries, Content<T> content, JsonGenerator out) {
    if (entries.isEmpty()) {
      return;
    }
    out.writeArrayPropertyStart(field);
    for (T each : entries) {
      out.writeRaw('\n');
      out.writeStartArray();
      content.write(each);
      out.writeEndArray();
    }
    out.writeEndArray();
  }

  private static String[] probable(PartitionState state) {
    return state.verdict().findings().stream()
        .filter(StoredVerdict.StoredFindings::isProbable)
        .map(StoredVerdict.StoredFindings::fingerprint)
        .toArray(String[]::new);
  }

  private static void writeProbable(TopicPartition name, String[] fingerprints, JsonGenerator out) {
    out.writeString(name.topic());
    out.writeNumber(name.partition());
    out.writeArray(fingerprints, 0, fingerprints.length);
  }

  private static boolean hasMarkers(PartitionState state) {
    return !state.blockage().equals(Blockage.NONE)
        || state.verdict().findings().stream().anyMatch(each -> !each.aliases().isEmpty());
  }

  private static void writeMarkers(TopicPartition name, PartitionState state, JsonGenerator out) {
    out.writeString(name.topic());
    out.writeNumber(name.partition());
    out.writeStartArray();
    for (ReportedTransactions.Transaction each : state.blockage().stuck()) {
      out.writeStartArray();
      out.writeNumber(each.producerId());
      out.writeNumber(each.firstOffset());
      out.writeNumber(each.lastTimestampMs());
      write(each.openOn(), out);
      write(each.endedOn(), out);
      out.writeEndArray();
    }
    out.writeEndArray();
    out.writeNumber(state.blockage().releasedAtMs());
    for (StoredVerdict.StoredFindings each : state.verdict().findings()) {
      out.writeStartObject();
      for (Map.Entry<String, List<String>> alias : each.aliases().entrySet()) {
        out.writeName(alias.getKey());
        out.writeArray(alias.getValue().toArray(String[]::new), 0, alias.getValue().size());
      }
      out.writeEndObject();
    }
  }

  private static boolean hasTimes(PartitionState state) {
    return state.emptyAtMs() != StoredVerdict.NEVER
        || state.verdict().findings().stream()
            .anyMatch(each ->
                each.firstFoundAtMs() != each.foundAtMs()
                    || each.logGoneAtMs() != StoredVerdict.NEVER);
  }

  private static void writeTimes(TopicPartition name, PartitionState state, JsonGenerator out) {
    out.writeString(name.topic());
    out.writeNumber(name.partition());
    out.writeNumber(state.emptyAtMs());
    out.writeStartArray();
    for (StoredVerdict.StoredFindings each : state.verdict().findings()) {
      out.writeArray(new long[] {each.firstFoundAtMs(), each.logGoneAtMs()}, 0, 2);
    }
    out.writeEndArray();
  }

  private static void write(TopicPartition name, LastSettings settings, JsonGenerator out) {
    out.writeString(name.topic());
    out.writeNumber(name.partition());
    out.writeNumber(settings.deleteRetentionMs());
    out.writeBoolean(settings.isPaused());
    out.writeNumber(settings.unreadSinceMs());
  }

  private static void write(ErrorHistory.Ended errors, JsonGenerator out) {
    out.writeString(errors.partition().topic());
    out.writeNumber(errors.partition().partition());
    out.writeString(errors.id());
    out.writeString(errors.replica());
    out.writeNumber(errors.count());
    out.writeNumber(errors.firstFoundAtMs());
    out.writeNumber(errors.endedAtMs());
    out.writeBoolean(errors.isTopicDeleted());
  }

  private static boolean hasDetails(PartitionState state) {
    return state.presence() != Presence.COMPACTED
        || !state.delay().equals(CompactionDelay.NONE)
        || !state.size().equals(FetchedSize.UNKNOWN)
        || state.verdict().findings().stream()
            .anyMatch(each -> !each.symptoms().isEmpty() || each.doubt() != Doubt.NONE);
  }

  private static void writeDetails(TopicPartition name, PartitionState state, JsonGenerator out) {
    out.writeString(name.topic());
    out.writeNumber(name.partition());
    out.writeString(state.presence().name().toLowerCase(Locale.ROOT));
    out.writeNumber(state.delay().delayMs());
    out.writeNumber(state.delay().sinceMs());
    out.writeNumber(state.size().bytes());
    out.writeBoolean(state.size().isWhole());
    out.writeNumber(state.size().atMs());
    out.writeStartArray();
    for (StoredVerdict.StoredFindings each : state.verdict().findings()) {
      out.writeStartArray();
      out.writeString(each.doubt().name().toLowerCase(Locale.ROOT));
      out.writeStartArray();
      for (Symptoms.Key key : each.symptoms().keys()) {
        out.writeArray(new long[] {key.hash(), key.correctOffset(), key.wrongOffset()}, 0, 3);
      }
      out.writeEndArray();
      out.writeStartArray();
      for (Symptoms.Transaction stuck : each.symptoms().stuck()) {
        out.writeArray(
            new long[] {stuck.producerId(), stuck.firstOffset(), stuck.lastOffset()}, 0, 3);
      }
      out.writeEndArray();
      out.writeNumber(each.symptoms().newFromOffset());
      out.writeBoolean(each.symptoms().isComplete());
      out.writeEndArray();
    }
    out.writeEndArray();
  }

  private static void write(TopicPartition name, PartitionState state, JsonGenerator out) {
    out.writeStartArray();
    out.writeString(name.topic());
    out.writeNumber(name.partition());
    out.writeString(state.history().topicId());
    out.writeStartArray();
    for (ObservedPeriod period : state.history().periods()) {
      write(period, out);
    }
    out.writeEndArray();
    out.writeNumber(state.history().agreedAtMs());
    write(state.verdict(), out);
    if (state.openTransactions().isEmpty()) {
      out.writeNull();
    } else {
      out.writeStartArray();
      for (PartitionState.OpenSince open : state.openTransactions().get()) {
        out.writeArray(new long[] {open.producerId(), open.firstOffset(), open.sinceMs()}, 0, 3);
      }
      out.writeEndArray();
    }
    out.writeEndArray();
  }

  private static void write(ObservedPeriod period, JsonGenerator out) {
    out.writeStartArray();
    out.writeNumber(period.firstMs());
    out.writeNumber(period.lastMs());
    out.writeNumber(period.longestGapMs());
    out.writeNumber(period.leader());
    out.writeNumber(period.leaderEpoch());
    write(period.replicas(), out);
    write(period.isr(), out);
    out.writeNumber(period.deleteRetentionMs());
    out.writeBoolean(period.isPaused());
    out.writeNumber(period.highWatermark());
    out.writeBoolean(period.hasEarlierLeaderRun());
    out.writeEndArray();
  }

  private static void write(List<Integer> nodes, JsonGenerator out) {
    out.writeStartArray();
    for (int node : nodes) {
      out.writeNumber(node);
    }
    out.writeEndArray();
  }

  private static void write(StoredVerdict verdict, JsonGenerator out) {
    out.writeStartArray();
    out.writeNumber(verdict.triedAtMs());
    out.writeNumber(verdict.readAtMs());
    out.writeNumber(verdict.decidedAtMs());
    out.writeString(verdict.verdict().name().toLowerCase(Locale.ROOT));
    out.writeStartArray();
    for (StoredVerdict.StoredFindings finding : verdict.findings()) {
      out.writeStartArray();
      out.writeString(finding.id());
      out.writeString(finding.severity().name().toLowerCase(Locale.ROOT));
      out.writeString(finding.replica());
      out.writeNumber(finding.count());
      out.writeString(finding.fingerprint());
      out.writeArray(finding.members().toArray(String[]::new), 0, finding.members().size());
      out.writeNumber(finding.foundAtMs());
      out.writeEndArray();
    }
    out.writeEndArray();
    out.writeEndArray();
  }

  /**
   * The version that a file claims; empty if it does not begin like a state file.
   *
   * @throws tools.jackson.core.JacksonException if it is no JSON
   */
  static Optional<Integer> version(InputStream stream) throws IOException {
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), stream)) {
      return new StateJson(in).version();
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  private Optional<Integer> version() {
    boolean isState =
        in.nextToken() == JsonToken.START_OBJECT
            && "format".equals(in.nextName())
            && FORMAT.equals(in.nextStringValue())
            && "version".equals(in.nextName());
    return isState ? Optional.of((int) number()) : Optional.empty();
  }

  /**
   * Reads a file whose version and checksum are right.
   *
   * @throws tools.jackson.core.JacksonException if it does not have the layout
   */
  static ClusterState read(InputStream stream) throws IOException {
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), stream)) {
      try {
        return new StateJson(in).state();
      } catch (IllegalArgumentException e) {
        throw new StreamReadException(in, "an impossible value", e);
      }
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
  }

  private ClusterState state() {
    require(version().isPresent() && "clusterId".equals(in.nextName()));
    ClusterState state = new ClusterState(textOrNull());
    require("unfinishedRuns".equals(in.nextName()));
    next(JsonToken.START_OBJECT);
    for (String selection = in.nextName(); selection != null; selection = in.nextName()) {
      state.unfinishedRuns.put(selection, number());
    }
    require("partitions".equals(in.nextName()));
    next(JsonToken.START_ARRAY);
    while (startsEntry()) {
      TopicPartition name = new TopicPartition(shared(text()), (int) number());
      String topicId = shared(textOrNull());
      next(JsonToken.START_ARRAY);
      ObservedHistory history = new ObservedHistory(topicId, entries(this::period), number());
      StoredVerdict verdict = verdict();
      Optional<List<PartitionState.OpenSince>> open =
          in.nextToken() == JsonToken.VALUE_NULL
              ? Optional.empty()
              : Optional.of(
                  entries(() -> new PartitionState.OpenSince(number(), number(), number())));
      next(JsonToken.END_ARRAY);
      state.partitions.put(name, new PartitionState(history, verdict, open));
    }
    for (String field = in.nextName(); field != null; field = in.nextName()) {
      in.nextToken();
      switch (field) {
        case "watchTimes" -> {
          while (in.nextToken() == JsonToken.VALUE_NUMBER_INT) {
            state.watchTimesMs.add(in.getLongValue());
          }
        }
        case "details" -> {
          while (startsEntry()) {
            addDetails(state);
          }
        }
        case "times" -> {
          while (startsEntry()) {
            addTimes(state);
          }
        }
        case "markers" -> {
          while (startsEntry()) {
            addMarkers(state);
          }
        }
        case "probable" -> {
          while (startsEntry()) {
            addProbable(state);
          }
        }
        case "lastSettings" -> {
          while (startsEntry()) {
            addLastSettings(state);
          }
        }
        case "uncompactedTopics" -> {
          while (startsEntry()) {
            state.uncompactedTopics.idsByName.put(text(), textOrNull());
            next(JsonToken.END_ARRAY);
          }
        }
        case "endedErrors" -> state.errorHistory.ended.addAll(entries(this::endedErrors));
        case "shownTopics" -> {
          state.shownTopics =
              new ShownTopics(number(), integers().stream().mapToInt(Integer::intValue).toArray());
          next(JsonToken.END_ARRAY);
        }
        default -> in.skipChildren();
      }
    }
    return state;
  }

  private void addDetails(ClusterState state) {
    TopicPartition name = new TopicPartition(text(), (int) number());
    PartitionState plain = state.partitions.get(name);
    require(plain != null);
    PartitionState detailed =
        plain
            .with(Presence.valueOf(text().toUpperCase(Locale.ROOT)))
            .with(new CompactionDelay(number(), number()))
            .with(new FetchedSize(number(), flag(), number()));
    next(JsonToken.START_ARRAY);
    List<StoredVerdict.StoredFindings> findings = new ArrayList<>();
    for (StoredVerdict.StoredFindings each : plain.verdict().findings()) {
      next(JsonToken.START_ARRAY);
      Doubt doubt = Doubt.valueOf(text().toUpperCase(Locale.ROOT));
      next(JsonToken.START_ARRAY);
      List<Symptoms.Key> keys = entries(() -> new Symptoms.Key(number(), number(), number()));
      next(JsonToken.START_ARRAY);
      List<Symptoms.Transaction> stuck =
          entries(() -> new Symptoms.Transaction(number(), number(), number()));
      findings.add(each.with(new Symptoms(keys, stuck, number(), flag()), doubt));
      next(JsonToken.END_ARRAY);
    }
    next(JsonToken.END_ARRAY);
    next(JsonToken.END_ARRAY);
    state.partitions.put(name, detailed.with(plain.verdict().with(findings)));
  }

  private void addLastSettings(ClusterState state) {
    TopicPartition name = new TopicPartition(text(), (int) number());
    PartitionState plain = state.partitions.get(name);
    require(plain != null);
    state.partitions.put(name, plain.with(new LastSettings(number(), flag(), number())));
    next(JsonToken.END_ARRAY);
  }

  private void addTimes(ClusterState state) {
    TopicPartition name = new TopicPartition(text(), (int) number());
    PartitionState plain = state.partitions.get(name);
    require(plain != null);
    long emptyAtMs = number();
    next(JsonToken.START_ARRAY);
    List<long[]> timesMs = entries(() -> new long[] {number(), number()});
    next(JsonToken.END_ARRAY);
    List<StoredVerdict.StoredFindings> findings = plain.verdict().findings();
    require(timesMs.size() == findings.size());
    StoredVerdict verdict =
        plain
            .verdict()
            .withEach(each -> {
              long[] own = timesMs.get(findings.indexOf(each));
              return each.withTimes(own[0], own[1]);
            });
    state.partitions.put(name, plain.emptyAt(emptyAtMs).with(verdict));
  }

  private void addProbable(ClusterState state) {
    TopicPartition name = new TopicPartition(text(), (int) number());
    PartitionState plain = state.partitions.get(name);
    require(plain != null);
    List<String> fingerprints = texts();
    next(JsonToken.END_ARRAY);
    state.partitions.put(
        name,
        plain.with(
            plain
                .verdict()
                .withEach(each -> each.withProbable(fingerprints.contains(each.fingerprint())))));
  }

  private void addMarkers(ClusterState state) {
    TopicPartition name = new TopicPartition(text(), (int) number());
    PartitionState plain = state.partitions.get(name);
    require(plain != null);
    next(JsonToken.START_ARRAY);
    Blockage blockage =
        new Blockage(
            entries(() ->
                new ReportedTransactions.Transaction(
                    name, number(), number(), number(), nodes(), nodes())),
            number());
    Map<StoredVerdict.StoredFindings, Map<String, List<String>>> aliases = new HashMap<>();
    for (StoredVerdict.StoredFindings each : plain.verdict().findings()) {
      next(JsonToken.START_OBJECT);
      Map<String, List<String>> own = new TreeMap<>();
      for (String alias = in.nextName(); alias != null; alias = in.nextName()) {
        own.put(alias, texts());
      }
      aliases.put(each, own);
    }
    next(JsonToken.END_ARRAY);
    state.partitions.put(
        name,
        plain
            .with(blockage)
            .with(plain.verdict().withEach(each -> each.withAliases(aliases.get(each)))));
  }

  private ErrorHistory.Ended endedErrors() {
    return new ErrorHistory.Ended(
        new TopicPartition(text(), (int) number()),
        text(),
        textOrNull(),
        (int) number(),
        number(),
        number(),
        flag());
  }

  private ObservedPeriod period() {
    return new ObservedPeriod(
        number(),
        number(),
        number(),
        (int) number(),
        (int) number(),
        nodes(),
        nodes(),
        number(),
        flag(),
        number(),
        flag());
  }

  private StoredVerdict verdict() {
    next(JsonToken.START_ARRAY);
    long triedAtMs = number();
    long readAtMs = number();
    long decidedAtMs = number();
    Verdict verdict = Verdict.valueOf(text().toUpperCase(Locale.ROOT));
    next(JsonToken.START_ARRAY);
    List<StoredVerdict.StoredFindings> findings =
        entries(() ->
            new StoredVerdict.StoredFindings(
                shared(text()),
                Severity.valueOf(text().toUpperCase(Locale.ROOT)),
                shared(textOrNull()),
                (int) number(),
                text(),
                texts(),
                number()));
    next(JsonToken.END_ARRAY);
    return new StoredVerdict(triedAtMs, readAtMs, decidedAtMs, verdict, findings);
  }

  private interface Entry<T> {
    T read();
  }

  /** The rest of an array of arrays. */
  private <T> List<T> entries(Entry<T> entry) {
    List<T> entries = new ArrayList<>();
    while (startsEntry()) {
      entries.add(entry.read());
      next(JsonToken.END_ARRAY);
    }
    return List.copyOf(entries);
  }

  private boolean startsEntry() {
    JsonToken token = in.nextToken();
    require(token == JsonToken.START_ARRAY || token == JsonToken.END_ARRAY);
    return token == JsonToken.START_ARRAY;
  }

  private List<Integer> nodes() {
    return nodeLists.computeIfAbsent(integers(), List::copyOf);
  }

  private List<Integer> integers() {
    next(JsonToken.START_ARRAY);
    List<Integer> all = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      all.add(in.getIntValue());
    }
    return all;
  }

  private List<String> texts() {
    next(JsonToken.START_ARRAY);
    List<String> all = new ArrayList<>();
    while (in.nextToken() == JsonToken.VALUE_STRING) {
      all.add(in.getString());
    }
    require(in.currentToken() == JsonToken.END_ARRAY);
    return all;
  }

  private long number() {
    next(JsonToken.VALUE_NUMBER_INT);
    return in.getLongValue();
  }

  private boolean flag() {
    in.nextToken();
    return in.getBooleanValue();
  }

  private String text() {
    next(JsonToken.VALUE_STRING);
    return in.getString();
  }

  private String textOrNull() {
    JsonToken token = in.nextToken();
    require(token == JsonToken.VALUE_STRING || token == JsonToken.VALUE_NULL);
    return token == JsonToken.VALUE_NULL ? null : in.getString();
  }

  private String shared(String text) {
    return text == null ? null : sharedTexts.computeIfAbsent(text, same -> same);
  }

  private void next(JsonToken expected) {
    require(in.nextToken() == expected);
  }

  private void require(boolean isAsExpected) throws StreamReadException {
    if (!isAsExpected) {
      throw new StreamReadException(in, "not the layout of version " + VERSION);
    }
  }
}
