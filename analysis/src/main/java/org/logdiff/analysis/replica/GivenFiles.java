package org.logdiff.analysis.replica;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.logdiff.analysis.fetched.FetchedReplica;
import org.logdiff.analysis.replica.slim.SlimCopy;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.DirectoryEntry;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.StandIns.StandIn;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectory;

/** What is to be said of a partition's files that have not the name or form that a broker gives. */
public final class GivenFiles {
  /** A segment in some form: its base offset, and that it is a log or packed. */
  private static final Pattern MAY_HOLD_RECORDS =
      Pattern.compile("(?i).*([0-9]{20}.*log|\\.(tar|tgz|zip|gz|zst|bz2|xz|lz4|7z|rar)).*");

  private GivenFiles() {}

  public static void note(String replica, PartitionDirectory directory, List<NotExamined> notes) {
    List<StandIn> others =
        directory.entries().stream()
            .map(DirectoryEntry::path)
            .map(directory.view()::standInAt)
            .flatMap(Optional::stream)
            .toList();
    if (!others.isEmpty()) {
      StandIn first = others.get(0);
      notes.add(
          new NotExamined(
              replica,
              first.source().getFileName().toString()
                  + (others.size() > 1 ? " and " + (others.size() - 1) + " more" : ""),
              "read " + (first.isUnpacked() ? "unpacked, " : "") + "as " + nameOf(first),
              false,
              true));
    }
    for (StandIn other : others) {
      other
          .trouble()
          .forEach(
              trouble ->
                  notes.add(
                      new NotExamined(
                          replica, other.source().getFileName().toString(), trouble, true)));
    }
    directory.unrecognised().stream()
        .filter(entry -> !entry.name().equals(SlimCopy.GUARD))
        .filter(entry -> !entry.name().equals(FetchedReplica.FILE_NAME))
        .forEach(entry -> notes.add(unrecognised(directory.view(), replica, entry)));
  }

  private static String nameOf(StandIn standIn) {
    return standIn.shown().getFileName().toString();
  }

  private static NotExamined unrecognised(EvidenceView view, String replica, DirectoryEntry entry) {
    LogFileName name = LogFileName.parse(entry.name());
    if (name.kind() != LogFileName.Kind.UNRECOGNISED) {
      boolean isSegment = name.kind() == LogFileName.Kind.LOG && name.isInUse();
      return new NotExamined(replica, entry.name(), "expected a file, found a directory", true)
          .withCause(isSegment ? NotExamined.Cause.ABSENT_OFFSETS : NotExamined.Cause.OTHER);
    }
    return new NotExamined(
        replica,
        entry.name(),
        view.unpackingRefusal(entry.path()).orElse("not a file that a broker creates"),
        !entry.isDirectory() && MAY_HOLD_RECORDS.matcher(entry.name()).matches());
  }
}
