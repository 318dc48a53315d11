package org.logdiff.analysis.diagnosis.invariant;

import java.nio.file.Path;
import org.logdiff.analysis.diagnosis.assess.Hazard;
import org.logdiff.analysis.diagnosis.assess.Invariant;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.format.checkpoint.LeaderEpochCheckpoint;
import org.logdiff.format.layout.LogFileName;
import org.logdiff.format.layout.PartitionDirectoryName;
import org.logdiff.format.privacy.Shown;

/**
 * Two files that violate an invariant.
 *
 * @param doubted the file or directory that less evidence supports
 * @param seen what each of the two says, as a clause that can follow a colon
 * @param doubtsRecords whether the log may lack records or have wrong ones. If not, the
 *     contradiction matters to a broker, but not to a command that only reads the records
 */
public record Contradiction(
    Invariant invariant, Path doubted, Path witness, String seen, boolean doubtsRecords) {

  /** For the simulation of a start. */
  public Hazard hazard() {
    return hazard(Hazard.Cause.FILES_DISAGREE);
  }

  /** For a contradiction whose effect on the start is known. */
  public Hazard hazard(Hazard.Cause cause) {
    return new Hazard(cause, doubted, cause == Hazard.Cause.SAME_DIRECTORY ? seen : toString())
        .violating(invariant);
  }

  /** For a command that only reads the records. */
  public NotExamined note() {
    return new NotExamined(
        null,
        doubtsRecords ? question() : brief(doubted) + " and " + brief(witness) + " disagree",
        seen,
        doubtsRecords,
        !doubtsRecords);
  }

  /** For a command whose question every contradiction leaves open. */
  public NotExamined openNote(String replica) {
    return new NotExamined(replica, question(), seen + ". Run logdiff start for the steps", true);
  }

  private String question() {
    return "whether " + brief(doubted) + " or " + brief(witness) + " is right";
  }

  /** The path from the name of its log dir on. */
  static String brief(Path path) {
    Path absolute = path.toAbsolutePath().normalize();

    int names = isPartition(absolute.getParent()) && isInPartition(absolute) ? 3 : 2;
    return Shown.tail(absolute, names);
  }

  private static boolean isPartition(Path path) {
    return path != null
        && PartitionDirectoryName.parse(String.valueOf(path.getFileName())).isPresent();
  }

  /** A log dir such as {@code kafka-0} has the name of a partition too. */
  private static boolean isInPartition(Path path) {
    String name = path.getFileName().toString();
    return name.equals(LeaderEpochCheckpoint.FILE_NAME)
        || LogFileName.parse(name).offset().isPresent();
  }

  @Override
  public String toString() {
    return brief(doubted) + " and " + brief(witness) + " disagree: " + seen;
  }
}
