package org.logdiff.cli.decide;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.logdiff.cli.decide.ListEntries.Answer;
import org.logdiff.cli.output.decode.RecordDecoder;
import org.logdiff.cli.output.text.Phrases;

/** Decides the keys of one topic by the owner's list of the keys that exist. */
final class KeyList {
  private final String topic;
  private final Decisions decisions;
  private final RecordDecoder decoder;
  private final List<ListEntries> columns = new ArrayList<>();
  private final Map<String, Long> undecidedByReason = new TreeMap<>();
  private long kept;
  private long deleted;

  KeyList(String topic, Decisions decisions, RecordDecoder decoder) {
    this.topic = topic;
    this.decisions = decisions;
    this.decoder = decoder;
  }

  /** Returns the sentences that say what the list has decided. */
  List<String> decide(List<ListLayout> layouts, Copies copies, Path missingFile)
      throws IOException {
    List<KnownKey> undisputed = UndisputedKeys.of(topic, decisions, copies, decoder);
    if (undisputed.isEmpty()) {
      throw new BadInput(
          "A list of "
              + topic
              + " cannot be checked, because no undisputed key is unchanged since the comparison. Use the table.");
    }
    for (ListColumn column : ListColumn.find(layouts, topic, undisputed, missingFile)) {
      columns.add(new ListEntries(column, undisputed));
    }
    forEachKey((key, known) -> columns.forEach(column -> column.add(known)));
    for (ListEntries column : columns) {
      column.read();
    }
    forEachKey(this::decide);
    List<String> sentences = new ArrayList<>();
    sentences.add(
        "The list of %s was checked against %s. It keeps %s, and deletes %s."
            .formatted(
                topic,
                Phrases.count(undisputed.size(), "undisputed key", "undisputed keys"),
                Phrases.count(kept, "key", "keys"),
                deleted));
    undecidedByReason.forEach(
        (reason, count) ->
            sentences.add(
                "  It cannot decide " + Phrases.count(count, "key", "keys") + " " + reason));
    return sentences;
  }

  private void forEachKey(BiConsumer<SavedKey, KnownKey> into) throws IOException {
    decisions
        .saved()
        .forEachOf(
            topic,
            key -> {
              if (decisions.scope().containsKey(key.partitionName())) {
                into.accept(key, KnownKey.of(decoder, topic, key.key(), key.newestHeaders()));
              }
            });
  }

  private void decide(SavedKey key, KnownKey known) {
    if (decisions.ofFiles(key).isPresent()) {
      return;
    }
    List<Answer> answers = columns.stream().map(each -> each.about(known)).distinct().toList();
    Answer answer = answers.size() == 1 ? answers.get(0) : Answer.UNCLEAR;
    if (answer == Answer.ABSENT) {
      decisions.answer(key, Decision.DELETE);
      deleted++;
    } else if (answer == Answer.LISTED && key.values().size() == 1) {
      decisions.answer(key, new Decision(0));
      kept++;
    } else {
      // An earlier list's deletion must not outlast a list that has the key.
      if (answer == Answer.LISTED) {
        decisions.withdrawDeletion(key);
      }
      if (decisions.of(key).isEmpty()) {
        undecidedByReason.merge(reason(answer), 1L, Long::sum);
      }
    }
  }

  private static String reason(Answer answer) {
    return switch (answer) {
      case LISTED -> "for which several values compete.";
      case BEHIND_THE_END ->
          "that a cut at its end could have removed. If the list is whole, add a last line END.";
      default -> "that it may have in another spelling.";
    };
  }
}
