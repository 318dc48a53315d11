package org.logdiff.cli.shell;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.batch.RecordBatchHeader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows what is at an offset, closely. */
@Command(
    name = "show",
    description = {
      "Shows the batch or the record at an offset.",
      "'show N' shows finding N directly after 'findings' and outside a partition, and otherwise the record at offset N.",
      "Does so for each broker at the current place. A record that the replicas agree on is shown once."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "show [batch | record] [OFFSET]")
final class ShowCommand extends ShowingCommand {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "THING",
      description = "batch or record. Default: record.")
  private String what = "record";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "OFFSET",
      description = "Default: where you are.")
  private Long offset;

  private final LineRunner runner;

  ShowCommand(ShellSession session, LineRunner runner) {
    super(session);
    this.runner = runner;
  }

  @Override
  int run() throws NotHere {
    if (offset == null && what.matches("[0-9]{1,18}")) {
      boolean isFinding =
          session().followsFindings()
              && Long.parseLong(what) > 0
              && Long.parseLong(what) <= session().numbered().size();
      if (isFinding || session().position().partition().isEmpty()) {
        session().showFindings();
        return runner.run(List.of("finding", what));
      }
      offset = Long.valueOf(what);
      what = "record";
    }
    String detail =
        switch (what) {
          case "batch" -> "--batches";
          case "record" -> "--records";
          default -> throw problem("'" + what + "' is neither batch nor record");
        };
    return inspect(session(), runner, offset, List.of(detail, "--long"));
  }

  /**
   * Inspects an offset on each replica that the position means.
   *
   * @param given null for the current offset
   */
  static int inspect(ShellSession session, LineRunner runner, Long given, List<String> options)
      throws NotHere {
    long here = session.offset(given);
    session.move(session.position().at(here));
    long offset = given == null ? citedInstead(session, here).orElse(here) : here;
    List<String> words = new ArrayList<>(List.of("inspect"));
    Map<List<?>, List<String>> brokersByRecord = new LinkedHashMap<>();
    for (HeldReplica replica : session.replicas()) {
      LogSteps log = session.steps(replica);
      Optional<LogEntry> there = log.at(offset);

      if (there.isPresent()) {
        session.record().see(replica, there.get());
        List<String> alike =
            options.contains("--records") && there.get().item() instanceof Item.LogRecord record
                ? brokersByRecord.computeIfAbsent(contentOf(record), _ -> new ArrayList<>())
                : new ArrayList<>();
        alike.add(replica.broker());
        if (alike.size() == 1) {
          words.add(session.place(replica).toString());
        }
      } else if (options.contains("--batches") && Steps.spanning(log, offset).isPresent()) {
        words.add(session.place(replica).toString());
      } else {
        session.say(new Steps(session).beside(replica, offset));
      }
    }
    if (words.size() == 1) {
      return DONE;
    }
    brokersByRecord.values().stream()
        .filter(alike -> alike.size() > 1)
        .forEach(
            alike -> session.say("This record is the same on " + Phrases.brokers(alike) + "."));
    words.add("--offsets");
    words.add(Long.toString(offset));
    words.addAll(options);
    return runner.run(words);
  }

  private static List<?> contentOf(Item.LogRecord item) {
    RecordBatchHeader batch = item.batch();
    return List.of(
        item.record().key(),
        item.record().value(),
        item.record().headers(),
        item.record().timestamp(),
        item.record().sequence(),
        batch.producerId(),
        batch.producerEpoch(),
        batch.partitionLeaderEpoch(),
        batch.isTransactional());
  }

  /** A lost record has no bytes, so the first record that its finding cites is shown instead. */
  private static Optional<Long> citedInstead(ShellSession session, long here) throws NotHere {
    if (session.findingHere().isEmpty() || hasEntry(session, here)) {
      return Optional.empty();
    }
    String partition = session.replicas().get(0).partition().toString();
    Optional<Exhibit> cited =
        new Comparisons.Numbered(0, partition, session.findingHere().get())
            .citedBatches().stream().findFirst();
    if (cited.isEmpty() || !hasEntry(session, cited.get().offset())) {
      return Optional.empty();
    }
    session.say("There is no record at offset " + here + ".");
    session.say(
        "The finding cites offset " + cited.get().offset() + ": " + cited.get().shows() + ".");
    return Optional.of(cited.get().offset());
  }

  private static boolean hasEntry(ShellSession session, long offset) throws NotHere {
    return session.replicas().stream()
        .anyMatch(replica -> session.steps(replica).at(offset).isPresent());
  }

  /** What can be shown. */
  static List<String> words() {
    return List.of("batch", "record");
  }
}
