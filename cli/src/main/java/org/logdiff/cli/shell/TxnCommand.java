package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.logdiff.analysis.HeldReplicas.HeldReplica;
import org.logdiff.analysis.TransactionListing;
import org.logdiff.analysis.TransactionsRequest;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.plan.OpenTransactionResults;
import org.logdiff.analysis.transaction.health.Fates;
import org.logdiff.analysis.transaction.listing.ListedTransaction;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.cli.console.Detail;
import org.logdiff.cli.console.ProgressLine;
import org.logdiff.cli.option.BrokerArgument;
import org.logdiff.cli.txns.TransactionsRenderer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows the transaction that an offset belongs to. */
@Command(
    name = "txn",
    description = {
      "Shows the transaction that an offset belongs to.",
      "The offset may be data or a transaction marker. Reads each replica's whole log, as"
          + " txns does."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "txn [OFFSET]")
final class TxnCommand extends SessionCommand {
  private static final int MOST_LISTED = 100_000;

  @Parameters(arity = "0..1", paramLabel = "OFFSET", description = "Default: where you are.")
  private Long offset;

  TxnCommand(Session session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    List<HeldReplica> replicas = session().replicas();
    long asked = session().offset(offset);
    session().move(session().position().at(asked));
    LogEntry entry =
        new Steps(session())
            .nearest(false, log -> log.at(asked))
            .map(Steps.Found::entry)
            .orElseThrow(() -> new NotHere("there is nothing at offset " + asked + " here"));
    if (!entry.header().isTransactional()) {
      throw new NotHere("offset " + asked + " is not part of a transaction");
    }
    TransactionFilter filter =
        new TransactionFilter(false, false, OptionalLong.of(entry.header().producerId()));
    int status = DONE;
    boolean isFirst = true;
    for (HeldReplica replica : replicas) {
      if (!isFirst) {
        session().console().out().println();
      }
      isFirst = false;
      status = show(list(replica, filter), filter, asked) ? status : NOT_DONE;
    }
    return status;
  }

  private TransactionsReport list(HeldReplica replica, TransactionFilter filter) {
    try (ProgressLine progress = session().console().progress()) {
      return TransactionListing.run(
          new TransactionsRequest(
              BrokerArgument.paths(session().holdings().argument(replica.broker())),
              Optional.of(replica.partition().toString()),
              filter,
              MOST_LISTED),
          progress);
    }
  }

  private boolean show(TransactionsReport report, TransactionFilter filter, long asked)
      throws IOException {
    report.failures().forEach(session().console()::complain);
    TransactionsReport one =
        new TransactionsReport(
            report.partition(),
            report.replica(),
            report.totals(),
            report.transactions().stream()
                .filter(transaction -> belongs(transaction, asked))
                .toList(),
            0,
            report.standstill(),
            report.coordinator(),
            report.failures(),
            report.notExamined(),
            report.sibling(),
            report.placement(),
            new Fates(
                report.fates().open(),
                report.fates().aborts().stream()
                    .filter(
                        abort ->
                            abort.data().firstOffset() <= asked
                                && asked <= abort.data().marker().offset())
                    .toList()));
    new TransactionsRenderer(
            session().paint(), session().console().printable(), Detail.VERBOSE, MOST_LISTED)
        .render(OpenTransactionResults.of(one), filter, session().console().out());
    return report.failures().isEmpty();
  }

  private static boolean belongs(ListedTransaction transaction, long offset) {
    boolean isData =
        transaction
            .data()
            .map(data -> data.firstOffset() <= offset && offset <= data.lastOffset())
            .orElse(false);
    return isData || transaction.end().map(end -> end.offset() == offset).orElse(false);
  }
}
