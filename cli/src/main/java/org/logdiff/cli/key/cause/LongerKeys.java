package org.logdiff.cli.key.cause;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.output.key.KeyDisclosure;
import org.logdiff.cli.row.Escaped;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * Notices the keys that contain the typed text, as a key of {@code _schemas} contains a subject.
 */
public final class LongerKeys {
  private static final int MOST_NAMED = 3;

  private final Bytes text;
  private final Set<TopicPartition> partitions = new TreeSet<>();
  private boolean isJsonField;
  private final Set<Bytes> examples = new LinkedHashSet<>();

  public LongerKeys(Bytes typed) {
    text = typed;
  }

  /** Each key of a log comes here, so no string is made of it. */
  public void note(TopicPartition partition, Bytes key) {
    int length = text.length();
    if (length == 0 || key.length() <= length) {
      return;
    }
    for (int at = key.indexOf(text, 0); at >= 0; at = key.indexOf(text, at + 1)) {
      int before = at == 0 ? ' ' : Byte.toUnsignedInt(key.at(at - 1));
      int after = at + length == key.length() ? ' ' : Byte.toUnsignedInt(key.at(at + length));
      // Whoever asks for user-1 does not mean user-10.
      if (!Character.isLetterOrDigit(before) && !Character.isLetterOrDigit(after)) {
        partitions.add(partition);
        boolean isField =
            (before == '"' && after == '"') || (before == ':' && (after == ',' || after == '}'));
        if (isField && !isJsonField) {
          examples.clear();
        }
        if (examples.size() <= MOST_NAMED && (isField || !isJsonField)) {
          examples.add(key);
        }
        isJsonField |= isField;
      }
    }
  }

  /**
   * A field of a JSON key was most likely meant, so the advice for a vanished key would mislead.
   */
  public void addTo(Answer ofAbsentKey, KeyDisclosure keys) {
    if (partitions.isEmpty()) {
      return;
    }
    String lead =
        "No record has exactly this key, but %s in %s %s this text%s."
            .formatted(
                examples.size() == 1 ? "a key" : "keys",
                Words.some(partitions.stream().map(Shown::partition).toList(), MOST_NAMED),
                examples.size() == 1 ? "contains" : "contain",
                keys.showsAll() ? ": " + listed() : "");
    String search =
        "To see %s, put the text between slashes, as in logdiff key /TEXT/."
            .formatted(examples.size() == 1 ? "its records" : "those keys");
    if (isJsonField) {
      ofAbsentKey.replaceBy(ofAbsentKey.cause(), lead);
      ofAbsentKey.advise(search);
    } else {
      ofAbsentKey.leadWith(
          lead + " " + search + " The rest of this answer is about the exact key.");
    }
  }

  private String listed() {
    return examples.stream()
            .limit(MOST_NAMED)
            .map(key -> Escaped.of(key.toArray()))
            .collect(Collectors.joining(", "))
        + (examples.size() > MOST_NAMED ? " and more" : "");
  }
}
