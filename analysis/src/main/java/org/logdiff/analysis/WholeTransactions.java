package org.logdiff.analysis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.health.AbortCause;
import org.logdiff.analysis.diagnosis.transaction.health.CoordinatorDigest;
import org.logdiff.analysis.diagnosis.transaction.health.LostMarker;
import org.logdiff.analysis.diagnosis.transaction.health.WholeFates;
import org.logdiff.analysis.diagnosis.transaction.sibling.Siblings;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyRequest;
import org.logdiff.analysis.diagnosis.transaction.survey.TransactionSurvey;
import org.logdiff.analysis.evidence.replica.UnreadFiles;
import org.logdiff.analysis.evidence.replica.request.BrokerNames;
import org.logdiff.analysis.evidence.replica.request.RequestResolver;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.witness.TransactionCoordinatorLog;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.listing.Outcome;
import org.logdiff.analysis.transaction.listing.TransactionFilter;
import org.logdiff.analysis.transaction.listing.WholeTransaction;
import org.logdiff.analysis.transaction.listing.WholeTransactionsReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.disk.EvidenceView;
import org.logdiff.format.privacy.Shown;

/** Lists the transactions of a producer across partitions and replicas. */
public final class WholeTransactions {
  private WholeTransactions() {}

  /**
   * Bad input is in the report's failures, never an exception.
   *
   * @param directories as of a {@link ComparisonRequest}
   * @param transactionalId empty if the filter names the producer
   * @param listed how many to list of those that ended alike everywhere
   */
  public static WholeTransactionsReport run(
      List<List<Path>> directories,
      Optional<String> transactionalId,
      TransactionFilter filter,
      int listed) {
    try (EvidenceView view = EvidenceView.shared().newRun()) {
      return run(view, directories, transactionalId, filter, listed, BrokerNames.STORED);
    }
  }

  /** The same in the view of a run, and with brokers named as the command line names them. */
  public static WholeTransactionsReport run(
      EvidenceView view,
      List<List<Path>> directories,
      Optional<String> transactionalId,
      TransactionFilter filter,
      int listed,
      BrokerNames names) {
    UnreadFiles unread = UnreadFiles.fromNowOn(view);
    RequestResolver resolver = new RequestResolver(view, directories, names);
    Set<TopicPartition> held = resolver.held().keySet();
    List<String> failures = new ArrayList<>(resolver.failures());
    CoordinatorDigest digest = new CoordinatorDigest();
    TransactionCoordinatorLog coordinator =
        TransactionCoordinatorLog.read(
            view,
            List.copyOf(resolver.logDirs().keySet()),
            id -> filter.producerId().orElse(id) == id,
            digest);
    List<Long> producerIds =
        transactionalId
            .map(coordinator::producerIdsOf)
            .orElse(filter.producerId().stream().boxed().toList());
    if (producerIds.isEmpty() && failures.isEmpty()) {
      failures.add(
          "the transactional id '"
              + Shown.transactionalId(transactionalId.orElse(""))
              + "' is not in any __transaction_state in these log dirs; copy __transaction_state-*"
              + " from all brokers, or use --producer");
    }
    Siblings siblings = new Siblings(view, resolver.logDirs());
    List<WholeTransaction> all = new ArrayList<>();
    Set<LostMarker> lost = new LinkedHashSet<>();
    Set<NotExamined> undecided = new LinkedHashSet<>();
    for (long producerId : producerIds) {
      Function<Set<TopicPartition>, List<LostMarker>> comparison =
          written -> {
            ComparedPartitions compared =
                new ComparedPartitions(
                    view,
                    directories,
                    written.stream().filter(held::contains).map(Object::toString).toList(),
                    names,
                    Runtime.getRuntime().availableProcessors(),
                    Progress.NONE);
            List<LostMarker> own =
                compared.lostMarkers().stream().filter(each -> each.mayBeOf(producerId)).toList();
            lost.addAll(own);
            undecided.addAll(compared.notes());
            return own;
          };
      siblings
          .transactionsOf(
              producerId,
              coordinator.of(producerId).stream()
                  .flatMap(entry -> entry.partitions().stream())
                  .collect(Collectors.toSet()),
              digest.protocol2From(producerId),
              coordinator,
              comparison)
          .ifPresentOrElse(
              all::addAll,
              () ->
                  failures.add(
                      "producer "
                          + producerId
                          + " has too many transactions in these log dirs (more than 500000 parts); list one"
                          + " partition, with one DIR and --partition"));
    }
    if (filter.open() || filter.aborted()) {
      all.removeIf(each ->
          !(filter.open() && has(each, Outcome.OPEN))
              && !(filter.aborted()
                  && (each.outcome() == Outcome.ABORTED || has(each, Outcome.ABORTED))));
    }
    List<WholeTransaction> shown =
        IntStream.range(0, all.size())
            .filter(i ->
                i >= all.size() - listed
                    || all.get(i).holdsInPart()
                    || all.get(i).outcome() == Outcome.OPEN
                    || has(all.get(i), Outcome.OPEN)
                    || causeOf(all.get(i), digest)
                        .filter(cause -> cause.kind() == AbortCause.Kind.TIMEOUT)
                        .isPresent())
            .mapToObj(all::get)
            .toList();
    Map<WholeFates.Ended, AbortCause> causes = new HashMap<>();
    for (WholeTransaction each : shown) {
      causeOf(each, digest)
          .ifPresent(cause ->
              causes.put(
                  new WholeFates.Ended(each.producerId(), each.producerEpoch(), each.endedMs()),
                  cause));
    }
    WholeFates fates =
        new WholeFates(outlooks(view, directories, shown, names), causes, List.copyOf(lost));
    return new WholeTransactionsReport(
        shown,
        all.size() - shown.size(),
        unread.addedTo(failures, List.of()),
        Stream.of(resolver.notes(), coordinator.notes(), siblings.notes(), List.copyOf(undecided))
            .flatMap(List::stream)
            .toList(),
        fates);
  }

  /** The cause follows from the data's producer epoch, which a marker alone does not show. */
  private static Optional<AbortCause> causeOf(WholeTransaction whole, CoordinatorDigest digest) {
    boolean showsEpoch =
        whole.isByEpoch() || whole.parts().stream().anyMatch(part -> part.data() != null);
    return whole.outcome() == Outcome.ABORTED && whole.endedMs() != null && showsEpoch
        ? digest.causeOf(whole.producerId(), whole.producerEpoch(), whole.endedMs())
        : Optional.empty();
  }

  /** Surveys the partitions in which a transaction is open. */
  private static List<WholeFates.Open> outlooks(
      EvidenceView view,
      List<List<Path>> directories,
      List<WholeTransaction> transactions,
      BrokerNames names) {
    List<String> partitions =
        transactions.stream()
            .flatMap(each -> each.parts().stream())
            .filter(part -> part.outcome() == Outcome.OPEN)
            .map(WholeTransaction.Part::partition)
            .distinct()
            .toList();
    if (partitions.isEmpty()) {
      return List.of();
    }
    Set<Long> producerIds =
        transactions.stream().map(WholeTransaction::producerId).collect(Collectors.toSet());
    SurveyRequest request =
        new SurveyRequest(
            directories,
            new PartitionSelection(partitions, List.of()),
            new TransactionFilter(true, false, OptionalLong.empty()),
            0,
            1,
            OptionalInt.empty(),
            names);
    return TransactionSurvey.run(view, request, Progress.NONE::advanced).blocked().stream()
        .flatMap(blocked ->
            blocked.open().stream()
                .filter(outlook -> producerIds.contains(outlook.data().producerId()))
                .map(outlook -> new WholeFates.Open(blocked.partition(), outlook)))
        .toList();
  }

  private static boolean has(WholeTransaction transaction, Outcome outcome) {
    return transaction.parts().stream().anyMatch(part -> part.outcome() == outcome);
  }
}
