package org.logdiff.analysis.evidence.replica.slim;

import java.util.Set;
import java.util.regex.Pattern;
import org.logdiff.format.privacy.KafkaFileNames;
import org.logdiff.format.privacy.Shown;

/**
 * Stored sentences whose names are not marked: the notes of a manifest, and the results in the slim
 * copies of logdiff 0.3.0 and earlier. A redacted report leaves out each one that may have a name.
 */
public final class UnmarkedSentences {
  private static final Set<String> FIELDS =
      Set.of(
          "summary",
          "statement",
          "shows",
          "why",
          "seen",
          "details",
          "assumptions",
          "retentionAssumes");

  /** How those sentences introduce a path, a partition, a file's content or another name. */
  private static final Pattern MAY_HAVE_NAME =
      Pattern.compile(
          "[/\\\\]|-\\d|: |topic|group|transactional id|partitions of|contains|unpacked");

  private UnmarkedSentences() {}

  /** The text of a field of the JSON. */
  static String ofField(String field, String text) {
    return field.equals("what") ? subject(text) : FIELDS.contains(field) ? shown(text) : text;
  }

  public static String shown(String sentence) {
    return MAY_HAVE_NAME.matcher(sentence).find() ? Shown.foreign(sentence) : sentence;
  }

  /** The subject of a note can be just the name of a file. */
  public static String subject(String what) {
    return KafkaFileNames.has(what) || what.matches("offsets \\d+ to \\d+")
        ? what
        : Shown.foreign(what);
  }
}
