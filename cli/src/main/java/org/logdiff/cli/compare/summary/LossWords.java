package org.logdiff.cli.compare.summary;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.logdiff.analysis.assess.Detail;
import org.logdiff.analysis.assess.KindMeaning;
import org.logdiff.analysis.assess.LossDetail;
import org.logdiff.analysis.report.Exhibit;
import org.logdiff.analysis.report.OffsetRange;
import org.logdiff.analysis.report.Words;
import org.logdiff.cli.console.Printable;
import org.logdiff.cli.output.text.KeyLine;
import org.logdiff.cli.output.text.Phrases;
import org.logdiff.cli.output.text.Symptom;
import org.logdiff.cli.output.text.Times;

/** Puts a {@link Loss} into the cells of its row. With their headings, they read as a sentence. */
public final class LossWords {
  /** A longer key or transactional id stands below the row. */
  private static final int LONGEST_IN_CELL = 24;

  private final Loss loss;
  private final KeyLine keys;

  /** Each of these is read from all markers of the loss. */
  private final LossDetail.Keys lostKeys;

  private final Optional<String> transactionalId;

  public LossWords(Loss loss, KeyLine keys) {
    this.loss = loss;
    this.keys = keys;
    lostKeys = loss.keys();
    transactionalId = loss.transactionalId();
  }

  List<String> headings() {
    String verb = isBehind() ? "needs" : "lacks";
    return List.of(
        loss.replica() + (loss.first().isOnlyProbable() ? " probably " : " ") + verb,
        "at offset",
        "of",
        isBehind() ? "or else it" : "so it");
  }

  public List<String> cells() {
    return List.of(kind(), offsets(), owner(), effect());
  }

  /** The sentences below the row: the keys, and what narrows an offset that is not proven. */
  public List<String> notes() {
    Optional<String> longName = name().filter(name -> !fitsCell(name)).map(this::labelled);
    return Stream.of(longName, likeliest(), keyList()).flatMap(Optional::stream).toList();
  }

  /** The same names without a row, for the proof of a finding. */
  public List<String> names() {
    return Stream.of(name().map(this::labelled), keyList()).flatMap(Optional::stream).toList();
  }

  private String labelled(String name) {
    return (loss.kind().isMarker() ? "Transactional id " : "Key ") + name + ".";
  }

  private static boolean fitsCell(String name) {
    return Printable.columns(name) <= LONGEST_IN_CELL;
  }

  /** The only deleted key, or the only transactional id. */
  private Optional<String> name() {
    return loss.kind().isMarker()
        ? transactionalId.map(keys::quoted)
        : examples().stream().findFirst().filter(any -> isOne());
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
    return (isOne() ? name : atLeast(loss.isCountExact()) + loss.count() + " " + name + "s")
        + (loss.isKindInDoubt() ? " (most likely)" : "");
  }

  private String offsets() {
    if (loss.offsets().isEmpty()) {
      return "unknown";
    }
    LossDetail.Offsets offsets = loss.offsets().get();
    String span = range(offsets.span());
    if (!isOne()) {
      return "within " + span;
    }
    return offsets.span().count() == 1
        ? span
        : "one of " + (offsets.isCountExact() ? "" : "up to ") + offsets.count() + " in " + span;
  }

  /** The deleted key, or the producer of the transaction. */
  private String owner() {
    Optional<String> name = name().filter(LossWords::fitsCell);
    if (!loss.kind().isMarker()) {
      return name.map("key "::concat)
          .orElse(
              atLeast(lostKeys.isCountExact()) + Phrases.count(lostKeys.count(), "key", "keys"));
    }
    List<Long> producers = loss.producerIds();
    return name.map((isOne() ? "transaction " : "transactions ")::concat)
        .orElse(
            switch (producers.size()) {
              case 0 -> "an unknown producer";
              case 1 -> "producer " + producers.get(0);
              default -> producers.size() + " producers";
            });
  }

  private String effect() {
    if (!loss.kind().isMarker()) {
      return isOne()
          ? "keeps the value" + loss.records().map(at -> " at " + at.first()).orElse("")
          : "keeps the deleted values";
    }
    if (isBehind()) {
      return "misses the outcome";
    }
    return switch (loss.symptom()) {
      case ABORTED_READ -> "serves aborted records";
      case COMMITTED_HIDDEN -> "hides committed records";
      case STUCK ->
          loss.heldOffset()
              .map(offset -> "holds the LSO at " + offset)
              .orElse(isOne() ? "keeps the transaction open" : "keeps the transactions open");
      case ABORTED_READ_LATER -> "will serve aborted records";
      case COMMITTED_HIDDEN_LATER -> "will hide committed records";
      case WRONG_OUTCOME -> "may have the wrong outcome";
      case NONE_SEEN -> "shows no effect so far";
      default -> "serves wrong values";
    };
  }

  private Optional<String> likeliest() {
    if (loss.offsets().filter(offsets -> offsets.span().count() == 1).isPresent()) {
      return Optional.empty();
    }
    return Stream.of(
            loss.likeliestOffsets()
                .map(at -> (at.count() == 1 ? "at offset " : "within ") + range(at)),
            loss.written().map(LossWords::written))
        .flatMap(Optional::stream)
        .reduce((place, time) -> place + ", " + time)
        .map(words -> "Probably " + words + ".");
  }

  private static String written(LossDetail.Period period) {
    String from = Times.readable(period.fromMs());
    return "written "
        + (from.equals(Times.readable(period.untilMs()))
            ? from
            : Times.readable(period.fromMs(), period.untilMs()));
  }

  /** The records of a transaction with their keys, or examples of many deleted keys. */
  private Optional<String> keyList() {
    if (!loss.kind().isMarker() && isOne()) {
      return Optional.empty();
    }
    Optional<String> records =
        loss.records()
            .filter(any -> loss.kind().isMarker())
            .map(at -> (at.count() == 1 ? "Record " : "Records ") + range(at));
    LossDetail.Keys all = lostKeys;
    // The count of the others takes the room of one example.
    List<String> names =
        new ArrayList<>(
            examples().stream()
                .limit(
                    all.count() > all.examples().size()
                        ? LossDetail.Keys.MOST_EXAMPLES - 1
                        : all.count())
                .toList());
    if (names.isEmpty()) {
      return records.map(words -> words + "; no key of the transaction is left.");
    }
    long more = all.count() - names.size();
    if (more > 0) {
      names.add(
          atLeast(all.isCountExact())
              + more
              + " more"
              + (loss.kind().isMarker() ? "" : " (see --keys)"));
    } else if (!all.isCountExact()) {
      names.add("perhaps more");
    }
    return Optional.of(
        records.map(words -> words + ", key").orElse("Key")
            + (names.size() == 1 ? " " : "s ")
            + Words.and(names)
            + (isOne()
                    && loss.first().finding().detail().has(Detail.Fact.KEYS_FIT_OTHER_TRANSACTIONS)
                ? "; other transactions with a lost COMMIT may be the cause."
                : "."));
  }

  private List<String> examples() {
    List<Exhibit> exhibits =
        loss.findings().stream()
            .limit(LossDetail.Keys.MOST_EXAMPLES)
            .flatMap(each -> each.finding().exhibits().stream())
            .toList();
    return lostKeys.examples().stream()
        .map(key -> keys.inShort(loss.partition(), key, exhibits))
        .toList();
  }

  private static String atLeast(boolean isExact) {
    return isExact ? "" : "at least ";
  }

  private static String range(OffsetRange range) {
    return range.count() == 1 ? Long.toString(range.first()) : range.first() + "-" + range.last();
  }

  /** Whether {@code --show-keys} would show more. */
  boolean hidesKeys() {
    return lostKeys.examples().stream().anyMatch(key -> keys.hides(key.bytes()));
  }
}
