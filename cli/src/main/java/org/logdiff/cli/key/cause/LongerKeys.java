package org.logdiff.cli.key.cause;

import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.format.Bytes;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * Notices the keys that contain the typed text, as a key of {@code _schemas} contains a subject.
 */
public final class LongerKeys {
  private static final int MOST_NAMED = 3;

  private final String text;
  private final Set<TopicPartition> partitions = new TreeSet<>();
  private boolean isJsonString;

  public LongerKeys(Bytes typed) {
    text = characters(typed);
  }

  private static String characters(Bytes bytes) {
    return new String(bytes.toArray(), StandardCharsets.ISO_8859_1);
  }

  public void note(TopicPartition partition, Bytes bytes) {
    if (text.isEmpty() || bytes.length() <= text.length()) {
      return;
    }
    String key = characters(bytes);
    for (int at = key.indexOf(text); at >= 0; at = key.indexOf(text, at + 1)) {
      char before = at == 0 ? ' ' : key.charAt(at - 1);
      char after = at + text.length() == key.length() ? ' ' : key.charAt(at + text.length());
      // Whoever asks for user-1 does not mean user-10.
      if (!Character.isLetterOrDigit(before) && !Character.isLetterOrDigit(after)) {
        partitions.add(partition);
        isJsonString |= before == '"' && after == '"';
      }
    }
  }

  /**
   * A field of a JSON key was most likely meant, so the advice for a vanished key would mislead.
   */
  public void addTo(Answer ofAbsentKey) {
    if (partitions.isEmpty()) {
      return;
    }
    String where =
        "keys in "
            + Words.some(partitions.stream().map(Shown::partition).toList(), MOST_NAMED)
            + " contain this text";
    String search = "To see those keys, put the text between slashes, as in logdiff key /TEXT/.";
    if (isJsonString) {
      ofAbsentKey.replaceBy(
          ofAbsentKey.cause(), "No record has exactly this key, but some " + where + ".");
      ofAbsentKey.advise(search);
    } else {
      ofAbsentKey.detail("Some longer " + where + ". " + search);
    }
  }
}
