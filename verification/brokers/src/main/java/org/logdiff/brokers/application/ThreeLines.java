package org.logdiff.brokers.application;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;

/** A source connector whose source has three lines. It goes on after its stored offset. */
public final class ThreeLines extends SourceConnector {
  public static final String TOPIC = "lines";
  public static final int COUNT = 3;

  private static final String VERSION = "1";

  @Override
  public String version() {
    return VERSION;
  }

  @Override
  public void start(Map<String, String> settings) {}

  @Override
  public Class<? extends Task> taskClass() {
    return Reader.class;
  }

  @Override
  public List<Map<String, String>> taskConfigs(int maxTasks) {
    return List.of(Map.of());
  }

  @Override
  public void stop() {}

  @Override
  public ConfigDef config() {
    return new ConfigDef();
  }

  /** The connector's one task. */
  public static final class Reader extends SourceTask {
    private static final Map<String, String> SOURCE = Map.of("file", "lines.txt");
    private static final long IDLE_MS = 200;

    private long position;

    @Override
    public String version() {
      return VERSION;
    }

    @Override
    public void start(Map<String, String> settings) {
      Map<String, Object> stored = context.offsetStorageReader().offset(SOURCE);
      position = stored == null ? 0 : ((Number) stored.get("position")).longValue();
    }

    @Override
    public List<SourceRecord> poll() throws InterruptedException {
      Thread.sleep(IDLE_MS);
      List<SourceRecord> records = new ArrayList<>();
      while (position < COUNT) {
        position++;
        records.add(
            new SourceRecord(
                SOURCE,
                Map.of("position", position),
                TOPIC,
                Schema.STRING_SCHEMA,
                "line " + position));
      }
      return records;
    }

    @Override
    public void stop() {}
  }
}
