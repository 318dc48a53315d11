package org.logdiff.cli.key.cause;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.command.key.HeldBack;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.KeyCause;
import org.logdiff.analysis.command.key.KeyDiagnosis;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.command.key.TopicFacts;
import org.logdiff.analysis.command.key.Write;
import org.logdiff.analysis.diagnosis.assess.ShortIsr;
import org.logdiff.analysis.diagnosis.cleaner.TombstoneSkipping.Chance;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.Obstacle;
import org.logdiff.analysis.diagnosis.cleaner.obstacle.RetentionRule;
import org.logdiff.analysis.evidence.config.ConfigKey;
import org.logdiff.analysis.evidence.config.ReplicaConfig;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.inspect.Explained.Outcome;
import org.logdiff.cli.output.decode.NumberKeys;
import org.logdiff.cli.output.json.Names;
import org.logdiff.cli.output.key.WellFormedText;
import org.logdiff.format.Bytes;
import org.logdiff.format.message.InternalTopic;
import org.logdiff.format.privacy.Shown;

/** The answer for a key that has records. */
public final class AnswerWords {
  private static final int MOST_NAMED = 3;

  private final KeyDiagnosis diagnosis;
  private final KeyAnswer facts;
  private final StoredKey subject;
  private final TopicFacts topic;
  private final Answer answer;

  private AnswerWords(KeyDiagnosis diagnosis, KeyAnswer facts) {
    this.diagnosis = diagnosis;
    this.facts = facts;
    subject = facts.subject();
    topic = facts.topic();
    answer = new Answer(Names.hyphenated(facts.cause()), Optional.of(facts));
  }

  /**
   * @param typed the key as the user gave it, if that was as text
   */
  public static Answer of(KeyDiagnosis diagnosis, KeyAnswer facts, Optional<Bytes> typed) {
    return new AnswerWords(diagnosis, facts).answer(typed);
  }

  private Answer answer(Optional<Bytes> typed) {
    answer.summary(
        switch (facts.cause()) {
          case REPLICAS_DIFFER -> differ();
          case ABOVE_HIGH_WATERMARK -> aboveHighWatermark();
          case TOMBSTONE_IN_OTHER_PARTITION, TOMBSTONE_WITH_OTHER_BYTES -> misdirected();
          case TOMBSTONE_ABORTED -> aborted();
          case TOMBSTONE_IN_OPEN_TRANSACTION -> open();
          case EMPTY_VALUE -> notATombstone("an empty value");
          case NULL_AS_VALUE -> notATombstone("a value that spells out null");
          case VALUE_OUTLIVES_TOMBSTONE -> outlives();
          case WRITTEN_AGAIN -> writtenAgain();
          case OTHER_VALUE_DELETED -> otherValueDeleted();
          case UNCOMMITTED_VALUE -> uncommittedValue();
          case TOMBSTONE_BEYOND_LAST_STABLE_OFFSET -> beyondStable();
          case NOT_COMPACTED_YET -> notCompactedYet();
          case NO_TOMBSTONE -> noTombstone(typed);
          case DELETED -> deleted();
        });
    Bytes stored = subject.key().bytes();
    if (typed
        .flatMap(WellFormedText::of)
        .filter(text -> NumberKeys.of(text).contains(stored))
        .isPresent()) {
      answer.detail(
          "The key is stored as a number of %d bytes, as Kafka's %sSerializer writes it."
              .formatted(stored.length(), stored.length() == Long.BYTES ? "Long" : "Integer"));
    }
    subject
        .heldBack()
        .filter(held -> held.shortIsr().isEmpty())
        .ifPresent(held ->
            answer.detail(
                "Consumers get the record at offset %d only once the high watermark has passed it. The last known high watermark is %d, and not all replicas have the record."
                    .formatted(held.write().offset(), held.highWatermark())));
    subject.value().ifPresent(this::retentionOf);
    if (subject.value().isPresent() || subject.hasDeletedOwnValue()) {
      laterRetention();
    }
    otherValues();
    ReaderWords.limits(List.of(topic), answer);
    if (InternalTopic.of(topic.name()).isPresent()
        && (subject.value().isPresent() || facts.cause() == KeyCause.NOT_COMPACTED_YET)
        && facts.cause() != KeyCause.REPLICAS_DIFFER) {
      answer.advice().clear(); // only Kafka itself may write to the topic
    }
    return answer;
  }

  private void retentionOf(Write value) {
    Map<String, List<String>> brokers = new LinkedHashMap<>();
    topic
        .partition(subject.partition())
        .obstacles()
        .getOrDefault(value.offset(), Map.of())
        .forEach((broker, retention) ->
            retention.ifPresent(due ->
                brokers
                    .computeIfAbsent(due.why() + " " + due.outlook(), any -> new ArrayList<>())
                    .add(broker)));
    brokers.forEach(
        (why, names) -> answer.detail("The value has expired on " + Words.and(names) + ". " + why));
  }

  private void laterRetention() {
    Map<String, List<String>> brokers = new LinkedHashMap<>();
    topic
        .partition(subject.partition())
        .laterRetention()
        .forEach((broker, later) ->
            brokers
                .computeIfAbsent(later.why() + " " + later.outlook(), any -> new ArrayList<>())
                .add(broker));
    brokers.forEach((why, names) -> answer.detail("On " + Words.and(names) + ": " + why));
  }

  private String differ() {
    Map<String, List<String>> brokers = new LinkedHashMap<>();
    subject
        .servedBy()
        .forEach((broker, value) ->
            brokers
                .computeIfAbsent(
                    value.map(this::valueInWords).orElse("no value"), any -> new ArrayList<>())
                .add(broker));
    answer.advise(
        "Compare the replicas. That shows whether one is only behind or is wrong, and gives the plan:",
        Command.comparison().and(partitionOption()));
    return "What consumers get for this key depends on the leader, because the replicas of %s differ. Consumers get %s."
        .formatted(
            Shown.partition(subject.partition()),
            brokers.entrySet().stream()
                .map(each -> each.getKey() + " on " + Words.and(each.getValue()))
                .collect(Collectors.joining(", and ")));
  }

  /** Replicas can have different values at one offset. */
  private String valueInWords(Write value) {
    List<?> versions =
        subject.servedBy().values().stream()
            .flatMap(Optional::stream)
            .filter(each -> each.offset() == value.offset())
            .map(Write::valueHash)
            .distinct()
            .toList();
    int number = versions.indexOf(value.valueHash());
    return switch (number) {
          case 0 -> versions.size() == 1 ? "the value" : "one value";
          case 1 -> "another value";
          default -> "value number " + (number + 1);
        }
        + " at offset "
        + value.offset();
  }

  private String aboveHighWatermark() {
    HeldBack held = subject.heldBack().orElseThrow();
    ShortIsr isr = held.shortIsr().orElseThrow();
    answer
        .detail(
            "The high watermark cannot advance until enough replicas are back, because "
                + isr.inWords(Shown.partition(subject.partition()))
                + ".")
        .detail(
            "Until then, consumers get only the key's records below that offset, if it has any. The election of another replica can discard the later records, although a producer with acks=1 got an acknowledgement.")
        .advise(
            "Before any broker restarts, save the records that an election would discard, by this plan:",
            Command.comparison().and(partitionOption(), "--plan"))
        .advise("Then bring " + ShortIsr.brokers(isr.awaited()) + " back into the ISR.");
    return "Consumers do not get the %s at %s, because the high watermark stands at %d."
        .formatted(
            held.write().isTombstone() ? "tombstone" : "value",
            at(subject, held.write()),
            held.highWatermark());
  }

  private String misdirected() {
    StoredKey other = facts.misdirected().orElseThrow();
    Write tombstone = other.tombstone().orElseThrow();
    MisdirectionWords.explain(facts, answer);
    answer.detail(
        "The value was written by %s, and the tombstone by %s."
            .formatted(writer(value()), writer(tombstone)));
    if (!other.partition().equals(subject.partition())) {
      answer.detail(
          "Until that tombstone is compacted away, a consumer of both partitions gets both records, in either order.");
    }
    MisdirectionWords.advise(facts, answer);
    return "Consumers get %s, because the tombstone %s, so it will never delete this value."
        .formatted(
            theValue(),
            facts.cause() == KeyCause.TOMBSTONE_IN_OTHER_PARTITION
                ? "went to another partition (%s)".formatted(at(other, tombstone))
                : "at %s has other key bytes".formatted(at(other, tombstone)));
  }

  private String aborted() {
    Write tombstone = subject.uncommitted().orElseThrow();
    answer
        .detail("The tombstone was written by " + writer(tombstone) + ".")
        .detail(
            "A consumer with read_uncommitted, which is the Java client's default, sees the deletion until the cleaner removes the aborted tombstone. When it reads the topic again after that, the key is back.")
        .advise("Find out why the transaction was aborted:", txns("--aborted"))
        .advise("If the key is still to be deleted, delete it again with the application.");
    return "Consumers with read_committed get %s, because the tombstone at offset %d was aborted with its transaction."
        .formatted(theValue(), tombstone.offset());
  }

  private String open() {
    Write tombstone = subject.uncommitted().orElseThrow();
    answer
        .detail("The tombstone was written by " + writer(tombstone) + ".")
        .detail(
            "A consumer with read_uncommitted sees the deletion already. If the transaction is aborted, the value stays.")
        .advise("Find out whether waiting helps:", txns("--open"));
    return "Consumers with read_committed get %s, because the tombstone at offset %d is in a transaction that is still open."
        .formatted(theValue(), tombstone.offset());
  }

  private String notATombstone(String what) {
    answer
        .detail("The record was written by " + writer(value()) + ".")
        .advise(
            "If that record was meant to delete the key, make the producer send a null value, and check that its serializer returns null for it. kafka-console-producer.sh needs the property null.marker for that. Then delete the key again.");
    return "Consumers get %s, because that record has %s, and only a record with no value at all is a tombstone."
        .formatted(theValue(), what);
  }

  private String writtenAgain() {
    StoredKey deleted =
        subject.tombstone().isPresent()
            ? subject
            : facts.all().stream()
                .filter(each -> each.tombstone().isPresent())
                .findFirst()
                .orElseThrow();
    Write tombstone = deleted.tombstone().orElseThrow();
    answer
        .detail(
            "The tombstone was written by %s, and the value by %s."
                .formatted(writer(tombstone), writer(value())))
        .advise(
            "If the key should have stayed deleted, find out why that producer wrote it, as after a retry, a replay or a restore. Then delete the key again.");
    return "Consumers get %s, because the key was written again after its tombstone at %s."
        .formatted(theValue(), at(deleted, tombstone));
  }

  private String otherValueDeleted() {
    StoredKey other =
        facts.all().stream().filter(StoredKey::hasDeletedOwnValue).findFirst().orElseThrow();
    answer
        .detail(
            "An application that moves a key writes the new one and then deletes the old one, so this value may be the wanted one.")
        .advise(
            "Ask the application's owner whether this value should exist. The files cannot show that, and logdiff writes no script to delete it.");
    return "Consumers get %s, because the tombstone at %s has deleted a value of its own, %s."
        .formatted(
            theValue(),
            at(other, other.tombstone().orElseThrow()),
            other.key().bytes().equals(subject.key().bytes())
                ? "in that partition"
                : "which had other key bytes");
  }

  private String uncommittedValue() {
    Write value = subject.uncommitted().orElseThrow();
    boolean isOpen = value.outcome() == Outcome.OPEN;
    answer
        .detail("The value was written by " + writer(value) + ".")
        .advise(
            "Set isolation.level=read_committed for the consumers that must not see this value.");
    if (isOpen) {
      answer.advise("Find out whether the transaction will end:", txns("--open"));
    }
    return "Consumers with read_committed get no value for this key, but those with read_uncommitted get the value at %s, which %s."
        .formatted(at(subject, value), isOpen ? "is in an open transaction" : "was aborted");
  }

  private String beyondStable() {
    answer.advise("Find out whether waiting helps:", txns("--open"));
    return "Consumers with read_committed do not get the tombstone at %s yet, because an earlier transaction in that partition is still open."
        .formatted(at(subject, tombstone()));
  }

  private String outlives() {
    List<StoredKey.Return> returns = subject.returns();
    returns.forEach(each ->
        answer.detail(
            "On %s, the tombstone is below the cleaner checkpoint, so no pass will remove the value. A pass removes the tombstone %s."
                .formatted(each.replica(), Times.readableIn(each.when()))));
    answer.advise(
        "Do not hasten compaction. Pause it, and save all such keys by this plan:",
        Command.of("logdiff check", Command.DIRS, partitionOption(), "--plan"));
    return "Consumers get an old value of this key and then its tombstone at %s. The key %s come back on %s when that tombstone expires."
        .formatted(
            at(subject, tombstone()),
            returns.stream().allMatch(StoredKey.Return::isOnlyPossible) ? "may" : "will",
            Words.and(returns.stream().map(StoredKey.Return::replica).toList()));
  }

  private String notCompactedYet() {
    ReplicaConfig config = topic.config();
    String summary =
        "Consumers get an old value of this key and then its tombstone at %s, which deletes it, because "
            .formatted(at(subject, tombstone()));
    groupsBeforeTombstone();
    if (!config.mayBeCompacted()) {
      answer.advise(
          "Make the consumer apply tombstones. In this topic, only retention removes the old value.");
      return summary
          + "the topic is not compacted: "
          + config.value(ConfigKey.CLEANUP_POLICY).inWords()
          + ".";
    }
    Map<String, Optional<Obstacle>> obstacles =
        topic
            .partition(subject.partition())
            .obstacles()
            .getOrDefault(tombstone().offset(), Map.of());
    List<String> unseen =
        subject.deletedValueOn().stream().filter(subject.withoutCheckpoint()::contains).toList();
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    for (String broker : subject.deletedValueOn()) {
      if (obstacles.containsKey(broker)
          && (obstacles.get(broker).isPresent() || !unseen.contains(broker))) {
        byReason
            .computeIfAbsent(
                obstacles
                    .get(broker)
                    .map(each -> each.why() + " " + each.outlook())
                    .orElse("A pass of the cleaner is due, and will remove the value."),
                any -> new ArrayList<>())
            .add(broker);
      }
    }
    byReason.forEach((why, brokers) -> answer.detail("On " + Words.and(brokers) + ": " + why));
    List<String> clean = new ArrayList<>(subject.servedBy().keySet());
    clean.removeAll(subject.deletedValueOn());
    if (!clean.isEmpty()) {
      answer.detail("The value has been removed on " + Words.and(clean) + ".");
    }
    answer.advise(
        "A consumer must apply tombstones, because compaction is never immediate. The key is deleted for one that does.");
    if (obstacles.values().stream()
        .flatMap(Optional::stream)
        .anyMatch(each -> each.kind() == Obstacle.Kind.DAMAGED_BATCH)) {
      answer.advise(
          "Do not hasten compaction. Pause it, and repair the damage by this plan:",
          Command.of("logdiff check", Command.DIRS, partitionOption(), "--plan"));
    } else if (!unseen.isEmpty()) {
      answer.advise(
          "Do not hasten compaction yet. The input lacks the cleaner checkpoint of %s, which shows whether a pass will remove the value or only its tombstone. Ask again with the brokers' log dirs."
              .formatted(Words.and(unseen)));
    } else {
      answer.advise(
          "If the value must leave the disk, the topic needs a working cleaner and a short max.compaction.lag.ms. This prints the steps. For DIR, give the log dir of each broker that has the value:",
          Command.of(
              "logdiff usage DIR", partitionOption(), "--config server.properties", "--plan"));
    }
    return summary
        + "the cleaner has not removed that value"
        + (unseen.isEmpty() ? " yet" : "")
        + (clean.isEmpty() ? "" : " on " + Words.and(subject.deletedValueOn()))
        + ".";
  }

  private String noTombstone(Optional<Bytes> typed) {
    String summary = "Consumers get " + theValue() + ", because no tombstone ";
    if (InternalTopic.of(topic.name()).isPresent() || !topic.hasGaps()) {
      return summary + "follows it.";
    }
    answer.detail(
        "If the key was deleted, that tombstone has been removed from the log without deleting this value. It was aborted, was written before this value, or had other key bytes"
            + (topic.counts().now() > 1 ? " or another partition." : "."));
    TopicFacts.Searched log = topic.partition(subject.partition());
    if (log.replicas() == 1 && log.lastExpiredGap() > subject.value().orElseThrow().offset()) {
      answer.detail(
          "Or this replica has missed the tombstone during an outage. Only another replica can show that.");
    }
    if (log.skipping() != Chance.RULED_OUT
        && log.lastExpiredGap() > subject.value().orElseThrow().offset()) {
      answer.detail(
          "Or the producer did nothing wrong, and the cleaner skipped the tombstone (KAFKA-21410). That can happen to a transactional tombstone if its producer has aborted an earlier transaction, and the cleaner's offset map was full."
              + (log.skipping() == Chance.POSSIBLE
                  ? " Other deleted keys are then probably back too."
                  : " This log is too short to fill a map of Kafka's default size, and --config server.properties would show the real size."));
    }
    MisdirectionWords.suspect(facts, typed, answer);
    return summary + "with the same key bytes follows it in that partition.";
  }

  private String deleted() {
    Write tombstone = tombstone();
    groupsBeforeTombstone();
    if (topic.config().isCompacted()) {
      answer.detail(
          tombstone.deleteHorizonMs().isPresent()
              ? "The tombstone itself stays until the cleaner's first pass after "
                  + Times.readable(tombstone.deleteHorizonMs().getAsLong())
                  + ". A pass needs new records outside the active segment."
              : "The tombstone itself stays for "
                  + topic.config().value(ConfigKey.DELETE_RETENTION_MS).readable()
                  + " after the cleaner has first passed it.");
      RetentionRule retention = RetentionRule.of(topic.config());
      if (retention.retentionMs() >= 0 || retention.retentionBytes() >= 0) {
        answer.detail(
            "Retention can delete the tombstone sooner, with all older records. logdiff clean shows what it deletes next.");
      }
    }
    return "Consumers get no value for this key, because the tombstone at %s has deleted it."
        .formatted(at(subject, tombstone));
  }

  private void groupsBeforeTombstone() {
    ReaderWords.groups(
            diagnosis.groupsNotPast(topic.partition(subject.partition()), tombstone().offset()))
        .ifPresent(
            behind -> answer.detail("The tombstone has not been read yet by " + behind + "."));
  }

  private void otherValues() {
    List<String> others =
        facts.withValue().stream()
            .filter(each -> each != subject)
            .map(each ->
                at(each, each.value().orElseThrow())
                    + (each.key().bytes().equals(subject.key().bytes())
                        ? ""
                        : " (with other key bytes)"))
            .toList();
    if (!others.isEmpty()) {
      answer.detail(
          "The key also has %s at %s. Kafka takes each for another key, which needs its own tombstone."
              .formatted(
                  others.size() == 1 ? "a value" : "values", Words.some(others, MOST_NAMED)));
    }
  }

  private String partitionOption() {
    return "-p " + PosixShell.word(Shown.partition(subject.partition()));
  }

  private Command txns(String option) {
    return Command.of("logdiff txns", Command.DIRS, partitionOption(), option);
  }

  private String writer(Write write) {
    String transactionalId = diagnosis.transactionalIds().get(write.producerId());
    return (write.producerId() < 0
            ? "a producer without a producer id"
            : "producer " + write.producerId())
        + (transactionalId == null
            ? ""
            : " with transactional id " + Shown.transactionalId(transactionalId))
        + (write.timestampMs() < 0 ? "" : " (" + Times.readable(write.timestampMs()) + ")");
  }

  private Write value() {
    return subject.value().orElseThrow();
  }

  private Write tombstone() {
    return subject.tombstone().orElseThrow();
  }

  private String theValue() {
    return "the value at " + at(subject, value());
  }

  static String at(StoredKey stored, Write write) {
    return "offset " + write.offset() + " of " + Shown.partition(stored.partition());
  }
}
