package org.logdiff.repair.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.cli.closing.IncidentFolder;
import org.logdiff.cli.closing.RepairEvent;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.file.OutputFile;
import org.logdiff.live.file.DurableFiles;

/**
 * The log of the runs that change something, for the incident report. Each line is on the disk
 * before the change that it announces. It has neither values nor credentials.
 */
public final class RepairLog {
  static final String NAME = IncidentFolder.LOG;
  private static final Printable ONE_LINE = new Printable(true);

  private final List<String> early = new ArrayList<>();
  private Path file;
  private Optional<String> failure = Optional.empty();

  /** Until this is called, the lines are only kept. A dry run never calls it. */
  public synchronized void writeTo(Path log) throws IOException {
    if (!Files.exists(log)) {
      DurableFiles.create(log, true);
    }
    Files.write(log, early, StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
    file = log;
  }

  public synchronized Optional<Path> file() {
    return Optional.ofNullable(file);
  }

  /**
   * @param kind one word, such as change
   */
  public synchronized void add(String kind, String text) {
    String line =
        new RepairEvent(Times.of(System.currentTimeMillis()), kind, ONE_LINE.text(text)).line();
    if (file == null) {
      early.add(line);
      return;
    }
    try {
      Files.write(file, List.of(line), StandardOpenOption.APPEND, StandardOpenOption.DSYNC);
    } catch (IOException e) {
      // A full disk must not keep a replica from being added again. The end of the run says this.
      failure = Optional.of(OutputFile.reason(e));
    }
  }

  /** Where the log is, for the end of a run. */
  public synchronized Optional<String> inWords() {
    return file()
        .map(log ->
            "The log of this run is in "
                + log
                + failure.map(reason -> ", but lacks lines: " + reason).orElse("")
                + ".");
  }
}
