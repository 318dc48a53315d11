package org.logdiff.analysis.advice.repair;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a key is to be.
 *
 * @param valueIndex in {@link SavedKey#values}; -1 if the key is to be deleted
 */
public record Decision(int valueIndex) {
  public static final Decision DELETE = new Decision(-1);
  public static final String KEEP_WORD = "keep";
  public static final String DELETE_WORD = "delete";

  public static List<Decision> allFor(SavedKey key) {
    return IntStream.range(-1, key.values().size()).mapToObj(Decision::new).toList();
  }

  /** Empty unless the words name one decision. A key with one value needs no offset. */
  public static Optional<Decision> named(String words, SavedKey key) {
    return words.equals(KEEP_WORD) && key.values().size() == 1
        ? Optional.of(new Decision(0))
        : allFor(key).stream().filter(each -> each.words(key).equals(words)).findFirst();
  }

  public Optional<SavedKey.Version> kept(SavedKey key) {
    return valueIndex < 0 ? Optional.empty() : Optional.of(key.values().get(valueIndex));
  }

  /** As in {@code keep 17}. Diverged logs can have a second value at one offset, which is 17b. */
  public String words(SavedKey key) {
    if (valueIndex < 0) {
      return DELETE_WORD;
    }
    List<SavedKey.Version> values = key.values();
    long offset = values.get(valueIndex).offset();
    long earlier =
        values.stream().limit(valueIndex).filter(each -> each.offset() == offset).count();
    return KEEP_WORD + " " + offset + (earlier == 0 ? "" : Character.toString('a' + (int) earlier));
  }

  /** Stands for the value, as {@link Copies#digest} does. */
  long digest(SavedKey key) {
    return Copies.digest(kept(key).flatMap(SavedKey.Version::value));
  }

  public boolean deletes() {
    return valueIndex < 0;
  }

  boolean isOutdated(SavedKey key) {
    return kept(key).flatMap(SavedKey.Version::isOutdated).orElse(false);
  }
}
