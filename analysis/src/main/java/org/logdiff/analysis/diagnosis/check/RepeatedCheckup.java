package org.logdiff.analysis.diagnosis.check;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.logdiff.analysis.check.CheckedPartition;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.layout.PartitionDirectory;

/**
 * Checks a replica again if something was found while a broker wrote to it. A broker writes its
 * files one after another: an ABORT is in the log before it is in the transaction index, and a
 * segment exists before its indexes. Such a state is gone at the next attempt, whereas a real fault
 * is found again.
 */
final class RepeatedCheckup {
  static final int LOOKS = 3;

  /** One look at a replica. */
  @FunctionalInterface
  interface Look {
    /**
     * @param failures takes what could not be read
     */
    CheckedPartition at(List<String> failures) throws IOException;
  }

  private final EvidenceView view;
  private final Path directory;
  private final Set<String> found = new HashSet<>();

  RepeatedCheckup(EvidenceView view, Path directory) {
    this.view = view;
    this.directory = directory;
  }

  /**
   * Looks until nothing is new, or nobody writes; at most {@link #LOOKS} times.
   *
   * @param failures takes those of the last look
   * @throws IOException if the medium fails or files may not be read
   */
  CheckedPartition run(Look look, List<String> failures) throws IOException {
    for (int number = 1; ; number++) {
      Optional<PartitionDirectory> before = PartitionDirectory.list(view, directory);
      List<String> complaints = new ArrayList<>();
      CheckedPartition checked;
      try {
        checked = look.at(complaints);
      } catch (NoSuchFileException e) {
        if (number < LOOKS && hasChanged(before)) {
          continue; // deleted between its listing and its opening
        }
        throw e;
      }
      List<Finding> confirmed =
          checked.findings().stream().filter(f -> found.contains(f.fingerprint())).toList();
      boolean isSure =
          confirmed.size() == checked.findings().size() && complaints.isEmpty()
              || !hasChanged(before);
      if (isSure || number == LOOKS) {
        failures.addAll(complaints);
        return isSure ? checked : only(confirmed, checked);
      }
      checked.findings().forEach(finding -> found.add(finding.fingerprint()));
    }
  }

  private boolean hasChanged(Optional<PartitionDirectory> before) throws IOException {
    Optional<PartitionDirectory> now = PartitionDirectory.listAgain(view, directory);
    return before.isEmpty() != now.isEmpty()
        || before.isPresent() && !before.get().isSameListing(now.get());
  }

  private static CheckedPartition only(List<Finding> confirmed, CheckedPartition checked) {
    List<NotExamined> notes = new ArrayList<>(checked.notExamined());
    if (confirmed.size() < checked.findings().size()) {
      notes.add(
          new NotExamined(
              checked.replica().name(),
              "files that a running broker was writing",
              "the files changed, and a different fault appeared in each of "
                  + LOOKS
                  + " attempts; check a copy instead",
              true));
    }
    return new CheckedPartition(
        checked.partition(),
        checked.topicId(),
        checked.replica(),
        confirmed,
        checked.findingsNotListed(),
        notes,
        Placement.UNKNOWN);
  }
}
