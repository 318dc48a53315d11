package org.logdiff.repair.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.cli.row.Message;
import org.logdiff.repair.writer.KeyWriter;
import org.logdiff.repair.writer.Leaders;
import org.logdiff.repair.writer.SequenceWriter;
import org.logdiff.repair.writer.TopicRules;

/** One partition with chosen offsets and leader epochs, into which exports are produced. */
public final class ListedLog implements Leaders {
  static final String TOPIC_ID = "lVzKJ03jT0uR7qbeNz_fTA";

  /** New records get offsets that are above those of the tests' files. */
  private static final long FIRST_NEW_OFFSET = 100;

  final List<Stored> records = new ArrayList<>();
  final List<String> said = new ArrayList<>();
  Map<String, String> settings = Map.of("cleanup.policy", "compact", "retention.ms", "1000");
  int leaderEpoch;
  boolean deletesNewKeys;
  boolean saysYes;
  boolean meansToUndo = true;

  /** As after DeleteRecords, until retention has removed the segment. */
  boolean isLookupEmpty;

  int questions;
  Runnable beforeSend = () -> {};
  Runnable afterSend = () -> {};
  private final Path journal;

  public ListedLog(Path journal) {
    this.journal = journal;
  }

  /**
   * @param undone null for none
   * @return the records that were appended meanwhile
   */
  public List<Message> produce(Path file, Path undone) throws IOException {
    int before = records.size();
    Replay replay = new Replay(file, Optional.ofNullable(undone), deletesNewKeys, said::add);
    try (SequenceWriter writer =
        new KeyWriter(this, journal, Duration.ZERO, Duration.ZERO, said::add, _ -> {})
            .sequences()) {
      said.add(replay.run(this, writer, Duration.ZERO, this::answer));
    }
    return records.stream().skip(before).map(Stored::message).toList();
  }

  private boolean answer(String question) {
    if (question.startsWith(Replay.UNDOING)) {
      return meansToUndo;
    }
    questions++;
    said.add(question);
    return saysYes;
  }

  static String text(Message message) {
    return message.key()
        + "="
        + (message.value() == null ? null : new String(message.value(), UTF_8));
  }

  long append(Message message) {
    long offset = Math.max(FIRST_NEW_OFFSET, endOffset(null, null));
    records.add(new Stored(offset, leaderEpoch, message));
    return offset;
  }

  @Override
  public Optional<TopicRules> describe(String topic) {
    return Optional.of(new TopicRules(TOPIC_ID, true, settings));
  }

  @Override
  public long logStartOffset(TopicPartition partition) {
    return 0;
  }

  @Override
  public OptionalLong offsetAt(TopicPartition partition, long timestampMs) {
    return records.stream()
        .filter(each -> !isLookupEmpty && each.message().timestampMs() >= timestampMs)
        .mapToLong(Stored::offset)
        .findFirst();
  }

  @Override
  public long endOffset(TopicPartition partition, IsolationLevel isolation) {
    return records.isEmpty() ? 0 : records.getLast().offset() + 1;
  }

  @Override
  public boolean awaitStable(TopicPartition partition, long offset, Duration patience) {
    return true;
  }

  @Override
  public void readAll(
      TopicPartition partition,
      IsolationLevel isolation,
      long from,
      long to,
      Consumer<Stored> into) {
    records.stream().filter(each -> each.offset() >= from && each.offset() < to).forEach(into);
  }

  @Override
  public Sent send(TopicPartition partition, List<Message> messages) {
    beforeSend.run();
    Sent sent = new Sent(messages.stream().map(this::append).toList(), Optional.empty());
    afterSend.run();
    return sent;
  }

  @Override
  public void close() {}
}
