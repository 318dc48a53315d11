package org.logdiff.repair;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.KafkaException;
import org.logdiff.cli.closing.IncidentFolder;
import org.logdiff.cli.closing.RepairEvent;
import org.logdiff.cli.command.Build;
import org.logdiff.cli.compare.script.RepairPlan;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.file.TemporaryFiles;
import org.logdiff.repair.cluster.ClusterFailure;
import org.logdiff.repair.run.Arguments;
import org.logdiff.repair.run.BadArguments;
import org.logdiff.repair.run.Outside;
import org.logdiff.repair.run.PlanFile;
import org.logdiff.repair.run.Run;
import org.logdiff.repair.run.Stop;
import org.logdiff.repair.run.Variables;
import org.logdiff.repair.step.Job;
import org.logdiff.repair.writer.KeyWriter;
import tools.jackson.core.JacksonException;

/** The command {@code apply}, with which a script starts the program. */
final class Apply {
  private final Run run;
  private final Job job;
  private final AtomicBoolean hasEnded = new AtomicBoolean();

  private Apply(Run run) {
    this.run = run;
    job = Job.of(run);
  }

  /**
   * @param words the script's name, and its arguments
   * @return the exit status
   */
  static int run(List<String> words, Console console, Variables variables, Outside outside)
      throws IOException {
    if (words.isEmpty()) {
      throw new BadArguments(
          "apply needs the file that --plan-script or --remedy-script has written.");
    }
    variables.check();
    Path work = TemporaryFiles.directory(Path.of(System.getProperty("java.io.tmpdir")));
    try {
      PlanFile file = PlanFile.read(words.getFirst(), work);
      String usage = Arguments.usage(file.plan().kind());
      try {
        Arguments arguments =
            Arguments.parse(file.plan().kind(), words.subList(1, words.size()), variables);
        if (arguments.wantsHelp()) {
          console.out().print(usage);
          return 0;
        }
        try (Run run = new Run(file, arguments, variables, console, outside)) {
          run.log.add(
              RepairEvent.START,
              "%s@%s runs logdiff-repair %s on the plan %s: %s"
                  .formatted(
                      variables.user(),
                      run.hostName(),
                      Build.current().version(),
                      file.plan().origin().planId(),
                      String.join(" ", words)));
          return new Apply(run).carryOut();
        }
      } catch (BadArguments e) {
        throw new BadArguments(e.getMessage() + "\n" + usage.lines().findFirst().orElseThrow());
      }
    } finally {
      TemporaryFiles.remove(work);
    }
  }

  private int carryOut() throws IOException {
    Thread onSignal = new Thread(this::endOnSignal, "end of the repair");
    Runtime.getRuntime().addShutdownHook(onSignal);
    String ending = "an internal error";
    try {
      try {
        job.carryOut();
      } catch (IOException | UncheckedIOException | Stop | ClusterFailure | KafkaException e) {
        run.operator.report(Stop.of(e));
      }
      try {
        job.describeBackups();
      } catch (IOException | UncheckedIOException _) {
        // As after a signal. The closing report then says that no backup was compared.
      }
      int status = run.operator.omissions() == 0 ? 0 : 1;
      ending = "status " + status;
      return status;
    } finally {
      end(ending);
      removeUnlessEnding(onSignal);
    }
  }

  private static void removeUnlessEnding(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException _) {
      // The hook runs already, and the JVM ends with it.
    }
  }

  /** The steps go on beside this thread until they want to make their next change. */
  private void endOnSignal() {
    run.changes.end();
    KeyWriter.endBetweenBatches(run.operator::warn);
    try {
      endAfterSignal();
    } catch (IOException e) {
      run.operator.report(Stop.of(e));
    }
  }

  /** The steps may have ended the run meanwhile, and must be heard until they have finished. */
  private synchronized void endAfterSignal() throws IOException {
    run.operator.listenOnlyToThisThread();
    end("a signal");
  }

  private synchronized void end(String with) throws IOException {
    if (hasEnded.getAndSet(true)) {
      return;
    }
    try {
      job.sayWhatIsLeft();
    } finally {
      run.log.add("end", with);
      run.log.inWords().ifPresent(run.operator::say);
      close();
      run.operator.sayLastLine();
      run.releaseLock();
    }
  }

  /** The repair stands without these files, so a failure does not change the exit status. */
  private void close() {
    IncidentFolder folder = new IncidentFolder(run.folder.path());
    try {
      if (run.plan.kind() == RepairPlan.Kind.PLAN
          && run.log.file().equals(Optional.of(folder.path().resolve(IncidentFolder.LOG)))
          && folder.close(Build.current().tool(List.of()))) {
        run.operator.say(
            "For the ticket, %s has %s and %s. They have no keys or values."
                .formatted(folder.path(), IncidentFolder.PAGE, IncidentFolder.CLOSING));
      }
    } catch (IOException | JacksonException e) {
      run.operator.warn("The closing report was not written: " + e.getMessage());
    }
  }
}
