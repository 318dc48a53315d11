package org.logdiff.analysis.advice.repair;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.logdiff.analysis.evidence.replica.key.ClientHashes;
import org.logdiff.format.Bytes;

class AddedPartitionsTest {
  private static final int PARTITIONS = 6;

  /**
   * The counts under which the keys were written in turn, where 0 stands for a custom partitioner,
   * and the count at the topic's creation, where 0 stands for unknown.
   */
  @ParameterizedTest
  @CsvSource({
    "0, 0, 0, false",
    "6, 6, 0, false",
    "1, 1, 0, true",
    "4, 4, 0, true",
    "4, 6, 0, true",
    "1, 1, 6, false",
    "4, 6, 4, true"
  })
  void manyKeysOfPartitionZeroDoNotMakeATopicLookGrown(
      int first, int later, int created, boolean isGrown) throws IOException {
    List<SavedKey> keys = new ArrayList<>();
    Map<String, ScopedPartition> scope = new HashMap<>();
    for (int i = 0; i < 3000; i++) {
      Bytes key = Bytes.ofUtf8("key-" + i);
      int count = i < 1500 ? first : later;
      int partition = count == 0 ? i % PARTITIONS : (int) (ClientHashes.java(key) % count);
      keys.add(
          new SavedKey(
              i,
              "foo",
              partition,
              null,
              key,
              "",
              0,
              List.of(),
              OptionalLong.empty(),
              false,
              false));
      scope.put(
          "foo-" + partition,
          new ScopedPartition(
              "foo",
              partition,
              0,
              Set.of(),
              1,
              PARTITIONS,
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              created));
    }
    keys.sort(Comparator.comparingInt(SavedKey::partition));
    Decisions decisions =
        new Decisions(
            new Listed(Path.of("keys"), keys), scope, new AnswerStore(keys.size(), new byte[0]));
    assertEquals(isGrown, AddedPartitions.grownTopics(decisions).contains("foo"));
  }

  private record Listed(Path path, List<SavedKey> keys) implements SavedKeys {
    @Override
    public int size() {
      return keys.size();
    }

    @Override
    public void forEach(SavedKeys.Listener listener) throws IOException {
      for (SavedKey key : keys) {
        listener.accept(key);
      }
    }
  }
}
