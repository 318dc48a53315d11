package org.logdiff.analysis.evidence.replica;

import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.disk.FailedReads;
import org.logdiff.format.disk.FailedReads.Failure;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * The evidence that could not be read since some work began. A reader may go on without a file,
 * because every report ends by adding these files to its failures ({@code UnreadableFileLawTest}).
 */
public final class UnreadFiles {
  private final FailedReads reads;
  private final long earlierCount;
  private final Predicate<Path> isWanted;

  private UnreadFiles(FailedReads reads, long earlierCount, Predicate<Path> isWanted) {
    this.reads = reads;
    this.earlierCount = earlierCount;
    this.isWanted = isWanted;
  }

  public static UnreadFiles fromNowOn(EvidenceView view) {
    return new UnreadFiles(view.failedReads(), view.failedReads().count(), any -> true);
  }

  /** For a command that has its view to itself. */
  public static UnreadFiles ofWholeRun(EvidenceView view) {
    return new UnreadFiles(view.failedReads(), 0, any -> true);
  }

  private UnreadFiles only(Predicate<Path> which) {
    return new UnreadFiles(reads, earlierCount, isWanted.and(which));
  }

  public UnreadFiles in(Collection<Path> directories) {
    return only(path -> directories.stream().anyMatch(path::startsWith));
  }

  public boolean isEmpty() {
    return all().findAny().isEmpty();
  }

  /** Without the offset and time indexes, which only repeat what their segments say. */
  public UnreadFiles withoutIndexes() {
    return only(
        path -> !path.toString().endsWith(".index") && !path.toString().endsWith(".timeindex"));
  }

  /** The directories that could not be listed, whether or not they are known to hold evidence. */
  public Stream<Path> closedDirectories() {
    return reads.after(earlierCount).stream()
        .filter(each -> !each.isOfContent())
        .map(Failure::path);
  }

  /** A message for each file. */
  public List<String> failures() {
    return beyond(List.of(), List.of());
  }

  /** A message for each file that a report does not have yet. */
  public List<String> beyond(Collection<String> failures, Collection<NotExamined> notes) {
    return unnamed(failures, notes).map(UnreadFiles::messageOf).toList();
  }

  /** A report's failures, followed by the files that it does not have yet. */
  public List<String> addedTo(Collection<String> failures, Collection<NotExamined> notes) {
    return Stream.concat(failures.stream(), beyond(failures, notes).stream()).toList();
  }

  /** The same for a report that has only notes. */
  public List<NotExamined> addedTo(Collection<NotExamined> notes) {
    return Stream.concat(
            notes.stream(),
            beyond(List.of(), notes).stream()
                .map(why -> new NotExamined(null, "unreadable evidence", why, true)))
        .toList();
  }

  private Stream<Failure> unnamed(Collection<String> failures, Collection<NotExamined> notes) {
    return all()
        .filter(each -> {
          String name = Shown.path(each.path()) + ": ";
          return Stream.concat(
                  failures.stream(),
                  notes.stream().filter(NotExamined::leavesVerdictOpen).map(NotExamined::why))
              .noneMatch(message -> message.contains(name));
        });
  }

  private Stream<Failure> all() {
    return reads.after(earlierCount).stream()
        .filter(each -> isWanted.test(each.path()) && isOfEvidence(each))
        .sorted(Comparator.comparing(Failure::path));
  }

  /**
   * logdiff also looks into folders that nobody gave, such as {@code lost+found} or the parent of a
   * log dir, and needs no permission for them. The intake reports a given folder that is closed.
   */
  private static boolean isOfEvidence(Failure failure) {
    return failure.isOfContent()
        || !(failure.cause() instanceof AccessDeniedException)
        || PartitionDirectoryName.parse(Objects.toString(failure.path().getFileName(), ""))
            .isPresent();
  }

  private static String messageOf(Failure failure) {
    return (failure.cause() instanceof FileSystemException ? "" : Shown.path(failure.path()) + ": ")
        + Unreadable.why(failure.cause());
  }
}
