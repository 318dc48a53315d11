package org.logdiff.analysis.replica.key;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.replica.walk.WorkThreads;

class KeyNotesTest {
  private static final int STATES = 3;
  private static final int THREADS = 3;
  private static final int KEYS = 5_000;
  private static final int CHANGES = 60_000;
  private static final long AMPLE_BYTES = 64 << 20;

  private final Set<KeyHash> added = new HashSet<>();
  private final Map<KeyHash, long[]> highest = new HashMap<>();

  private static KeyHash hash(int key) {
    byte[] bytes = ("key-" + key).getBytes(StandardCharsets.UTF_8);
    return KeyHash.of(bytes, 0, bytes.length);
  }

  @Test
  void sumUpWhatSeveralThreadsSaid() throws IOException {
    KeyTable table = new KeyTable(new PagePool(AMPLE_BYTES));
    KeyNotes notes = new KeyNotes(table, new PagePool(AMPLE_BYTES));
    write(notes);
    assertTrue(notes.isKept() && table.isEmpty());
    Map<KeyHash, List<Long>> expected = new HashMap<>();
    added.forEach(key -> expected.put(key, list(highest.getOrDefault(key, new long[STATES]))));
    assertEquals(expected, content(notes));
  }

  /** From none at all to most of what is said. */
  @ParameterizedTest
  @ValueSource(longs = {1, 1 << 20, 3 << 20, 5 << 20})
  void leaveAddedKeysToTheTableIfThereIsTooMuch(long budgetBytes) throws IOException {
    PagePool pool = new PagePool(budgetBytes);
    KeyTable table = new KeyTable(pool);
    KeyNotes notes = new KeyNotes(table, pool);
    write(notes);
    assertFalse(notes.isKept());
    Set<KeyHash> expected = new HashSet<>(added);
    expected.removeIf(key -> !table.range().contains(key));
    Set<KeyHash> inTable = new HashSet<>();
    table.forEach((key, states) -> inTable.add(key));
    assertEquals(expected, inTable);
    notes.restart();
    assertTrue(notes.isKept());
    assertEquals(0, notes.added());
  }

  /** The same of all keys whatever the order, so that each thread may say a part. */
  private void write(KeyNotes notes) throws IOException {
    WorkThreads.share(
        THREADS,
        THREADS,
        thread -> {
          Random random = new Random(thread);
          KeyUpdates updates = new KeyUpdates(notes);
          for (int i = 0; i < CHANGES / THREADS; i++) {
            int key = random.nextInt(KEYS);
            long state = KeyState.of(random.nextInt(CHANGES), random.nextBoolean());
            int mask = random.nextInt(1 << STATES);
            boolean isTouched = key % 3 == 0 && random.nextInt(3) == 0;
            if (mask > 0 && random.nextBoolean()) {
              updates.raise(hash(key), mask, state);
              isTouched = false;
            } else {
              updates.met(hash(key), mask, isTouched, state);
            }
            note(hash(key), mask, isTouched, state);
          }
          updates.flush();
        });
  }

  private synchronized void note(KeyHash key, int mask, boolean isTouched, long state) {
    if (isTouched) {
      added.add(key);
    }
    long[] states = highest.computeIfAbsent(key, k -> new long[STATES]);
    for (int i = 0; i < STATES; i++) {
      states[i] = (mask & 1 << i) != 0 ? Math.max(states[i], state) : states[i];
    }
  }

  private static Map<KeyHash, List<Long>> content(KeyNotes notes) throws IOException {
    List<Map<KeyHash, List<Long>>> parts =
        Stream.generate(() -> (Map<KeyHash, List<Long>>) new HashMap<KeyHash, List<Long>>())
            .limit(2)
            .toList();
    List<KeyTable.Visitor> visitors = new ArrayList<>();
    parts.forEach(part -> visitors.add((key, states) -> part.put(key, list(states))));
    notes.forEach(STATES, (replicas, offset) -> replicas, visitors);
    Map<KeyHash, List<Long>> all = new HashMap<>(parts.get(0));
    all.putAll(parts.get(1));
    assertEquals(parts.get(0).size() + parts.get(1).size(), all.size(), "each key once");
    return all;
  }

  private static List<Long> list(long[] states) {
    return java.util.Arrays.stream(states).boxed().toList();
  }
}
