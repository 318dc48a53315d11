package org.logdiff.repair.writer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.logdiff.repair.writer.WriterRun.row;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.cli.row.Escaped;
import org.logdiff.cli.row.Message;
import org.logdiff.cli.row.Row;
import org.logdiff.live.ClientSettings;
import org.logdiff.repair.cluster.Clients;
import org.logdiff.samples.Effort;

/** The writer's races on one real broker. Each race is staged around the writer's first send. */
@Isolated
@Tag(Effort.EXTERNAL)
@Timeout(900)
class KeyWriterIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final Executable NOTHING = () -> {};
  private static final Properties CLIENT = new Properties();

  private static OneBroker broker;
  private static Admin admin;
  private static Clients clients;
  private static KafkaLeaders leaders;
  private static KafkaProducer<String, String> plain;
  private static KafkaProducer<String, String> transactional;

  @TempDir Path folder;
  private String topic;

  /** Nothing in the writer catches it, so the journal stays as a kill leaves it. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  @BeforeAll
  static void start(@TempDir Path home) throws Exception {
    broker = new OneBroker(home);
    String address = broker.address;
    CLIENT.put("bootstrap.servers", address);
    admin = Admin.create(CLIENT);
    plain = new KafkaProducer<>(CLIENT, new StringSerializer(), new StringSerializer());
    // The writer gets the application's settings, and must not fence its producer.
    CLIENT.put("transactional.id", "application");
    transactional = new KafkaProducer<>(CLIENT, new StringSerializer(), new StringSerializer());
    transactional.initTransactions();
    clients =
        new Clients(
            new ClientSettings(
                List.of(address), Map.of("transactional.id", "application"), List.of()));
    leaders = new KafkaLeaders(clients, PATIENCE);
  }

  @AfterAll
  static void stop() {
    leaders.close();
    clients.close();
    plain.close();
    transactional.close();
    admin.close();
    broker.close();
  }

  @Test
  void aRecordBetweenTheCheckAndTheWriteEndsUpAsTheLast() throws Exception {
    create(Map.of());
    write(
            () -> {
              send(plain, "gone", "new");
              send(plain, "live", null);
            },
            NOTHING)
        .ends(0, "a producer wrote gone at offset 1", "a producer wrote live at offset 2");
    assertEquals(Map.of("gone", "new"), store());
  }

  @Test
  void aRecordAfterTheWriteStaysTheLast() throws Exception {
    create(Map.of());
    write(() -> send(plain, "gone", "new"), () -> send(plain, "gone", "newer")).ends(0);
    assertEquals(Map.of("gone", "newer", "live", "saved"), store());
  }

  @ParameterizedTest
  @ValueSource(strings = {"CreateTime", "LogAppendTime"})
  void theRaceIsUndoneAfterAKill(String timestampType) throws Exception {
    create(Map.of("message.timestamp.type", timestampType));
    assertThrows(
        Killed.class,
        () ->
            write(
                () -> send(plain, "gone", "new"),
                () -> {
                  throw new Killed();
                }));
    assertEquals(Map.of("live", "saved"), store());
    write(NOTHING, NOTHING)
        .ends(0, "was interrupted", "a producer wrote gone", "already written: live");
    assertEquals(Map.of("gone", "new", "live", "saved"), store());
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void anOpenTransactionCountsIfItCommits(boolean isRace, boolean commits) throws Exception {
    create(Map.of());
    transactional.beginTransaction();
    if (isRace) {
      write(() -> send(transactional, "gone", "new"), NOTHING).ends(1, "is still open");
    } else {
      send(transactional, "gone", "new");
      write(NOTHING, NOTHING).ends(3, "open transaction: gone", "1 value written");
    }
    if (commits) {
      transactional.commitTransaction();
    } else {
      transactional.abortTransaction();
    }
    assertTrue(leaders.awaitStable(new TopicPartition(topic, 0), 2, PATIENCE));
    write(NOTHING, NOTHING).ends(0);
    assertEquals(
        commits ? Map.of("gone", "new", "live", "saved") : Map.of("live", "saved"), store());
  }

  @Test
  void aRecordGoesToItsOwnPartitionByteForByte() throws Exception {
    create(Map.of());
    byte[] bytes = new byte[256];
    IntStream.range(0, bytes.length).forEach(each -> bytes[each] = (byte) each);
    byte[] name = "größe".getBytes(UTF_8);
    Message message =
        new Message(
            Escaped.of(bytes),
            bytes,
            List.of(Message.header(name, bytes), Message.header(name, null)),
            1000);
    Message empty = new Message("", new byte[0], List.of(), 2000);
    List<Row> rows =
        List.of(
            new Row(topic, 0, 1, message),
            new Row(topic, 1, 0, message),
            new Row(topic, 1, 0, empty));
    WriterRun.of(leaders, folder, "write", rows).ends(0);
    List<String> read = new ArrayList<>();
    read(0, 1, (offset, each) -> read.add(new Row(topic, 0, 1, each).line()));
    read(1, 0, (offset, each) -> read.add(new Row(topic, 1, 0, each).line()));
    assertEquals(rows.stream().map(Row::line).toList(), read);
  }

  @Test
  void aTopicThatRejectsOldTimestampsGetsTheValue() throws Exception {
    create(Map.of("message.timestamp.before.max.ms", "3600000"));
    write(NOTHING, NOTHING).ends(0, "The present time replaces");
    assertEquals(Map.of("live", "saved"), store());
  }

  private void create(Map<String, String> settings) throws Exception {
    topic = "topic-" + UUID.randomUUID();
    admin.createTopics(List.of(new NewTopic(topic, 2, (short) 1).configs(settings))).all().get();
    send(plain, "gone", "old");
  }

  private void send(KafkaProducer<String, String> producer, String key, String value)
      throws Exception {
    producer.send(new ProducerRecord<>(topic, 0, key, value)).get();
  }

  private WriterRun write(Executable beforeSend, Executable afterSend) throws IOException {
    AtomicBoolean hasSent = new AtomicBoolean();
    Leaders raced =
        (Leaders)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Leaders.class},
                (proxy, method, arguments) -> {
                  boolean isFirstSend = method.getName().equals("send") && !hasSent.getAndSet(true);
                  (isFirstSend ? beforeSend : NOTHING).execute();
                  Object result = method.invoke(leaders, arguments);
                  (isFirstSend ? afterSend : NOTHING).execute();
                  return result;
                });
    return WriterRun.of(
        raced,
        folder,
        "write",
        List.of(row(topic, 1, "gone", null), row(topic, 1, "live", "saved")));
  }

  private void read(int number, long from, Leaders.Records into) throws IOException {
    TopicPartition partition = new TopicPartition(topic, number);
    IsolationLevel committed = IsolationLevel.READ_COMMITTED;
    leaders.read(partition, committed, from, leaders.endOffset(partition, committed), into);
  }

  private Map<String, String> store() throws IOException {
    Map<String, String> store = new HashMap<>();
    read(
        0,
        0,
        (offset, message) ->
            store.compute(
                message.key(),
                (key, was) -> message.value() == null ? null : new String(message.value(), UTF_8)));
    return store;
  }
}
