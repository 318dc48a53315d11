import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.functions.FlatMapFunction;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.source.util.ratelimit.RateLimiterStrategy;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.RestartStrategyOptions;
import org.apache.flink.connector.base.DeliveryGuarantee;
import org.apache.flink.connector.datagen.source.DataGeneratorSource;
import org.apache.flink.connector.kafka.lineage.DefaultKafkaDatasetFacet;
import org.apache.flink.connector.kafka.lineage.DefaultKafkaDatasetIdentifier;
import org.apache.flink.connector.kafka.lineage.KafkaDatasetFacet;
import org.apache.flink.connector.kafka.lineage.KafkaDatasetFacetProvider;
import org.apache.flink.connector.kafka.sink.KafkaRecordSerializationSchema;
import org.apache.flink.connector.kafka.sink.KafkaSink;
import org.apache.flink.connector.kafka.sink.TransactionNamingStrategy;
import org.apache.flink.streaming.api.datastream.DataStream;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.Collector;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * A Flink job with two exactly-once Kafka sinks, one for each way of naming transactions. The
 * scenario lost-under-flink compiles it against Flink's jars, which the build does not have.
 *
 * <p>Each line of input has records, separated by tabs, which go into one checkpoint and so into
 * one transaction of each sink: KEY=VALUE, or KEY for a tombstone. The word PAUSE ends a batch, and
 * FAIL makes the job fail and restart from its last checkpoint. The job answers each line at once,
 * and ends with its input.
 */
public final class UpsertJob {
  private static final Queue<String> LINES = new ConcurrentLinkedQueue<>();
  private static final long CHECKPOINT_INTERVAL_MS = 2000;
  private static final long SEND_BATCH_MS = 500;
  private static final long SEND_BEFORE_FAILURE_MS = 3000;

  private UpsertJob() {}

  /** Takes the bootstrap servers. */
  public static void main(String[] arguments) throws Exception {
    Configuration settings = new Configuration();
    settings.set(RestartStrategyOptions.RESTART_STRATEGY, "fixed-delay");
    settings.set(RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_ATTEMPTS, 10);
    settings.set(RestartStrategyOptions.RESTART_STRATEGY_FIXED_DELAY_DELAY, Duration.ofSeconds(1));
    settings.setString("rest.bind-address", "127.0.0.1");
    settings.setString("jobmanager.bind-host", "127.0.0.1");
    settings.setString("taskmanager.bind-host", "127.0.0.1");
    StreamExecutionEnvironment flink =
        StreamExecutionEnvironment.createLocalEnvironment(1, settings);
    flink.enableCheckpointing(CHECKPOINT_INTERVAL_MS);
    DataGeneratorSource<Long> ticks =
        new DataGeneratorSource<>(
            tick -> tick, Long.MAX_VALUE, RateLimiterStrategy.perSecond(10), Types.LONG);
    DataStream<String> records =
        flink.fromSource(ticks, WatermarkStrategy.noWatermarks(), "ticks").flatMap(new NextLine());
    records.sinkTo(sink(arguments[0], "foo", TransactionNamingStrategy.POOLING));
    records.sinkTo(sink(arguments[0], "bar", TransactionNamingStrategy.INCREMENTING));
    flink.executeAsync("upserts");

    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      LINES.add(line);
      System.out.println("taken");
    }
    System.exit(0);
  }

  private static KafkaSink<String> sink(
      String bootstrapServers, String topic, TransactionNamingStrategy naming) {
    return KafkaSink.<String>builder()
        .setBootstrapServers(bootstrapServers)
        .setDeliveryGuarantee(DeliveryGuarantee.EXACTLY_ONCE)
        .setTransactionalIdPrefix(topic + "-sink")
        .setTransactionNamingStrategy(naming)
        .setProperty("transaction.timeout.ms", "600000")
        .setRecordSerializer(new ToTopic(topic))
        .build();
  }

  /** Makes a record of KEY=VALUE, and a tombstone of KEY. */
  private static final class ToTopic
      implements KafkaRecordSerializationSchema<String>, KafkaDatasetFacetProvider {
    private static final long serialVersionUID = 1;
    private final String topic;

    ToTopic(String topic) {
      this.topic = topic;
    }

    @Override
    public ProducerRecord<byte[], byte[]> serialize(
        String record, KafkaSinkContext context, Long timestamp) {
      String[] parts = record.split("=", 2);
      return new ProducerRecord<>(
          topic,
          parts[0].getBytes(StandardCharsets.UTF_8),
          parts.length == 1 ? null : parts[1].getBytes(StandardCharsets.UTF_8));
    }

    /** A sink with pooled ids must know its topics, to find the transactions to abort. */
    @Override
    public Optional<KafkaDatasetFacet> getKafkaDatasetFacet() {
      return Optional.of(
          new DefaultKafkaDatasetFacet(DefaultKafkaDatasetIdentifier.ofTopics(List.of(topic))));
    }
  }

  /** Emits the records of the next line of input, if there is one. */
  private static final class NextLine implements FlatMapFunction<Long, String> {
    private static final long serialVersionUID = 1;

    @Override
    public void flatMap(Long tick, Collector<String> out) throws InterruptedException {
      String line = LINES.poll();
      for (String record : line == null ? new String[0] : line.split("\t")) {
        if (record.equals("FAIL")) {
          Thread.sleep(SEND_BEFORE_FAILURE_MS);
          throw new IllegalStateException("failing on purpose");
        }
        if (record.equals("PAUSE")) {
          Thread.sleep(SEND_BATCH_MS);
        } else {
          out.collect(record);
        }
      }
    }
  }
}
