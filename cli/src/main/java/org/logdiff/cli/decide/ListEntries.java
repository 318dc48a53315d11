package org.logdiff.cli.decide;

import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.advice.repair.Digests;

/**
 * What one reading of a list says about the disputed keys. An absence counts only if it is certain.
 */
final class ListEntries {
  /** What a list says about a key. */
  enum Answer {
    LISTED,
    ABSENT,
    /** The list may have the key in a changed form, or could not have it at all. */
    UNCLEAR,
    /** The list has not proven that it keeps the key's characters outside ASCII. */
    UNPROVEN_ENCODING,
    BEHIND_THE_END
  }

  private final ListReading reading;
  private final ListOrder order;
  private final Digests exact = new Digests();
  private final Digests undisputedKeys = new Digests();
  private final Digests disputedKeys = new Digests();
  private final BitSet listed = new BitSet();
  private final BitSet repeated = new BitSet();
  private final ProvenEncoding encoding = new ProvenEncoding();
  private long entryCount;

  ListEntries(TextFile file, ListReading reading, List<KnownKey> undisputed, List<KnownKey> deleted)
      throws IOException {
    this.reading = reading;
    order = new ListOrder(file);
    deleted.forEach(key -> reading.entryFor(key).ifPresent(exact::add));
    undisputed.forEach(key -> note(key, undisputedKeys));
  }

  private void note(KnownKey key, Digests kind) {
    reading
        .entryFor(key)
        .ifPresent(text -> {
          exact.add(text);
          kind.add(text);
        });
  }

  /** All disputed keys are added before {@link #read}. */
  void add(KnownKey disputed) {
    note(disputed, disputedKeys);
    reading.expect(disputed);
  }

  void read() throws IOException {
    reading.read(entry -> {
      entryCount++;
      int index = exact.indexOf(entry);
      if (index >= 0) {
        repeated.set(index, listed.get(index));
        listed.set(index);
        order.add(entry, undisputedKeys.indexOf(entry) < 0);
        encoding.addKnownKey(reading.textIn(entry));
      } else {
        encoding.addUnknownEntry(entry);
      }
      return index >= 0;
    });
  }

  long entryCount() {
    return entryCount;
  }

  /** Two keys can have one spelling, as after a change of their schema. */
  boolean hasDeleted(KnownKey deleted) {
    return entryFor(deleted)
        .filter(
            text -> undisputedKeys.indexOf(text) < 0 && disputedKeys.indexOf(text) < 0 && has(text))
        .isPresent();
  }

  /** Empty if the file could not have this key. */
  Optional<String> entryFor(KnownKey key) {
    return reading.entryFor(key);
  }

  boolean has(String entry) {
    return listed.get(exact.indexOf(entry));
  }

  boolean repeats(String entry) {
    return repeated.get(exact.indexOf(entry));
  }

  Answer about(KnownKey disputed) {
    String text = entryFor(disputed).orElse(null);
    if (text == null || !reading.isTestedFor(disputed)) {
      return Answer.UNCLEAR;
    } else if (has(text)) {
      return Answer.LISTED;
    } else if (reading.mayHaveChanged(disputed)) {
      return Answer.UNCLEAR;
    } else if (!encoding.covers(reading.textIn(text))) {
      return Answer.UNPROVEN_ENCODING;
    }
    return order.mayBeCutBefore(text) ? Answer.BEHIND_THE_END : Answer.ABSENT;
  }
}
