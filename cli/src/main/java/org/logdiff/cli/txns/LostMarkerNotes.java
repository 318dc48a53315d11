package org.logdiff.cli.txns;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.transaction.health.Fates;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.survey.BlockedPartition;
import org.logdiff.analysis.diagnosis.transaction.survey.SurveyReport;
import org.logdiff.analysis.evidence.replica.select.PartitionSelection;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.transaction.listing.TransactionsReport;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;
import org.logdiff.live.FollowerTransactions;
import org.logdiff.live.state.ClusterState;
import org.logdiff.live.state.StateFile;
import org.logdiff.live.state.StoredOutcomes;

/**
 * What the followers' answers and the state file add to a report of {@code txns} on a running
 * cluster. The state file is only read.
 */
record LostMarkerNotes(
    FollowerTransactions followers, ClusterState state, PartitionSelection selection) {
  /**
   * A file that is absent or of another cluster is refused, because the plan could then have an
   * abort that the right file would prevent.
   *
   * @param stateFile null if none is given
   */
  static LostMarkerNotes of(TransactionFetch fetch, Path stateFile, PartitionSelection selection)
      throws IOException {
    if (stateFile != null && Files.notExists(stateFile)) {
      throw new IOException(
          "the state file "
              + stateFile
              + " does not exist; name the file of logdiff watch, or of the scheduled comparison");
    }
    return new LostMarkerNotes(
        fetch.followers(),
        stateFile == null
            ? new ClusterState(null)
            : new StateFile(stateFile).read(fetch.clusterId()),
        selection);
  }

  SurveyReport addedTo(SurveyReport report) {
    return report.revised(
        report.blocked().stream()
            .map(each -> each.withOpen(addedTo(each.open(), each.partition())))
            .toList(),
        notes(report.blocked().stream().map(BlockedPartition::partition).toList()));
  }

  TransactionsReport addedTo(TransactionsReport report) {
    List<String> blocked =
        report.partition().filter(any -> !report.fates().open().isEmpty()).stream().toList();
    return new TransactionsReport(
        report.partition(),
        report.replica(),
        report.totals(),
        report.transactions(),
        report.notListed(),
        report.standstill(),
        report.coordinator(),
        report.failures(),
        Stream.of(notes(blocked), otherReplicas(), report.notExamined())
            .flatMap(List::stream)
            .toList(),
        report.sibling(),
        report.placement(),
        new Fates(
            addedTo(report.fates().open(), report.partition().orElse("")),
            report.fates().aborts(),
            report.fates().lostMarkers()));
  }

  private List<Outlook> addedTo(List<Outlook> open, String partition) {
    Optional<TopicPartition> name = TopicPartition.parse(partition);
    return name.isEmpty()
        ? open
        : open.stream()
            .map(each -> followers.addedTo(each, name.get()))
            .map(each -> StoredOutcomes.addedTo(each, name.get(), state))
            .toList();
  }

  /** For the listing of one replica. */
  private List<NotExamined> otherReplicas() {
    return followers.stuckOn().entrySet().stream()
        .map(each ->
            new NotExamined(
                null,
                "the other replicas of " + Shown.partition(each.getKey()),
                "the transaction is stuck only on broker %s; --broker ID lists another replica"
                    .formatted(Words.and(each.getValue().stream().map(Object::toString).toList())),
                false))
        .toList();
  }

  /** The producer's next marker ends a stuck transaction, and then none is open any more. */
  private List<NotExamined> notes(List<String> blocked) {
    List<String> names =
        StoredOutcomes.withLostMarkers(state).stream()
            .filter(selection::takes)
            .map(Object::toString)
            .filter(name -> !blocked.contains(name))
            .toList();
    return names.isEmpty()
        ? List.of()
        : List.of(
            new NotExamined(
                null,
                "whether the outcomes in "
                    + Words.some(names.stream().map(Shown::partition).toList(), 3)
                    + " are right",
                "the state file has a lost marker there that is not repaired; the comparison with --state has the plan",
                true));
  }
}
