package org.logdiff.cli.compare.json;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.cli.output.json.ExhibitJson;
import org.logdiff.cli.output.key.KeyDisclosure;

/**
 * What somebody has seen and noted in a shell.
 *
 * @param seen batches, in the order in which they were looked at
 * @param notListed how many more there were
 */
public record SessionJson(
    List<ExhibitJson> seen, long notListed, List<Mark> marks, List<Note> notes) {
  /**
   * A place that was given a name.
   *
   * @param place as in {@code kafka2/foo-0@3}
   */
  public record Mark(String name, String place) {}

  /**
   * Words of the user.
   *
   * @param at UTC
   * @param place as in {@code kafka2/foo-0@3}; empty for none
   */
  public record Note(String at, String place, String text) {
    public static Note of(Instant at, String place, String text) {
      return new Note(/* at= */ at.truncatedTo(ChronoUnit.MILLIS).toString(), place, text);
    }

    /** Where and when the note was taken, for people. */
    public String origin() {
      return (place.isEmpty() ? "" : place + ", ")
          + Times.readable(Instant.parse(at).toEpochMilli());
    }
  }

  /**
   * @param marks places by name
   */
  public static SessionJson of(
      List<Exhibit> seen,
      KeyDisclosure keys,
      long notListed,
      Map<String, String> marks,
      List<Note> notes) {
    return new SessionJson(
        /* seen= */ seen.stream().map(each -> ExhibitJson.of(each, keys)).toList(),
        notListed,
        /* marks= */ marks.entrySet().stream()
            .map(mark -> new Mark(/* name= */ mark.getKey(), /* place= */ mark.getValue()))
            .toList(),
        /* notes= */ List.copyOf(notes));
  }
}
