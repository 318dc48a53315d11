package org.logdiff.brokers.application;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/**
 * What an application knows to be in one partition. Entities are created, updated and deleted for
 * good. In keys and values, each character stands for one byte.
 *
 * @param values by the entity's number
 */
public record Entities(
    String topic, int number, boolean hasBinaryKeys, NavigableMap<Integer, String> values) {
  /** The number of a running total, which every round of traffic writes. */
  public static final int TOTAL = 0;

  /** Ordinary traffic never changes the entities from 1 to this number. */
  public static final int LAST_CONSTANT = 10;

  private static final int COUNT = 100;
  private static final int UPDATES_PER_ROUND = 20;

  /** One record; the value is null for a tombstone. */
  public record Change(Entities entities, int entity, String value) {
    void apply() {
      entities.values.compute(entity, (same, earlier) -> value);
    }
  }

  public TopicPartition partition() {
    return new TopicPartition(topic, number);
  }

  /** A binary key has a line break and a zero byte, and is not valid UTF-8. */
  public String key(int entity) {
    if (!hasBinaryKeys) {
      return topic + "/" + number + "/" + entity;
    }
    ByteBuffer key = ByteBuffer.allocate(9).putInt(0xff0a002c).put((byte) number).putInt(entity);
    return new String(key.array(), StandardCharsets.ISO_8859_1);
  }

  public Map<String, String> byKey() {
    Map<String, String> byKey = new TreeMap<>();
    values.forEach((entity, value) -> byKey.put(key(entity), value));
    return byKey;
  }

  /** Gives the entity a value that it has never had. */
  public Change put(int entity) {
    return new Change(this, entity, "v-" + UUID.randomUUID());
  }

  public Change delete(int entity) {
    return new Change(this, entity, null);
  }

  /** One round of ordinary traffic. The youngest entity stays, so no number is used twice. */
  List<Change> round(Random random) {
    if (values.isEmpty()) {
      return IntStream.range(TOTAL, COUNT).mapToObj(this::put).toList();
    }
    List<Integer> changing = new ArrayList<>(values.tailMap(LAST_CONSTANT, false).keySet());
    Collections.shuffle(changing, random);
    List<Change> changes = new ArrayList<>(List.of(put(TOTAL), put(values.lastKey() + 1)));
    changes.add(delete(changing.remove(0)));
    changing.stream().limit(UPDATES_PER_ROUND).map(this::put).forEach(changes::add);
    return changes;
  }
}
