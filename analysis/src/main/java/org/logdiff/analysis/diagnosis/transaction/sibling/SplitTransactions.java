package org.logdiff.analysis.diagnosis.transaction.sibling;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.logdiff.analysis.diagnosis.assess.EachMarker;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.KindTable;
import org.logdiff.analysis.diagnosis.transaction.ProducerEvent;
import org.logdiff.analysis.diagnosis.transaction.TransactionLedger;
import org.logdiff.analysis.diagnosis.transaction.TransactionPart;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.ReplicaSummary;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/** Tells where a lost marker has made a transaction hold in some of its partitions only. */
public record SplitTransactions(
    TopicPartition partition,
    String topicId,
    List<ReplicaSummary> replicas,
    TransactionLedger ledger,
    Siblings siblings) {
  private static final int MOST_ASKED = 100;
  private static final int MOST_NAMED = 5;

  /** One warning beside each such error. */
  public List<Finding> of(List<Finding> findings) {
    List<Finding> losses =
        EachMarker.in(findings).stream()
            .filter(finding -> KindTable.of(finding).lack().isKnownMarker())
            .filter(finding -> finding.producerId() != null && finding.fault() != null)
            .limit(MOST_ASKED)
            .toList();
    siblings.prepare(
        partition,
        losses.stream()
            .flatMap(loss ->
                transactionOf(loss).filter(part -> wrongOutcome(loss, part).isPresent()).stream())
            .map(TransactionPart::question)
            .toList());
    return losses.stream()
        .flatMap(loss -> transactionOf(loss).flatMap(part -> of(loss, part)).stream())
        .toList();
  }

  /** The transaction of the first record that consumers get wrongly because of the loss. */
  private Optional<TransactionPart> transactionOf(Finding loss) {
    return loss.fault().records().stream()
        .map(OffsetRange::first)
        .min(Comparator.naturalOrder())
        .flatMap(offset -> ledger.partOf(loss.producerId(), offset));
  }

  /** How the replica has the transaction; empty if that is its true outcome. */
  private Optional<String> wrongOutcome(Finding loss, TransactionPart part) {
    return Optional.of(indexOf(loss))
        .filter(replica -> replica >= 0)
        .map(replica ->
            ledger
                .decidingOn(replica, part)
                .map(end -> outcome(end.kind() == ProducerEvent.Kind.COMMIT))
                .orElse("open"))
        .filter(here -> !here.equals(outcome(loss.kind() == FindingKind.LOST_COMMIT_MARKER)));
  }

  private int indexOf(Finding loss) {
    return replicas.stream().map(ReplicaSummary::name).toList().indexOf(loss.replica());
  }

  private Optional<Finding> of(Finding loss, TransactionPart part) {
    boolean isCommit = loss.kind() == FindingKind.LOST_COMMIT_MARKER;
    int replica = indexOf(loss);
    String here = wrongOutcome(loss, part).orElse(null);
    if (here == null) {
      return Optional.empty();
    }
    return siblings
        .ask(
            partition,
            part.producerId(),
            part.producerEpoch(),
            part.data().get(part.data().size() - 1).lastTimestamp())
        .filter(answer -> answer.decision().isCommit() == isCommit)
        .map(answer ->
            new FindingBuilder(
                    FindingKind.SPLIT_TRANSACTION,
                    Fingerprint.of(
                        FindingKind.SPLIT_TRANSACTION,
                        partition.toString(),
                        topicId,
                        Fingerprint.node(
                            Optional.ofNullable(replicas.get(replica).nodeId()), loss.replica()),
                        null,
                        part.firstOffset()),
                    loss.replica(),
                    "the transaction is not atomic: %s %s, %s %s on %s"
                        .formatted(
                            Words.some(
                                answer.partitions().stream().map(Shown::partition).toList(),
                                MOST_NAMED),
                            outcome(isCommit),
                            Shown.partition(partition),
                            here,
                            loss.replica()))
                .confidence(answer.decision().confidence())
                .at(part.firstOffset())
                .producerId(part.producerId())
                .reasoning(
                    List.of(
                        new Step(loss.confidence(), loss.summary(), "5.2"),
                        new Step(
                            answer.decision().confidence(), answer.decision().text(), "section 6")))
                .assumptions(answer.decision().assumptions())
                .exhibits(answer.decision().exhibits())
                .effects(
                    List.of(
                        new Effect(
                            loss.replica(),
                            "read_committed",
                            "this partition disagrees with the transaction's other partitions",
                            null)))
                .build());
  }

  private static String outcome(boolean isCommit) {
    return isCommit ? "committed" : "aborted";
  }
}
