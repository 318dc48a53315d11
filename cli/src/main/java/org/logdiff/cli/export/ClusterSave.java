package org.logdiff.cli.export;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import org.logdiff.analysis.command.export.SaveReport;
import org.logdiff.analysis.command.export.SavedTransaction;
import org.logdiff.analysis.command.export.TransactionSave;
import org.logdiff.analysis.command.export.WantedTransactions;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.cli.console.Console;
import org.logdiff.cli.input.cluster.FetchedEvidence;
import org.logdiff.cli.option.ClusterOptions;
import org.logdiff.format.TopicPartition;
import org.logdiff.live.FetchPlan;
import org.logdiff.live.OffsetWindow;
import org.logdiff.live.ProducerSearch;
import picocli.CommandLine;

/** Saves transactions from a running cluster. One partition at a time is on the disk. */
final class ClusterSave implements TransactionSave.Fetcher, AutoCloseable {
  private final Console console;
  private final CommandLine command;
  private final ClusterOptions cluster;
  private ProducerSearch search;
  private FetchedEvidence evidence;

  ClusterSave(Console console, CommandLine command, ClusterOptions cluster) {
    this.console = console;
    this.command = command;
    this.cluster = cluster.withoutControllers();
  }

  SaveReport run(TransactionSave save, WantedTransactions wanted) throws IOException {
    List<SavedTransaction> named = wanted.named();
    search =
        ProducerSearch.ask(
            cluster.brokers(command),
            wanted.openProducers(),
            named.stream().map(each -> each.partition().topic()).collect(Collectors.toSet()));
    List<SavedTransaction> all = new ArrayList<>(named);
    search
        .open()
        .forEach(each ->
            all.add(
                SavedTransaction.from(each.partition(), each.producerId(), each.firstOffset())));
    SaveReport report = save.run(new WantedTransactions(all, wanted.takesAllOpen()), this);
    if (!search.unanswered().isEmpty()) {
      report.remark(
          "The cluster did not report the open transactions of "
              + Words.some(search.unanswered().stream().map(Object::toString).toList(), 3)
              + ". If these producers write there, the save needs the log dirs too.");
    }
    return report;
  }

  @Override
  public TransactionSave.Fetched fetch(
      TopicPartition partition, List<SavedTransaction> transactions) throws IOException {
    close();
    boolean isUncompacted = search.uncompacted().contains(partition.topic());
    if (!search.online().contains(partition)) {
      return new TransactionSave.Fetched(List.of(), isUncompacted);
    }
    FetchPlan one =
        FetchedEvidence.planOne(
            console.view(),
            new PartitionSelection(List.of(partition.toString()), List.of()),
            OptionalInt.empty(),
            false);
    evidence =
        FetchedEvidence.of(
            console,
            command,
            cluster,
            new FetchPlan(one.selection(), one.isWanted(), this::isFetched, false, one.pace()));
    OffsetWindow window =
        new OffsetWindow(
            isUncompacted
                ? transactions.stream().mapToLong(SavedTransaction::firstOffset).min().orElseThrow()
                : 0,
            transactions.stream().mapToLong(SavedTransaction::highestOffset).max().orElseThrow(),
            Long.MAX_VALUE,
            false);
    return evidence.showing(() -> {
      evidence.fetch().run(window);
      return new TransactionSave.Fetched(evidence.fetch().directories(), isUncompacted);
    });
  }

  /** A leader on which the transaction has ended may have compacted its records away. */
  private boolean isFetched(TopicPartition partition, int node, int leader) {
    return node == leader
        || search.open().stream()
            .anyMatch(each ->
                each.partition().equals(partition)
                    && !each.openOn().contains(leader)
                    && each.openOn().get(0) == node);
  }

  @Override
  public void close() {
    if (evidence != null) {
      evidence.close();
      evidence = null;
    }
  }
}
