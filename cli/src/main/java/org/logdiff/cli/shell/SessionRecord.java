package org.logdiff.cli.shell;

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.report.Exhibit;

/** What the user has seen, marked and noted. Keys and values are not in it. */
public final class SessionRecord {
  /** More places than that nobody reads; later ones are counted. */
  private static final int MOST_SEEN = 1000;

  private final Map<String, Exhibit> seen = new LinkedHashMap<>();
  private final Map<String, Position> marks = new LinkedHashMap<>();
  private final List<Note> notes = new ArrayList<>();
  private final Holdings holdings;
  private long notKept;
  private int savedNotes;

  SessionRecord(Holdings holdings) {
    this.holdings = holdings;
  }

  /**
   * What the user wrote.
   *
   * @param place as the prompt showed it
   */
  public record Note(Instant at, String place, String text) {}

  /** A batch of a replica. */
  void see(HeldReplica replica, LogEntry entry) {
    String key = entry.file() + " " + entry.position();
    if (seen.containsKey(key)) {
      return;
    }
    if (seen.size() == MOST_SEEN) {
      notKept++;
      return;
    }
    seen.put(
        key,
        new Exhibit(
            // The exported comparison may not know this broker's node id.
            holdings.names().ofDirectory(holdings.placeOf(replica)),
            entry.file(),
            entry.position(),
            entry.header().sizeBytes(),
            entry.header().baseOffset(),
            "seen in the shell"));
  }

  void mark(String name, Position position) {
    marks.put(name, position);
  }

  Optional<Position> marked(String name) {
    return Optional.ofNullable(marks.get(name));
  }

  void note(Position position, String text) {
    notes.add(new Note(Instant.now(), position.toString(), text));
  }

  /** An export has all notes so far. */
  void saved() {
    savedNotes = notes.size();
  }

  int unsavedNotes() {
    return notes.size() - savedNotes;
  }

  /** Batches that were looked at, in order. */
  public List<Exhibit> seen() {
    return List.copyOf(seen.values());
  }

  /** Batches that were looked at beyond those kept. */
  public long notKept() {
    return notKept;
  }

  /** Names and places, in order. */
  public Map<String, String> marks() {
    Map<String, String> places = new LinkedHashMap<>();
    marks.forEach((name, position) -> places.put(name, position.toString()));
    return places;
  }

  public List<Note> notes() {
    return List.copyOf(notes);
  }
}
