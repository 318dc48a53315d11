package org.logdiff.repair.step;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.logdiff.analysis.advice.plan.NeededFact;
import org.logdiff.cli.compare.script.Listing;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.repair.run.BadArguments;
import org.logdiff.repair.run.Lists;
import org.logdiff.repair.run.Rights;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.writer.KeyWriter;

/**
 * The script of {@code --remedy-script}, which only writes tombstones. It does not use STATE_DIR.
 */
final class TombstoneJob implements Job {
  private final Run run;
  private final Path journal;

  TombstoneJob(Run run) {
    this.run = run;
    journal =
        Files.isWritable(run.file.path().getParent())
            ? Path.of(run.file.path() + ".journal")
            : Path.of(
                System.getProperty("java.io.tmpdir"),
                "logdiff-journal.%s.%s"
                    .formatted(System.getProperty("user.name"), run.file.checksum()));
  }

  @Override
  public void carryOut() throws IOException {
    run.plan.omissions().forEach(run.operator::leaveOut);
    Path rows = run.file.list(Listing.KEYS);
    if (Files.size(rows) == 0) {
      run.operator.say(
          run.plan.omissions().isEmpty()
              ? "There are no deletions to be written again."
              : "Nothing was written.");
      return;
    }
    if (run.arguments.address().isEmpty()) {
      throw new BadArguments("This script needs HOST:PORT.");
    }
    if (Files.exists(journal) && !Files.getOwner(journal).equals(Files.getOwner(run.file.work()))) {
      throw new Stop(journal + " belongs to another user. Run this as that user.");
    }
    Pause pause = new Pause(run, new Strimzi(run), new Proof(run));
    Deletion deletion =
        new Deletion(run, new Backups(run, pause, new Fetches(run)), pause, journal);
    boolean isOfCandidates = run.plan.kind() == RepairPlan.Kind.MISDIRECTED;
    if (isOfCandidates) {
      keepConfirmed(rows);
      deletion.established(NeededFact.RECORDS_ARE_NOT_NEEDED);
    }
    run.connect();
    run.openOwnState();
    run.picture.checkTopics();
    deletion.established(NeededFact.SAME_TOPIC);
    if (KeyWriter.hasOpenBatch(journal)) {
      pause.renewNoted();
      run.writer(journal).resume();
    }
    new Rights(run).check();
    List<TopicPartition> written;
    try {
      written = deletion.write(rows);
    } finally {
      pause.endAfterWrites(run.state().paused.topics());
    }
    if (!isOfCandidates && run.operator.omissions() == 0) {
      Comparisons comparisons = new Comparisons(run);
      comparisons.sayIfStateFileStays();
      if (!comparisons.showsConsistent(written)) {
        throw new Stop(
            "the tombstones are written, but the new comparison is not clean. Follow its plan.");
      }
      run.operator.endWith("The replicas of " + Lists.names(written) + " are consistent.");
    }
  }

  private void keepConfirmed(Path rows) throws IOException {
    Path list = Path.of(run.variables.get("CANDIDATES").orElse(run.file.name() + ".candidates"));
    Optional<String> obstacle = Candidates.confirm(rows, list, run.plan.deletions().searchedUpTo());
    if (obstacle.isPresent()) {
      throw new Stop("no value is confirmed yet, so nothing was deleted.", List.of(obstacle.get()));
    }
    run.log.add("approval", "the candidates in " + list.toAbsolutePath());
  }

  @Override
  public void sayWhatIsLeft() throws IOException {
    Undoing.interruptedWrite(journal).ifPresent(run.operator::warn);
    if (!run.state().paused.isEmpty()) {
      run.operator.warn(
          "Compaction of %s is still paused. Run this script again, which resumes it."
              .formatted(String.join(", ", run.state().paused.topics())));
    }
  }
}
