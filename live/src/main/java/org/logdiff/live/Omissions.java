package org.logdiff.live;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.fetched.FetchManifest.Note;
import org.logdiff.format.privacy.MarkedNames;

/** What was refused or left out. Each is told once, with the ACL that would help. */
final class Omissions {
  static final int MOST_NAMES = 5;

  private final List<Note> notes = new ArrayList<>();
  private final SortedSet<String> unreadable = new TreeSet<>();
  private final SortedSet<String> withoutSettings = new TreeSet<>();
  private final SortedSet<String> coordinators = new TreeSet<>();
  private final boolean areTopicsNamed;

  Omissions(boolean areTopicsNamed) {
    this.areTopicsNamed = areTopicsNamed;
  }

  /** The texts have {@link MarkedNames}, because a later run may redact them. */
  synchronized void add(String what, String why, boolean leavesVerdictOpen) {
    Note note = new Note(what, why, leavesVerdictOpen);
    if (!notes.contains(note)) {
      notes.add(note);
    }
  }

  synchronized void mayNotRead(String topic) {
    unreadable.add(topic);
  }

  synchronized void withoutSettings(Collection<String> topics) {
    withoutSettings.addAll(topics);
  }

  synchronized void withoutCoordinator(String topic) {
    coordinators.add(topic);
  }

  List<Note> notes() {
    return markedNotes().stream().map(note -> note.with(MarkedNames::plain)).toList();
  }

  synchronized List<Note> markedNotes() {
    List<Note> all = new ArrayList<>();
    if (!unreadable.isEmpty()) {
      all.add(
          new Note(
              marked(unreadable),
              "this client may not read " + acl(unreadable, "Read"),
              areTopicsNamed));
    }
    SortedSet<String> read = new TreeSet<>(withoutSettings);
    read.removeAll(unreadable);
    if (!read.isEmpty()) {
      all.add(
          new Note(
              "the settings of " + marked(read),
              (areTopicsNamed ? "" : "fetched although it is not known to be compacted, because ")
                  + "this client may not describe the settings of "
                  + acl(read, "DescribeConfigs"),
              false));
    }
    if (!coordinators.isEmpty()) {
      all.add(
          new Note(
              marked(coordinators),
              "not created yet, or this client may not read " + acl(coordinators, "Read"),
              false));
    }
    all.addAll(notes);
    return all;
  }

  private static String marked(Collection<String> topics) {
    return names(topics.stream().map(MarkedNames::topic).toList());
  }

  static String names(Collection<String> topics) {
    return topics.stream().limit(MOST_NAMES).collect(Collectors.joining(", "))
        + (topics.size() > MOST_NAMES ? " and " + (topics.size() - MOST_NAMES) + " more" : "");
  }

  private static String acl(Set<String> topics, String operation) {
    return (topics.size() == 1 ? "this topic" : "these topics")
        + "; the ACL is: --operation "
        + operation
        + (topics.size() > MOST_NAMES
            ? " --topic '*'"
            : topics.stream()
                .map(topic -> " --topic " + MarkedNames.topic(topic))
                .collect(Collectors.joining()));
  }
}
