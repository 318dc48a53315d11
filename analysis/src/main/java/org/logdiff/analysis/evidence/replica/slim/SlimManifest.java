package org.logdiff.analysis.evidence.replica.slim;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.format.checkpoint.OffsetCheckpoint;

/**
 * What a slim copy says of itself and of its original.
 *
 * @param logDir of the original, absolute
 * @param secretCheck tells whether two copies were redacted with the same secret; null without one
 * @param wasInUse whether a broker seemed to run
 * @param wasRunning whether the files changed while they were collected; null if that was not
 *     recorded
 * @param selection what was asked for; other partitions are there as witnesses only
 * @param notes what was left out, or is not as a broker leaves it
 * @param files all files of the copy but the manifest, by their paths in it
 */
public record SlimManifest(
    int version,
    String logDir,
    long collectedAtMs,
    String secretCheck,
    boolean wasInUse,
    Boolean wasRunning,
    Selection selection,
    List<Note> notes,
    Map<String, Entry> files) {
  public static final int VERSION = 1;

  public SlimManifest {
    logDir = Path.of(logDir).toString();
    Objects.requireNonNull(selection);
    notes = List.copyOf(notes);
    files = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(files)));
  }

  /** The stored form of a {@link PartitionSelection}. */
  public record Selection(List<String> partitions, List<String> topicGlobs) {
    public Selection {
      partitions = List.copyOf(partitions);
      topicGlobs = List.copyOf(topicGlobs);
    }
  }

  /**
   * One file.
   *
   * @param xxh3 of the copy, in hexadecimal digits
   * @param originalSha256 null unless it was asked for
   */
  public record Entry(String xxh3, long originalBytes, long lastModifiedMs, String originalSha256) {
    public Entry {
      Objects.requireNonNull(xxh3, "xxh3");
    }
  }

  /** As {@code NotExamined} in a report. */
  public record Note(String what, String why, boolean leavesVerdictOpen, boolean isRemark) {
    public Note {
      Objects.requireNonNull(what, "what");
      Objects.requireNonNull(why, "why");
    }
  }

  /**
   * Without {@link #wasRunning}, a checkpoint that is newer than the beginning of the collection
   * shows it.
   */
  public boolean showsRunningBroker() {
    Entry checkpoint = files.get(OffsetCheckpoint.Kind.HIGH_WATERMARK.fileName());
    return wasRunning != null
        ? wasRunning
        : wasInUse && checkpoint != null && checkpoint.lastModifiedMs > collectedAtMs;
  }
}
