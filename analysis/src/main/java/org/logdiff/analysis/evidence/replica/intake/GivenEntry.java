package org.logdiff.analysis.evidence.replica.intake;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/**
 * What became of something that was given: a path, or an entry of a log dir.
 *
 * @param why in words, with the next step if there is one; empty if there is nothing to say
 * @param mayHideFault whether it is not used and could hold what nobody else has looked at
 */
public record GivenEntry(Path path, Use use, String why, boolean mayHideFault) {
  /** What became of it. */
  public enum Use {
    USED,
    /** Used, but not as it lies there: the reason says as what. */
    USED_WITH_REMARK,
    NOT_USED
  }

  static GivenEntry used(Path path) {
    return new GivenEntry(path, Use.USED, "", false);
  }

  static GivenEntry usedAs(Path path, String why) {
    return new GivenEntry(path, Use.USED_WITH_REMARK, why, false);
  }

  static GivenEntry notUsed(Path path, String why, boolean mayHideFault) {
    return new GivenEntry(path, Use.NOT_USED, why, mayHideFault);
  }

  /** What unpacking has to say of an archive; empty if it is none, or there is nothing to say. */
  static Optional<GivenEntry> ofArchive(EvidenceView view, Path path, Path shown) {
    return view.standInAt(shown)
        .filter(archive -> !archive.trouble().isEmpty() || !archive.remarks().isEmpty())
        .map(archive ->
            new GivenEntry(
                path,
                Use.USED_WITH_REMARK,
                Shown.foreign(
                    Stream.concat(archive.trouble().stream(), archive.remarks().stream())
                        .collect(Collectors.joining("; ")),
                    archive.trouble().isEmpty()
                        ? "the archive was unpacked"
                        : "the archive was not unpacked completely; run logdiff without --redact for the reason"),
                !archive.trouble().isEmpty()));
  }

  /** For the list of what was not examined, or not as it was given. */
  NotExamined note() {
    return new NotExamined(null, Shown.path(path), why, mayHideFault, use != Use.NOT_USED);
  }
}
