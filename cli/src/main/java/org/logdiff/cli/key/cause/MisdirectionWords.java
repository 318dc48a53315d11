package org.logdiff.cli.key.cause;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import org.logdiff.analysis.advice.plan.words.Command;
import org.logdiff.analysis.command.key.KeyAnswer;
import org.logdiff.analysis.command.key.KeyCause;
import org.logdiff.analysis.command.key.KeyForm;
import org.logdiff.analysis.command.key.PartitionCounts;
import org.logdiff.analysis.command.key.PartitionCounts.Choice;
import org.logdiff.analysis.command.key.PartitionCounts.Fit;
import org.logdiff.analysis.command.key.Partitioner;
import org.logdiff.analysis.command.key.StoredKey;
import org.logdiff.analysis.evidence.words.PosixShell;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.format.Bytes;
import org.logdiff.format.privacy.Shown;

/** Why a tombstone has missed its key, or would miss it. */
public final class MisdirectionWords {
  private MisdirectionWords() {}

  /** Why no script may delete a value, as a clause. */
  public static String of(KeyAnswer.Doubt doubt) {
    return switch (doubt) {
      case INTERNAL_TOPIC -> "only Kafka itself may write to that topic";
      case STREAMS_CHANGELOG -> "only the Kafka Streams application may write to its changelog";
      case UNREAD_RECORDS ->
          "some records of the topic could not be read, and one may be a newer value";
      case UNSEARCHED_PARTITIONS ->
          "some partitions of the topic were not searched, and one may have a newer value";
      case OPEN_TRANSACTION -> "an open transaction has written the key";
      case SAME_TIMESTAMP ->
          "the timestamps do not show that the tombstone is newer than the value";
      case KEY_NOT_DECODED ->
          "no schema shows for certain that the tombstone's key is the same key; give the schemas with --schemas";
      case NO_PARTITIONER_FITS ->
          "no default partitioner explains the partitions, so the application may keep the key in both on purpose";
    };
  }

  static void explain(KeyAnswer facts, Answer answer) {
    KeyForm value = facts.subject().key();
    KeyForm tombstone = facts.misdirected().orElseThrow().key();
    if (facts.cause() == KeyCause.TOMBSTONE_WITH_OTHER_BYTES) {
      ByteDifference difference = new ByteDifference(value.bytes(), "tombstone", tombstone.bytes());
      answer.show(difference);
      answer.detail(
          "%s the same key, but Kafka compares only bytes, which differ from byte %d on: %s."
              .formatted(
                  value.isCertainly(tombstone) ? "Both mean" : "Both seem to mean",
                  difference.firstPosition(),
                  difference(value, tombstone)));
      return;
    }
    List<Fit> fits = facts.fits(facts.subject());
    answer.detail(
        fits.isEmpty()
            ? "No default partitioner (Java, librdkafka, Sarama) explains both partitions and fits the topic's other keys. A producer has chosen the partition itself, or uses another partitioner. If the application keeps the key in both partitions on purpose, nothing is wrong."
            : fits.stream()
                .map(fit -> fit(fit, value.bytes()))
                .collect(Collectors.joining(" The partitions also fit another cause. ")));
  }

  private static String difference(KeyForm value, KeyForm tombstone) {
    if (!value.schema().equals(tombstone.schema())) {
      return "the value's key begins with %s, and the tombstone's with %s"
          .formatted(
              value.schema().orElse("no schema id"), tombstone.schema().orElse("no schema id"));
    }
    return value.kind() == KeyForm.Kind.JSON && tombstone.kind() == KeyForm.Kind.JSON
        ? "the JSON has its fields in another order, other white space or another envelope"
        : "two different serializers have written them";
  }

  private static String fit(Fit fit, Bytes key) {
    Choice before = fit.ofValue();
    Choice after = fit.ofTombstone();
    int valueIn = before.partitioner().partitionOf(key, before.partitions());
    int tombstoneIn = after.partitioner().partitionOf(key, after.partitions());
    if (!fit.isByAddedPartitions()) {
      return "The producers seem to use different partitioners: of %d partitions, %s gives the value's partition %d, and %s gives the tombstone's partition %d."
          .formatted(
              after.partitions(),
              name(before.partitioner()),
              valueIn,
              name(after.partitioner()),
              tombstoneIn);
    }
    return "%s: %s puts the key into partition %d of %d, but into partition %d of %d."
        .formatted(
            added(fit.addedAtMs()),
            name(after.partitioner()),
            valueIn,
            before.partitions(),
            tombstoneIn,
            after.partitions());
  }

  private static String added(OptionalLong atMs) {
    return atMs.isPresent()
        ? "Partitions were added at " + Times.readable(atMs.getAsLong())
        : "Partitions may have been added";
  }

  private static String name(Partitioner partitioner) {
    return switch (partitioner) {
      case JAVA -> "murmur2 (Java clients)";
      case LIBRDKAFKA -> "CRC32 (librdkafka)";
      case SARAMA -> "FNV-1a (Sarama)";
    };
  }

  static void advise(KeyAnswer facts, Answer answer) {
    StoredKey subject = facts.subject();
    answer.advise(
        facts
            .doubt(subject)
            .map(doubt ->
                "logdiff writes no script to delete this value, because " + of(doubt) + ".")
            .orElse(
                "Ask the application's owner whether this value should be gone: a key that was moved on purpose can leave the same records. Only if so, delete it with its own key bytes in %s. Add --remedy-script FILE for a script that checks the cluster and does that."
                    .formatted(Shown.partition(subject.partition()))));
    answer.advise(
        "List the topic's other values of this kind:",
        Command.of(
            "logdiff key --misdirected",
            Command.DIRS,
            "-t " + PosixShell.word(Shown.topic(facts.topic().name()))));
    List<Fit> fits = facts.fits(subject);
    if (fits.isEmpty() || !fits.get(0).isByAddedPartitions()) {
      answer.advise(
          "If both are meant to be one key, make the producers agree on its bytes and partition, or further tombstones will miss too. Any such change moves the keys that the changed producer has written so far.");
    }
  }

  /** For a value without a tombstone: what would make a tombstone miss it. */
  static void suspect(KeyAnswer facts, Optional<Bytes> typed, Answer answer) {
    StoredKey subject = facts.subject();
    KeyForm key = subject.key();
    otherPartition(facts).ifPresent(answer::detail);
    Optional<KeyForm> newest =
        facts
            .topic()
            .partition(subject.partition())
            .newestWithSchema()
            .filter(other -> !other.schema().equals(key.schema()));
    if (newest.isPresent()) {
      answer.detail(
          "This key begins with %s, but the partition's newer keys begin with %s. A tombstone with that id misses this value, because the id is part of the key's bytes."
              .formatted(key.schema().orElse("no schema id"), newest.get().schema().orElseThrow()));
      if (key.schema().isPresent()) {
        answer.show(new ByteDifference(key.bytes(), "newer id", key.withPrefixOf(newest.get())));
      }
    } else if (key.schema().isPresent()) {
      answer.detail(
          "The key's first %d bytes hold %s. A tombstone without them, as kafka-console-producer.sh writes it, misses this value."
              .formatted(key.prefixBytes(), key.schema().get()));
    } else if (key.kind() == KeyForm.Kind.JSON) {
      answer.detail(
          "The key is JSON. A tombstone with the fields in another order, or with other white space, misses this value.");
    }
    typed
        .filter(text -> !text.equals(key.bytes()) && answer.difference().isEmpty())
        .map(text -> new ByteDifference(key.bytes(), "you gave", text))
        .ifPresent(difference -> {
          answer.show(difference);
          answer.detail(
              "The text that you gave differs from the stored key from byte %d on."
                  .formatted(difference.firstPosition()));
        });
    answer.advise(
        "If the key is to be deleted, write a tombstone with exactly the stored key bytes to %s. --show-keys with --json gives these bytes."
            .formatted(Shown.partition(subject.partition())));
  }

  /** Empty if a Java producer has always chosen the value's partition for this key. */
  private static Optional<String> otherPartition(KeyAnswer facts) {
    PartitionCounts counts = facts.topic().counts();
    Bytes key = facts.subject().key().bytes();
    int partition = facts.subject().partition().partition();
    int byJava = Partitioner.JAVA.partitionOf(key, counts.now());
    Optional<Fit> added = facts.missAfterAdding();
    if (facts.topic().isChangelog() || (added.isEmpty() && byJava == partition)) {
      return Optional.empty();
    }
    if (added.isPresent()) {
      return Optional.of(fit(added.get(), key) + " A tombstone there never deletes this value.");
    }
    return Optional.of(
        "%sA Java producer's tombstone goes to partition %d of %d%s, and misses this value."
            .formatted(
                counts
                    .choicesOfValue(
                        key, partition, facts.subject().value().orElseThrow().timestampMs())
                    .stream()
                    .filter(choice -> choice.partitions() == counts.now())
                    .findFirst()
                    .map(choice ->
                        "This value lies where " + name(choice.partitioner()) + " puts the key. ")
                    .orElse(""),
                byJava,
                counts.now(),
                counts.isKnown() ? "" : " (if the topic has no more)"));
  }
}
