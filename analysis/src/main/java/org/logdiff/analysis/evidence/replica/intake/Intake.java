package org.logdiff.analysis.evidence.replica.intake;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.evidence.replica.MacNote;
import org.logdiff.analysis.evidence.replica.PartitionCopy;
import org.logdiff.analysis.evidence.replica.slim.SlimCopies;
import org.logdiff.analysis.evidence.replica.slim.SlimCopy;
import org.logdiff.analysis.evidence.replica.slim.UnmarkedSentences;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.StandIns;
import org.logdiff.format.layout.LogDirectory;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * Takes what is given to a command, in whatever form people bring it, and finds the log dirs and
 * partition directories in it. Nothing is passed over: each path given, and each entry of a log
 * dir, is in {@link #entries()} once, as used, as used with a remark, or as not used and why.
 *
 * <p>What lies there under another name is shown to everybody under the name that a broker gives
 * ({@link StandIns}).
 */
public final class Intake {
  private final EvidenceView view;
  private final List<List<Path>> brokers = new ArrayList<>();
  private final Map<Path, GivenEntry> entries = new LinkedHashMap<>();
  private final List<String> failures = new ArrayList<>();
  private final Set<NotExamined> ofManifests = new LinkedHashSet<>();
  private final PlaceFinder finder;

  private Intake(EvidenceView view) {
    this.view = view;
    finder = new PlaceFinder(view);
  }

  /**
   * Takes what is given.
   *
   * @param given one element for each argument: paths of one broker, or one path with anything in
   *     it
   */
  public static Intake of(EvidenceView view, List<List<Path>> given) {
    Intake intake = new Intake(view);
    intake.nameDirectories(intake.find(given));
    return intake;
  }

  /** The directories of all brokers. The view gets no names for renamed partition directories. */
  public static List<Path> directoriesIn(EvidenceView view, List<List<Path>> given) {
    Intake intake = new Intake(view);
    intake.find(given);
    return intake.brokers.stream().flatMap(List::stream).toList();
  }

  private List<BrokerDirectory> find(List<List<Path>> given) {
    List<BrokerDirectory> places = new ArrayList<>();
    List<List<Path>> found = new ArrayList<>();
    for (List<Path> argument : given) {
      for (List<BrokerDirectory> broker : brokersIn(argument, given.size() == 1)) {
        found.add(broker.stream().map(BrokerDirectory::path).toList());
        places.addAll(broker);
      }
    }
    brokers.addAll(SameNode.joined(view, found));
    return places;
  }

  /**
   * The directories of each broker ({@link SameNode}): log dirs, partition directories, and what
   * could not be told.
   */
  public List<List<Path>> brokers() {
    return List.copyOf(brokers);
  }

  /** What became of each path and each entry of a log dir. */
  public List<GivenEntry> entries() {
    return List.copyOf(entries.values());
  }

  /** What could not be taken, each with what to do. */
  public List<String> failures() {
    return List.copyOf(failures);
  }

  /** What is to be said of the entries: all but those that are used as they are. */
  public List<NotExamined> notes() {
    List<NotExamined> notes = new ArrayList<>();
    entries.values().stream()
        .filter(entry -> !entry.why().isEmpty())
        .map(GivenEntry::note)
        .forEach(notes::add);
    notes.addAll(ofManifests);
    if (!view.macFiles().isEmpty()) {
      notes.add(MacNote.NOTE);
    }
    return List.copyOf(notes);
  }

  private void put(GivenEntry entry) {
    entries.put(entry.path().toAbsolutePath().normalize(), entry);
  }

  /** What one argument has of each broker. */
  private List<List<BrokerDirectory>> brokersIn(List<Path> argument, boolean isOnlyOne) {
    List<BrokerDirectory> places = new ArrayList<>();
    for (Path path : argument) {
      placesIn(path).stream().filter(this::admits).filter(this::hasOwnFiles).forEach(places::add);
    }
    boolean isAsGiven = places.stream().map(BrokerDirectory::path).toList().equals(argument);
    return isAsGiven || places.isEmpty()
        ? (places.isEmpty() ? List.of() : List.of(places))
        : new BrokerGroups(view, argument, isOnlyOne).of(places);
  }

  /** A slim copy is taken only as it was collected. */
  private boolean admits(BrokerDirectory place) {
    try {
      FetchManifest.in(view, place.path()).ifPresent(this::note);
      SlimCopies.of(view)
          .admit(place.path())
          .ifPresent(copy -> {
            ofManifests.add(
                new NotExamined(null, Shown.path(place.path()), copy.remark(), false, true));
            copy.manifest()
                .notes()
                .forEach(note ->
                    ofManifests.add(
                        new NotExamined(
                            null,
                            UnmarkedSentences.subject(note.what()),
                            UnmarkedSentences.shown(note.why())
                                + " (when "
                                + Shown.path(place.path())
                                + " was collected)",
                            note.leavesVerdictOpen(),
                            note.isRemark())));
          });
      return true;
    } catch (IOException e) {
      failures.add(Shown.path(place.path()) + ": " + Shown.message(e));
      return false;
    }
  }

  private boolean hasOwnFiles(BrokerDirectory place) {
    try {
      Optional<String> refusal =
          place.kind() == BrokerDirectory.Kind.LOG_DIR
              ? ReusedInodes.in(LogDirectory.listExisting(view, place.path()))
              : Optional.empty();
      refusal.ifPresent(failures::add);
      return refusal.isEmpty();
    } catch (IOException e) {
      return true; // who reads it says so
    }
  }

  /** The brokers of one fetch have the same notes, which are told once. */
  private void note(FetchManifest manifest) {
    manifest
        .shownNotes()
        .forEach(note ->
            ofManifests.add(
                new NotExamined(null, note.what(), note.why(), note.leavesVerdictOpen())));
  }

  private List<BrokerDirectory> placesIn(Path path) {
    BrokerDirectory unknown = new BrokerDirectory(path, BrokerDirectory.Kind.UNKNOWN);
    try {
      Path shown = GivenPath.shown(view, path);
      DirectoryEntry entry = view.describe(shown);
      if (entry == null) {
        put(GivenEntry.notUsed(path, "", true));
        return List.of(unknown);
      }
      if (RedpandaFiles.isSegment(entry)) {
        return refuseRedpanda(path);
      }
      if (!entry.isDirectory()
          && (view.unpack(shown, shown).isEmpty() || !view.describe(shown).isDirectory())) {
        put(GivenEntry.used(path));
        return List.of(new BrokerDirectory(shown, BrokerDirectory.Kind.UNKNOWN));
      }
      List<BrokerDirectory> found = finder.in(shown);
      if (found.isEmpty() && finder.hasRedpandaIn(shown)) {
        return refuseRedpanda(path);
      }
      if (finder.hasGivenUp()) {
        failures.add(Shown.path(path) + ": has too many directories to search; name the log dirs");
        put(GivenEntry.notUsed(path, "", true));
        return List.of();
      }
      finder.unread().forEach(this::put);
      finder.unread().clear();
      if (found.isEmpty()) {
        put(GivenEntry.notUsed(path, "", true));
        return List.of(unknown);
      }
      put(entryOf(view, path, shown, found));
      return found;
    } catch (AccessDeniedException e) {
      put(GivenEntry.notUsed(path, "", true));
      return List.of(unknown); // who reads it says so
    } catch (IOException e) {
      put(GivenEntry.notUsed(path, "", true));
      failures.add(Shown.path(path) + ": " + Shown.message(e));
      return List.of();
    }
  }

  private List<BrokerDirectory> refuseRedpanda(Path path) {
    failures.add(Shown.path(path) + ": " + RedpandaFiles.REFUSAL);
    put(GivenEntry.notUsed(path, "", true));
    return List.of();
  }

  private static GivenEntry entryOf(
      EvidenceView view, Path path, Path shown, List<BrokerDirectory> found) {
    String what =
        found.size() == 1
                && (found.get(0).path().equals(path)
                    || SlimCopies.of(view).isOne(found.get(0).path()))
            ? ""
            : "contains "
                + found.stream()
                    .limit(12)
                    .map(place -> Shown.path(place.path()))
                    .collect(Collectors.joining(", "))
                + (found.size() > 12 ? " and more" : "")
                + (found.size() == 1 ? ", which was used" : ", which were each used");
    Optional<GivenEntry> archive = GivenEntry.ofArchive(view, path, shown);
    if (what.isEmpty()) {
      return archive.orElse(GivenEntry.used(path));
    }
    return archive
        .map(
            told -> new GivenEntry(path, told.use(), what + "; " + told.why(), told.mayHideFault()))
        .orElse(GivenEntry.usedAs(path, what));
  }

  /** Gives the directories that people have renamed the names that a broker gives. */
  private void nameDirectories(List<BrokerDirectory> places) {
    Renamed renamed = new Renamed(view);
    Map<Path, LogDirectory> listings = new HashMap<>();
    Map<Path, List<Renamed.Held>> heldIn = new LinkedHashMap<>();
    for (int i = 0; i < brokers.size(); i++) {
      for (Path path : brokers.get(i)) {
        BrokerDirectory.Kind kind =
            places.stream()
                .filter(place -> place.path().equals(path))
                .map(BrokerDirectory::kind)
                .findFirst()
                .orElse(BrokerDirectory.Kind.UNKNOWN);
        if (kind == BrokerDirectory.Kind.LOG_DIR) {
          Optional<LogDirectory> listing = list(view, path);
          if (listing.isPresent()) {
            listings.put(path, listing.get());
            heldIn.put(path, held(i, listing.get(), renamed));
          }
        } else if (kind == BrokerDirectory.Kind.PARTITION && path.getFileName() != null) {
          heldIn.put(path, List.of(renamed.add(i, path)));
        }
      }
    }
    listings.forEach((path, listing) -> logDir(listing, heldIn.get(path), renamed));
    heldIn.forEach((path, held) -> {
      if (!listings.containsKey(path)) {
        partition(held.get(0), renamed);
      }
    });
  }

  private static Optional<LogDirectory> list(EvidenceView view, Path path) {
    try {
      return LogDirectory.list(view, path);
    } catch (IOException e) {
      return Optional.empty(); // who reads it says so
    }
  }

  /** The partition directories of a log dir, and what may be some under other names. */
  private List<Renamed.Held> held(int broker, LogDirectory listing, Renamed renamed) {
    List<Renamed.Held> held = new ArrayList<>();
    for (DirectoryEntry entry : listing.entries()) {
      if (entry.isDirectory()
          && (AlteredNames.proper(entry.name()).isPresent() || isRenamed(entry))) {
        held.add(renamed.add(broker, entry.path()));
      }
    }
    return held;
  }

  private boolean isRenamed(DirectoryEntry entry) {
    Optional<PartitionDirectoryName> name = PartitionDirectoryName.parse(entry.name());
    if (name.isPresent() && TopicPartition.isLegalTopic(name.get().partition().topic())
        || entry.name().equals(LogDirectory.REMOTE_LOG_INDEX_CACHE)) {
      return false;
    }
    try {
      return PlaceFinder.holdsLogs(view.list(entry.path()));
    } catch (IOException e) {
      return false; // see unrecognised
    }
  }

  /** What becomes of each entry of a log dir. */
  private void logDir(LogDirectory listing, List<Renamed.Held> held, Renamed renamed) {
    Map<Path, Renamed.Held> byPath = new HashMap<>();
    Set<TopicPartition> taken = new HashSet<>();
    for (Renamed.Held each : held) {
      byPath.put(each.path(), each);
      each.proper().ifPresent(taken::add);
    }
    for (DirectoryEntry entry : listing.entries()) {
      Renamed.Held each = byPath.get(entry.path());
      if (each != null) {
        Optional<Renamed.Identity> identity = renamed.identify(each);
        put(
            identity.isPresent()
                ? renamed(view, each, identity.get(), taken)
                : each.proper().isPresent() ? GivenEntry.used(entry.path()) : nameless(each));
      } else if (listing.unrecognised().contains(entry)
          && !entry.name().equals(SlimCopy.DIRECTORY)
          && !entry.name().equals(FetchManifest.FILE_NAME)) {
        put(LogDirLeftover.of(view, entry, taken));
      } else {
        put(GivenEntry.used(entry.path()));
      }
    }
  }

  private static GivenEntry renamed(
      EvidenceView view, Renamed.Held held, Renamed.Identity identity, Set<TopicPartition> taken) {
    TopicPartition partition = identity.partition();
    if (!taken.add(partition)) {
      return GivenEntry.notUsed(
          held.path(),
          "another copy of "
              + Shown.partition(partition)
              + " ("
              + PartitionCopy.of(view, held.path(), partition).extent()
              + "); the one next to it was used ("
              + PartitionCopy.of(view, held.path().resolveSibling(partition.toString()), partition)
                  .extent()
              + ")",
          false);
    }
    view.show(held.path(), held.path().resolveSibling(partition.toString()));
    return GivenEntry.usedAs(
        held.path(), "read as " + Shown.partition(partition) + ": " + identity.why());
  }

  private static GivenEntry nameless(Renamed.Held held) {
    Set<String> names = new TreeSet<>();
    held.names().forEach(name -> names.add(name.toString()));
    return GivenEntry.notUsed(
        held.path(),
        "has segments, but "
            + (names.isEmpty()
                ? "it is not named like a partition directory, such as foo-0"
                : "may be " + String.join(" or ", names.stream().map(Shown::partition).toList()))
            + "; rename a copy of it to TOPIC-PARTITION",
        true);
  }

  /** A partition directory that was given by itself, or lies in a folder with those of others. */
  private void partition(Renamed.Held held, Renamed renamed) {
    Optional<Renamed.Identity> identity = renamed.identify(held);
    if (identity.isEmpty()) {
      return; // who reads it says what is wrong with its name
    }
    TopicPartition partition = identity.get().partition();
    // In a place of its own: beside it may be the same partition of another broker.
    Path shown = held.path().resolve(partition.toString());
    view.show(held.path(), shown);
    put(
        GivenEntry.usedAs(
            held.path(), "read as " + Shown.partition(partition) + ": " + identity.get().why()));
    brokers.replaceAll(
        paths -> paths.stream().map(path -> path.equals(held.path()) ? shown : path).toList());
  }
}
