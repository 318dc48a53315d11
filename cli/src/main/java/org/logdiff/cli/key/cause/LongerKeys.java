package org.logdiff.cli.key.cause;

import java.util.Set;
import java.util.TreeSet;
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
  private Bytes example;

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
        if (example == null || (isField && !isJsonField)) {
          example = key;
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
    String where =
        "keys in "
            + Words.some(partitions.stream().map(Shown::partition).toList(), MOST_NAMED)
            + " contain this text"
            + (keys.showsAll() ? ", such as " + Escaped.of(example.toArray()) : "");
    String search = "To see those keys, put the text between slashes, as in logdiff key /TEXT/.";
    if (isJsonField) {
      ofAbsentKey.replaceBy(
          ofAbsentKey.cause(), "No record has exactly this key, but some " + where + ".");
      ofAbsentKey.advise(search);
    } else {
      ofAbsentKey.detail("Some longer " + where + ". " + search);
    }
  }
}
