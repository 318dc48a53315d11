package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.FindingCertainty;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.Lack;
import org.logdiff.analysis.assess.LossDetail;
import org.logdiff.analysis.replica.BrokerId;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Words;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Symptom;

/** Puts a {@link Loss} into words: the records that are missing, and the effect of that. */
public final class LossWords {
  private final Loss loss;
  private final KeyLine keys;

  /** Each of these is read from all markers of the loss. */
  private final LossDetail.Keys lostKeys;

  private final Optional<String> transactionalId;

  public LossWords(Loss loss, KeyLine keys) {
    this.loss = loss;
    this.keys = keys;
    lostKeys = loss.keys();
    transactionalId = loss.transactionalId().map(keys::quoted);
  }

  /** The same for all losses of one list, as in {@code Missing on broker 2}. */
  String heading() {
    if (isOnAllReplicas()) {
      return "Missing on all replicas";
    }
    boolean isProbable = isProbable();
    return isBehind()
        ? (isProbable ? "Probably needed by " : "Still needed by ") + loss.replica()
        : (isProbable ? "Probably missing on " : "Missing on ") + loss.replica();
  }

  /** As in {@code the ABORT marker of transaction "payments", at offset 6}. */
  String missing() {
    return (loss.isKindInDoubt() && !isProbable() ? "most likely " : "")
        + kind()
        + owner()
        + place();
  }

  /** Sentences. */
  String effect() {
    if (isOnAllReplicas()) {
      return Phrases.capital(loss.first().finding().effects().get(0).statement())
          + (lostKeys.count() == 0 ? "." : " (" + keysInShort() + ").");
    }
    boolean isConditional =
        isProbable()
            && loss.kind().isMarker()
            && loss.symptom() != Symptom.STUCK
            && loss.symptom() != Symptom.WRONG_OUTCOME;
    String effect = loss.kind().isMarker() ? effectOfMarker() : effectOfTombstone();
    // The name of a directory keeps its case.
    if (effect.startsWith(loss.replica())
        && BrokerId.of(loss.replica()) instanceof BrokerId.Directory) {
      return (isConditional ? "If so, " : "") + effect;
    }
    return isConditional
        ? "If so, " + Character.toLowerCase(effect.charAt(0)) + effect.substring(1)
        : Phrases.capital(effect);
  }

  /** The transactional id and the keys of a marker, as sentences for its proof. */
  public List<String> names() {
    return Stream.of(
            transactionalId.map(id -> "The transactional id is " + id + "."), written(keyNames()))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Whether {@code --show-keys} would show more. */
  boolean hidesKeys() {
    return lostKeys.examples().stream().anyMatch(key -> keys.hides(key.bytes()));
  }

  private boolean isProbable() {
    return FindingCertainty.of(loss.first().finding()) != FindingCertainty.PROVEN;
  }

  private boolean isOnAllReplicas() {
    return loss.replica() == null;
  }

  private boolean isBehind() {
    return KindMeaning.of(loss.first().finding()).isOfReplicaBehind();
  }

  private boolean isOne() {
    return loss.count() == 1;
  }

  private String kind() {
    String name =
        loss.kind().isKnownMarker()
            ? loss.kind() + " marker"
            : !loss.kind().isMarker()
                ? "tombstone"
                : isBehind() ? "transaction marker" : "COMMIT or ABORT marker";
    return isOne() ? "the " + name : atLeast(loss.isCountExact()) + loss.count() + " " + name + "s";
  }

  /** The deleted key, or the producer of the transaction. */
  private String owner() {
    if (!loss.kind().isMarker()) {
      return isOne() && !examples().isEmpty() ? " of key " + examples().get(0) : "";
    }
    List<Long> producers = loss.producerIds();
    return transactionalId
        .map((isOne() ? " of transaction " : " of the transactions of ")::concat)
        .orElse(
            switch (producers.size()) {
              case 0 -> " of an unknown producer";
              case 1 -> " of producer " + producers.get(0);
              default -> " of " + producers.size() + " producers";
            });
  }

  private String place() {
    if (isOnAllReplicas()) {
      return loss.records().map(records -> ", after offset " + records.last()).orElse("");
    }
    if (loss.offsets().isEmpty()) {
      return ", at an unknown offset";
    }
    OffsetRange span = loss.offsets().get().span();
    if (span.count() == 1) {
      return ", at offset " + span.first();
    }
    return ", within offsets "
        + range(span)
        + loss.likeliestOffsets()
            .map(at -> ", probably " + (at.count() == 1 ? "at " : "in ") + range(at))
            .orElse("");
  }

  private String effectOfTombstone() {
    return loss.replica()
        + (isBehind() ? " would keep the " : " still has the ")
        + (isProbable() ? "" : "deleted ")
        + (isOne()
            ? "value" + loss.records().map(at -> " (offset " + at.first() + ")").orElse("") + "."
            : "values of " + keysInShort() + " (--deleted-keys FILE).");
  }

  private String effectOfMarker() {
    Symptom symptom = loss.symptom();
    boolean isOfOwnRecords =
        (symptom == Symptom.ABORTED_READ && loss.kind() == Lack.ABORT)
            || (symptom == Symptom.COMMITTED_HIDDEN && loss.kind() == Lack.COMMIT);
    if (isOfOwnRecords && !isBehind() && loss.records().isPresent() && lostKeys.count() > 0) {
      return (symptom == Symptom.ABORTED_READ
              ? does("serve") + " the aborted "
              : does("hide") + " the committed ")
          + (loss.records().get().count() == 1 ? "record" : "records")
          + records()
          + " ("
          + keysInShort()
          + ").";
    }
    return Stream.concat(Stream.of(symptom(symptom)), written(keysInShort()).stream())
        .collect(Collectors.joining(" "));
  }

  /** The replica with a verb, which is in the present tense only if consumers read that replica. */
  private String does(String verb) {
    return loss.first().isServedNow()
        ? loss.replica() + " " + verb + "s"
        : "As the leader, " + loss.replica() + " would " + verb;
  }

  private String symptom(Symptom symptom) {
    if (isBehind()) {
      return loss.replica() + " would never learn the outcome.";
    }
    return switch (symptom) {
      case ABORTED_READ -> does("serve") + " aborted records.";
      case COMMITTED_HIDDEN -> does("hide") + " committed records.";
      case STUCK ->
          loss.heldOffset()
              .map(
                  offset ->
                      "The last stable offset of "
                          + loss.replica()
                          + " is stuck at "
                          + offset
                          + ".")
              .orElse(
                  loss.replica()
                      + (isOne()
                          ? " keeps the transaction open."
                          : " keeps the transactions open."));
      case ABORTED_READ_LATER -> loss.replica() + " will serve aborted records.";
      case COMMITTED_HIDDEN_LATER -> loss.replica() + " will hide committed records.";
      case WRONG_OUTCOME -> loss.replica() + " may have the wrong outcome.";
      case NONE_SEEN -> "Consumers see no difference so far.";
      default -> does("serve") + " wrong values.";
    };
  }

  /** The keys of a marker's records or, if those are gone, the keys that the loss makes wrong. */
  private Optional<String> written(String keyWords) {
    if (lostKeys.count() == 0) {
      return Optional.empty();
    }
    if (loss.records().isPresent()) {
      return Optional.of(
          (isOne() ? "The transaction wrote " : "The transactions wrote ")
              + keyWords
              + records()
              + ".");
    }
    boolean fitOthers =
        isOne() && loss.first().finding().detail().has(Detail.Fact.KEYS_FIT_OTHER_TRANSACTIONS);
    return Optional.of(
        "This affects "
            + keyWords
            + (fitOthers ? "; other transactions with a lost COMMIT may be the cause." : "."));
  }

  /** Records of other producers may lie between those of several transactions. */
  private String records() {
    OffsetRange at = loss.records().orElseThrow();
    return (at.count() == 1 ? " at offset " : isOne() ? " at offsets " : " within offsets ")
        + range(at);
  }

  /** A list of hashes tells a reader nothing, so hidden keys are only counted. */
  private String keysInShort() {
    return hidesKeys()
        ? atLeast(lostKeys.isCountExact()) + Phrases.count(lostKeys.count(), "key", "keys")
        : keyNames();
  }

  private String keyNames() {
    // The count of the others takes the room of one example.
    List<String> names =
        new ArrayList<>(
            examples().stream()
                .limit(
                    lostKeys.count() > lostKeys.examples().size()
                        ? LossDetail.Keys.MOST_EXAMPLES - 1
                        : lostKeys.count())
                .toList());
    long more = lostKeys.count() - names.size();
    if (more > 0) {
      names.add(atLeast(lostKeys.isCountExact()) + more + " more");
    } else if (!lostKeys.isCountExact()) {
      names.add("perhaps more");
    }
    return (names.size() == 1 ? "key " : "keys ") + Words.and(names);
  }

  /** The {@link KeyLine} that also keeps the example keys of this loss apart. */
  KeyLine amongExamples() {
    return keys.among(loss.partition(), lostKeys.examples(), exhibits());
  }

  private List<String> examples() {
    KeyLine line = amongExamples();
    return lostKeys.examples().stream()
        .map(key -> line.inShort(loss.partition(), key, exhibits()))
        .toList();
  }

  private List<Exhibit> exhibits() {
    return loss.findings().stream()
        .limit(LossDetail.Keys.MOST_EXAMPLES)
        .flatMap(each -> each.finding().exhibits().stream())
        .toList();
  }

  private static String atLeast(boolean isExact) {
    return isExact ? "" : "at least ";
  }

  private static String range(OffsetRange range) {
    return range.count() == 1 ? Long.toString(range.first()) : range.first() + "-" + range.last();
  }
}
