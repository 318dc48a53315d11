package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.logdiff.analysis.diagnosis.assess.DivergenceFacts;
import org.logdiff.analysis.diagnosis.assess.FindingDetail;
import org.logdiff.analysis.diagnosis.assess.Placement;
import org.logdiff.analysis.diagnosis.compare.evidence.Lineage;
import org.logdiff.analysis.diagnosis.compare.evidence.Offsets;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.TailFate;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.finding.Exhibits;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Reading;
import org.logdiff.analysis.report.Step;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.privacy.Shown;

/**
 * Reports logs that have diverged, and unclean elections after which no divergence is left
 * (docs/internals/semantics.md, 5.4).
 */
public final class PartingFindings {
  private final PartitionContext context;

  PartingFindings(PartitionContext context) {
    this.context = context;
  }

  List<Finding> of(List<Lineage.Parting> partings) throws IOException {
    List<Finding> findings = new ArrayList<>();
    for (Lineage.Parting parting : partings) {
      findings.add(parting.fate() == null ? conflict(parting) : tail(parting));
    }
    if (partings.isEmpty()) {
      findings.addAll(new PastElections(context).findings());
    }
    return findings;
  }

  private Finding copy(Lineage.Parting parting) throws IOException {
    String name = context.name(parting.one());
    return builder(
            FindingKind.CONFLICTING_RECORD,
            parting,
            "%s has records of %s in place of this partition's, from offset %d on"
                .formatted(name, Shown.partition(parting.original()), parting.offset()))
        .confidence(Confidence.DERIVED)
        .reasoning(
            List.of(
                seen(parting),
                new Step(
                    Confidence.OBSERVED,
                    "its segments there are byte for byte those of "
                        + Shown.partition(parting.original()),
                    "5.3 n")))
        .effects(
            List.of(
                new Effect(
                    name,
                    null,
                    "it can rejoin the ISR with these records, because a follower compares only leader epochs, and it serves them as the leader",
                    null)))
        .event(LifeEvent.UNKNOWN)
        .detail(FindingDetail.of(DivergenceFacts.Type.OTHER_PARTITIONS_LOG))
        .build();
  }

  private Finding conflict(Lineage.Parting parting) throws IOException {
    if (parting.original() != null) {
      return copy(parting);
    }
    String both = context.name(parting.one()) + " and " + context.name(parting.other());
    return builder(
            FindingKind.CONFLICTING_RECORD,
            parting,
            "the logs of "
                + both
                + " diverge at offset "
                + parting.offset()
                + new AlteredRecords(context).remarksAt(parting.offset()))
        .detail(FindingDetail.of(DivergenceFacts.Type.BELOW_TRUNCATION))
        .reasoning(
            List.of(
                seen(parting),
                new Step(
                    Confidence.DERIVED,
                    "records after the divergence point are not compared",
                    "5.3 n")))
        .effects(
            List.of(
                new Effect(
                    both,
                    null,
                    "consumers get different records from offset "
                        + parting.offset()
                        + " on, depending on the leader",
                    List.of(context.name(parting.one()), context.name(parting.other())),
                    null)))
        .build();
  }

  private Finding tail(Lineage.Parting parting) throws IOException {
    Replica holder = context.replicas().get(parting.one());
    TailFate.Committed committed = parting.fate().committed();
    String offsets =
        holder.logEndOffset() - 1 > parting.offset()
            ? "offsets "
                + Offsets.text(new OffsetRange(parting.offset(), holder.logEndOffset() - 1))
            : "offset " + parting.offset();
    String records =
        switch (committed) {
          case YES -> "committed records";
          case NO -> "records that were never committed";
          case PERHAPS -> "records that may have been committed";
        };
    List<Step> steps = new ArrayList<>(List.of(seen(parting), reason(parting, holder)));
    if (parting.offset() == 0 && !parting.isUncommitted()) {
      steps.add(
          new Step(
              Confidence.DERIVED,
              "the log of "
                  + context.name(parting.other())
                  + " starts again at offset 0: an empty replica became the leader, as after a disk"
                  + " replacement",
              "5.4"));
    }
    FindingKind kind = kind(parting.fate());
    if (parting.fate() == TailFate.SENT_AGAIN) {
      return builder(
              kind,
              parting,
              "%s has %s in an earlier leader epoch; the later leader has the same records there, so nothing is lost"
                  .formatted(holder.name(), offsets))
          .reasoning(steps)
          .detail(FindingDetail.of(DivergenceFacts.Type.SENT_AGAIN))
          .build();
    }
    boolean doControllersKnow =
        parting.fate() == TailFate.ELECTION_UNKNOWN
            && context.replicas().get(parting.other()).fetched().isPresent()
            && !context.cluster().isOnZooKeeper()
            && context.cluster().leadership().events().isEmpty();
    boolean keepsTail = Lineage.keepsTailWithoutEpochs(holder, parting.offset());
    String tail = "%s (%s)".formatted(records, offsets);
    String summary =
        keepsTail
            ? "%s has %s, which a later leader lacks; its leader-epoch-checkpoint is missing, empty or damaged, and a follower without leader epochs keeps all records below its high watermark"
                .formatted(holder.name(), tail)
            : atStart(parting, tail);
    Finding finding =
        builder(kind, parting, summary)
            .detail(
                FindingDetail.of(it ->
                    it.divergence =
                        new DivergenceFacts(
                            DivergenceFacts.Type.OTHER, doControllersKnow, keepsTail)))
            .reasoning(steps)
            .effects(
                List.of(
                    new Effect(
                        context.name(parting.other()),
                        null,
                        "nothing of what " + holder.name() + " has at " + offsets,
                        null)))
            .build();
    if (parting.fate() == TailFate.STATED_CLEAN) {
      return finding.inferredFrom(
          List.of(
              "there was no unclean leader election, and no leader lost data, as --no-unclean-election states"));
    }
    if (committed != TailFate.Committed.PERHAPS) {
      return finding;
    }
    Reading lost =
        new Reading(
            FindingKind.CONFLICTING_RECORD,
            List.of("the records were committed after the high watermark was last stored"));
    Reading harmless =
        new Reading(
            FindingKind.DIVERGED_TAIL,
            List.of(
                "they were never committed, and only producers with acks=1 got an acknowledgement"));
    return finding.withCauses(
        kind == FindingKind.CONFLICTING_RECORD ? List.of(lost, harmless) : List.of(harmless, lost));
  }

  /** A replica truncates only as a follower, and only if its broker can load the log. */
  private String atStart(Lineage.Parting parting, String records) {
    Replica holder = context.replicas().get(parting.one());
    if (holder.leaderEpochs().isDamaged()) {
      return "%s has %s, which a later leader lacks".formatted(holder.name(), records);
    }
    TopicPartition partition = TopicPartition.parse(context.partition()).orElseThrow();
    Placement placement =
        context
            .cluster()
            .placement(partition)
            .with(context.cluster().forecast(partition, context.replicas()));
    List<Integer> eligible = placement.possibleLeaders();
    if (holder.nodeId().filter(eligible::contains).isPresent()) {
      return eligible.size() == 1
          ? "%s has %s, which a later leader lacks; it keeps them, because no other replica can be elected cleanly"
              .formatted(holder.name(), records)
          : "%s has %s, which a later leader lacks; it keeps them if it starts first and is elected, and truncates them if another broker is"
              .formatted(holder.name(), records);
    }
    // Once the later leader has committed a record without it, it cannot be elected cleanly.
    boolean mayBeEligible =
        !placement.isKnown()
            && context.replicas().stream()
                .allMatch(replica -> replica.highWatermark().orElse(0) <= parting.offset());
    return "%s truncates %s when it starts%s, because a later leader lacks them"
            .formatted(holder.name(), records, mayBeEligible ? " as a follower" : "")
        + (mayBeEligible ? "; if it is elected first, it keeps them" : "");
  }

  private static FindingKind kind(TailFate fate) {
    if (fate == TailFate.ELECTION_UNKNOWN) {
      return FindingKind.POSSIBLY_COMMITTED_TAIL;
    }
    return fate.committed() == TailFate.Committed.NO
        ? FindingKind.DIVERGED_TAIL
        : FindingKind.CONFLICTING_RECORD;
  }

  private static Step reason(Lineage.Parting parting, Replica holder) {
    String unclean = "the later leader was elected uncleanly; ";
    String statement =
        switch (parting.fate()) {
          case BELOW_HIGH_WATERMARK ->
              holder.copiedRecordsCommittedBelow() > parting.offset()
                  ? "by its checkpoints, the high watermark of "
                      + holder.name()
                      + " had reached "
                      + holder.copiedRecordsCommittedBelow()
                  : "the high watermark had passed that offset on another replica that has these records";
          case CLEAN_ELECTIONS ->
              "all elections since were clean, and such a leader has everything that was committed";
          case ALONE_IN_ISR ->
              unclean
                  + holder.name()
                  + " knew that it was alone in the ISR, which satisfied min.insync.replicas, so it committed all that it wrote";
          case MEMBER_LACKS_IT ->
              unclean + "but a member of the ISR before it never had these records";
          case ALL_MEMBERS_HOLD_IT ->
              unclean
                  + "all members of the ISR before it have these records, and they satisfied min.insync.replicas";
          case ISR_TOO_SMALL ->
              unclean
                  + "but ever since it had left the ISR, that was below min.insync.replicas, and brokers from 3.7 on commit nothing then";
          case ISR_UNKNOWN ->
              unclean
                  + "the files do not show whether enough replicas were in the ISR before, and whether all of them had these records";
          case ELECTION_UNKNOWN ->
              "the files do not show how the later leader was elected, and a stored high watermark is only a lower bound: it is written every 5 seconds";
          case HIGH_WATERMARK_STORED_LATER ->
              "by the times of the files, its high watermark was stored well after these records were written, and had not passed them";
          case TRANSACTION_COMMITTED ->
              "among them are a transaction's data and its COMMIT, and a producer commits only data that was acknowledged with acks=all";
          case LEADER_CRASHED ->
              "the later leader was elected after a crash, in which it may have lost records that it had acknowledged";
          case SENT_AGAIN ->
              "the later leader has batches with the same checksums at the same offsets, as after a producer's retry";
          case STATED_CLEAN ->
              "a leader that was elected cleanly, and lost no data, has everything that was committed";
        };
    return new Step(Confidence.DERIVED, statement, "5.4 row " + parting.fate().row());
  }

  private Step seen(Lineage.Parting parting) throws IOException {
    return new Step(
        Confidence.OBSERVED,
        "from offset "
            + parting.offset()
            + " on, "
            + withEpoch(parting.one(), parting.offset())
            + " and "
            + withEpoch(parting.other(), parting.offset())
            + " have different logs",
        "5.3 n");
  }

  private String withEpoch(int r, long offset) throws IOException {
    Replica replica = context.replicas().get(r);
    int epoch =
        new BatchLocator()
            .holding(replica, offset)
            .map(batch -> batch.header().partitionLeaderEpoch())
            .orElse(replica.leaderEpochs().epochAt(offset).orElse(-1));
    return replica.name()
        + " (leader epoch "
        + (epoch < 0 ? "unknown" : Integer.toString(epoch))
        + ")";
  }

  private FindingBuilder builder(FindingKind kind, Lineage.Parting parting, String summary)
      throws IOException {
    Replica one = context.replicas().get(parting.one());
    Replica other = context.replicas().get(parting.other());
    // It stays the same finding when a high watermark or the metadata shows that it was committed.
    FindingKind identity =
        kind == FindingKind.POSSIBLY_COMMITTED_TAIL ? FindingKind.CONFLICTING_RECORD : kind;
    return new FindingBuilder(
            kind,
            context.fingerprint(identity, parting.isSideKnown() ? one : null, parting.offset()),
            parting.isSideKnown() ? one.name() : null,
            summary)
        .at(parting.offset())
        .exhibits(
            new Exhibits()
                .batch(one, parting.offset(), "what " + one.name() + " has there")
                .batch(other, parting.offset(), "what " + other.name() + " has there")
                .toList());
  }
}
