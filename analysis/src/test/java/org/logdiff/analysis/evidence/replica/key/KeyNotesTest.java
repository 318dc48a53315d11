package org.logdiff.analysis.evidence.replica.key;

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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.logdiff.analysis.evidence.replica.walk.WorkThreads;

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

  @ParameterizedTest
  @CsvSource({"false, 70368744177664", "false, -2", "true, 524288"})
  void leaveTheKeysToTheTableIfAnOffsetDoesNotFit(boolean isTransactional, long offset) {
    PagePool pool = new PagePool(AMPLE_BYTES);
    KeyTable table = new KeyTable(pool);
    KeyNotes notes = new KeyNotes(table, pool);
    NoteWriter writer = new NoteWriter(notes, TouchedKeyFilter.NONE);
    writer.write(hash(1), 0, 1, false, false, true);
    writer.flush();
    writer.enterBatch(1, 0, offset);
    writer.write(hash(2), offset, 1, isTransactional, false, true);
    writer.flush();
    assertFalse(notes.isKept());
    assertEquals(2, table.size());
  }

  /** A producer's id is the mask of the views in which its batches count. */
  private static final class ByProducerId implements RecordViews {
    @Override
    public int count() {
      return STATES;
    }

    @Override
    public long ofTransactional(long producerId, long baseOffset, long lastOffset) {
      return producerId;
    }

    @Override
    public long ofNonTransactional(long offset) {
      return -1;
    }

    @Override
    public long ofHolders(int holders, long offset) {
      return holders;
    }

    @Override
    public boolean wantsOnlyLacked() {
      return true;
    }

    @Override
    public long state(long offset, boolean isTombstone, int holders) {
      return KeyState.of(offset, isTombstone);
    }
  }

  /** The same of all keys whatever the order, so that each thread may say a part. */
  private void write(KeyNotes notes) throws IOException {
    WorkThreads.share(
        THREADS,
        THREADS,
        thread -> {
          Random random = new Random(thread);
          NoteWriter updates = new NoteWriter(notes, TouchedKeyFilter.NONE);
          for (int i = 0; i < CHANGES / THREADS; i++) {
            int key = random.nextInt(KEYS);
            long state = KeyState.of(random.nextInt(CHANGES), random.nextBoolean());
            int mask = random.nextInt(1 << STATES);
            boolean isTouched = key % 3 == 0 && random.nextInt(3) == 0;
            long offset = KeyState.offset(state);
            boolean isTransactional = i % 8 == 0;
            int producerId = random.nextInt(1 << STATES);
            if (isTransactional) {
              updates.enterBatch(producerId, offset / 2, offset);
            }
            updates.write(
                hash(key), offset, mask, isTransactional, KeyState.isTombstone(state), isTouched);
            note(hash(key), isTransactional ? mask & producerId : mask, isTouched, state);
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
    notes.forEach(new ByProducerId(), visitors);
    Map<KeyHash, List<Long>> all = new HashMap<>(parts.get(0));
    all.putAll(parts.get(1));
    assertEquals(parts.get(0).size() + parts.get(1).size(), all.size(), "each key once");
    return all;
  }

  private static List<Long> list(long[] states) {
    return java.util.Arrays.stream(states).boxed().toList();
  }
}
