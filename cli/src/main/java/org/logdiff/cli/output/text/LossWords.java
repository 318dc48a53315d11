package org.logdiff.cli.output.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.logdiff.analysis.diagnosis.assess.FindingCertainty;
import org.logdiff.analysis.diagnosis.assess.KindMeaning;
import org.logdiff.analysis.diagnosis.assess.Lack;
import org.logdiff.analysis.diagnosis.assess.LossDetail;
import org.logdiff.analysis.diagnosis.assess.Proviso;
import org.logdiff.analysis.evidence.replica.BrokerId;
import org.logdiff.analysis.evidence.words.Figures;
import org.logdiff.analysis.evidence.words.Times;
import org.logdiff.analysis.evidence.words.Words;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.cli.console.Printable;

/** Puts a {@link Loss} into words: the records that are missing, and the effect of that. */
public final class LossWords {
  private final Loss loss;
  private final KeyLine keys;

  /** Each of these is read from all markers of the loss. */
  private final LossDetail.Keys lostKeys;

  private final Optional<String> transactionalId;

  /**
   * @param keys null for words that have neither keys nor their hashes
   */
  public LossWords(Loss loss, KeyLine keys) {
    this.loss = loss;
    this.keys = keys;
    lostKeys = loss.keys();
    transactionalId =
        loss.transactionalId().map(keys == null ? new Printable(true)::quoted : keys::quoted);
  }

  /** The same for all losses of one list, as in {@code Missing on broker 2}. */
  public String heading() {
    if (isOnAllReplicas()) {
      return (isProbable() ? "Probably missing" : "Missing") + " on all replicas";
    }
    boolean isProbable = isProbable();
    return isBehind()
        ? (isProbable ? "Probably needed by " : "Still needed by ") + loss.replica()
        : (isProbable ? "Probably missing on " : "Missing on ") + loss.replica();
  }

  /** As in {@code the ABORT marker of transaction "payments", at offset 6}. */
  public String missing() {
    return missing("");
  }

  /** The same for a sentence that has not named the partition. */
  String missingIn(String partition) {
    return missing(" in " + partition);
  }

  private String missing(String where) {
    boolean isInferred =
        loss.isKindInDoubt()
            || loss.mayBeLostSegment()
            || loss.isProducerInDoubt()
            || loss.all().anyMatch(FindingCertainty::isOnlyMostLikely);
    return (isInferred && !isProbable() ? "most likely " : "")
        + kind()
        + owner()
        + where
        + place()
        + decision();
  }

  /**
   * As in {@code the aborted record "refund-7" of transaction "refunds"}; empty unless the keys of
   * aborted records that are served can be shown.
   */
  public Optional<String> abortedRecords() {
    return loss.kind() == Lack.ABORT
            && loss.symptom() == Symptom.ABORTED_READ
            && lostKeys.count() > 0
            && !hidesKeys()
        ? Optional.of(
            "the "
                + Symptom.ABORTED_READ.object(lostKeys.count() == 1)
                + " "
                + Words.and(keyList())
                + owner())
        : Optional.empty();
  }

  /** Sentences. They go into tickets, so they name no option. */
  public String effect() {
    return effect("");
  }

  /** The same with the option that lists the deleted keys, if they are only counted. */
  public String effectWithTip() {
    return effect(" (--deleted-keys FILE)");
  }

  private String effect(String tip) {
    return (isOnAllReplicas()
            ? effectOnAll()
            : loss.kind().isMarker() ? effectOfMarker() : effectOfTombstone(tip))
        + loss.removedValues()
            .map(values -> " Its cleaner has " + values.inWords() + ".")
            .orElse("");
  }

  private String effectOnAll() {
    return loss.first().finding().effects().stream()
            .findFirst()
            .map(effect -> Words.capital(effect.statement()))
            .orElse("The effect is unknown")
        + (lostKeys.count() == 0 ? "" : " (" + keysInShort() + ")")
        + Proviso.unless(loss.first().finding().detail().open().provisos())
        + ".";
  }

  /** Whether the effect of a marker holds only if the marker is missing on this replica. */
  private boolean isConditional() {
    return isProbable()
        && loss.kind().isMarker()
        && loss.symptom() != Symptom.STUCK
        && loss.symptom() != Symptom.WRONG_OUTCOME;
  }

  /** The first words of the effect. */
  private String opening(String words) {
    return isConditional() ? "If so, " + words : Words.capital(words);
  }

  /** The replica as the first word of the effect. */
  private String replica() {
    return isConditional() ? opening(loss.replica()) : capitalName();
  }

  /** The name of a directory keeps its case. */
  private String capitalName() {
    return BrokerId.of(loss.replica()) instanceof BrokerId.Directory
        ? loss.replica()
        : Words.capital(loss.replica());
  }

  /** Those of a marker's keys that {@code --reveal} shows, if {@link #effect} only counts them. */
  public Optional<String> revealedKeys() {
    return loss.kind().isMarker() && hidesKeys() && !examples().isEmpty()
        ? Optional.of(Words.and(keyList()))
        : Optional.empty();
  }

  /** Whether consumers are affected now, and since when, in sentences. */
  public String present() {
    return (loss.present() == Present.PERHAPS_AFFECTED && !loss.first().isServedNow()
            ? "The present effect is unknown"
            : loss.present().words())
        + LeaderFact.asOf(Optional.ofNullable(loss.placement().asOfMs()))
        + ". "
        + LeaderFact.of(loss).sentence()
        + loss.ledMs()
            .filter(ms ->
                !loss.leaderSinceMs().equals(Optional.of(ms))
                    && (!loss.first().isOnLeader() || loss.firstLedMs().isPresent()))
            .map(ms -> " " + capitalName() + " " + led(loss, ms, ""))
            .orElse("");
  }

  /** The rest of a sentence that begins with the name of the replica. */
  public static String led(Loss loss, long ms, String partitions) {
    return "was the leader"
        + partitions
        + (loss.firstLedMs().equals(Optional.of(ms))
            ? " after its outage, first at "
            : " after the loss, for example at ")
        + Times.readable(ms)
        + ".";
  }

  /** Whether {@code --show-keys} would show more. */
  public boolean hidesKeys() {
    return keys == null || lostKeys.examples().stream().anyMatch(key -> keys.hides(key.bytes()));
  }

  private boolean isProbable() {
    return loss.certainty() != FindingCertainty.PROVEN;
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
      if (!isOne() || keys == null || lostKeys.examples().isEmpty()) {
        return "";
      }
      return hidesKeys() ? " of a key" : " of key " + examples().get(0);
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
    return loss.likeliestOffsets()
        .filter(at -> at.count() == 1)
        .map(at -> ", probably at offset %s, otherwise in %s".formatted(at.first(), range(span)))
        .orElse(", within offsets " + range(span));
  }

  private String decision() {
    return isOne()
        ? OutcomeWords.decision(loss.first().finding())
        : loss.decided()
            .map(times -> " (decided " + Times.readable(times.fromMs(), times.untilMs()) + ")")
            .orElse("");
  }

  private String effectOfTombstone(String tip) {
    return replica()
        + (isBehind() ? " would keep the " : " still has the ")
        + (isProbable() ? "" : "deleted ")
        + (isOne()
            ? "value" + loss.records().map(at -> " (offset " + at.first() + ")").orElse("") + "."
            : "values of " + keysInShort() + tip + ".");
  }

  private String effectOfMarker() {
    if (loss.hidesOnlyObsoleteRecords()) {
      boolean isOneRecord = loss.records().orElseThrow().count() == 1;
      return does("hide")
          + (isOneRecord ? " the record" : " the records")
          + records()
          + " ("
          + keysInShort()
          + (isOneRecord ? "), which has" : "), which have")
          + " been replaced or deleted since. Consumers get the same from each replica.";
    }
    // A committed value that the replica alone has removed speaks for the likelier outcome.
    boolean isLikely = loss.symptom() == Symptom.WRONG_OUTCOME && loss.removedValues().isPresent();
    Symptom symptom =
        !isLikely
            ? loss.symptom()
            : loss.kind() == Lack.ABORT ? Symptom.ABORTED_READ : Symptom.COMMITTED_HIDDEN;
    String probably = isLikely ? "probably " : "";
    boolean isOfOwnRecords =
        (symptom == Symptom.ABORTED_READ && loss.kind() == Lack.ABORT)
            || (symptom == Symptom.COMMITTED_HIDDEN && loss.kind() == Lack.COMMIT);
    if (isOfOwnRecords && !isBehind() && loss.records().isPresent() && lostKeys.count() > 0) {
      return does(probably + symptom.verb())
          + " the "
          + symptom.object(loss.records().get().count() == 1)
          + records()
          + " ("
          + keysInShort()
          + ").";
    }
    return Stream.concat(Stream.of(symptom(loss.symptom())), written(keysInShort()).stream())
        .collect(Collectors.joining(" "));
  }

  /** The replica with a verb, which is in the present tense only if consumers read that replica. */
  private String does(String verb) {
    return loss.first().isServedNow()
        ? "%s %ss".formatted(replica(), verb)
        : "%s, %s would %s".formatted(opening("as the leader"), loss.replica(), verb);
  }

  private String symptom(Symptom symptom) {
    if (isBehind()) {
      return replica() + " would never learn the outcome.";
    }
    return switch (symptom) {
      case STUCK ->
          loss.heldOffset()
              .map(offset ->
                  opening(
                      "the last stable offset of %s is stuck at %s."
                          .formatted(loss.replica(), offset)))
              .orElse(
                  "%s keeps the %s open."
                      .formatted(replica(), isOne() ? "transaction" : "transactions"));
      case ABORTED_READ_LATER, COMMITTED_HIDDEN_LATER ->
          "%s will %s %s.".formatted(replica(), symptom.verb(), symptom.object(false));
      case WRONG_OUTCOME -> replica() + " may have the wrong outcome.";
      case NONE_SEEN -> opening("consumers see no difference so far.");
      default -> "%s %s.".formatted(does(symptom.verb()), symptom.object(false));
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
    boolean fitOthers = isOne() && loss.first().finding().detail().marker().doKeysFitOthers();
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

  /** Hidden keys are only counted. */
  private String keysInShort() {
    return hidesKeys()
        ? atLeast(lostKeys.isCountExact()) + Figures.count(lostKeys.count(), "key")
        : keyNames();
  }

  private String keyNames() {
    List<String> names = keyList();
    return (names.size() == 1 ? "key " : "keys ") + Words.and(names);
  }

  private List<String> keyList() {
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
    return names;
  }

  /** The {@link KeyLine} that also keeps the example keys of this loss apart. */
  public KeyLine amongExamples() {
    return keys == null
        ? null
        : keys.among(loss.partition(), lostKeys.examples(), loss.exampleExhibits());
  }

  private List<String> examples() {
    return amongExamples().inShort(loss.partition(), lostKeys.examples(), loss.exampleExhibits());
  }

  private static String atLeast(boolean isExact) {
    return isExact ? "" : "at least ";
  }

  private static String range(OffsetRange range) {
    return range.count() == 1 ? Long.toString(range.first()) : range.first() + "-" + range.last();
  }
}
