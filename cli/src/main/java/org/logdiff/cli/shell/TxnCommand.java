package org.logdiff.cli.shell;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.browse.TransactionBatches;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows one transaction on all replicas, with the entries of its coordinator. */
@Command(
    name = "txn",
    description = {
      "Shows a transaction in all logs, .txnindex files and its coordinator's log.",
      "After 'finding', it is the finding's transaction. Otherwise it is the transaction whose"
          + " data or marker is at the offset, on any replica."
    },
    synopsisHeading = "Usage: ",
    customSynopsis = "txn [OFFSET]")
final class TxnCommand extends ShowingCommand {
  @Parameters(arity = "0..1", paramLabel = "OFFSET", description = "Default: where you are.")
  private Long offset;

  private final Map<String, LogSteps> logs = new LinkedHashMap<>();
  private TopicPartition partition;

  TxnCommand(ShellSession session) {
    super(session);
  }

  @Override
  int run() throws NotHere, IOException {
    partition = session().replicas().get(0).partition();
    long asked = session().offset(offset);
    Optional<Finding> chosen = offset == null ? session().findingHere() : Optional.empty();
    session().move(session().position().at(asked));
    TransactionBatches batches;
    List<Comparisons.Numbered> findings = List.of();
    try (SearchProgress progress = new SearchProgress(session(), false)) {
      for (HeldReplica replica : session().allReplicas()) {
        logs.put(replica.broker(), progress.wholeLog(replica));
      }
      Optional<RecordBatchHeader> batch = batchToFollow(chosen, asked);
      session().console().interruption().check();
      if (batch.isPresent() || chosen.isEmpty()) {
        RecordBatchHeader start = batch.orElseThrow(() -> noTransactionAt(asked));
        batches = TransactionBatches.of(logs, start, new TreeSet<>());
        if (chosen.isPresent()
            || (logs.size() > 1 && (maySpanLeaders(batches) || !isEverywhereWhole(batches)))) {
          List<Comparisons.Numbered> all = findingsOf(start.producerId());
          NavigableSet<Long> lost = lostMarkers(all);
          batches = lost.isEmpty() ? batches : TransactionBatches.of(logs, start, lost);
          findings = concerning(all, batches);
        }
      } else if (isOfTransaction(chosen.get())) {
        batches = TransactionBatches.withoutBatches(logs, chosen.get().producerId());
        findings =
            session().numbered().stream()
                .filter(each -> each.finding().equals(chosen.get()))
                .toList();
      } else {
        session().say("This finding cites no record of a transaction.");
        return DONE;
      }
    }
    logs.values().forEach(log -> session().complainOfUnread(log.failures()));
    session().console().interruption().check();
    new TransactionText(session(), partition, batches, findings)
        .render(
            session().numbered().stream()
                .filter(each -> chosen.equals(Optional.of(each.finding())))
                .filter(each -> each.finding().key() != null && !isOfTransaction(each.finding()))
                .findFirst());
    return logs.values().stream().allMatch(log -> log.failures().isEmpty()) ? DONE : NOT_DONE;
  }

  /** A batch of the chosen finding, or at the offset, or of a finding about the offset. */
  private Optional<RecordBatchHeader> batchToFollow(Optional<Finding> chosen, long asked)
      throws NotHere {
    if (chosen.isEmpty() && (logs.size() == 1 || hasEntryAt(asked))) {
      return transactionalAt(asked, session().position().broker());
    }
    Comparisons comparisons = new Comparisons(session());
    List<Comparisons.Numbered> findings =
        chosen.isPresent()
            ? List.of(new Comparisons.Numbered(0, partition.toString(), chosen.get()))
            : comparisons.about(partition.toString(), asked).stream()
                .filter(each -> placeOfLostMarker(each.finding()).isPresent())
                .toList();
    return findings.stream().flatMap(each -> batchOf(each).stream()).findFirst();
  }

  private Optional<RecordBatchHeader> batchOf(Comparisons.Numbered numbered) {
    Finding finding = numbered.finding();
    Optional<AffectedTransaction> onAll = lostOnAll(finding);
    if (onAll.isPresent()) {
      return onAll
          .get()
          .records()
          .flatMap(records ->
              TransactionBatches.dataBefore(
                  logs.values(), finding.producerId(), records.last() + 1));
    }
    Optional<Long> place = placeOfLostMarker(finding);
    if (place.isPresent()) {
      // Such a finding also cites the producer's next transaction, so only the place decides.
      return TransactionBatches.dataBefore(logs.values(), finding.producerId(), place.get())
          .or(() ->
              transactionalAt(place.get(), Optional.empty())
                  .filter(RecordBatchHeader::isControl)
                  .filter(marker -> marker.producerId() == finding.producerId()));
    }
    // The further batches of a loss only show where the logs go on.
    boolean isLoss = finding.key() != null || isLostMarker(finding);
    return Stream.concat(numbered.citedOffsets().stream(), Stream.ofNullable(finding.offset()))
        .limit(isLoss ? 1 : Long.MAX_VALUE)
        .flatMap(cited ->
            transactionalAt(
                cited,
                Optional.ofNullable(finding.replica())
                    .map(session().comparedNames(partition.toString())::stored))
                .stream())
        .filter(batch -> !isLoss || !batch.isControl())
        .filter(batch ->
            finding.key() != null
                || finding.producerId() == null
                || finding.producerId() == batch.producerId())
        .findFirst();
  }

  private static boolean isLostMarker(Finding finding) {
    return isOfTransaction(finding) && AffectedTransaction.of(finding).isPresent();
  }

  private static Optional<AffectedTransaction> lostOnAll(Finding finding) {
    return AffectedTransaction.of(finding).filter(AffectedTransaction::isLostOnAllReplicas);
  }

  private static boolean isOfTransaction(Finding finding) {
    return finding.producerId() != null && KindTable.of(finding).lack().isMarker();
  }

  /** The offset of the marker that a finding says was lost, or the lowest that it can have had. */
  static Optional<Long> placeOfLostMarker(Finding finding) {
    if (!isLostMarker(finding) || lostOnAll(finding).isPresent()) {
      return Optional.empty();
    }
    return Optional.ofNullable(finding.offset())
        .or(() -> finding.candidateOffsets().stream().map(OffsetRange::first).findFirst());
  }

  /** A marker that the report does not list has the number of its example. */
  private List<Comparisons.Numbered> findingsOf(long producerId) throws NotHere {
    return new Comparisons(session())
        .findingsOf(partition.toString()).stream()
            .flatMap(listed ->
                EachMarker.in(List.of(listed.finding())).stream()
                    .filter(each -> Objects.equals(each.producerId(), producerId))
                    .map(each ->
                        new Comparisons.Numbered(listed.number(), listed.partition(), each)))
            .toList();
  }

  private static NavigableSet<Long> lostMarkers(List<Comparisons.Numbered> findings) {
    NavigableSet<Long> ends = new TreeSet<>();
    for (Comparisons.Numbered each : findings) {
      placeOfLostMarker(each.finding()).ifPresent(ends::add);
      lostOnAll(each.finding())
          .flatMap(AffectedTransaction::records)
          .ifPresent(records -> ends.addAll(List.of(records.first() - 1, records.last())));
    }
    return ends;
  }

  /** The findings that cite a batch of the transaction. */
  private List<Comparisons.Numbered> concerning(
      List<Comparisons.Numbered> findings, TransactionBatches batches) {
    return findings.stream()
        .filter(each -> each.finding().key() == null || isOfTransaction(each.finding()))
        .filter(each ->
            batches.data().isPresent()
                && batchOf(each)
                    .filter(batch -> batches.data().get().contains(batch.baseOffset()))
                    .isPresent())
        .toList();
  }

  /** Only in a change of leader can all replicas lose a marker. */
  private static boolean maySpanLeaders(TransactionBatches batches) {
    return batches.markerOffset().isEmpty()
        || Stream.concat(
                    batches.batches().stream(),
                    batches.parts().stream()
                        .flatMap(part -> part.marker().stream())
                        .map(LogEntry::header))
                .map(RecordBatchHeader::partitionLeaderEpoch)
                .distinct()
                .count()
            > 1;
  }

  /** Then no replica has missed anything of it. */
  private static boolean isEverywhereWhole(TransactionBatches batches) {
    return batches.parts().stream()
        .allMatch(part ->
            part.marker().filter(LogEntry::isRecord).isPresent()
                && part.batches().equals(batches.parts().get(0).batches()));
  }

  private boolean hasEntryAt(long at) {
    return logs.values().stream().anyMatch(log -> log.at(at).isPresent());
  }

  /** The preferred replica is asked first, because diverged logs differ at one offset. */
  private Optional<RecordBatchHeader> transactionalAt(long at, Optional<String> preferred) {
    Stream<LogSteps> ofPreferred =
        session().holdings().ofPartition(partition).stream()
            .filter(replica -> preferred.equals(Optional.of(session().holdings().placeOf(replica))))
            .map(replica -> logs.get(replica.broker()));
    return Stream.concat(ofPreferred, logs.values().stream())
        .flatMap(log -> log.at(at).stream())
        .findFirst()
        .map(LogEntry::header)
        .filter(RecordBatchHeader::isTransactional);
  }

  private NotHere noTransactionAt(long at) {
    return new NotHere(
        hasEntryAt(at)
            ? "offset " + at + " is not part of a transaction"
            : "no replica has a batch at offset " + at + "; 'around' shows the nearest ones");
  }
}
