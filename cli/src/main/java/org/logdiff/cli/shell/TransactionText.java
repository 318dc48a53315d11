package org.logdiff.cli.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.command.compare.HeldReplicas.HeldReplica;
import org.logdiff.analysis.diagnosis.assess.AffectedTransaction;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.evidence.witness.CoordinatorEntry;
import org.logdiff.analysis.evidence.witness.CoordinatorOutcome;
import org.logdiff.analysis.evidence.witness.CoordinatorTransaction;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.inspect.Item;
import org.logdiff.analysis.inspect.LogEntry;
import org.logdiff.analysis.inspect.LogSteps;
import org.logdiff.analysis.inspect.Neighbourhood;
import org.logdiff.analysis.inspect.browse.TransactionBatches;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Paint.Style;
import org.logdiff.cli.output.text.NotExaminedLines;
import org.logdiff.cli.output.text.OutcomeWords;
import org.logdiff.cli.output.text.Page;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.batch.RecordBatchHeader;

/** One transaction for people: its records on all replicas, and its coordinator's entries. */
final class TransactionText {
  private static final int FIRST_RECORDS = 5;
  private static final int MOST_ENTRIES = 8;

  private final ShellSession session;
  private final Page page;
  private final TopicPartition partition;
  private final TransactionBatches transaction;
  private final List<Comparisons.Numbered> findings;
  private final List<AffectedTransaction> affected;

  /**
   * @param findings those about this transaction
   */
  TransactionText(
      ShellSession session,
      TopicPartition partition,
      TransactionBatches transaction,
      List<Comparisons.Numbered> findings) {
    this.session = session;
    this.page = new Page(session.console().out(), session.paint(), session.printableForReplicas());
    this.partition = partition;
    this.transaction = transaction;
    this.findings = findings;
    affected =
        AffectedTransaction.among(
            findings.stream().map(Comparisons.Numbered::finding).toList(),
            each -> Objects.equals(each.producerId(), transaction.producerId()));
  }

  /**
   * @param ofKey the chosen finding, if it is about a key and not about the transaction
   */
  void render(Optional<Comparisons.Numbered> ofKey) throws IOException, NotHere {
    List<RecordBatchHeader> batches = transaction.batches();
    page.heading(
        0,
        Style.STRONG,
        "Transaction of producer %d%s in %s: %s."
            .formatted(
                transaction.producerId(),
                batches.isEmpty() ? "" : ", epoch " + batches.get(0).producerEpoch() + ",",
                partition,
                transaction.data().map(Phrases::offsets).orElse("no replica has any of its data")));
    for (Comparisons.Numbered each : findings) {
      page.paragraph(
          0, each.label() + Times.readableIn(FindingCertainty.summaryOf(each.finding())) + ".");
    }
    for (AffectedTransaction each : affected) {
      page.paragraph(0, OutcomeWords.of("This transaction", each));
    }
    Optional<Long> cited = ofKey.flatMap(each -> each.citedOffsets().stream().findFirst());
    if (cited.isPresent()) {
      page.paragraph(
          0,
          "This transaction wrote the record at offset %d, which finding %d cites."
              .formatted(cited.get(), ofKey.get().number()));
    }
    if (mayBeSeveral()) {
      page.paragraph(
          0,
          "A marker that no replica has any more may have been between these records, so they may"
              + " belong to several transactions.");
    }
    Neighbourhood rows = rows(cited.orElse(session.offset(null)));
    if (!rows.rows().isEmpty()) {
      session.say("");
      new EntryView(session).show(rows, List.of());
      long listed = rows.rows().stream().filter(this::hasData).count();
      if (transaction.parts().stream().anyMatch(part -> part.records() > listed)) {
        page.paragraph(0, "The table leaves out some records. 'around OFFSET' shows them.");
      }
    }
    page.blank();
    for (TransactionBatches.Part part : transaction.parts()) {
      // Without any batch, nothing says which of the producer's markers is this transaction's.
      if (!rows.rows().isEmpty()) {
        page.item(0, part.replica() + ": ", holding(part));
      }
    }
    page.blank();
    indexEntries();
    page.blank();
    coordinator();
  }

  private void indexEntries() throws IOException, NotHere {
    IndexEntriesText text = new IndexEntriesText(session, page, transaction.producerId());
    if (transaction.data().isPresent()) {
      text.render(transaction.data().get());
    } else if (transaction.markerOffset().isPresent()) {
      long marker = transaction.markerOffset().getAsLong();
      text.render(new OffsetRange(marker, marker));
    } else if (!findings.isEmpty()) {
      text.render(findings.get(0).finding().detail().loss().indexEntries());
    }
  }

  private boolean mayBeSeveral() {
    return session.comparisonOf(partition.toString()).map(each -> each.result().report()).stream()
        .flatMap(report -> report.partitions().stream())
        .filter(compared -> compared.partition().equals(partition.toString()))
        .flatMap(compared -> compared.transactions().listed().stream())
        .anyMatch(listed ->
            listed.producerId() == transaction.producerId()
                && !listed.isCertainlyOne()
                && transaction.data().equals(Optional.of(listed.data())));
  }

  /** The first records, the one that was asked about, the last one, and the marker's place. */
  private Neighbourhood rows(long asked) throws NotHere {
    List<Neighbourhood> read = new ArrayList<>();
    Map<Long, Neighbourhood.Row> rows = new TreeMap<>();
    for (long base :
        transaction.batches().stream().map(RecordBatchHeader::baseOffset).distinct().toList()) {
      if (rows.size() < FIRST_RECORDS) {
        rowsAround(base, 0, FIRST_RECORDS, read)
            .filter(row -> hasData(row) && rows.size() < FIRST_RECORDS)
            .forEachOrdered(row -> rows.put(row.first(), row));
      }
    }
    if (transaction.data().isPresent()) {
      rowsAround(transaction.data().get().last() + 1, 1, 0, read)
          .filter(this::hasData)
          .findFirst()
          .ifPresent(row -> rows.put(row.first(), row));
    }
    rowsAround(asked, 0, 0, read).filter(this::hasData).forEach(row -> rows.put(row.first(), row));
    Set<Long> places = new TreeSet<>();
    transaction.markerOffset().ifPresent(places::add);
    findings.stream()
        .filter(each -> each.finding().offset() != null)
        .forEach(each -> TxnCommand.placeOfLostMarker(each.finding()).ifPresent(places::add));
    for (long place : places) {
      rowsAround(place, 0, 0, read).forEach(row -> rows.put(row.first(), row));
    }
    return new Neighbourhood(
        session.offset(null),
        transaction.parts().stream().map(TransactionBatches.Part::replica).toList(),
        List.copyOf(rows.values()),
        read.stream().flatMap(each -> each.damage().stream()).distinct().toList(),
        read.stream().flatMap(each -> each.failures().stream()).distinct().toList());
  }

  private Stream<Neighbourhood.Row> rowsAround(
      long offset, int before, int after, List<Neighbourhood> read) throws NotHere {
    Neighbourhood found = session.around(offset, before, after);
    read.add(found);
    return found.rows().stream();
  }

  private boolean hasData(Neighbourhood.Row row) {
    return transaction.data().filter(data -> data.contains(row.first())).isPresent()
        && row.cells().stream()
            .flatMap(cell -> cell.entry().stream())
            .anyMatch(entry -> entry.header().producerId() == transaction.producerId());
  }

  private String holding(TransactionBatches.Part part) {
    String data =
        part.records() > 0
            ? Figures.count(part.records(), "record")
            : part.batches().isEmpty() ? "no records" : "only empty batches";
    String marker =
        part.marker()
            .map(entry ->
                (entry.isRecord()
                        ? "the " + NeighbourhoodText.word(entry) + " marker"
                        : "the marker's empty control batch")
                    + " at offset "
                    + entry.offset())
            .orElse("no marker");
    String end = "";
    if (!part.batches().isEmpty() && part.marker().filter(LogEntry::isRecord).isEmpty()) {
      end =
          part.endedBy()
              .map(later ->
                  " The producer's next marker in this log is the %s at offset %d."
                      .formatted(NeighbourhoodText.word(later), later.offset()))
              .orElse(" No marker of the producer follows, so it is open in this log.");
    }
    return data
        + " and "
        + marker
        + "."
        + (part.hasDamage() ? " Part of this log cannot be read, and may hide more." : end);
  }

  private void coordinator() throws IOException {
    List<Path> logDirs =
        session.holdings().held().replicas().stream()
            .filter(replica -> replica.partition().topic().equals(TransactionCoordinatorLog.TOPIC))
            .map(HeldReplica::logDir)
            .distinct()
            .toList();
    if (logDirs.isEmpty()) {
      page.paragraph(
          0,
          "The directories have no __transaction_state, so the coordinator's entries are unknown.");
      return;
    }
    long producerId = transaction.producerId();
    TransactionCoordinatorLog log =
        TransactionCoordinatorLog.read(session.view(), logDirs, id -> id == producerId);
    List<CoordinatorEntry> all = log.of(producerId);
    // The comparison has more evidence, so nothing is concluded that its finding does not cite.
    Optional<CoordinatorOutcome> outcome =
        outcome(log)
            .filter(found -> affected.isEmpty() && found.basis() != CoordinatorOutcome.Basis.TIMES)
            .filter(
                found -> findings.isEmpty() || found.entries().stream().anyMatch(this::isCited));
    Optional<CoordinatorTransaction> ended = endedWithMarker(log);
    List<CoordinatorEntry> entries = all.stream().filter(this::isCited).toList();
    boolean areOwn = outcome.isPresent() || !entries.isEmpty() || ended.isPresent();
    String lead;
    if (outcome.isPresent()) {
      entries = outcome.get().entries();
      lead = Words.capital(outcome.get().statement()) + ".";

    } else if (!entries.isEmpty()) {
      lead =
          "The finding cites these entries of transactional id "
              + all.get(0).transactionalId()
              + ".";
    } else if (ended.isPresent()) {
      entries = ended.get().entries();
      lead =
          "The coordinator's entries for transactional id %s, matched by the marker's timestamp:"
              .formatted(ended.get().transactionalId());
    } else if (!all.isEmpty() && (!findings.isEmpty() || transaction.markerOffset().isPresent())) {
      // The outcome of a later transaction would be read as the outcome of this one.
      CoordinatorEntry latest = all.get(all.size() - 1);
      lead =
          ("The coordinator's log does not show how this transaction ended. The latest entry of"
                  + " transactional id %s is %s@%d, and may be about another transaction.")
              .formatted(latest.transactionalId(), latest.log(), latest.offset());
    } else if (!all.isEmpty()) {
      entries = all.subList(Math.max(0, all.size() - 3), all.size());
      lead =
          "The coordinator's log does not show how this transaction ended. These are the latest entries of transactional id "
              + all.get(0).transactionalId()
              + ", which may be about other transactions.";
    } else {
      lead =
          "The given partitions of __transaction_state have no entry of producer "
              + producerId
              + ".";
    }
    page.paragraph(0, lead);
    entries(entries);
    if (areOwn) {
      otherPartitions(entries);
    }
    for (String gap : new NotExaminedLines(log.notes()).open()) {
      page.item(0, "Not examined: ", gap);
    }
  }

  private Optional<CoordinatorOutcome> outcome(TransactionCoordinatorLog log) {
    List<RecordBatchHeader> batches = transaction.batches();
    if (batches.isEmpty()) {
      return Optional.empty();
    }
    RecordBatchHeader first = batches.get(0);
    // The cleaner stores a delete horizon in place of the first record's timestamp.
    boolean hasFirstTime = !first.hasDeleteHorizon() && !first.isEmpty();
    return log.outcomeOf(
        transaction.producerId(),
        first.producerEpoch(),
        hasFirstTime ? first.baseTimestamp() : first.maxTimestamp(),
        batches.get(batches.size() - 1).maxTimestamp(),
        partition);
  }

  /** The only transaction whose markers the coordinator was writing at the time of this marker. */
  private Optional<CoordinatorTransaction> endedWithMarker(TransactionCoordinatorLog log) {
    Optional<Item.LogRecord> marker =
        transaction.parts().stream()
            .flatMap(part -> part.marker().stream())
            .filter(LogEntry::isRecord)
            .map(entry -> (Item.LogRecord) entry.item())
            .findFirst();
    if (marker.isEmpty()) {
      return Optional.empty();
    }
    // If the clocks differ, that can be another transaction, which must not suggest another
    // outcome.
    Optional<Boolean> isCommit =
        marker.get().control().map(control -> control.type().commitsTransaction());
    long markerMs = marker.get().batch().maxTimestamp();
    List<CoordinatorTransaction> matching =
        log.transactionsOf(transaction.producerId()).stream()
            .filter(each -> each.isCommit().equals(isCommit))
            .filter(each -> each.markerTime().filter(time -> time.includes(markerMs)).isPresent())
            .toList();
    return matching.size() == 1 ? Optional.of(matching.get(0)) : Optional.empty();
  }

  /** Compaction may have left no other trace of them than the coordinator's list. */
  private void otherPartitions(List<CoordinatorEntry> entries) throws IOException {
    // With transaction.version=2, the entries that end a transaction have the next one's epoch.
    Set<Short> epochs =
        Stream.concat(
                transaction.batches().stream().map(RecordBatchHeader::producerEpoch),
                entries.stream().limit(1).map(CoordinatorEntry::producerEpoch))
            .collect(Collectors.toSet());
    Map<String, List<String>> byFate = new TreeMap<>();
    entries.stream()
        .flatMap(entry -> entry.state().partitions().stream())
        .filter(other -> !other.equals(partition))
        .distinct()
        .sorted()
        .forEach(other ->
            byFate
                .computeIfAbsent(
                    fateIn(other, epochs, entries.getFirst().transactionalId()),
                    _ -> new ArrayList<>())
                .add(other.toString()));
    for (Map.Entry<String, List<String>> each : byFate.entrySet()) {
      page.paragraph(
          0,
          "The coordinator also lists "
              + Words.and(each.getValue())
              + " for this transaction. "
              + each.getKey());
    }
  }

  private String fateIn(TopicPartition other, Set<Short> epochs, String transactionalId) {
    List<HeldReplica> replicas = session.holdings().ofPartition(other);
    if (replicas.isEmpty()) {
      return "The directories have no replica there.";
    }
    boolean[] mayHaveRecords = {false};
    for (HeldReplica replica : replicas) {
      LogSteps log = session.steps(replica);
      log.batchesOf(
          transaction.producerId(),
          0,
          Long.MAX_VALUE,
          true,
          batch -> {
            RecordBatchHeader header = batch.header();
            mayHaveRecords[0] |=
                !header.isControl() && !header.isEmpty() && epochs.contains(header.producerEpoch());
            return !mayHaveRecords[0];
          });
      if (mayHaveRecords[0] || !log.failures().isEmpty() || !log.damageMet().isEmpty()) {
        return "'txns --transactional-id %s' shows the records there."
            .formatted(PosixShell.word(transactionalId));
      }
    }
    return "No replica has a record of the transaction there any more.";
  }

  private boolean isCited(CoordinatorEntry entry) {
    return findings.stream()
        .flatMap(each -> each.finding().exhibits().stream())
        .anyMatch(exhibit ->
            Objects.equals(exhibit.offset(), entry.offset())
                && exhibit.file().getParent().endsWith(entry.log().toString()));
  }

  private void entries(List<CoordinatorEntry> entries) throws IOException {
    if (entries.isEmpty()) {
      return;
    }
    List<List<String>> rows = new ArrayList<>();
    for (CoordinatorEntry entry :
        entries.subList(Math.max(0, entries.size() - MOST_ENTRIES), entries.size())) {
      rows.add(
          List.of(
              "  " + entry.log() + "@" + entry.offset(),
              Times.of(entry.timestampMs()),
              entry.status() + ", epoch " + entry.producerEpoch()));
    }
    if (entries.size() > MOST_ENTRIES) {
      page.paragraph(2, "(" + (entries.size() - MOST_ENTRIES) + " earlier entries are left out)");
    }
    new ListingText(session.console().out(), session.paint(), session.console().printable())
        .table(rows);
  }
}
