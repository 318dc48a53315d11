package org.logdiff.analysis.advice.plan.words;

import java.util.List;
import org.logdiff.analysis.evidence.words.PosixShell;

/**
 * Commands that remove partitions from the checkpoint files of a stopped broker's log dir. Those
 * files name a partition without its topic id, so an entry applies to whichever log has that name.
 *
 * <p>The cleaner takes the log below its entry for compacted. It resets the entry only if it looks
 * while the log is shorter ({@code LogCleanerManager.cleanableOffsets}). Otherwise it removes the
 * tombstones below the entry, and keeps their values.
 *
 * <p>An entry is removed, and not set to 0, because a rebuilt replica can get another log dir. The
 * cleaner merges the files of all log dirs, and throws if two of them name one partition ({@code
 * LogCleanerManager.allCleanerCheckpoints}, Kafka 4.4.0).
 */
public final class CheckpointEntries {
  /** For a step that leaves it to the operator which files are moved or restored. */
  static final String RESET_CLEANER_BY_HAND =
      "If you move, replace or restore a partition's directory or segments, also remove the partition's entry from cleaner-offset-checkpoint in each log dir before the broker starts. Otherwise the cleaner can bring deleted keys back. logdiff explain cleaner-checkpoint-out-of-range has the command.";

  /** For an instruction whose command begins with {@link #resetCleaner}. */
  static final String RESETS_CLEANER =
      " The command first resets the cleaner's checkpoint, which could otherwise bring deleted keys back.";

  private CheckpointEntries() {}

  /** Makes the cleaner compact these partitions from their beginning. */
  public static Command resetCleaner(List<String> partitions) {
    return remove("cleaner-offset-checkpoint", partitions);
  }

  /** Makes these logs begin with their first segment ({@code LogLoader.load}). */
  static Command resetLogStart(List<String> partitions) {
    return remove("log-start-offset-checkpoint", partitions);
  }

  /**
   * The second line of the file counts the entries, and a broker takes the log dir offline if that
   * count is wrong ({@code CheckpointFileWithFailureHandler.read}). The copy gives the new file the
   * owner and the mode of the old one.
   */
  private static Command remove(String file, List<String> partitions) {
    return Command.changing("(cd " + HostCommands.LOG_DIR + " &&", "set --")
        .andListing(
            partitions.stream().map(PosixShell::word).toList(),
            List.of(partitions),
            List.of("$(LIST)"))
        .and("&&", "f=" + file + " &&", "if [ -s $f ]; then", "kept=$(awk")
        .and("'NR>2 && !index(p, \" \"$1\"-\"$2\" \")'", "p=\" $* \" $f) &&")
        .and("cp -p $f $f.new &&", "printf %s \"$kept\" |")
        .and("awk '{s=s\"\\n\"$0} END {print \"0\\n\" NR s}'", ">$f.new &&", "mv $f.new $f; fi)");
  }
}
