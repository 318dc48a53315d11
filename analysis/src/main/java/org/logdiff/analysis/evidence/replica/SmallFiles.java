package org.logdiff.analysis.evidence.replica;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.fetched.FetchManifest;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.Damage;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.SmallFile;
import org.logdiff.format.privacy.Shown;

/**
 * Reads the small files of a log dir or a partition directory. A file that cannot be used is
 * reported, and the others are still read.
 */
public final class SmallFiles {
  private final String name;
  private final List<NotExamined> notes;
  private final List<String> failures;

  /** Reads one file. */
  @FunctionalInterface
  public interface Reading<T> {
    SmallFile<T> read() throws IOException;
  }

  /**
   * @param name of the replica or broker, to be shown
   * @param notes takes what was not examined
   * @param failures takes what could not be read
   */
  public SmallFiles(String name, List<NotExamined> notes, List<String> failures) {
    this.name = name;
    this.notes = notes;
    this.failures = failures;
  }

  /** What could be decoded of a file, even if some of it is damaged. */
  public <T> Optional<T> decoded(Path file, Reading<T> reading) {
    return read(file, reading).flatMap(SmallFile::value);
  }

  /** What a file says if it is whole; of a damaged one nothing. */
  public <T> Optional<T> whole(Path file, Reading<T> reading) {
    return read(file, reading)
        .filter(content -> content.damages().isEmpty())
        .flatMap(SmallFile::value);
  }

  /** Empty for a broker's own log dir. */
  public Optional<FetchManifest> manifest(EvidenceView view, Path logDir) {
    try {
      return FetchManifest.in(view, logDir);
    } catch (IOException e) {
      failures.add(name + ": " + Unreadable.why(e));
      return Optional.empty();
    }
  }

  <T> Optional<SmallFile<T>> read(Path file, Reading<T> reading) {
    try {
      SmallFile<T> content = reading.read();
      noteDamage(file, content.damages());
      return Optional.of(content);
    } catch (IOException e) {
      failures.add(name + ": " + Unreadable.why(e));
      notes.add(new NotExamined(name, Shown.fileName(file), Unreadable.why(e), true));
      return Optional.empty();
    }
  }

  /** What is said of a file in a format of which only earlier versions are known. */
  public static NotExamined laterVersion(String name, Path file, Damage version) {
    return new NotExamined(
            name,
            Shown.fileName(file),
            "a later format than Kafka 4.4 writes, or damaged: " + version,
            true)
        .withCause(NotExamined.Cause.LATER_FORMAT);
  }

  private void noteDamage(Path file, List<Damage> damages) {
    Optional<Damage> later = damages.stream().filter(Damage::isLaterVersion).findFirst();
    if (later.isPresent()) {
      notes.add(laterVersion(name, file, later.get()));
    } else if (!damages.isEmpty()) {
      notes.add(new NotExamined(name, Shown.fileName(file), "damaged: " + damages.get(0), false));
    }
  }

  /** Whether a note is one of {@link #laterVersion} about a file of that name. */
  public static boolean isLaterVersion(NotExamined note, Path file) {
    return note.has(NotExamined.Cause.LATER_FORMAT)
        && file.getFileName().toString().equals(note.what());
  }
}
