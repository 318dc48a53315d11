package org.logdiff.cli.output.text;

import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.report.Effect;
import org.logdiff.analysis.report.Finding;
import org.logdiff.analysis.report.FindingKind;
import org.logdiff.format.TopicPartition;
import org.logdiff.format.message.InternalTopic;

/**
 * What consumers notice of a lost tombstone or marker, the gravest first. Each view of a loss takes
 * its words for that from here.
 */
public enum Symptom {
  ABORTED_READ("consumers get aborted records", "consumers will get aborted records"),
  COMMITTED_HIDDEN("consumers miss committed records", "consumers will miss committed records"),
  STUCK("read_committed consumers are stuck", "read_committed consumers will get stuck"),
  OFFSETS_PENDING(
      "an unfinished offset commit blocks consumer groups",
      "an unfinished offset commit will block consumer groups"),
  ABORTED_READ_LATER(
      "consumers get aborted records as soon as the LSO advances",
      "consumers will get aborted records as soon as the LSO advances"),
  COMMITTED_HIDDEN_LATER(
      "consumers skip committed records as soon as the LSO advances",
      "consumers will skip committed records as soon as the LSO advances"),
  COMMITTED_HIDDEN_EARLIER(
      "consumers may have missed committed records", "consumers may have missed committed records"),
  ABORTED_READ_EARLIER(
      "consumers may have read aborted records", "consumers may have read aborted records"),
  OFFSETS_WRONG("committed offsets may be wrong", "committed offsets may be wrong"),
  WRONG_OUTCOME(
      "a transaction may have the wrong outcome", "a transaction may get the wrong outcome"),
  KEYS_BACK("consumers see deleted keys again", "consumers will see deleted keys again"),
  GROUPS_BACK("deleted groups or offsets are back", "deleted groups or offsets will be back"),
  TRANSACTIONAL_IDS_BACK(
      "expired transactional ids are back", "expired transactional ids will be back"),
  OTHER_VALUES(
      "consumers get wrong values for some keys", "consumers will get wrong values for some keys"),
  /**
   * The marker that decides in place of the lost one has the same outcome, or no data is left that
   * any replica would serve.
   */
  NONE_SEEN("", "");

  private final String words;
  private final String future;

  Symptom(String words, String future) {
    this.words = words;
    this.future = future;
  }

  /** A clause. */
  public String words() {
    return words;
  }

  /** What a replica with this symptom does with records; the infinitive. */
  String verb() {
    return this == COMMITTED_HIDDEN || this == COMMITTED_HIDDEN_LATER ? "hide" : "serve";
  }

  /** The object of the {@link #verb}, as in {@code aborted records}. */
  String object(boolean isOne) {
    return switch (this) {
      case ABORTED_READ, ABORTED_READ_LATER -> isOne ? "aborted record" : "aborted records";
      case COMMITTED_HIDDEN, COMMITTED_HIDDEN_LATER ->
          isOne ? "committed record" : "committed records";
      default -> isOne ? "wrong value" : "wrong values";
    };
  }

  /** Whether the records are gone, so that no leader changes anything. */
  boolean isPast() {
    return this == COMMITTED_HIDDEN_EARLIER || this == ABORTED_READ_EARLIER;
  }

  /** The same of a broker that is not the leader yet. */
  public String future() {
    return future;
  }

  /** The gravest that the finding has while its replica is the leader. */
  public static Symptom of(PlacedFinding placed) {
    return in(placed.partition(), of(placed.finding()));
  }

  /** What a symptom of ordinary topics is in this partition. */
  public static Symptom in(String name, Symptom symptom) {
    InternalTopic topic =
        TopicPartition.parse(name)
            .flatMap(partition -> InternalTopic.of(partition.topic()))
            .orElse(null);
    // No consumer reads these: a coordinator does.
    if (topic == InternalTopic.CONSUMER_OFFSETS) {
      return switch (symptom) {
        case STUCK -> OFFSETS_PENDING;
        case KEYS_BACK -> GROUPS_BACK;
        case NONE_SEEN -> NONE_SEEN;
        default -> OFFSETS_WRONG;
      };
    }
    return topic == InternalTopic.TRANSACTION_STATE && symptom == KEYS_BACK
        ? TRANSACTIONAL_IDS_BACK
        : symptom;
  }

  /** The same as if its partition were one of an ordinary topic. */
  public static Symptom of(Finding finding) {
    if (finding.kind() == FindingKind.LOST_TOMBSTONE) {
      return KEYS_BACK;
    }
    if (finding.detail().marker().hidesOnlyObsoleteRecords()) {
      return NONE_SEEN;
    }
    Symptom gravest =
        seen(finding).map(Symptom::of).min(Comparator.naturalOrder()).orElse(NONE_SEEN);
    // Replicas that agree on an outcome show no difference, and may all be wrong.
    if (gravest == NONE_SEEN
        && finding.kind() == FindingKind.LOST_END_MARKER
        && finding.detail().isMarkerReplaced()) {
      return WRONG_OUTCOME;
    }
    if (gravest == COMMITTED_HIDDEN
        && finding.replica() == null
        && finding.detail().marker().isTransactionGone()) {
      return COMMITTED_HIDDEN_EARLIER;
    }
    return gravest == ABORTED_READ && finding.detail().marker().endsBelowLogStart()
        ? ABORTED_READ_EARLIER
        : gravest;
  }

  /** The last stable offset of the finding's replica, if the finding's transaction is open. */
  public static Optional<Long> stuckAt(Finding finding) {
    return seen(finding)
        .filter(seen -> seen.kind() == Effect.Kind.STUCK)
        .map(Effect.Seen::offset)
        .findFirst();
  }

  /** The same, but only if no older transaction is open. */
  public static Optional<Long> heldAt(Finding finding) {
    return stuckAt(finding)
        .filter(stable ->
            LossDetail.recordsOf(finding).stream().allMatch(data -> data.first() <= stable));
  }

  private static Stream<Effect.Seen> seen(Finding finding) {
    return finding.effects().stream()
        .filter(effect ->
            effect.seen() != null
                && (finding.replica() == null || effect.replicas().contains(finding.replica())))
        .map(Effect::seen);
  }

  private static Symptom of(Effect.Seen seen) {
    boolean isHeldBack = seen.offset() >= 0;
    return switch (seen.kind()) {
      case STUCK -> STUCK;
      case RECORD_HIDDEN -> COMMITTED_HIDDEN;
      case DATA_SERVED ->
          seen.isCommitted() == null
              ? WRONG_OUTCOME
              : seen.isCommitted() ? NONE_SEEN : isHeldBack ? ABORTED_READ_LATER : ABORTED_READ;
      case DATA_HIDDEN ->
          seen.isCommitted() == null
              ? WRONG_OUTCOME
              : !seen.isCommitted()
                  ? NONE_SEEN
                  : isHeldBack ? COMMITTED_HIDDEN_LATER : COMMITTED_HIDDEN;
      case NOTHING, VALUE, TOMBSTONE -> OTHER_VALUES;
    };
  }
}
