package org.logdiff.cli.risk;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.advice.plan.Action;
import org.logdiff.analysis.advice.plan.Plan;
import org.logdiff.analysis.advice.plan.Result;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.PartitionRisk.Answer;
import org.logdiff.cli.console.TextLength;
import org.logdiff.cli.output.text.NotExaminedSection;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.RememberedText;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.ReportedTransactions.Transaction;
import org.logdiff.live.state.OutageForecast;
import org.logdiff.live.state.OutageForecast.LongOpen;
import org.logdiff.live.state.OutageForecast.Stage;
import org.logdiff.live.state.OutageForecast.Stuck;
import org.logdiff.live.state.StateSummary;

/** The result of {@code risk --metadata-only} for people. */
final class ForecastRenderer {
  private static final int MOST_PARAGRAPHS = 4;
  private static final int MOST_TRANSACTIONS = 3;
  private static final int MOST_SELECTED = 5;
  private static final int MOST_FINGERPRINTS = 2;

  private final Page page;
  private final TextLength detail;
  private final Given given;

  /**
   * What the printed commands repeat of the command line.
   *
   * @param commandConfig the path of the client's properties, never their content
   */
  record Given(
      String bootstrapServer,
      Optional<String> commandConfig,
      Optional<String> classPath,
      Optional<String> stateFile) {}

  ForecastRenderer(Page page, TextLength detail, Given given) {
    this.page = page;
    this.detail = detail;
    this.given = given;
  }

  void render(Result<OutageForecast> result) throws IOException {
    OutageForecast forecast = result.report();
    List<OutageWords> outages = OutageWords.of(forecast);
    page.heading(0, RiskSection.style(forecast.answer()), verdict(forecast, outages));
    if (detail != TextLength.QUIET) {
      outages(outages);
      transactions(forecast);
      gaps(forecast);
      new RememberedText(page, detail, true).findings(forecast.errors());
      advice(forecast, result.plan());
      remarks(forecast);
      if (given.stateFile().isEmpty()) {
        page.blank();
        page.paragraph(
            2,
            "Without --state FILE, logdiff cannot know how long a replica has been out of the ISR.");
      }
    }
    if (!forecast.notExamined().isEmpty()) {
      page.blank();
      new NotExaminedSection(page).render(forecast.notExamined());
    }
  }

  private static String verdict(OutageForecast forecast, List<OutageWords> outages) {
    Optional<OutageWords> first = outages.stream().findFirst();
    String all = Figures.count(forecast.compactedPartitions(), "compacted partition");
    if (first.isPresent() && first.get().stage().answer() == Answer.AT_RISK) {
      return "AT RISK: " + first.get().warning(forecast.observation().atMs());
    }
    if (!forecast.stuck().isEmpty()) {
      return "AT RISK: "
          + Figures.count(forecast.stuck().size(), "transaction is", "transactions are")
          + " stuck: open on one replica, and ended on another.";
    }
    if (!forecast.errors().isEmpty()) {
      return "INCONSISTENT: an earlier run found errors in "
          + Phrases.partitions(
              forecast.errors().stream()
                  .map(each -> each.partition().toString())
                  .distinct()
                  .toList())
          + ", and no comparison has proven a repair.";
    }
    if (forecast.answer() == Answer.NOT_AT_RISK) {
      if (forecast.known() > 0) {
        return "No new risk in " + all + ".";
      }
      if (outages.stream().anyMatch(each -> each.stage() == Stage.TOO_SHORT)) {
        return "No warning is due in " + all + ".";
      }
      return outages.isEmpty()
          ? "Nothing is at risk: all replicas of " + all + " are in the ISR."
          : "Nothing is at risk yet in " + all + ".";
    }
    if (first.isPresent() && first.get().stage().answer() == Answer.UNDETERMINED) {
      return "Undetermined: broker "
          + first.get().node()
          + " may have missed tombstones or transaction markers.";
    }
    if (!forecast.gaps().isEmpty()) {
      return "Undetermined: a replica may have missed tombstones or transaction markers while no run observed the cluster.";
    }
    return forecast.longOpen().isEmpty()
        ? "Undetermined: not everything could be examined."
        : "Undetermined: a transaction that is open on all replicas may be hanging.";
  }

  private void outages(List<OutageWords> outages) throws IOException {
    for (OutageWords each : shown(outages, MOST_PARAGRAPHS)) {
      page.blank();
      page.paragraph(2, each.text());
      page.paragraph(
          2,
          (each.outages().size() == 1 ? "Partition: " : "Partitions: ")
              + each.names()
              + "."
              + (each.isMixed()
                  ? " The time is that of the most urgent one, " + each.first().partition() + "."
                  : "")
              + (each.stage().answer() == Answer.NOT_AT_RISK || given.stateFile().isEmpty()
                  ? ""
                  : fingerprints(each.fingerprints())));
      if (detail == TextLength.VERBOSE && each.stage().isCountingDown()) {
        for (OutageForecast.Outage outage : each.outages()) {
          page.item(4, "- ", outage.partition() + ": " + Times.until(outage.leftMs(), 0));
        }
      }
    }
    more(outages, MOST_PARAGRAPHS, "outages");
  }

  private void transactions(OutageForecast forecast) throws IOException {
    if (!forecast.stuck().isEmpty()) {
      page.blank();
      page.paragraph(
          2,
          "A replica with a stuck transaction has probably missed its marker. While that replica is the leader, read_committed consumers stop at the transaction. Do not abort it: it may have been committed.");
      for (Stuck each : shown(forecast.stuck(), MOST_TRANSACTIONS)) {
        page.item(2, "- ", line(each));
      }
      more(forecast.stuck(), MOST_TRANSACTIONS, "transactions");
    }
    if (!forecast.longOpen().isEmpty()) {
      page.blank();
      page.paragraph(
          2,
          (forecast.longOpen().get(0).isByTimestamp()
                  ? "Open on all replicas, and possibly"
                  : "Open on all replicas")
              + " for more than 15 minutes, which holds back read_committed consumers and compaction:");
      for (LongOpen each : shown(forecast.longOpen(), MOST_TRANSACTIONS)) {
        page.item(2, "- ", line(each));
      }
      more(forecast.longOpen(), MOST_TRANSACTIONS, "transactions");
    }
  }

  private void gaps(OutageForecast forecast) throws IOException {
    if (!forecast.gaps().isEmpty()) {
      page.blank();
      page.paragraph(
          2,
          "No run observed "
              + Phrases.partitions(forecast.gaps().keySet().stream().map(Object::toString).toList())
              + " "
              + RememberedText.unobserved(forecast.gaps())
              + ". A replica can have left the ISR and returned in that time, and no run has compared the replicas since.");
    }
  }

  private void remarks(OutageForecast forecast) throws IOException {
    if (!forecast.shortTopics().isEmpty()) {
      page.blank();
      page.paragraph(
          2,
          "No warning can come in time for "
              + Words.some(forecast.shortTopics(), 3)
              + ", because delete.retention.ms is too short. Instead, the comparison with --state takes such a topic first after each outage.");
    }
    if (forecast.known() > 0) {
      page.blank();
      page.paragraph(2, "--known leaves out " + Figures.count(forecast.known(), "finding") + ".");
    }
  }

  private static String fingerprints(List<String> all) {
    return all.size() > MOST_FINGERPRINTS
        ? " --json has the fingerprints."
        : (all.size() == 1 ? " Fingerprint " : " Fingerprints ") + String.join(", ", all) + ".";
  }

  static String line(Stuck found) {
    Transaction stuck = found.transaction();
    return name(stuck)
        + " is open on "
        + brokers(stuck.openOn())
        + ", but not on "
        + brokers(stuck.endedOn())
        + "."
        + fingerprints(found.fingerprints());
  }

  static String line(LongOpen open) {
    return name(open.transaction())
        + (open.isByTimestamp() ? ", whose last record has the timestamp " : ", since ")
        + Times.readable(open.sinceMs())
        + "."
        + fingerprints(List.of(open.fingerprint()));
  }

  private static String name(Transaction transaction) {
    return "%s: the transaction of producer %d at offset %d"
        .formatted(transaction.partition(), transaction.producerId(), transaction.firstOffset());
  }

  private static String brokers(List<Integer> nodes) {
    return (nodes.size() == 1 ? "broker " : "brokers ")
        + Words.and(nodes.stream().map(Object::toString).toList());
  }

  private void advice(OutageForecast forecast, Plan plan) throws IOException {
    List<Action> urgent = plan.actions().stream().filter(each -> each.phase().isUrgent()).toList();
    steps(forecast, urgent);
    if (!urgent.isEmpty()) {
      page.paragraph(
          2, "While compaction is paused, logdiff risk --metadata-only shows how to resume it.");
    }
    comparison(forecast);
    if (!forecast.longOpen().isEmpty()) {
      page.blank();
      page.paragraph(2, "To learn whether the coordinator will end such a transaction:");
      page.command(4, logdiff("logdiff txns").and("--open"));
    }
    if (!forecast.pausedTopics().isEmpty()) {
      page.blank();
      page.paragraph(
          2,
          "Compaction of "
              + Words.some(forecast.pausedTopics(), 3)
              + " is paused, so the logs grow.");
    }
    steps(forecast, plan.actions().stream().filter(each -> !each.phase().isUrgent()).toList());
  }

  private void steps(OutageForecast forecast, List<Action> actions) throws IOException {
    if (actions.isEmpty()) {
      return;
    }
    page.blank();
    ShownStep forTools =
        ForecastSteps.forTools(given.bootstrapServer(), given.commandConfig().isPresent());
    for (ShownStep each : ForecastSteps.of(actions, forecast.observation(), forTools)) {
      page.paragraph(2, each.text());
      for (Command command : each.commands()) {
        page.command(4, command);
      }
    }
  }

  private void comparison(OutageForecast forecast) throws IOException {
    List<TopicPartition> partitions =
        Stream.of(
                forecast.stuck().stream().map(each -> each.transaction().partition()),
                forecast.gaps().keySet().stream(),
                forecast.errors().stream()
                    .filter(StateSummary.Remembered::canBeShown)
                    .map(StateSummary.Remembered::partition),
                forecast.outages().stream()
                    .filter(each -> each.stage() == Stage.RETURNED)
                    .map(OutageForecast.Outage::partition))
            .flatMap(each -> each)
            .distinct()
            .toList();
    if (partitions.isEmpty()) {
      return;
    }
    List<String> selection =
        partitions.size() <= MOST_SELECTED
            ? partitions.stream()
                .map(each -> "--partition=" + PosixShell.word(each.toString()))
                .toList()
            : partitions.stream()
                .map(each -> "--topic=" + PosixShell.word(each.topic()))
                .distinct()
                .toList();
    boolean isShort = selection.size() <= MOST_SELECTED;
    page.blank();
    page.paragraph(
        2,
        "Compare the replicas, to learn which are correct and how to repair them"
            + (isShort ? ":" : " (--estimate shows the cost, and --budget limits it):"));
    page.command(
        4,
        logdiff("logdiff")
            .and(option("--state", given.stateFile()))
            .and(isShort ? selection : List.of()));
  }

  private Command logdiff(String command) {
    return Command.of(command, "--bootstrap-server " + PosixShell.word(given.bootstrapServer()))
        .and(option("--command-config", given.commandConfig()))
        .and(option("--class-path", given.classPath()));
  }

  private static List<String> option(String name, Optional<String> value) {
    return value.stream().map(each -> name + " " + PosixShell.word(each)).toList();
  }

  private <T> List<T> shown(List<T> all, int most) {
    return detail == TextLength.VERBOSE || all.size() <= most ? all : all.subList(0, most);
  }

  private void more(List<?> all, int most, String things) throws IOException {
    int hidden = all.size() - shown(all, most).size();
    if (hidden > 0) {
      page.paragraph(2, "Further " + things + " are not shown (" + hidden + "): see --verbose.");
    }
  }
}
