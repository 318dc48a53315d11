package org.logdiff.analysis.diagnosis.compare.finding;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.Fingerprint;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionContext;
import org.logdiff.analysis.diagnosis.compare.evidence.PartitionTransactions;
import org.logdiff.analysis.diagnosis.transaction.InheritedLosses;
import org.logdiff.analysis.diagnosis.transaction.OpenAtLogEnd;
import org.logdiff.analysis.diagnosis.transaction.health.ComparedOpenData;
import org.logdiff.analysis.diagnosis.transaction.health.LostOnAllFindings;
import org.logdiff.analysis.diagnosis.transaction.health.MissingState;
import org.logdiff.analysis.diagnosis.transaction.health.OpenData;
import org.logdiff.analysis.diagnosis.transaction.health.OpenDataNotes;
import org.logdiff.analysis.diagnosis.transaction.health.Outlook;
import org.logdiff.analysis.diagnosis.transaction.health.OutlookSource;
import org.logdiff.analysis.diagnosis.transaction.leaderless.LostOnAll;
import org.logdiff.analysis.evidence.replica.Replica;
import org.logdiff.analysis.evidence.replica.walk.BatchLocator;
import org.logdiff.analysis.evidence.witness.alignment.ClockSkew;
import org.logdiff.analysis.report.Confidence;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingBuilder;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.analysis.report.LifeEvent;
import org.logdiff.analysis.report.NotExamined;
import org.logdiff.analysis.report.Step;

/**
 * A transaction that holds up the consumers of all replicas alike, and does not end by itself or
 * has been open for longer than a running one is. {@code OutlookJudge} decides, as for {@code
 * txns}.
 *
 * @param descriptions one for each replica
 */
public record OpenOnAll(
    PartitionContext context,
    PartitionTransactions transactions,
    InheritedLosses open,
    List<ComparedOpenData> descriptions,
    OutlookSource outlooks) {

  private static final String NEVER =
      "read_committed consumers are stuck, and waiting does not help";

  /** Healthy producers use half of a short timeout, and nobody can act within the other half. */
  private static final long LEAST_WARNED_AGE_MS = 120_000;

  /**
   * For the first such transaction, and for each later one whose timeout will discard records.
   *
   * @param notes takes the doubt about a transaction that gets no finding
   */
  List<Finding> findings(List<NotExamined> notes) throws IOException {
    Replica longest =
        Collections.max(context.replicas(), Comparator.comparingLong(Replica::logEndOffset));
    noteDeleted(context.replicas().indexOf(longest), notes);
    long offset = Arrays.stream(context.lastStableOffsets()).max().orElseThrow();
    List<Integer> holders =
        IntStream.range(0, context.replicas().size())
            .filter(r -> context.lastStableOffsets()[r] == offset && !open.openOn(r).isEmpty())
            .boxed()
            .sorted(Comparator.comparingLong(r -> -context.replicas().get(r).logEndOffset()))
            .toList();
    if (offset >= longest.logEndOffset() || holders.isEmpty()) {
      return List.of();
    }
    // A transaction that runs can hide one that hangs behind it.
    List<Finding> findings = new ArrayList<>();
    for (OpenAtLogEnd transaction : open.openOn(holders.get(0))) {
      if (isLost(transaction.producerId(), 0)) {
        break;
      }
      if (!transaction.equals(open.openOn(holders.get(0)).get(0))
          && !open.isOpenOnAll(transaction)) {
        continue;
      }
      OutlookSource.Answer answer = answer(transaction, holders);
      if (findings.isEmpty() || answer.outlook().losesRecordsAtTimeout()) {
        finding(transaction, answer, offset, holders, longest, notes).ifPresent(findings::add);
      } else {
        OpenDataNotes.joined(context.partition(), answer.outlook(), transactions.lostOnAll())
            .ifPresent(notes::add);
      }
    }
    return findings;
  }

  private Optional<Finding> finding(
      OpenAtLogEnd transaction,
      OutlookSource.Answer answer,
      long offset,
      List<Integer> holders,
      Replica longest,
      List<NotExamined> notes)
      throws IOException {
    boolean isPassed = open.isPassedAndOpenOnAll(transaction);
    Outlook outlook = answer.outlook();
    OpenData data = outlook.data();
    if (!outlook.lostOnAll().isEmpty()) {
      return Optional.empty();
    }
    if (!outlook.isStuck()
        && outlook.reason() != Outlook.Reason.BEGAN_EARLIER
        && !outlook.mayBeJoined()
        && outlook.missing().stream().noneMatch(MissingState::isBlocked)
        && !isLong(outlook)
        && !seemsLong(outlook, longest)) {
      if (answer.lacksCompletedMarker()
          && !holders.stream()
              .map(context.replicas()::get)
              .allMatch(context.cluster().leadership()::isOutOfSync)) {
        notes.add(needsLeader(data));
      }
      OpenDataNotes.joined(context.partition(), outlook, transactions.lostOnAll())
          .ifPresent(notes::add);
      return Optional.empty();
    }
    OpenDataNotes.mayHaveLostMarker(context.partition(), outlook)
        .or(() -> OpenDataNotes.joined(context.partition(), outlook, transactions.lostOnAll()))
        .ifPresent(notes::add);
    if (isPassed) {
      open.explainPassed(transaction);
    }
    FindingKind kind = FindingKind.OPEN_ON_ALL_REPLICAS;
    long heldFrom = Math.max(offset, transaction.firstOffset());
    Prospect prospect = prospect(outlook);
    return Optional.of(
        new FindingBuilder(
                kind,
                Fingerprint.of(kind, context.partition(), context.topicId(), "", null, heldFrom),
                null,
                "a transaction of producer %d is open from offset %d on all replicas%s; %s%s"
                    .formatted(
                        data.producerId(),
                        data.firstOffset(),
                        isLong(outlook)
                            ? (outlook.caveats().isAgeInferred() ? ", most likely" : ",")
                                + " for at least "
                                + outlook.ageMs() / 60_000
                                + " minutes"
                            : "",
                        prospect.verdict(),
                        Proviso.unless(outlook.caveats().provisos())))
            .confidence(Confidence.INFERRED)
            // An abort needs the first offset, which can be below the last stable offset.
            .at(data.firstOffset())
            .producerId(data.producerId())
            .reasoning(
                List.of(
                    new Step(
                        Confidence.OBSERVED,
                        "no replica has a transaction marker after its data",
                        "section 4"),
                    new Step(Confidence.INFERRED, prospect.reason(), "section 6")))
            .assumptions(
                List.of(
                    outlook.reason() == Outlook.Reason.BEGAN_EARLIER
                        ? ClockSkew.ASSUMED
                        : ClockSkew.WITHIN_MARGIN))
            .effects(effects(outlook.isStuck() ? "is stuck at " : "is held at ", offset))
            .exhibits(answer.exhibits())
            .detail(outlook.detail(false, true).with(it -> it.open.isPassedByCleaner = isPassed))
            .build());
  }

  /** Of those that are open below the log start, only the oldest can get a finding. */
  private void noteDeleted(int replica, List<NotExamined> notes) {
    List<OpenAtLogEnd> all = open.openOn(replica);
    long oldestProducerId = all.isEmpty() ? -1 : all.get(0).producerId();
    Stream.concat(
            open.onlyUntilNextStart(replica).stream(),
            all.stream()
                .filter(each ->
                    each.firstOffset() < context.replicas().get(replica).logStartOffset()
                        && open.isOpenOnAll(each)))
        .filter(each -> !isLost(each.producerId(), 0))
        .map(each -> outlookOf(each, replica))
        .filter(each -> each.lostOnAll().isEmpty() && each.waiting() != Outlook.Waiting.HELPS)
        .filter(each -> !each.isStuck() || each.data().producerId() != oldestProducerId)
        .forEach(each -> notes.add(OpenDataNotes.belowLogStart(each)));
  }

  /**
   * A follower learns of a new leader epoch only with its first batch, so it shows no outage at its
   * log end.
   */
  private static NotExamined needsLeader(OpenData data) {
    return new NotExamined(
        null,
        "whether the leader has the marker of producer %d's transaction at offset %d"
            .formatted(data.producerId(), data.firstOffset()),
        "the coordinator has completed the transaction, and these replicas lack its marker. Either they were copied before it or are out of the ISR, or the marker is lost and read_committed consumers are stuck. Give the leader's log dir and the metadata log, or ask the running cluster with logdiff txns --open",
        true);
  }

  /** If compaction has removed a marker, the replicas may have missed tombstones with it. */
  private Stream<NotExamined> doubtsAboutCompaction() {
    return transactions.lostOnAll().stream()
        .filter(loss ->
            loss.isHarmless() && loss.proof().assumesNoOtherReplica() && !context.areAllGiven())
        .limit(1)
        .map(loss ->
            new NotExamined(
                null,
                "why the replicas lack the marker after offset " + loss.offsets().last(),
                "if another replica compacted it away, these may have missed tombstones too. Give all replicas, with the metadata log or with the output of kafka-topics.sh --describe in --config",
                true));
  }

  List<NotExamined> doubtsAboutLostMarkers() {
    return Stream.concat(
            doubtsAboutCompaction(),
            transactions.lostOnAll().stream()
                .flatMap(loss -> loss.question(context.partition()).stream()))
        .toList();
  }

  /** The findings about the markers that all replicas have lost in a change of leader. */
  List<Finding> lostMarkers(List<NotExamined> notes, Predicate<LostOnAll> isReported)
      throws IOException {
    List<Outlook> judged = new ArrayList<>();
    List<Finding> findings = new ArrayList<>();
    TruncatedMarkerFindings truncated = new TruncatedMarkerFindings(context, transactions, open);
    for (long producerId :
        transactions.lostOnAll().stream()
            .filter(LostOnAll::isOpen)
            .map(LostOnAll::producerId)
            .distinct()
            .toList()) {
      List<Integer> holders =
          IntStream.range(0, context.replicas().size())
              .filter(r ->
                  open.openUntilNextStart(r, producerId).stream()
                      .anyMatch(each -> !isLost(producerId, each.firstOffset())))
              .boxed()
              .sorted(Comparator.comparingLong(r -> -context.ranges().get(r).end()))
              .toList();
      if (holders.isEmpty()) {
        continue;
      }
      Outlook outlook =
          answer(open.openUntilNextStart(holders.get(0), producerId).get(0), holders).outlook();
      Optional<LostOnAll> onSome =
          transactions.lostOnAll().stream()
              .filter(each -> each.producerId() == producerId && truncated.appliesTo(each))
              .findFirst();
      if (onSome.isPresent() && outlook.waiting() != Outlook.Waiting.HELPS) {
        findings.addAll(truncated.of(onSome.get()));
      } else if (!outlook.lostOnAll().isEmpty()
          || outlook.reason() == Outlook.Reason.ENTRY_OLDER
          || hasNoLeaderToAskFor(producerId)) {
        judged.add(outlook);
      }
    }
    notes.addAll(
        LostOnAllFindings.unconfirmed(context.partition(), transactions.lostOnAll(), judged));
    findings.addAll(
        new LostOnAllFindings(context.partition(), context.topicId(), context.replicas())
            .of(transactions.lostOnAll().stream().filter(isReported).toList(), judged));
    return findings;
  }

  /**
   * Otherwise {@link #needsLeader} is the note about a completed transaction without its marker.
   */
  private boolean hasNoLeaderToAskFor(long producerId) {
    boolean seemsSkipped =
        transactions.lostOnAll().stream()
            .anyMatch(
                each -> each.producerId() == producerId && each.event() == LifeEvent.NO_LEADER);
    return (seemsSkipped && context.cluster().leadership().hasEmptyIsr())
        || context.replicas().stream().allMatch(each -> each.fetched().isPresent());
  }

  Outlook outlookOf(OpenAtLogEnd transaction, int replica) {
    return answer(transaction, List.of(replica)).outlook();
  }

  private OutlookSource.Answer answer(OpenAtLogEnd transaction, List<Integer> holders) {
    ComparedOpenData seen = descriptions.get(holders.get(0));
    OpenData data =
        seen.of(
            open.untilNextStart(holders.get(0), transaction),
            transactions.ledger(),
            open.isPassedAndOpenOnAll(transaction));
    return outlooks.of(
        holders.stream().map(context.replicas()::get).toList(),
        seen.lastMarkerMs(),
        data,
        transactions.lostOnAll());
  }

  private List<Effect> effects(String verb, long offset) {
    return context.replicas().stream()
        .map(replica ->
            new Effect(
                replica.name(), "read_committed", "the last stable offset " + verb + offset, null))
        .toList();
  }

  /** The warning has to come before the timeout, which by default is 15 minutes at the most. */
  private static boolean isLong(Outlook outlook) {
    long warnedAgeMs =
        outlook.isCurrent() && outlook.losesRecordsAtTimeout()
            ? Math.max(LEAST_WARNED_AGE_MS, outlook.timeoutMs() / 2)
            : Long.MAX_VALUE;
    return outlook.ageMs() != null
        && outlook.ageMs() > Math.min(warnedAgeMs, InheritedLosses.LONGEST_TRANSACTION_MS);
  }

  /**
   * Without a coordinator's answer, the records' timestamps are a reason to ask for one. They prove
   * nothing, so the finding gives no age, and the plan has no abort.
   */
  private static boolean seemsLong(Outlook outlook, Replica longest) throws IOException {
    if (outlook.waiting() != Outlook.Waiting.UNKNOWN) {
      return false;
    }
    OpenData data = outlook.data();
    long sinceMs =
        Math.max(
            Math.max(data.first().timestampMs(), data.first().brokerBeforeMs()),
            outlook.eventMs() == null ? -1 : outlook.eventMs());
    return sinceMs >= 0
        && new BatchLocator()
            .holding(longest, longest.logEndOffset() - 1)
            .filter(last ->
                last.header().maxTimestamp() - sinceMs > InheritedLosses.LONGEST_TRANSACTION_MS)
            .isPresent();
  }

  /**
   * Whether waiting helps.
   *
   * @param verdict ends the finding's summary
   */
  private record Prospect(String verdict, String reason) {}

  private static Prospect prospect(Outlook outlook) {
    String timeout =
        outlook.abortsAtMs() == null ? "" : Instant.ofEpochMilli(outlook.abortsAtMs()).toString();
    String undecided =
        outlook.missing().isEmpty()
            ? "these copies may have been taken before its marker came"
            : outlook.missing().stream()
                .map(MissingState::inWords)
                .collect(Collectors.joining("; "));
    String shortIsrs =
        outlook.shortIsrs().stream()
            .map(each -> each.inWords("the partition"))
            .collect(Collectors.joining("; "));
    return switch (outlook.reason()) {
      case LATE_DATA, NOT_RUNNING ->
          new Prospect(
              NEVER + ": its data belongs to no transaction that the coordinator runs",
              "no transaction of the coordinator has a marker that belongs after this data");
      case FORGOTTEN ->
          new Prospect(
              NEVER + ": the coordinators have forgotten its producer",
              "all partitions of __transaction_state are newer than the data, and none has an entry for the producer"
                  + (outlook.isForgottenOutcome() ? "; it may have been committed" : ""));
      case CLEANER_PASSED ->
          new Prospect(
              NEVER + ": it had ended when a cleaner passed it",
              "a cleaner stops at an open transaction, and has gone beyond this one"
                  + (outlook.data().has(OpenData.Sign.CLEANER_KEPT_RECORDS)
                      ? "; it has kept records of it, so it was committed"
                      : ""));
      case FINISHED,
          MARKER_MISSED,
          MAY_BE_COMMITTED,
          MARKER_LOST_EARLIER,
          MARKER_LOST_ON_ALL_REPLICAS ->
          new Prospect(
              NEVER + ": its coordinator has finished it",
              "the coordinator's log has no transaction of the producer left to end in this partition"
                  + (Boolean.TRUE.equals(outlook.isCommitted()) ? ", and says COMMIT" : ""));
      case EPOCH_EXHAUSTED ->
          new Prospect(
              NEVER + ": its producer epoch is exhausted (KAFKA-20090)",
              "the coordinator cannot raise epoch 32767 to end it; only a release with the fix, such as Kafka 4.4, aborts it");
      case NO_COORDINATOR ->
          new Prospect(
              NEVER + ": no coordinator finds it",
              "__transaction_state has got more partitions, and the transactional id no longer hashes to the partition that has the transaction");
      case COORDINATOR_CHANGED ->
          new Prospect(
              "read_committed consumers wait, and it is not known whether it will end",
              "__transaction_state has got more partitions, so its coordinator no longer finds it after a restart");
      case NO_TIMEOUT ->
          new Prospect(
              NEVER + ": it has no timeout",
              "its coordinator has it as Ongoing, as a transaction of two-phase commit");
      case BELOW_MIN_ISR ->
          new Prospect(
              NEVER + ": " + shortIsrs,
              "the transaction ends only when the coordinator can write its entry and the marker with acks=all");
      case MIN_ISR_UNKNOWN ->
          new Prospect(
              "read_committed consumers wait, and it is not known whether it will end", shortIsrs);
      case COORDINATOR_LATE ->
          new Prospect(
              "read_committed consumers are stuck; its coordinator should have "
                  + (outlook.hasTimedOut() ? "aborted it at " + timeout : "written its marker"),
              "its coordinator has not completed it");
      case RUNNING, ENDING ->
          new Prospect(
              "read_committed consumers wait; its coordinator "
                  + (timeout.isEmpty()
                      ? "is ending it"
                      : "aborts it at "
                          + timeout
                          + " unless it ends before, and that discards its records"),
              "its coordinator has not completed it");
      case BEGAN_EARLIER ->
          new Prospect(
              "its first records may be of an earlier transaction, and "
                  + (outlook.seemsLate()
                      ? "the next COMMIT would expose them"
                      : timeout.isEmpty()
                          ? "the next marker decides them too"
                          : "the abort at " + timeout + " would discard them too"),
              "the data may begin before the coordinator's current transaction, so an earlier marker may be lost, or may have come before its data");
      case TOO_OLD ->
          new Prospect(
              "read_committed consumers are stuck, and waiting is unlikely to help",
              "by default a coordinator aborts a transaction after 15 minutes at the latest; but "
                  + undecided);
      case COORDINATOR_OFFLINE,
          REPLICAS_DIFFER,
          ENDED_AFTER_COPY,
          UNREADABLE,
          OUTDATED_SNAPSHOT,
          ENTRY_OLDER,
          NO_ENTRY ->
          new Prospect(
              "read_committed consumers wait, and it is not known whether it will end"
                  + outlook.missing().stream()
                      .filter(MissingState::isBlocked)
                      .findFirst()
                      .map(each -> ": " + each.inWords())
                      .orElse(""),
              undecided);
    };
  }

  /** Whether a replica has missed a marker for the producer's data from an offset on. */
  private boolean isLost(long producerId, long fromOffset) {
    return transactions.losses().stream()
            .anyMatch(loss ->
                loss.part().producerId() == producerId && loss.part().lastOffset() >= fromOffset)
        || open.losses().stream().anyMatch(loss -> loss.open().producerId() == producerId);
  }
}
